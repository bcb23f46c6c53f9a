/* The table of actions: the faults and requests that a scenario can cause.
 * sim/README.md, "Adding a fault", lists what a new fault needs. */
#ifndef SIM_SCENARIO_ACTION_TABLE_H
#define SIM_SCENARIO_ACTION_TABLE_H

#include "sim/scenario/actions.h"
#include "sim/scenario/keys.h"

/* Where the value of an action names its nodes. */
enum sim_operands {
    SIM_OPERANDS_NONE,        /* "heal": "all" */
    SIM_OPERANDS_NODES,       /* "crash": nodes */
    SIM_OPERANDS_SETTINGS,    /* "disk": {"nodes": nodes, ...} */
    SIM_OPERANDS_SERVER,      /* "read": {"to": node, ...} */
    SIM_OPERANDS_ENDS,        /* "cut": {"from": nodes, "to": nodes, ...} */
    SIM_OPERANDS_GROUPS,      /* "partition": [nodes, nodes] */
    SIM_OPERANDS_PAIRS,       /* "mesh": [[1, 2], [2, 3]] */
    SIM_OPERANDS_REPLACEMENT, /* "replace": {"node": nodes, "by": nodes} */
};

/* What an action changes. */
enum sim_effect {
    SIM_EFFECT_MACHINE, /* a machine, in a way not listed below */
    SIM_EFFECT_DOWN,    /* machines go down */
    SIM_EFFECT_PAUSED,  /* machines are paused */
    SIM_EFFECT_DISK,    /* disks get slow or fail */
    SIM_EFFECT_CLOCK,   /* clocks jump or drift */
    SIM_EFFECT_CUT,     /* links lose every message */
    SIM_EFFECT_CLOGGED, /* links hold messages back */
    SIM_EFFECT_LINK,    /* links get other delays, losses and so on */
    SIM_EFFECT_HEAL,    /* other faults end */
    SIM_EFFECT_CLIENT,  /* no fault: a client sends a request */
    SIM_EFFECT_MEMBERS, /* no fault: a request for other members */
    SIM_EFFECT_LEADER,  /* no fault: a request for another leader */
};

/* The nodes from which the selector "a node" picks one at random. */
enum sim_eligible {
    SIM_ELIGIBLE_UP,
    SIM_ELIGIBLE_RUNNING, /* up, and not paused */
    SIM_ELIGIBLE_PAUSED,
    SIM_ELIGIBLE_DOWN, /* down; "all" also selects only down nodes */
    SIM_ELIGIBLE_OLD,  /* up, and not upgraded */
};

struct sim_action_type {
    /* Its JSON key, such as "crash", read into struct sim_action. The keys
     * beside it (`key.with`) are optional, and have one row for all actions. */
    struct sim_key key;
    enum sim_operands operands;
    enum sim_effect effect;
    enum sim_eligible eligible;
    bool breaks;            /* it disrupts, unlike a heal or a request */
    bool lasts;             /* it stays until its "for" is over, or a heal */
    const char *lasts_with; /* a key without which it does not last, or NULL */
    uint32_t needs;         /* SIM_FEATURE_...: the features that it requires */
    uint32_t uses;          /* SIM_FEATURE_...: those that it uses if present */
    const char *idle;       /* the message for when it had no effect */
    struct {
        const char *before, *after; /* the words before and after its nodes */
    } phrase; /* {"", " crash[es|]"} gives "node 2 crashes" and "nodes 2 and 3
                 crash": brackets hold the forms for one node and for several */
};

/* The rows, indexed by enum sim_action_kind. */
extern const struct sim_action_type sim_action_types[SIM_ACTION_KIND_COUNT];

/* Returns whether a word that selects nodes, such as "followers", can mean more
 * than one. */
bool sim_selector_is_plural(const char *word);

/* Returns the action that `key` names, or SIM_ACTION_KIND_COUNT. */
enum sim_action_kind sim_action_named(const char *key);

static inline const struct sim_action_type *
sim_action_type(const struct sim_action *action)
{
    return &sim_action_types[action->kind];
}

static inline enum sim_effect sim_action_effect(const struct sim_action *action)
{
    return sim_action_type(action)->effect;
}

static inline bool sim_action_is_on_links(const struct sim_action *action)
{
    enum sim_effect effect = sim_action_effect(action);
    return effect == SIM_EFFECT_CUT || effect == SIM_EFFECT_CLOGGED ||
           effect == SIM_EFFECT_LINK;
}

/* Returns the SIM_FEATURE_... bit of the nodes in which such calls can fail. */
static inline uint32_t sim_call_feature(enum sim_call_kind kind)
{
    return kind == SIM_CALL_SAVE   ? SIM_FEATURE_FAILED_SAVES
           : kind == SIM_CALL_SEND ? SIM_FEATURE_FAILED_SENDS
                                   : SIM_FEATURE_FAILED_ALLOCATIONS;
}

static inline bool sim_action_fails(const struct sim_action *action,
                                    enum sim_call_kind kind)
{
    return action->kind == SIM_ACTION_FAIL_CALLS &&
           action->failing_ppm[kind] > 0;
}

/* Returns the SIM_FEATURE_... bits that the action requires of the nodes. */
static inline uint32_t sim_action_needs(const struct sim_action *action)
{
    uint32_t needs = sim_action_type(action)->needs;
    for (enum sim_call_kind kind = 0; kind < SIM_CALL_KIND_COUNT; kind++) {
        needs |= sim_action_fails(action, kind) ? sim_call_feature(kind) : 0u;
    }
    return needs | (action->as == SIM_AS_WITNESS ? SIM_FEATURE_WITNESSES : 0u);
}

/* Returns whether it requests a change of the members or of the leader. */
static inline bool sim_action_is_request(const struct sim_action *action)
{
    enum sim_effect effect = sim_action_effect(action);
    return effect == SIM_EFFECT_MEMBERS || effect == SIM_EFFECT_LEADER;
}

/* Returns how far the action moves the time of day against the monotonic clock,
 * which is 0 if both jump, or neither. */
int64_t sim_action_day_shift_us(const struct sim_action *action);

#endif
