/* The tables from which compose.h draws a random scenario.
 *
 * A row's `data` is a part of a scenario. Its times suit the default election
 * timeout of 150 to 300 ms. The sequence is the scenario's three main faults,
 * and the ending is what follows them. The focus is the fault at an event that
 * covering.h chooses. */
#ifndef TOOLS_COMPOSE_TABLES_H
#define TOOLS_COMPOSE_TABLES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "tools/command/search/compose/data.h"

/* What the action of a fault leaves open, to be drawn. */
enum compose_slot {
    COMPOSE_SLOT_TARGET,   /* The nodes that it hits. */
    COMPOSE_SLOT_LINKS,    /* The two ends of the links that it hits. */
    COMPOSE_SLOT_STRENGTH, /* A delay. */
    COMPOSE_SLOTS
};

/* Each workload has one of three aims, which a row can list in `needs`. What is
 * drawn keeps to it, because faults that test elections would starve clients.
 * What covering.h forces need not. */
#define COMPOSE_FOR_ELECTIONS (UINT64_C(1) << 48)
#define COMPOSE_FOR_READS (UINT64_C(1) << 49)
#define COMPOSE_FOR_WRITES (UINT64_C(1) << 50)

/* A prelude of transfers adds this aim, for the rows that suit them. */
#define COMPOSE_FOR_HANDOVERS (UINT64_C(1) << 51)
#define COMPOSE_AIMS (UINT64_C(15) << 48) /* Mask of all aims. */

/* Every row begins with this. */
struct compose_row {
    const char *name;         /* Its text in the scenario's description. */
    uint64_t needs;           /* Mask of required Raft features, and aims. */
    uint32_t weight;          /* Its relative chance of being drawn. */
    const struct datum *data; /* Such as the action of a fault. */
};

/* The kinds of fault come equally often, and so do the rows of one kind. */
enum compose_kind {
    COMPOSE_ISOLATION, /* The target nodes are cut off. */
    COMPOSE_PARTITION, /* The cluster is split into groups. */
    COMPOSE_CUT,       /* Links lose all messages. */
    COMPOSE_DELAY,     /* Links deliver each message later. */
    COMPOSE_LOSS,      /* Messages are lost, doubled or reordered. */
    COMPOSE_CLOG,      /* Links hold messages until the fault ends. */
    COMPOSE_PAUSE,     /* Nodes are frozen, and keep their memory. */
    COMPOSE_CRASH,
    COMPOSE_OUTAGE,   /* All nodes crash, or one stops cleanly. */
    COMPOSE_DISK,     /* A slow, failing, full or corrupt disk. */
    COMPOSE_TIMER,    /* An early timeout, or a wrong clock. */
    COMPOSE_SNAPSHOT, /* Nodes are made to compact their logs. */
    COMPOSE_TRANSFER, /* Leadership is transferred. */
    COMPOSE_REMOVAL,  /* A member is removed, demoted or replaced. */
    COMPOSE_ADDITION, /* A member is added. */
    COMPOSE_UPGRADE,  /* A node restarts with another version. */
    COMPOSE_KINDS     /* The number of kinds. */
};

/* The kinds that may hit one node for good, and leave a majority working. */
#define COMPOSE_KINDS_THAT_STAY                                                \
    (1u << COMPOSE_ISOLATION | 1u << COMPOSE_CUT | 1u << COMPOSE_PAUSE |       \
     1u << COMPOSE_CRASH)

/* What a prelude does to the logs. */
enum {
    COMPOSE_LAGS = 1,     /* A node lacks committed entries. */
    COMPOSE_DIVERGES = 2, /* A node has entries that it will have to drop. */
    COMPOSE_COMPACTS =
        4, /* The leader has dropped the entries that it lacks. */
};

/* How long a fault lasts. */
enum compose_span {
    COMPOSE_INSTANT,  /* It has no duration, and so no "for" in JSON. */
    COMPOSE_ENDS,     /* It ends by itself, perhaps while later faults act. */
    COMPOSE_MAY_LAST, /* It may also last until the run's ending. */
    COMPOSE_GROWS,    /* It lasts until the ending, and its delay rises. */
};

/* A fault. Its `row.weight` counts only when a compose_event draws it. */
struct compose_fault {
    struct compose_row row;
    enum compose_kind kind;
    enum compose_span span;
};

/* A fault of a prelude. Its times count from the prelude's start. */
struct compose_timed_fault {
    uint32_t start_ms, end_ms;
    struct compose_fault fault;
};

/* Some faults before the sequence, which leave it a state to act on. */
struct compose_prelude {
    struct compose_row row; /* Without a name or `data`. */
    uint64_t aim;           /* COMPOSE_FOR_..., or 0. */
    uint32_t logs;          /* COMPOSE_LAGS and its like. */
    /* The sequence starts at the first one's end. Unused ones have no name. */
    struct compose_timed_fault faults[3];
};

/* An event, such as an election, at which a fault strikes. The `data` is the
 * "when" of a nemesis, or NULL for a time that is drawn. */
struct compose_event {
    struct compose_row row;
    const struct datum *after; /* The fault's delay. */
    uint32_t odds; /* The percentage of events at which a fault repeats. */
    const struct datum *cause;  /* An action that leads to it, or NULL. */
    const struct datum *before; /* An action just before that, or NULL. */
    uint32_t logs; /* What the prelude has to do for it: COMPOSE_LAGS... */
};

/* A further fault that repeats at an event. The weight is the percentage of
 * runs with it. */
struct compose_background {
    struct compose_row row; /* Without a name or `data`. */
    const struct compose_event *event;
    enum compose_kind usual_kind; /* The kind of most faults that it starts. */
};

/* A weight of 0 marks a load that is costly, and so never drawn by choice. */
struct compose_workload {
    struct compose_row row;
    uint64_t aim; /* COMPOSE_FOR_... */
    /* Log entries between snapshots, as items to draw from. */
    const struct datum *snapshots_every;
    bool is_idle; /* Whether the clients stop before the prelude ends. */
};

/* How a run ends if no fault stays. The `data` is an action after the sequence,
 * or NULL. */
struct compose_ending {
    struct compose_row row;
    bool loses_unsynced; /* Whether each crash of the run is a power failure. */
    bool has_trigger;    /* Whether `data` waits for an event ("when"). */
};

/* A size of cluster. */
struct compose_size {
    struct compose_row row; /* Without a name or `data`. */
    uint32_t nodes;         /* The number of nodes. */
};

/* An array of `count` structs of `size` bytes that begin with a compose_row. */
struct compose_table {
    const void *rows;
    size_t count, size;
};

extern const struct compose_table compose_faults, compose_preludes,
    compose_events, compose_backgrounds, compose_workloads, compose_sizes,
    compose_endings;

/* Tables of struct compose_row, for targets and links. The "event" tables can
 * refer to "it", the node to which the event happened. Their links depend on
 * the target. */
extern const struct compose_table compose_targets, compose_event_targets,
    compose_links, compose_event_links;

/* The targets of the focus. The one without `data` is for faults that have no
 * target or links, such as a crash of all nodes. */
extern const struct compose_table compose_focus_targets;

static inline const void *compose_row_at(const struct compose_table *table,
                                         size_t index)
{
    return (const char *)table->rows + index * table->size;
}

static inline bool compose_is_supported(const struct compose_row *row,
                                        uint64_t support)
{
    return (row->needs & ~support) == 0;
}

/* Returns whether a target is the node to which the event has happened. */
static inline bool compose_is_about_event(const struct compose_row *target)
{
    return target->data != NULL && strcmp(target->data->text, "it") == 0;
}

/* Returns whether the fault can hit a row of compose_focus_targets. */
static inline bool compose_fits_target(const struct compose_fault *fault,
                                       const struct compose_row *target)
{
    bool has_target = data_has_slot(fault->row.data, COMPOSE_SLOT_TARGET) ||
                      data_has_slot(fault->row.data, COMPOSE_SLOT_LINKS);
    return has_target == (target->data != NULL);
}

/* The sizes of the values in the workloads of large and of huge values. */
#define COMPOSE_LARGE_BYTES 4000
#define COMPOSE_HUGE_BYTES 40960

/* The strengths of faults: below, near and above the election timeout. */
#define COMPOSE_N_DELAYS 5u
extern const uint32_t compose_delays_ms[COMPOSE_N_DELAYS];

/* Members that make the settings random: those of the object "raft", and those
 * of the scenario itself. */
extern const struct datum *const compose_raft_settings;
extern const struct datum *const compose_settings;

/* Two nemeses: write to each new leader, and read from the old one. */
extern const struct datum *const compose_probes;

/* This fault renews a lease that is measured by the time of day. A correct Raft
 * does not notice it, so it hides no other fault, and strikes at the elections
 * of every run that supports it. */
extern const struct compose_fault compose_step_back;

/* The row of compose_events for elections. */
extern const struct compose_event *const compose_elections;

/* Steps after the ending that let three nodes lead in turn, and read
 * all keys from each. NULL ends the list. */
extern const struct datum *const compose_rotation[];

#endif
