/* A scenario: what a run is made of, as read from a JSON file.
 *
 * tools/manual/format.md and `raftsim help format` give each key's form,
 * range and default. The structs here hold the values, with the defaults filled
 * in and each "one_of" drawn. What is drawn depends on the seed and on the JSON
 * pointer of the list (of the value, for "chance"): one choice more elsewhere
 * moves nothing. Where /nodes is drawn, numbers up to its largest alternative
 * are valid; those beyond what was drawn name no node.
 */
#ifndef SIM_SCENARIO_PARSED_H
#define SIM_SCENARIO_PARSED_H

#include <stdint.h>

#include "sim/base/problems.h"
#include "sim/base/remarks.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/random/distribution.h"
#include "sim/node.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/scenario.h" /* IWYU pragma: export */

/* --- when ---------------------------------------------------------------- */

enum sim_trigger_kind {
    SIM_TRIGGER_AT,    /* "at": duration since the start */
    SIM_TRIGGER_AFTER, /* "after" alone: since the step above happened; since
                          the start for the first */
    SIM_TRIGGER_WHEN,  /* "when": an event, counted from the moment at which the
                          step above happened; with "after": that much later */
};

enum sim_event_kind {
    SIM_EVENT_LEADER_ELECTED, /* {"leader_elected": node or "any"}; "term" */
    SIM_EVENT_COMMITTED,  /* {"committed": index}; "node": by that node, else
                             by any */
    SIM_EVENT_STORED,     /* {"stored": index, "node": n}: durable there */
    SIM_EVENT_TERM,       /* {"term_reached": term}; "node" */
    SIM_EVENT_SENT,       /* {"sent": kind}; "from", "to": given to the
                             network */
    SIM_EVENT_RECEIVED,   /* {"received": kind}; "from", "to" */
    SIM_EVENT_WRITING,    /* {"writing": node or "any"}; "what": "vote",
                             "entries", "snapshot", "truncation" or "anything":
                             handed to the disk, not yet durable */
    SIM_EVENT_CONFIGURED, /* {"configured": node or "any"}; "joint": true or
                             false: its members by its log are other ones now */
    SIM_EVENT_RESTORED,   /* {"restored": node or "any"}: its state machine
                             became a snapshot's, not at the start of a life */
    SIM_EVENT_RESTARTED,  /* {"restarted": node or "any"}: it runs again after
                             it was down */
    SIM_EVENT_PROGRESS,   /* {"progress": node or "any"}: a wait for progress is
                             reached under this leader */
    SIM_EVENT_SYNCING,    /* {"syncing": node or "any"}; "number": its disk
                             begins to make writes durable */
    SIM_EVENT_STEPPED,    /* {"stepped": node or "any"}; "number" in `index`,
                             "since" in `at_us`: a step that does something */
};

enum sim_writing {
    SIM_WRITING_ANYTHING,
    SIM_WRITING_VOTE,
    SIM_WRITING_ENTRIES,
    SIM_WRITING_SNAPSHOT,
    SIM_WRITING_TRUNCATION
};

struct sim_trigger {
    enum sim_trigger_kind kind;
    uint64_t at_us;
    uint64_t after_us;
    enum sim_event_kind event;
    uint32_t node; /* SIM_NONE: any */
    uint32_t from, to;
    uint64_t term; /* 0: any */
    uint64_t index;
    enum sim_message_kind message;
    enum sim_writing writing;
    bool has_joint, joint; /* configured */
    uint32_t backlog;      /* committed: entries at once, at least */
};

/* A step of the script: /faults. The script runs from top to bottom where
 * "when" and "after" are used; "at" steps happen at their time whatever stands
 * above. A step whose target does not exist yet (no leader) waits for it. A
 * step that never happened fails the run unless it is "optional". */
struct sim_fault {
    struct sim_trigger trigger;
    struct sim_action action;
    bool has_duration; /* "for": duration: undone after it */
    uint64_t duration_us;
    bool optional;
};

/* How the failing run of a shrunk scenario began: /needs_timing. It does not
 * change a run. */
struct sim_timing {
    uint64_t steps; /* how many steps `hash` covers; 0: none */
    uint64_t hash;  /* of their times, nodes and kinds of input */
    char *rule;     /* that the last of them broke; or NULL */
};

/* A random fault: /nemeses. Same actions; a missing target skips a turn. Either
 * its turns come at intervals, or whenever an event happens. */
struct sim_nemesis {
    struct sim_action action;
    struct sim_distribution every; /* "every": from one start to the next */
    bool has_trigger;
    struct sim_trigger trigger;    /* "when": an event */
    uint32_t odds_ppm;             /* "odds" that it acts on one */
    struct sim_distribution after; /* "after": how much later */
    bool has_duration;
    struct sim_distribution duration; /* "for" */
    uint64_t from_us;                 /* "from" */
    uint64_t until_us;                /* "until" */
    bool enabled; /* "chance" that this seed has it at all, drawn */
    bool has_draws_as;
    bool once; /* "once": it acts no more after its first effect. (This was
                  padding.) */
    uint32_t draws_as; /* "draws_as": the position whose stream it draws from */
};

/* --- the stage ----------------------------------------------------------- */

/* /network/links: [{"from": 1, "to": [2, 3], "both_ways": true, "delay",
 * "drop", "duplicate", "bandwidth"}]: what differs from /network. */
struct sim_link_settings {
    struct sim_distribution delay;
    uint32_t drop_ppm;
    uint32_t duplicate_ppm;
    uint64_t bandwidth; /* "10MB/s": bytes a second; 0: unlimited */
};

struct sim_link_override {
    struct sim_targets from, to; /* node numbers or "all" */
    bool both_ways;
    bool has_delay, has_drop, has_duplicate, has_bandwidth;
    struct sim_link_settings settings;
};

/* /network/messages: [{"from": 1, "to": 2, "kind": "append_request", "number":
 * 3, "lost": true}]: what becomes of single messages, whatever chance says; the
 * first rule that covers one decides. "from" and "to" are nodes or "any"; they,
 * "kind" and "number" may be missing: any. The number counts, from 1, what is
 * sent on a link that is not cut: messages of the rule's kind, or all where it
 * has none; a list of two, [3, 5], is a range.
 * Then "lost": true, or "delay": a duration, or "again": a second copy that
 * comes so late ("delay" then says when the first does; without, both come
 * together). What meets a cut is lost whatever a rule says. Rules are not
 * drawn: there is no "one_of" in them. */
struct sim_message_rule {
    uint32_t from, to; /* SIM_NONE: any */
    bool has_kind;
    enum sim_message_kind kind;
    uint64_t first, last; /* numbers, both included */
    bool lost, has_delay, has_again;
    uint32_t since_us; /* unless 0, all links are counted together from then */
    uint64_t delay_us, again_us;
};

/* /clocks: [{"nodes": nodes, "offset": duration, "rate": "10%"}] */
struct sim_clock_setting {
    struct sim_targets nodes; /* node numbers or "all" */
    uint64_t offset_us;
    int32_t rate_ppm;
};

/* /raft/by_node: [{"nodes": nodes, "election_timeout": "1s"}]: with any key of
 * /raft but "random_seed". What is not set there is as in /raft. */
struct sim_raft_exception {
    struct sim_targets nodes; /* node numbers or "all" */
    struct sim_node_options raft;
};

/* /disk, as it is for one node. */
struct sim_disk_settings {
    struct sim_distribution write, fsync;
    uint32_t fsync_error_ppm;
    uint32_t fsync_lie_ppm; /* "fsync_lies" */
    enum sim_unfinished unfinished_writes;
};

/* /disk/by_node: [{"nodes": nodes, "fsync": "20ms"}]: with any key of /disk.
 * What is not set there is as in /disk. */
struct sim_disk_exception {
    struct sim_targets nodes; /* node numbers or "all" */
    struct sim_disk_settings disk;
};

struct sim_disk_of_node {
    const struct sim_distribution *write, *fsync; /* the scenario's */
    uint32_t fsync_error_ppm;
    uint32_t fsync_lie_ppm;
    enum sim_unfinished unfinished_writes;
};

/* /host, as it is for one node: see sim/engine/world/host.h. */
struct sim_host_settings {
    struct sim_distribution timer, written, send, apply;
};

/* /host/by_node: [{"nodes": nodes, "timer": "20ms"}]: with any key of /host.
 * What is not set there is as in /host. */
struct sim_host_exception {
    struct sim_targets nodes; /* node numbers or "all" */
    struct sim_host_settings host;
};

/* What clients ask for. */
enum sim_operation {
    SIM_OPERATION_SET,             /* "set": a random value */
    SIM_OPERATION_COMPARE_AND_SET, /* "compare_and_set": from the value that the
                                      client saw last */
    SIM_OPERATION_READ,       /* "read": at any server, by asking a majority */
    SIM_OPERATION_READ_LEASE, /* "read_lease": by the leader's lease if it holds
                               */
    SIM_OPERATION_READ_LOG,   /* "read_log": as an entry of the log */
    SIM_OPERATION_COUNT
};

/* /members: [1, 2, {"node": 3, "as": "witness", "priority": 7}]: who is a
 * member at the start; at least one is a full voter. Default: all nodes are
 * voters; so too where those listed are beyond the nodes that were drawn. */
struct sim_initial_member {
    uint32_t node;
    enum sim_membership as;
    uint8_t priority;
};

/* /snapshots: {"every": 1000, "keep": 100}: when a machine has applied so many
 * entries since its last snapshot, it makes one, and keeps so many entries
 * before it. */
struct sim_snapshot_policy {
    uint64_t every; /* 0: never */
    uint64_t keep;
};

/* Above this size, values come less often by default, and a run lets go of them
 * sooner. */
#define SIM_LARGE_VALUE_BYTES (64u << 10)

/* A workload with values above this size is about their size. */
#define SIM_SMALL_VALUE_BYTES 1024u

/* /workload */
struct sim_workload {
    uint32_t clients;     /* 0: no workload */
    uint64_t interval_us; /* "rate", as the mean time between commands of one
                             client; "max": 0, the next at once */
    uint32_t keys;
    uint32_t value_bytes;
    uint64_t timeout_us; /* then the next server is asked */
    uint64_t start_us;
    uint64_t stop_us;
    uint64_t give_up_us; /* from a command's begin until the client goes on to
                            the next; "never": SIM_UNLIMITED */
    bool sessions;       /* clients open them, where the node offers them */
    bool is_full_size;   /* Portable runs keep its rate and its values. */
    uint32_t weights[SIM_OPERATION_COUNT]; /* "operations"; one is above 0 */
    struct sim_distribution delay;         /* client to server and back */
    /* Clients begin commands for a time by `busy`, then none for a time by
     * `silent`, and so on. */
    struct sim_distribution busy, silent;
};

/* These shares of /workload are for a node's own service: see
 * sim/engine/clients/lasting.c. */
struct sim_lasting {
    uint32_t once_ppm, appends_ppm, deletes_ppm;
    bool has_appends, has_deletes; /* The file gives that share. */
};

/* /initial: [{"node": 1, "term": 8, "vote": 2, "log": [1, 1, 4]}]: the terms of
 * the entries on a disk before the start; equal places hold equal commands. */
struct sim_initial {
    uint32_t node;
    struct sim_hard_state hard_state;
    uint64_t *terms;
    uint32_t n_terms;
};

/* --- the claim ----------------------------------------------------------- */

struct sim_expect_log {
    uint32_t node;
    uint64_t *terms; /* the log in its memory begins with entries of these */
    uint32_t n_terms;
};

/* What should be true of a stretch of the run. /expect itself is the stretch of
 * the whole run; /expect/during is a list of shorter ones with "from" and
 * "until". */
struct sim_expect_window {
    uint64_t from_us;
    uint64_t until_us; /* SIM_UNLIMITED: the end of the run */
    uint64_t commits_at_least, commits_at_most;
    uint64_t elections_at_least, elections_at_most; /* leaders elected */
    uint64_t terms_at_most; /* how far the highest term rises within it */
    bool has_leader;
    uint32_t leader; /* at its end: the live leader of the highest term; "none"
                        as SIM_NONE */
    bool has_voters;
    struct sim_set voters; /* "voters": [1, 2]: at its end, exactly these, and
                              the members are not joint */
    uint64_t snapshots_at_least; /* made by nodes of their own state machine */
    uint64_t installs_at_least, installs_at_most; /* taken over from a leader */
    uint64_t reads_at_least;          /* answered, other than through the log */
    uint64_t write_errors_at_least;   /* that failed, and were reported so */
    uint64_t torn_records_at_least;   /* found at a start, and dropped */
    uint64_t refused_starts_at_least; /* of nodes whose disk has rotten */
    bool has_leader_within;
    uint32_t new_leader_within_s; /* "new_leader_within": see
                                     sim_expect_new_leader_us() */
    uint64_t leader_within_us;   /* from its start until a live leader exists */
    struct sim_expect_log *logs; /* at its end */
    uint32_t n_logs;
    uint32_t new_leader_within_rest_us;
};

/* "new_leader_within": from its start until a leader is elected; 0: not said.
 * (In two parts, so that the struct stays as large as it was.) */
static inline uint64_t
sim_expect_new_leader_us(const struct sim_expect_window *window)
{
    return window->new_leader_within_s * UINT64_C(1000000) +
           window->new_leader_within_rest_us;
}

/* What clients should feel in such a stretch, if it says so. */
struct sim_expect_answers {
    const struct sim_expect_window *window;
    uint64_t at_least;  /* "answers_at_least": operations answered */
    uint64_t within_us; /* "answered_within": each of them, from its first
                           request on; 0: no matter when */
    struct sim_expect_answers *next;
};

struct sim_expect {
    bool violation;   /* "violation": a property's name, or "none" */
    bool keeps_rules; /* "keeps_rules": no step may break a rule of the paper or
                         the dissertation, but for those about availability
                         (sim/checks/rules/rules.h) */
    bool keeps_promises; /* "keeps_promises": see sim/checks/liveness/audit.h
                            and sim/checks/safety/settings.h */
    bool despite_faults; /* "despite_faults": see
                            sim/checks/liveness/majority.h. */
    enum sim_property property;
    uint64_t progress_within_us; /* "never": SIM_UNLIMITED: progress is not
                                    checked; the run ends with its duration */
    struct sim_expect_window whole;
    struct sim_expect_window *during;
    uint32_t n_during;
    bool no_leaks;         /* "no_leaks": see sim/checks/liveness/leaks.h. */
    bool settles;          /* "settles": see sim/checks/liveness/rest.h. */
    bool loses_no_request; /* see sim/checks/liveness/losses.h. */
    /* see sim/checks/liveness/approach.h. */
    bool waits_for_followers;
};

/* /raft/max_uncommitted_bytes, if nothing is said. */
#define SIM_USUAL_UNCOMMITTED_BYTES (UINT64_C(16) << 20)

/* A value that the seed drew: of a "one_of", or a time of a step. */
struct sim_drawn {
    const char *path;  /* "raft.election_timeout", "faults.0.at" */
    const char *value; /* as JSON */
};

struct sim_scenario {
    char *description; /* "" if the text has none */
    bool has_seed;
    uint64_t seed;
    uint32_t nodes; /* 1 to SIM_MAX_NODES */
    uint64_t duration_us;
    struct sim_node_options raft; /* /raft; id and random_seed are unused */
    bool has_random_seed;         /* /raft/random_seed */
    uint64_t random_seed;
    struct sim_initial_member *members;
    uint32_t n_members; /* 0: all nodes are voters */
    struct sim_snapshot_policy snapshots;
    struct sim_link_settings network;
    bool has_fifo, fifo; /* /network/fifo */
    struct sim_link_override *links;
    uint32_t n_links;
    struct sim_message_rule *rules;
    uint32_t n_rules;
    struct sim_distribution disk_write;    /* /disk/write */
    struct sim_distribution disk_fsync;    /* /disk/fsync */
    uint32_t disk_fsync_error_ppm;         /* /disk/fsync_errors */
    enum sim_unfinished unfinished_writes; /* /disk/unfinished_writes */
    struct sim_clock_setting *clocks;
    uint32_t n_clocks;
    struct sim_workload workload;
    struct sim_initial *initial;
    uint32_t n_initial;
    struct sim_fault *faults;
    uint32_t n_faults;
    struct sim_nemesis *nemeses;
    uint32_t n_nemeses;
    struct sim_expect expect;
    struct sim_scenario_memory *memory;      /* holds all that is pointed to */
    struct sim_raft_exception *raft_by_node; /* /raft/by_node */
    uint32_t n_raft_by_node;
    struct sim_disk_exception *disk_by_node; /* /disk/by_node */
    uint32_t n_disk_by_node;
    bool loses_unsynced;                       /* /disk/loses_unsynced */
    uint32_t disk_fsync_lie_ppm;               /* /disk/fsync_lies */
    struct sim_expect_answers *expect_answers; /* a list; NULL: empty */
    bool *drawn_clocks; /* by item of /clocks: the seed decided on its rate */
    struct sim_host_settings host;           /* /host */
    struct sim_host_exception *host_by_node; /* /host/by_node */
    uint32_t n_host_by_node;
    struct sim_distribution snapshot_save;    /* /snapshots/save */
    struct sim_distribution snapshot_restore; /* /snapshots/restore */
    struct sim_drawn *drawn; /* in the order of the text; none of the nemeses
                                that the seed leaves out */
    uint32_t n_drawn;
    char *shrunk_with; /* a word of --node, only to be printed; or NULL */
    uint32_t machine_version; /* on which it was shrunk; 0: not known */
    bool fsync_keeps_names;   /* /disk/fsync_keeps_names */
    bool preempts;            /* /host/preempts */
    struct sim_lasting lasting;
    uint64_t enough_answers; /* /workload/stop_after, or 0 */
    uint32_t continue_after; /* a set of checks: see survivable.h */
    bool needs_timing;       /* /needs_timing is given */
    struct sim_timing timing;
    uint32_t continue_at; /* a bit for each enum sim_message_kind; 0: all */
    char *only_rule;      /* the one rule that is checked, or NULL */
};

/* The settings of this node at the start: those of /raft, or of the last item
 * of /raft/by_node that names it. Lives as long as the scenario. */
const struct sim_node_options *
sim_scenario_raft(const struct sim_scenario *scenario, uint32_t node);

/* The same for /disk. */
struct sim_disk_of_node sim_scenario_disk(const struct sim_scenario *scenario,
                                          uint32_t node);

/* The same for /host. */
const struct sim_host_settings *
sim_scenario_host(const struct sim_scenario *scenario, uint32_t node);

/* The settings that the action gives this node from its next start on; NULL if
 * it leaves them as they are. */
const struct sim_node_options *sim_action_raft(const struct sim_action *action,
                                               uint32_t node);

/* Whether a step, or a nemesis that this seed has, changes Raft settings. */
bool sim_scenario_changes_settings(const struct sim_scenario *scenario);

/* Whether a disk may lose what it had reported as durable. */
bool sim_scenario_loses_writes(const struct sim_scenario *scenario);

/* Whether numbers, or "all", name the node. */
bool sim_targets_cover(const struct sim_targets *targets, uint32_t node);

/* A text taken apart once, for who reads it with many seeds. */
struct sim_scenario_text;

/* NULL if `text` (`size` bytes, which must outlive it) is no JSON. */
struct sim_scenario_text *sim_scenario_text_new(const char *text, size_t size);

/* The scenario as sim_scenario_parse() gives it, at less cost: of nemeses that
 * the seed leaves out nothing may be there but that, and `drawn` is empty
 * unless sim_scenario_text_note_drawn() was called. NULL if it is not valid, or
 * `text` is NULL: that one says why. */
struct sim_scenario *sim_scenario_text_read(struct sim_scenario_text *text,
                                            const uint64_t *seed);

/* `text` may be NULL in both. */
void sim_scenario_text_note_drawn(struct sim_scenario_text *text);
void sim_scenario_text_free(struct sim_scenario_text *text);

/* Adds what can be seen to test nothing without a run. What a seed draws is
 * taken as it was drawn. */
void sim_scenario_remark(const struct sim_scenario *scenario,
                         struct sim_remarks *remarks);

/* "crash": the key of an action. */
const char *sim_action_name(enum sim_action_kind kind);

/* Whether what it does lasts until something ends it: "for", or healing. */
bool sim_action_lasts(const struct sim_action *action);

#endif
