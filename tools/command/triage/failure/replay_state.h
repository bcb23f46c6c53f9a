/* Decides whether a saved failure is fixed. `replay` and `sweep --corpus` both
 * give the facts of a replay to replay_decide(), and differ only in labels. The
 * search runs other seeds; the rate is how often those failed before. */
#ifndef TOOLS_REPLAY_STATE_H
#define TOOLS_REPLAY_STATE_H

#include "tools/command/triage/failure/failure.h"

/* How the replay ended, leaving aside the search with other seeds. */
enum replay_end {
    REPLAY_SAME,        /* Failed the same check. */
    REPLAY_OTHER,       /* Failed another check, or at another place. */
    REPLAY_PASSED,      /* Passed, which alone does not show a fix. */
    REPLAY_OUTDATED,    /* Passed, but raftsim has changed since. */
    REPLAY_INTERRUPTED, /* Did not end, so nothing is known. */
};

struct replay_facts {
    enum replay_end end;
    bool has_recording; /* The file has the steps of the run that failed. */
    /* First recorded step that the replay did not make, or 0. A replay that
     * goes on after the end of its recording has not diverged. */
    uint64_t diverged_at;
    uint64_t guilty_step; /* First saved step to break a Raft rule, or 0. */
    bool breaks_rule;     /* The replay or the search broke that rule. */
    /* A run has only come near to that, as a correct node may. This rules out
     * all evidence but the rate. */
    bool is_suspect;
    bool is_check_off;    /* The check that failed is off for this node. */
    bool may_be_mended;   /* A later mend of raftsim may change the run. */
    bool is_guilty_again; /* The replay itself broke the rule, or came near. */
    bool is_too_slow;     /* The run was stopped, because it took too long. */
    bool was_searched;    /* Other seeds of the scenario were run. */
    bool found_again;     /* One of them had the same failure. */
    bool found_other;     /* One of them had another failure. */
    bool is_rate_gone;    /* So many passed that the old rate is ruled out. */
};

/* A failure is fixed if its check is on, no run fails or breaks the rule of
 * `guilty_step`, and there is one of three kinds of evidence: the replay made
 * each recorded step; it made them through `guilty_step`, and there was a
 * search; or `is_rate_gone`. The states between FIXED and INTERRUPTED are
 * undecided: the replay did not fail, but the defect may still be there. Such a
 * failure is outdated if a mend may be all that has changed its run. */
enum replay_state {
    REPLAY_STATE_STILL_FAILING,
    REPLAY_STATE_FAILS_OTHERWISE, /* The replay failed another check. */
    REPLAY_STATE_FIXED,
    REPLAY_STATE_DIVERGED,    /* The replay left the recording. */
    REPLAY_STATE_UNRECORDED,  /* The file has no steps to compare it with. */
    REPLAY_STATE_BREAKS_RULE, /* A step still breaks the rule. */
    REPLAY_STATE_OTHER_SEEDS_FAIL, /* The defect may have another symptom. */
    REPLAY_STATE_CHECK_OFF, /* The check that failed is off for this node. */
    REPLAY_STATE_OUTDATED,  /* raftsim has changed since the file was saved. */
    REPLAY_STATE_INTERRUPTED,
    REPLAY_STATES, /* The number of states. */
};

/* What a command calls one state. Each command has a table of these. */
struct replay_labels {
    const char *key;     /* Value in JSON: "fails_otherwise". */
    const char *counted; /* Text after a count: "failing differently". */
};

enum replay_state replay_decide(const struct replay_facts *facts);

bool replay_is_undecided(enum replay_state state);

/* Prints ": 1 still failing, 2 fixed". Both arrays are indexed by state, and
 * neighbours that have the same label are counted together. */
void replay_print_counts(const uint64_t *counts,
                         const struct replay_labels *labels, FILE *out);

/* Compares the failure of a replay, `now`, with the `saved` one. */
enum replay_end replay_end_of(const struct failure *now,
                              const struct failure *saved);

/* Returns whether the replay's own run failed. */
bool replay_has_failure(enum replay_end end);

/* Returns the name of an end in JSON. That of REPLAY_PASSED is "fixed". */
const char *replay_end_name(enum replay_end end);

/* Returns the end with that name, or REPLAY_INTERRUPTED if there is none. */
enum replay_end replay_end_named(const char *name);

#endif
