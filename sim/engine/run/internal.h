/* The private state of a simulation: its event loop, its result, and why it
 * missed an expectation (a "symptom"). The regular run is the scenario and the
 * wait for recovery; the audit then probes the nodes' features. */
#ifndef SIM_SIMULATION_INTERNAL_H
#define SIM_SIMULATION_INTERNAL_H

#include "sim/checks/expect/expect.h"
#include "sim/checks/expect/requests.h"
#include "sim/checks/liveness/audit.h"
#include "sim/checks/liveness/leaks.h"
#include "sim/checks/liveness/losses.h"
#include "sim/checks/liveness/partial.h"
#include "sim/checks/liveness/progress.h"
#include "sim/checks/liveness/served.h"
#include "sim/checks/rules/rules.h"
#include "sim/engine/run/availability.h"
#include "sim/engine/run/samples.h"
#include "sim/engine/run/simulation.h"
#include "sim/engine/world/client_programs.h"
#include "sim/explain/stall/stall.h"
#include "sim/explain/trace/listener.h"

/* The first step that breaks a rule. */
struct simulation_breach {
    struct sim_broken_rule broken;
    uint64_t step;
    struct sim_unmet unmet;
};

struct sim_simulation {
    const struct sim_scenario *scenario;
    struct sim_run_options options;
    struct sim_result public_result; /* For sim_simulation_result(). */
    struct sim_event_queue *queue;   /* The future events, by time. */
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_injector *injector; /* Applies and undoes faults. */
    struct sim_operator *op;       /* Requests changes of members and leader. */
    struct sim_faults *faults;     /* Decides when faults happen. */
    struct sim_expect_tracker *expect; /* Checks the scenario's "expect". */
    /* Checks what it expects of its requests; NULL if it expects nothing. */
    struct sim_request_checks *requests;
    struct sim_progress progress; /* Checks that the cluster recovers. */
    bool ended;                   /* The scenario's duration is over. */
    /* A client got an answer or a refusal within the scenario's duration. */
    bool got_reply;
    /* The nodes do not report commit indexes, and answered no write with OK
     * within the duration. So no fault met a cluster that was seen to work. */
    bool was_idle;
    struct sim_availability availability; /* Leaderless and recovery times. */
    /* Measures waits for leaders and answers; NULL unless requested. */
    struct sim_sampler *sampler;
    struct sim_listener *listener; /* The caller's, or NULL. */
    struct sim_served served;      /* Checks that clients get answers. */
    struct sim_partial partial;    /* Checks commits in a partial partition. */
    struct sim_vacancy vacancy;    /* Notices a new term that comes late. */
    uint64_t vacancy_faults;       /* The count of faults at its last look. */
    struct sim_losses losses;      /* Only with "loses_no_request". */
    struct sim_stall_observer observer; /* Finds out why clients wait. */
    struct sim_audit audit; /* Probes the nodes' features after the run. */
    struct sim_leaks leaks; /* Watches descriptors and threads. */
    /* `result` has its final counts and hash; only the audit is left to do. */
    bool counted;
    bool is_complete; /* No failure or limit has ended the regular run. */
    bool is_history_undecided; /* The search for an order has given up. */
    /* The step count when time last advanced, to notice if it stands still. */
    uint64_t step_at_advance;
    struct sim_run_result result;
    struct sim_rules_cursor checked; /* For the scenario's `only_rule`. */
    bool is_ended_by_rule;           /* A step has broken that. */
    struct simulation_breach breaches[SIM_MAX_BREACHES]; /* Once it is over. */
    uint32_t n_breaches;
    /* The step at which the expectation "keeps_rules" failed, or 0: a node did
     * what Raft forbids, such as voting twice in a term. */
    uint64_t rule_step;
    /* One symptom for each unmet expectation in `result.unmet`. */
    struct sim_symptom symptoms[SIM_MAX_UNMET];
};

/* Returns the state that expectations are checked against. */
struct sim_expect_sample
simulation__sample_of(const struct sim_simulation *simulation);

/* Returns the safety violation that the checker found, or NULL. */
const struct sim_violation *
simulation__violation_of(const struct sim_simulation *simulation);

/* Returns the limit that has cut the run short, or SIM_VERDICT_RUNNING. */
enum sim_verdict simulation__limit_of(const struct sim_simulation *simulation);

/* Checks the clients' history and fills in the counts at the regular end of the
 * run. What comes later is counted only if it is a failure. */
void simulation__count(struct sim_simulation *simulation);

/* Appends to `story` up to `max_lines` lines on what blocked progress. */
void simulation__explain_stall(const struct sim_simulation *simulation,
                               size_t max_lines, struct sim_why_story *story);

/* Returns why the scripted fault `scenario->faults[number]` never happened. */
struct sim_symptom
simulation__symptom_of_fault(const struct sim_simulation *simulation,
                             uint32_t number);

/* Ends the measurements of `sampler`, if there is one. */
void simulation__end_samples(struct sim_simulation *simulation);

/* Fills in the result when all is over, and returns its verdict. */
enum sim_verdict simulation__finish(struct sim_simulation *simulation);

/* Returns whether client programs that report their successes have left the
 * last wait for progress without a result. */
static inline bool
simulation__lacks_last_write(const struct sim_simulation *simulation)
{
    return simulation->cluster->traits.reports_successes &&
           simulation->progress.is_unproved;
}

/* --- failures.c ----------------------------------------------------------- */

/* Sets `breaches`, if the scenario expects that the rules are kept. */
void simulation__find_breaches(struct sim_simulation *simulation);

/* Removes from them what is the same failure as the violation or the misuse
 * that has ended the run: a breach at that moment, or one that has led there.
 */
void simulation__drop_guilty_breach(struct sim_simulation *simulation);

#endif
