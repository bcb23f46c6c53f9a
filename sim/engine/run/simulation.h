/* A run, with all that the command needs of it. sim/simulation.h is the part
 * that is installed. Checks and traces only observe: turning them on or off
 * leaves the run and its hash as they were. */
#ifndef SIM_RUN_SIMULATION_H
#define SIM_RUN_SIMULATION_H

#include "sim/checks/coverage/situations.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/waits.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/world/options.h"
#include "sim/node.h"
#include "sim/scenario/parsed.h"
#include "sim/simulation.h" /* IWYU pragma: export */

/* The faults that have taken place: a bit for each of the first 64 items of
 * /faults and of /nemeses. */
struct sim_struck {
    uint64_t steps, nemeses;
};

enum sim_unmet_kind {
    SIM_UNMET_EXPECTATION,
    SIM_UNMET_CUT_SHORT, /* the run ended before the time window did */
    SIM_UNMET_STEP,      /* of the script */
};

struct sim_broken_rule {
    const char *rule; /* "one_vote"; lives for ever */
    uint64_t time_us;
    uint32_t node;
};

#define SIM_MAX_BREACHES 8u

/* sim/simulation.h describes the fields that struct sim_result has too. */
struct sim_run_result {
    enum sim_verdict verdict;
    uint64_t seed, hash, time_us, steps;

    /* --- what failed --- */
    bool violated;
    struct sim_violation violation; /* The first one. */
    char contract[SIM_CONTRACT_TEXT_SIZE];
    const char *check;
    char headline[512]; /* Of `violation` or `contract`, if that has one. */
    uint32_t stall;     /* The enum sim_stall_kind of `violation`. */
    enum sim_message_kind violated_at; /* For /continue_at. */
    uint32_t survived;                 /* Failed checks of /continue_after. */
    struct sim_unmet unmet[SIM_MAX_UNMET];
    enum sim_unmet_kind unmet_kinds[SIM_MAX_UNMET];
    uint32_t n_unmet;
    const char *rule; /* If set, the last of `unmet` is /expect/keeps_rules. */
    /* With "keeps_rules": the first breach of `rule`, or of any rule before a
     * violation, and of each further rule about safety. */
    struct sim_broken_rule breaches[SIM_MAX_BREACHES];
    uint32_t n_breaches;

    /* --- if a program has ended the run --- */
    char crash[48]; /* Tells its crash, or a client's exit, from others. */
    bool is_silent; /* It did not answer in time. */
    /* The verdict is SIM_VERDICT_STEP_LIMIT because it has received too much
     * without advancing, and not because of `max_steps`. */
    bool is_exhausted;

    /* --- what was checked and reached --- */
    uint64_t evaluated[SIM_PROPERTY_COUNT]; /* How often each was checked. */
    uint64_t compared[SIM_PROPERTY_COUNT];  /* Leaders, entries or the like. */
    uint64_t history;           /* Operations whose order was checked. */
    uint64_t requests_followed; /* Those that "loses_no_request" has checked. */
    uint64_t situations[SIM_SITUATION_COUNT]; /* All 0 without checks. */
    struct sim_view_points points;
    uint32_t log_relations; /* See sim/checks/coverage/relations.h. */
    struct sim_struck struck;
    bool is_script_over; /* No scripted fault was left waiting. */

    /* --- what was not checked, or is only remarked --- */
    uint32_t rules_off;    /* Why rules were off in this run. */
    bool applies_inferred; /* raftsim decided the order of the applies. */
    /* No fault stayed to the end despite "despite_faults", or `was_idle`. */
    bool no_fault_stayed;
    /* Nodes that hide their commits served no write while there were faults. */
    bool was_idle;
    /* A power failure left a name in this folder only because of
     * /disk/fsync_keeps_names. It is empty otherwise. */
    char unsynced_folder[64];
    bool has_piled_up;      /* The run has the remark "piled_up". */
    bool had_late_campaign; /* The run has the remark "late_campaign". */
    /* The workload has large values at full size, and none was answered. */
    bool took_no_large_value;
    bool took_too_few; /* The clients stopped before /workload/stop_after. */
    /* Reads of a service whose reply its kit could not interpret. */
    uint64_t uninterpreted_reads;
    /* After the run, the nodes did not take a request to make a voter a
     * learner, or to add a removed server again. */
    bool lacks_demotion, lacks_return;
    bool was_held;          /* A leader without a majority prevented commits. */
    bool was_lagging;       /* A majority with distant logs made no commit. */
    bool excused_slow_node; /* A slow follower did not have to keep up. */
    /* Waits for progress without a result, because there was more load than the
     * cluster could take, and the entries not committed at the last one. */
    uint64_t overloaded_waits, backlog;

    /* --- counts of the cluster --- */
    uint64_t elections, highest_term, commits;
    uint64_t crashes, restarts, faults;
    /* Requests to change members or leaders. A retried one is not refused. */
    uint64_t requests_made, requests_completed, requests_refused;
    uint64_t configurations; /* That leaders appended to their logs. */
    uint64_t messages_sent, messages_delivered;
    uint64_t messages_dropped, messages_duplicated;
    uint64_t bytes_sent;
    uint64_t writes, snapshots, installs;
    uint64_t write_errors;   /* Batches of writes that failed. */
    uint64_t torn_records;   /* Found at a start, and dropped. */
    uint64_t refused_starts; /* Nodes that stay down for a corrupted disk. */
    uint64_t failed_calls[SIM_CALL_KIND_COUNT]; /* See struct sim_calls. */

    /* --- availability: see sim/engine/run/availability.h --- */
    uint64_t observed_us;   /* Until the duration or the run was over. */
    uint64_t leaderless_us; /* The part of that in which no node led. */
    uint64_t recoveries;    /* From faults. */
    uint64_t recovery_us;   /* Their sum. */
    uint64_t longest_recovery_us;
    uint64_t unrecovered;    /* Faults without a recovery at the end. */
    uint64_t unrecovered_us; /* The time since the oldest of those. */

    /* --- what clients saw: see sim/engine/clients/waits.h --- */
    uint64_t proposals, proposals_answered, reads;
    struct sim_read_counts read_counts;
    uint64_t sessions; /* That clients opened. */
    struct sim_latency latencies[SIM_WAITS_FOR_COUNT];
    /* Clients waited so long for such an answer, and none got one. */
    uint64_t longest_without_us[SIM_WAITS_FOR_COUNT];
    struct sim_latency latencies_of_nodes[SIM_MAX_NODES + 1];
    /* How often clients turned away from a node that did not answer. */
    uint64_t silent[SIM_MAX_NODES + 1];
    struct sim_wait longest_wait;
};

/* A run at virtual time 0, to be freed with sim_simulation_free(). Never NULL:
 * without memory the process ends with a message. `scenario`, and what
 * `options` points to, must outlive the run; `options` itself is copied. Its
 * `node_type` has to pass sim_node_type_check() (sim/engine/node/node_type.h).
 */
struct sim_simulation *
sim_simulation_new_run(const struct sim_scenario *scenario,
                       const struct sim_run_options *options);

/* Before the first event: nobody will read the result's coverage, latencies or
 * longest wait, so they may stay zero. The run, its hash and its verdict are
 * the same, and it is faster. */
void sim_simulation_skip_statistics(struct sim_simulation *simulation);

/* The same, but the run still counts its coverage points. */
void sim_simulation_skip_waits(struct sim_simulation *simulation);

/* What is known so far. Owned by the run; valid until the next call. */
const struct sim_run_result *
sim_simulation_run_result(struct sim_simulation *simulation);

/* The run is over: adds what it had and did not test (sim/base/remarks.h). Of a
 * run that was cut short, only what is certain nevertheless. */
void sim_simulation_remark(struct sim_simulation *simulation,
                           struct sim_remarks *remarks);

/* Returns a sentence on a client program for which nothing has worked so far,
 * or NULL if there is none. It is valid until the next call. */
const char *sim_simulation_idle_program(struct sim_simulation *simulation);

/* Where a run is; may be asked at any moment, in a signal handler as well. */
struct sim_whereabouts {
    uint64_t step;
    uint64_t time_us; /* virtual */
    uint32_t node;    /* one of whose functions is being called, or SIM_NONE */
};

struct sim_whereabouts
sim_simulation_whereabouts(const struct sim_simulation *simulation);

/* The trace's line about the input that a node is being given, which the trace
 * gets when the step is over; empty between steps, and without a trace for
 * people. May be asked in a signal handler as well. */
const char *
sim_simulation_unfinished_step(const struct sim_simulation *simulation);

/* For the sink of the trace: whether the record that it is being given is an
 * event that a step of the script or a nemesis caused. */
bool sim_simulation_traces_fault(const struct sim_simulation *simulation);

/* Lets the trace have the events of the world, such as faults, also before the
 * step `trace_from_step`. Call it before the first event. */
void sim_simulation_trace_all_events(struct sim_simulation *simulation);

struct sim_why_story;

/* The story (sim/explain/why/why.h) of the violation, or the broken contract,
 * that ended a run with `explain`, in at most `max_lines` lines (0: as many as
 * there are). To be freed with sim_why_story_free(). Returns false, and leaves
 * `story` as it is, if there was none. */
bool sim_simulation_tell_why(struct sim_simulation *simulation,
                             size_t max_lines, struct sim_why_story *story);

/* Room for the text of sim_simulation_tell_obstacle(), its NUL included. */
#define SIM_OBSTACLE_SIZE 1024u

/* For sim_simulation_tell_obstacle(): progress that a violation says is
 * missing, and not an unmet expectation. */
#define SIM_OBSTACLE_TO_PROGRESS SIM_MAX_UNMET

/* Writes what was seen while a run with `explain` missed `unmet[number]` of its
 * result, or made no progress: tables of the last events, the nodes and their
 * messages. The text has as many whole lines as fit, and is meant for people.
 * Returns false if it is empty. */
bool sim_simulation_tell_obstacle(const struct sim_simulation *simulation,
                                  uint32_t number,
                                  char text[SIM_OBSTACLE_SIZE]);

/* The story of all that was unmet at the end of a run with `explain`: faults,
 * leaders and members of the time in question. As
 * sim_simulation_tell_why(). Returns false, and leaves `story` as it is, if
 * nothing was unmet. */
bool sim_simulation_tell_missed(const struct sim_simulation *simulation,
                                size_t max_lines, struct sim_why_story *story);

#endif
