/* The scope of a result: what a pass does not cover with this node. That is the
 * parts of its service that raftsim stands in for, the rules that are off, and
 * the features that it lacks. A rule checks single events against the Raft
 * paper. A scope is plain data, so it can be printed without the node. */
#ifndef TOOLS_SCOPE_H
#define TOOLS_SCOPE_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/engine/run/simulation.h"

/* A run may leave these parts of a service untested. */
enum {
    SCOPE_READS = 1,         /* It has no reads, or the run made none. */
    SCOPE_RESPONSES = 2,     /* raftsim answers the clients in its place. */
    SCOPE_STATE_MACHINE = 4, /* raftsim's state machine replaces its own. */
    SCOPE_APPLY_ORDER = 8,   /* In a run, raftsim chose the order of applies. */
    SCOPE_STATE = 16, /* It hides its commits, so only answers are checked. */
    SCOPE_FRESH_READS = 32, /* The node declares that its reads may be stale. */
    SCOPE_APPENDS = 64,   /* Its key-value service has reads, but no append. */
    SCOPE_DELETES = 128,  /* Its key-value service has reads, but no delete. */
    SCOPE_PROGRESS = 256, /* Only client programs ask it, and showed none. */
    SCOPE_SUCCESS = 512,  /* Those do not say whether an operation worked. */
};

struct scope {
    uint32_t untested;   /* Sum of SCOPE_... */
    uint32_t rules_off;  /* Mask of the reasons why rules are off. */
    uint32_t declarable; /* Mask of the features that it could declare. */
    bool has_own_leases; /* The node reads by lease whatever a scenario says. */
    bool claims_lead;    /* The node reports when it leads. */
    bool claims_term;    /* The node reports the term that it leads. */
    bool by_programs;    /* Only the user's client programs ask it. */
};

/* Every verdict with SCOPE_SUCCESS says this. */
#define SCOPE_NO_SUCCESS "nothing shows that an operation worked"

/* Returns the scope that holds for every run of this node type. */
struct scope scope_of(const struct sim_node_type *type);

/* Returns the scope for `raftsim test`: scope_of() plus SCOPE_APPENDS and
 * SCOPE_DELETES where they apply. */
struct scope scope_of_test(const struct sim_node_type *type);

/* Returns whether runs check the nodes' state, and not only their answers. */
static inline bool scope_tests_state(const struct scope *scope)
{
    return (scope->untested & SCOPE_STATE) == 0;
}

/* Returns scope_of() plus what one run left untested, such as reads. */
struct scope scope_of_run(const struct sim_node_type *type,
                          const struct sim_run_result *result);

/* Returns `lacks`, the SIM_FEATURE_... that the node does not declare, but
 * without leases if it `has_own_leases`: it only cannot switch them. */
uint32_t scope_missing(const struct scope *scope, uint32_t lacks);

/* Returns how far a property tested the node's own code in the run, such as
 * "for its log; raftsim drops repeated commands", or NULL if fully. */
const char *scope_limit(enum sim_property property,
                        const struct sim_node_type *type,
                        const struct sim_run_result *result);

/* Returns the label of the Nth untested part, from 0, or NULL: "its reads". */
const char *scope_untested_part(const struct scope *scope, size_t number);

/* Counts the rules that are off, or those of them that are about safety. */
uint32_t scope_count_rules_off(const struct scope *scope, bool safety_only);

/* Returns how many rules are off only because the node is driven by ticks. */
uint32_t scope_count_rules_off_by_ticks(const struct scope *scope);

/* Appends "Not tested: its reads ...", if any part is untested. */
void scope_add_untested(struct sim_text *text, const struct scope *scope);
/* Appends "13 of 59 rules are off for this node ...", if any are. */
void scope_add_rules_off(struct sim_text *text, const struct scope *scope);
/* Appends "The node does not declare ...", if the mask `lacks` has any. */
void scope_add_missing(struct sim_text *text, const struct scope *scope,
                       uint32_t lacks);

/* Writes the member "not_tested", a list of names, into the open object. */
void scope_put_untested(struct sim_json_writer *json,
                        const struct scope *scope);
/* Writes the member "rules_off", a list of {"name", "kind", "reason"}. */
void scope_put_rules_off(struct sim_json_writer *json,
                         const struct scope *scope);

/* Writes both, "declarable", a list of features, and those of "own_leases",
 * "claims_lead", "claims_term" and "by_programs" that are true. */
void scope_put(struct sim_json_writer *json, const struct scope *scope);

/* Reads them back from that object. Unknown names are left out. Without these
 * members, as in an earlier release's report, nothing is said to be missing. */
struct scope scope_read(const cJSON *object);

#endif
