/* Evidence is the list of labelled values that a failed check is about, from
 * which reports draw pictures. The first item is the wrong value, and the
 * others contradict it.
 *
 * sim_show_headline() sets the headline; each other sim_show_...() adds an
 * item. All return true, so that they can follow a condition after &&. They add
 * nothing to NULL, or to full evidence. A label is a short literal, in which
 * "it" is the blamed node. */
#ifndef SIM_CHECK_EVIDENCE_H
#define SIM_CHECK_EVIDENCE_H

#include "sim/base/rare.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/safety/stall_kind.h"
#include "sim/configuration.h"
#include "sim/node.h"

enum sim_evidence_kind {
    SIM_EVIDENCE_ENTRY,      /* a log entry at `position`; term 0: unknown */
    SIM_EVIDENCE_NO_ENTRY,   /* a log has none at the index of `position` */
    SIM_EVIDENCE_TERM,       /* a Raft term, in `number` */
    SIM_EVIDENCE_NUMBER,     /* any other number, in `number` */
    SIM_EVIDENCE_DURATION,   /* `number`, in microseconds */
    SIM_EVIDENCE_TEXT,       /* `text`, a literal */
    SIM_EVIDENCE_HARD_STATE, /* a term and a vote, in `hard_state` */
    SIM_EVIDENCE_NODES,      /* a set of nodes, in `nodes` */
    SIM_EVIDENCE_MEMBERS,    /* a cluster's configuration, in `members` */
    SIM_EVIDENCE_TALLY,      /* the `nodes` counted for a quorum of `members` */
    SIM_EVIDENCE_OPERATION,  /* `operation` of a client */
};

struct sim_evidence_item {
    enum sim_evidence_kind kind;
    const char *label; /* what the value is: "its disk has" */
    union {
        struct sim_position position;
        uint64_t number;
        const char *text;
        struct sim_hard_state hard_state;
        struct {
            struct sim_set nodes;
            struct sim_configuration members;
        };
        struct sim_history_operation operation;
    };
};

#define SIM_MAX_EVIDENCE 8u

/* The label of a read whose value the other operations have replaced. */
#define SIM_EVIDENCE_STALE "stale"

/* Room for a headline, its NUL included. */
#define SIM_HEADLINE_SIZE 96u

/* What the headline and the text of a violation name, besides its own nodes and
 * the items. An explanation shows these too. */
struct sim_mentions {
    struct sim_set nodes;
    struct sim_set crashed; /* nodes that crashed or lost durable writes */
    uint32_t crash_node;    /* the one of those whose crash is described */
    uint64_t crash_us;      /* the time of that crash */
};

struct sim_evidence {
    char headline[SIM_HEADLINE_SIZE]; /* one line, without a full stop */
    enum sim_stall_kind stall;        /* how liveness failed, if it did */
    uint32_t count;                   /* the number of `items` */
    struct sim_evidence_item items[SIM_MAX_EVIDENCE];
    struct sim_mentions mentions;
    const char *way; /* see sim_show_way(); NULL for a rule's usual way */
};

/* Returns the log index of the first item, which a headline may name, or 0 if
 * that item is not about an entry. */
uint64_t sim_evidence_index(const struct sim_evidence *evidence);

/* Names the way in which a rule was broken, if there are several that have
 * different causes. Baselines hold this literal, so it never changes. */
SIM_RARE bool sim_show_way(struct sim_evidence *evidence, const char *way);

SIM_RARE bool sim_show_headline(struct sim_evidence *evidence,
                                const char *format, ...)
    __attribute__((format(printf, 2, 3)));

SIM_RARE bool sim_show_entry(struct sim_evidence *evidence, const char *label,
                             struct sim_position position);
/* Adds an entry of which only the index is known. */
SIM_RARE bool sim_show_index(struct sim_evidence *evidence, const char *label,
                             uint64_t index);

/* Adds the last entry of the log that ends at `tip`; nothing for SIM_NO_TIP. */
SIM_RARE bool sim_show_tip(struct sim_evidence *evidence, const char *label,
                           const struct sim_log_tree *tree, sim_tip tip);

/* Adds what the log `tip` has at `index`, which may be no entry. */
SIM_RARE bool sim_show_entry_at(struct sim_evidence *evidence,
                                const char *label,
                                const struct sim_log_tree *tree, sim_tip tip,
                                uint64_t index);

SIM_RARE bool sim_show_term(struct sim_evidence *evidence, const char *label,
                            uint64_t term);
SIM_RARE bool sim_show_number(struct sim_evidence *evidence, const char *label,
                              uint64_t number);
SIM_RARE bool sim_show_duration(struct sim_evidence *evidence,
                                const char *label, uint64_t duration_us);
SIM_RARE bool sim_show_text(struct sim_evidence *evidence, const char *label,
                            const char *text);
/* Both add a term and the node voted for in it, or SIM_NONE. */
SIM_RARE bool sim_show_vote(struct sim_evidence *evidence, const char *label,
                            uint64_t term, uint32_t vote);
SIM_RARE bool sim_show_hard_state(struct sim_evidence *evidence,
                                  const char *label,
                                  struct sim_hard_state hard_state);
SIM_RARE bool sim_show_node(struct sim_evidence *evidence, const char *label,
                            uint32_t node);

/* Adds nothing for an empty set. */
SIM_RARE bool sim_show_nodes(struct sim_evidence *evidence, const char *label,
                             const struct sim_set *nodes);

/* Add an item of kind MEMBERS or TALLY, or nothing if `members` is NULL. */
SIM_RARE bool sim_show_members(struct sim_evidence *evidence, const char *label,
                               const struct sim_configuration *members);
SIM_RARE bool sim_show_tally(struct sim_evidence *evidence, const char *label,
                             const struct sim_set *nodes,
                             const struct sim_configuration *members);

SIM_RARE bool sim_show_operation(struct sim_evidence *evidence,
                                 const char *label,
                                 const struct sim_history_operation *operation);

#endif
