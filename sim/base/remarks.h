/* A remark names a part of a scenario that a run did not test, although all
 * went as expected. Examples are a crash of a node that is down, a random fault
 * that never struck, and an expectation that was true before its time began.
 * None of them is wrong, but a reader of "as expected" would think that it was
 * tested.
 *
 * Each remark has a location in the scenario, as a JSON pointer, and a kind
 * whose name never changes. A scripted fault is an item of "faults", and a
 * message rule says what befalls some messages.
 */
#ifndef SIM_REMARKS_H
#define SIM_REMARKS_H

#include <stdbool.h>
#include <stddef.h>

enum sim_remark_kind {
    /* These have the weight SIM_REMARK_FAILS: */
    SIM_REMARK_NO_EFFECT,   /* a scripted fault that changed nothing */
    SIM_REMARK_EACH_ALONE,  /* a partition into single nodes */
    SIM_REMARK_TRUE_BEFORE, /* an expected leader that came before the fault */
    SIM_REMARK_NOT_HEARD,   /* clients that no server answered or served */
    /* These have SIM_REMARK_MAY_FAIL, because other seeds may do better: */
    SIM_REMARK_NOT_NEEDED,   /* a scripted repair of faults ("heal"), or request
                                to a node, that had nothing to do */
    SIM_REMARK_NEVER_STRUCK, /* a random fault, a message rule or a setting for
                                leader leases that never took effect */
    SIM_REMARK_LEFT_OUT,     /* a nemesis that this seed did not enable */
    /* These have SIM_REMARK_NEVER_FAILS: */
    SIM_REMARK_OPTIONAL, /* a scripted fault, marked "optional", that never
                            happened or changed nothing */
    SIM_REMARK_ALLOWED,  /* a failed check that the user waived as a known bug;
                            `pointer` holds the check's name */
    SIM_REMARK_PILED_UP, /* a server's file descriptors or threads that grew in
                            number, without proof of a leak */
    SIM_REMARK_OTHER_NODE, /* a restart or resume that selects anew, and so can
                              miss the node of an earlier crash or pause */
    SIM_REMARK_SURVIVED,   /* a failed check of /continue_after; `pointer` holds
                              its name */
    SIM_REMARK_LATE_CAMPAIGN, /* a majority that began no term in time */
    SIM_REMARK_UNCONFIRMED,   /* a shrunk scenario that may have missed the
                                 situation of its failure */
    /* These have SIM_REMARK_FAILS: */
    SIM_REMARK_MISSED,  /* a shrunk scenario that has missed that situation */
    SIM_REMARK_DROPPED, /* an expectation that an option has removed */
    /* These have SIM_REMARK_NEVER_FAILS: */
    SIM_REMARK_NOT_CHECKED, /* any other that the run has not checked */
    SIM_REMARK_ADAPTED,     /* a value that was changed for another Raft */
    SIM_REMARK_COVERED, /* a rule that was broken in a run whose violation is
                           waived; `pointer` holds its name */
    /* Only the command adds these, which keep it from passing: */
    SIM_REMARK_UNDECIDED, /* a user's expectation that was not evaluated */
    SIM_REMARK_LACKING,   /* a user's key whose feature the Raft lacks */
    SIM_REMARK_KIND_COUNT
};

struct sim_remark {
    enum sim_remark_kind kind;
    char *pointer; /* where in the scenario: "/faults/2" */
    char *text;    /* a sentence for people, without a full stop */
};

/* All zero is an empty list. There is one remark at most for each location. */
struct sim_remarks {
    struct sim_remark *items;
    size_t count, capacity;
};

#define SIM_MAX_REMARKS_OF_KIND 100u

/* Adds a remark with a printf() text, unless its location has one. After
 * SIM_MAX_REMARKS_OF_KIND, a last remark says that the rest are left out. */
void sim_remarks_add(struct sim_remarks *remarks, enum sim_remark_kind kind,
                     const char *pointer, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Returns the remark of this location, or NULL. */
const struct sim_remark *sim_remarks_find(const struct sim_remarks *remarks,
                                          const char *pointer);

/* Frees the remarks, and leaves the list empty. */
void sim_remarks_clear(struct sim_remarks *remarks);

/* Returns "no_effect" for SIM_REMARK_NO_EFFECT, and so on. */
const char *sim_remark_name(enum sim_remark_kind kind);

/* Whether a remark fails a run under `--strict`. */
enum sim_remark_weight {
    SIM_REMARK_FAILS,    /* if any seed has the remark */
    SIM_REMARK_MAY_FAIL, /* only if all seeds have it */
    SIM_REMARK_NEVER_FAILS,
};

enum sim_remark_weight sim_remark_weight(enum sim_remark_kind kind);

#endif
