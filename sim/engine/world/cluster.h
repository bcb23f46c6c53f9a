/* The simulated cluster: a machine for each Raft node, with its disk, clock and
 * state machine, and the network. It gives nodes their inputs, carries out
 * their outputs, and crashes and restarts machines when sim/engine/faults asks
 * for it. A program may make system calls to a simulated kernel. The "operator"
 * requests changes of members and leaders.
 *
 * Times are virtual unless noted; "at", "until" and "when" mean instants.
 * Machines are:
 *   - up: inputs are handed to the node when they come;
 *   - paused: inputs pile up, nothing leaves, and the disk makes no progress;
 *   - down: the node is gone with its unfinished writes; what arrives is lost.
 * A start reads back what is durable, and drops a torn last disk record. After
 * a corrupted one the machine stays down for good, because it may be a vote.
 *
 * Other modules may read the fields, but change them only by functions. */
#ifndef SIM_CLUSTER_H
#define SIM_CLUSTER_H

#include <stdint.h>

#include "sim/base/rare.h"
#include "sim/base/text.h"
#include "sim/base/window.h"
#include "sim/checks/coverage/situations.h"
#include "sim/checks/model/kv.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/node/program.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/queue/event_queue.h"
#include "sim/engine/world/clock.h"
#include "sim/engine/world/disk.h"
#include "sim/engine/world/network.h"
#include "sim/engine/world/options.h"
#include "sim/engine/world/packets.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/trace/event.h"
#include "sim/explain/trace/records.h"

/* The kinds of events in a run's queue; a and b are an event's two numbers. A
 * generation is a counter that a timer or disk raises to cancel its events. */
enum sim_queue_kind {
    /* The cluster handles these events. */
    SIM_QUEUE_ARRIVAL, /* Packet b is at the end of its link. */
    /* Packet b, of a node or a client, had arrived at a paused machine. */
    SIM_QUEUE_RECEIPT,
    SIM_QUEUE_TIMER,   /* The timer of node a is due, in generation b. */
    SIM_QUEUE_DISK,    /* The disk of node a is due, in generation b. */
    SIM_QUEUE_REQUEST, /* Packet b of a client arrives. */
    SIM_QUEUE_HOST,    /* Task b of the host of node a is due. */
    SIM_QUEUE_KERNEL,  /* Alarm b of the kernel of node a is due. */
    SIM_QUEUE_COMPACT, /* A snapshot of node a may be due. */
    /* The main loop handles these events. */
    SIM_QUEUE_RESPONSE, /* Packet b reaches a client, or is lost if a is 1. */
    SIM_QUEUE_WAKE,     /* Client a wakes up. */
    SIM_QUEUE_OPERATOR, /* The operator's request b is due. */
    SIM_QUEUE_FAULT,    /* Scripted fault a is due. */
    SIM_QUEUE_UNDO,     /* The fault in slot a, with serial number b, ends. */
    SIM_QUEUE_NEMESIS,  /* Nemesis a is due; b: its event's node, or 0. */
    SIM_QUEUE_END,      /* The scenario's duration is over. */
    SIM_QUEUE_DEADLINE, /* Deadline number b of the sim_deadline a is due. */
    SIM_QUEUE_STOP,     /* Node a stops after its leadership transfer. */
    SIM_QUEUE_EXITED,   /* Incarnation b of node a has exited. */
};

/* The owner of a deadline: the wait for progress, or the final checks. */
enum sim_deadline {
    SIM_DEADLINE_OF_PROGRESS,
    SIM_DEADLINE_OF_AUDIT,
};

/* The last write or read that a program answered through its own client API. */
struct sim_failed_call {
    char reason[161]; /* Empty if the call did not fail. */
    uint64_t time_us; /* When it was answered. */
};

/* The errors that the calls of a machine's node get: see call_errors.c. */
struct sim_machine_calls {
    struct sim_calls base;
    struct sim_cluster *cluster;
    struct sim_prng prng;
    uint32_t failing_ppm[SIM_CALL_KIND_COUNT]; /* Set by "fail_calls". */
    uint64_t n_failed[SIM_CALL_KIND_COUNT];    /* Totals of the run. */
    uint64_t n_injected; /* Their sum, without sends to nodes that are down. */
};

struct sim_machine {
    struct sim_node *node; /* NULL while the machine is down. */
    uint32_t incarnation;  /* Number of starts so far. */
    const struct sim_node_options *options;      /* Current Raft settings. */
    const struct sim_node_options *next_options; /* Those of the next start. */
    struct sim_host *host; /* NULL if the host is never late. */
    bool paused;           /* It is frozen, like a stopped virtual machine. */
    bool has_new_version;  /* An upgrade is installed for its next starts. */
    bool runs_new_version; /* This incarnation began with the upgrade. */
    bool stopped_by_disk;  /* An error takes, or took, the machine down. */
    bool leads_after_vote; /* It has stopped while that vote was written. */
    struct sim_machine_calls calls;
    struct sim_node_exemptions exempt; /* Checks that are relaxed for it. */
    uint32_t exits; /* Deliberate exits since sim_cluster_forget_exits(). */
    uint64_t stable_at_us; /* When it counts as back after its last exit. */
    bool has_crashed;      /* Its last incarnation did not end with a stop. */
    /* If its program ends before this, it failed to start. 0 after traffic. */
    uint64_t starting_until_us;
    bool down_for_good; /* It found its disk corrupted, and is down for good. */
    uint32_t threads;   /* Threads of its program, or 0 if unknown. */
    uint32_t requests_cut;  /* Active cuts from clients to it. */
    uint32_t responses_cut; /* Active cuts from it to clients. */
    uint64_t messages_received, bytes_received; /* Totals of the run. */
    uint64_t parts_received; /* The messages that may be parts of a snapshot. */
    uint64_t opaque_received; /* The messages that raftsim cannot read. */
    /* The previous index of the latest append_request that it got, and that
     * index at its latest refusal of one. */
    uint64_t offered_index, refused_index;
    /* The latest term before its current one in which it may have campaigned.
     */
    uint64_t campaigned_term;
    struct sim_view view; /* The state that the node showed last. */
    sim_tip tip; /* The log in its memory, or SIM_NO_TIP while it is down. */
    uint64_t first_index; /* First entry that this log still has. */
    /* The disk still has entries that a snapshot has superseded, and the node's
     * next write may truncate them. */
    bool void_log;
    uint64_t snapshot_index; /* Last index of the latest snapshot. */
    /* Members by its log, or by type->members(), also while it is down. */
    struct sim_configuration members;
    struct sim_disk *disk;
    struct sim_store *store;   /* A program's key-value storage, or NULL. */
    struct sim_kernel *kernel; /* NULL if the node makes no system calls. */
    uint64_t n_disk_errors;    /* Those of the kernel, up to the last step. */
    struct sim_clock clock;
    int64_t day_us;         /* How far faults moved its time of day. */
    int32_t usual_rate_ppm; /* The clock's drift without faults. */
    struct sim_kv *kv;      /* The state machine, a key-value store. */
    /* The state machine got entries or images without their payload, as a
     * witness does, so `kv` is meaningless. */
    bool lacks_state;
    /* A bit for each entry of the log tree: the disk lacks its payload. */
    struct sim_window omitted;
    struct sim_prng seeds;       /* Source of each incarnation's seed. */
    struct sim_prng crash_prng;  /* Chooses the writes that survive. */
    struct sim_prng client_prng; /* Draws the delays from and to clients. */

    uint64_t n_syncs;          /* Syncs that this incarnation has begun. */
    uint64_t last_write_id;    /* Latest write of this incarnation. */
    uint64_t durable_write_id; /* Latest of them that is durable. */
    uint64_t last_applied;     /* Index of the last applied entry. */
    bool compaction_asked;     /* An event for a compaction is in the queue. */

    bool has_timer;            /* The node has set a deadline. */
    uint64_t timer_local_us;   /* The node's deadline, by its own clock. */
    uint64_t timer_event_us;   /* Time of the timer's event, or SIM_NO_EVENT. */
    uint64_t timer_generation; /* Identifier of that event. */
    uint64_t timer_us;         /* When it last fired, to detect a loop. */
    uint32_t timer_repeats;    /* How often it fired at `timer_us`. */
    /* Elections begun since that time on its clock; too many fail the run. */
    uint32_t campaigns;
    uint64_t campaigns_from_us;
    uint32_t ticks_to_skip;   /* Ticks left to sim_cluster_expire_timer(). */
    uint64_t skip_until_us;   /* End of the skipping, by the node's clock. */
    uint64_t skip_below_term; /* That skipping ends in this term. */

    struct sim_waiting_send *sends; /* Ring: messages that await a write. */
    size_t sends_capacity, sends_first, sends_count;
    struct sim_pending_command *commands; /* Ring: commands not yet applied. */
    size_t commands_capacity, commands_first, commands_count;
    struct sim_unindexed_command *unindexed; /* Commands of unknown index. */
    size_t unindexed_capacity, n_unindexed;
    struct sim_pending_read *reads; /* Unanswered reads, oldest first. */
    size_t reads_capacity, reads_count;
    struct sim_event *deferred; /* Events that came while it was paused. */
    size_t deferred_capacity, deferred_count;
    struct sim_failed_call failed_calls[2]; /* [0]: write; [1]: read. */
};

/* An event that a scripted fault or a nemesis may wait for. */
struct sim_trigger_event {
    enum sim_event_kind kind;
    uint32_t node;                 /* The node that it happened to. */
    uint32_t from, to;             /* The sender and receiver of a message. */
    uint64_t term;                 /* The term that began, or that was won. */
    uint64_t index;                /* A log index, or the number of a sync. */
    enum sim_message_kind message; /* The kind of a message. */
    uint32_t backlog; /* How many entries a SIM_EVENT_COMMITTED commits. */
    /* Whether the write of a SIM_EVENT_WRITING has each of these parts. */
    bool vote, entries, snapshot, truncation;
    bool joint; /* The members of a SIM_EVENT_CONFIGURED are joint. */
};

/* A node's response to a request for other members or another leader. */
struct sim_admin_response {
    bool accepted;
    enum sim_reason reason; /* Why the request was not accepted. */
};

/* State that sim/engine/faults owns. The cluster reads it, and appends events.
 */
struct sim_fault_context {
    const struct sim_action *action; /* Being applied or undone, or NULL. */
    uint32_t awaited_kinds; /* Bit k: a fault awaits sim_event_kind k. */
    struct sim_trigger_event *events; /* Awaited events, oldest first. */
    size_t n_events, capacity;
    struct sim_sites *sites; /* Unless NULL, it gets each step and message. */
};

/* How often things have happened since the start. */
struct sim_cluster_counts {
    uint64_t largest_batch; /* Most entries that a follower took in a step. */
    uint64_t elections, crashes, restarts, writes; /* `elections`: won ones. */
    uint64_t bytes_sent, messages_delivered;       /* Between nodes. */
    uint64_t messages_lost_at_machines; /* Their receiver was down. */
    uint64_t request_bytes;             /* Bytes that nodes got from clients. */
    uint64_t write_errors;              /* Batches of writes that failed. */
    uint64_t torn_records; /* Half-written disk records that starts dropped. */
    uint64_t snapshots;    /* Made by nodes of their own state machines. */
    uint64_t installs;     /* Snapshots taken over, other than at a start. */
    uint64_t reads;        /* Reads answered, other than through the log. */
    struct sim_read_counts read_counts; /* Reads by method, and refusals. */
    struct sim_apply_counts applies;    /* Entries that programs applied. */
    struct sim_service_counts served; /* Calls of the nodes' own client API. */
    uint64_t longest_wait_us; /* Longest sleep or timeout of a program. */
    uint64_t stopped_steps; /* Those that a node's stop has left unfinished. */
    uint64_t granted_at_once; /* ReadIndex requests granted in the same step. */
    uint64_t configurations;  /* Configuration entries that leaders appended. */
    uint64_t changes;      /* Changes of the members that leaders accepted. */
    uint64_t view_changes; /* Changes of the leader or of a node's members. */
    /* Changes of role or term, starts, crashes and host stalls. */
    uint64_t role_changes;
};

struct sim_cluster {
    const struct sim_scenario *scenario;
    const struct sim_node_type *type; /* With its defaults filled in. */
    struct sim_traits traits;         /* What the nodes can do and show. */
    bool knows_leaders; /* Nodes show their roles, so `leader` is known. */
    struct sim_event_queue *queue;
    struct sim_log_tree *tree;           /* The entries of all logs. */
    struct sim_archive *archive;         /* All snapshots. */
    struct sim_memberships *memberships; /* The members in all logs. */
    struct sim_network *network;
    struct sim_packets *packets;         /* The messages in flight. */
    struct sim_checker *checker;         /* NULL without checks. */
    const struct sim_survived *survived; /* The checker's, or NULL. */
    struct sim_situations *situations;   /* Coverage points, or NULL. */
    struct sim_recorder *recorder;       /* Keeps all steps, or is NULL. */
    struct sim_trace *trace;             /* The run's log and hash. */
    struct sim_recording *recording; /* The run's random choices, or NULL. */

    struct sim_machine *machines; /* Indexed by node; [0] is unused. */
    sim_tip *tips;      /* Copies of the machines' tips, for expectations. */
    uint32_t n;         /* Number of nodes. */
    uint32_t n_running; /* Machines that are up and not paused. */
    uint32_t n_down_for_good; /* Machines that are down for good. */
    uint32_t n_damaged;       /* Machines with a damaged file. */
    uint32_t calling;         /* The node whose code runs now, or SIM_NONE. */

    uint64_t now_us;        /* Virtual time. */
    uint64_t step;          /* Number of the last step. */
    bool errors_ended;      /* Disk errors and host delays are turned off. */
    uint64_t late_until_us; /* When the latest delay of a host ends. */
    uint64_t busy_until_us; /* End of a state machine's latest work, or 0. */

    uint32_t leader; /* The live leader of the highest term, or SIM_NONE. */
    uint32_t last_leaders[2]; /* The last two nodes that led, newest first. */
    struct sim_configuration initial; /* The members at the start. */
    /* The latest leader's members, or else the initial ones. */
    const struct sim_configuration *members;
    struct sim_set witnesses;    /* Witnesses in any node's members so far. */
    struct sim_set ever_members; /* Members in any node's log so far. */
    uint64_t highest_term;       /* The highest term of any node so far. */
    uint64_t committed;          /* The highest commit index so far. */
    uint64_t transfer_term; /* The latest term begun by leadership transfer. */
    struct sim_cluster_counts counts;

    char contract[256];            /* How a node violated sim/node.h, or "". */
    enum sim_check violated_check; /* The check that found that violation. */
    struct sim_program_end program_end; /* Set if a program ended the run. */
    uint32_t client_exit_code;  /* That of a client program's finding. */
    struct sim_phrase headline; /* A title for that violation, or empty. */
};

/* Returns the cluster of `scenario` with all machines down. It owns the checker
 * and the trace. Disks hold what /members and /initial say. */
struct sim_cluster *sim_cluster_new(const struct sim_scenario *scenario,
                                    const struct sim_run_options *options,
                                    struct sim_event_queue *queue);
void sim_cluster_free(struct sim_cluster *cluster);

/* Returns how much virtual time passes in one second of a program's clock,
 * which is scaled so that its election timeouts match the scenario's. */
uint64_t sim_cluster_second_us(const struct sim_cluster *cluster);

/* Returns the first folder in which a file survived a power failure only
 * because of the scenario's `fsync_keeps_names`, or "". */
const char *sim_cluster_unsynced_folder(const struct sim_cluster *cluster);

/* Shares the context with the cluster. Call it before the first start. */
void sim_cluster_attach(struct sim_cluster *cluster,
                        struct sim_fault_context *context);

/* Stops counting coverage points. */
void sim_cluster_drop_coverage(struct sim_cluster *cluster);

/* Advances virtual time to the instant `time_us`. */
void sim_cluster_set_time(struct sim_cluster *cluster, uint64_t time_us);

/* Handles a due event of a kind up to SIM_QUEUE_COMPACT in the enum. */
void sim_cluster_handle(struct sim_cluster *cluster,
                        const struct sim_event *event);

/* Sends a client's request, and queues its next wake-up. */
void sim_cluster_carry_out(struct sim_cluster *cluster,
                           const struct sim_client_action *action);

/* Returns whether the client of a SIM_QUEUE_WAKE is to be woken now: false if
 * its wake-up has moved to a later time. */
bool sim_cluster_is_wakeup_due(struct sim_cluster *cluster,
                               const struct sim_event *event);

/* --- actions on machines; each returns false where it does not apply ------ */

/* Starts a node from what is durable: boot and restart are the same. Returns
 * false also if the node refuses because its disk is corrupted. */
bool sim_cluster_start(struct sim_cluster *cluster, uint32_t node);

/* Resets each machine's count of exits on purpose. */
void sim_cluster_forget_exits(struct sim_cluster *cluster);

/* Restarts a program that has exited, unless that incarnation is over. */
void sim_cluster_restart_exited(struct sim_cluster *cluster, uint32_t node,
                                uint64_t incarnation);

/* Sets the options of the node's next incarnation. They must outlive the
 * cluster. */
void sim_cluster_set_next_options(struct sim_cluster *cluster, uint32_t node,
                                  const struct sim_node_options *options);

/* Installs the new version for the node's next starts; false if done before. */
bool sim_cluster_upgrade(struct sim_cluster *cluster, uint32_t node);

/* Begins the disk's writes in progress anew, after its latencies changed. */
void sim_cluster_restart_batch(struct sim_cluster *cluster, uint32_t node);

/* Takes the machine down if a system call of its program has had a disk error
 * and the program still runs: it has to stay safe then, but need not serve. */
void sim_cluster_stop_if_disk_failed(struct sim_cluster *cluster,
                                     uint32_t node);

/* Returns whether a "fail_calls" is in effect at the node. */
bool sim_cluster_has_call_errors(const struct sim_cluster *cluster,
                                 uint32_t node);

/* Returns how many calls of this kind have failed so far. */
uint64_t sim_cluster_call_errors(const struct sim_cluster *cluster,
                                 enum sim_call_kind kind);

/* Turns off disk errors and host delays for the rest of the run. */
void sim_cluster_end_errors(struct sim_cluster *cluster);

/* Corrupts a disk record of the kind `record`. Unless `allow_unrecoverable` is
 * set, it refuses if the intact disks would not be a quorum in every node's
 * configuration. Witnesses, which lack commands, do not count as intact. */
bool sim_cluster_corrupt(struct sim_cluster *cluster, uint32_t node,
                         enum sim_record record, bool allow_unrecoverable);
/* Crashes the machine. `policy` chooses the writes in progress that
 * survive. The disk also loses the durable writes of the last `lost_us`
 * (SIM_ALL_WRITES: all), and may lose those whose fsync lied. */
bool sim_cluster_crash(struct sim_cluster *cluster, uint32_t node,
                       enum sim_unfinished policy, uint64_t lost_us);

/* Ends the process cleanly: its unfinished writes are kept, unless the disk
 * hangs or is full. */
bool sim_cluster_stop(struct sim_cluster *cluster, uint32_t node);
bool sim_cluster_pause(struct sim_cluster *cluster, uint32_t node);
bool sim_cluster_resume(struct sim_cluster *cluster, uint32_t node);
/* Makes the node's clock gain `rate_ppm` parts per million; 0 is exact. */
void sim_cluster_set_clock_rate(struct sim_cluster *cluster, uint32_t node,
                                int32_t rate_ppm);
/* Moves the node's monotonic clock forward. */
void sim_cluster_jump_clock(struct sim_cluster *cluster, uint32_t node,
                            uint64_t by_us);

/* Moves the node's time of day, and leaves its monotonic clock alone. All moves
 * together stop at SIM_MAX_DAY_SHIFT_US in either direction: some thirty years,
 * so that the date stays after 1970. */
#define SIM_MAX_DAY_SHIFT_US INT64_C(1000000000000000)
void sim_cluster_shift_day(struct sim_cluster *cluster, uint32_t node,
                           int64_t by_us);

/* Moves the clock to the deadline of the node's timer. For a node that counts
 * ticks it goes on from deadline to deadline until the node sends something or
 * begins a term. */
bool sim_cluster_expire_timer(struct sim_cluster *cluster, uint32_t node);

/* Gives the node its state machine's image, if that is newer than its latest
 * snapshot. The node may drop all entries but the `keep` before it. */
bool sim_cluster_compact(struct sim_cluster *cluster, uint32_t node,
                         uint64_t keep);

/* Gives a running node a SIM_INPUT_CHANGE or _TRANSFER; returns its answer. */
struct sim_admin_response sim_cluster_administer(struct sim_cluster *cluster,
                                                 uint32_t node,
                                                 struct sim_input *input);

/* Adds (if `cut`) or removes one cut from clients to a node (`from` is
 * SIM_NONE) or back (`to` is). What arrives during a cut is lost. */
void sim_cluster_cut_clients(struct sim_cluster *cluster, uint32_t from,
                             uint32_t to, bool cut);

/* Removes all cuts between clients and nodes. */
void sim_cluster_reconnect_clients(struct sim_cluster *cluster);

/* Delivers the messages that clogged links had held back, and now let go. */
void sim_cluster_forward_released(struct sim_cluster *cluster);

/* Notes that the cluster has made progress, for faults that wait for that. */
void sim_cluster_note_progress(struct sim_cluster *cluster);

/* Reports an event to the trace and the recorder. Its origin defaults to the
 * fault that is being applied. */
void sim_cluster_report(struct sim_cluster *cluster,
                        const struct sim_world_event *event);

/* Reports an event, given as its kind and designated initializers. */
#define SIM_REPORT(cluster, ...)                                               \
    sim_cluster_report(cluster, &(struct sim_world_event){.kind = __VA_ARGS__})

/* Reports an event that has only a kind and a node, which may be SIM_NONE. */
void sim_cluster_report_node(struct sim_cluster *cluster,
                             enum sim_world_event_kind kind, uint32_t node);

/* Returns whether an event would have an observer, and is worth preparing. */
bool sim_cluster_is_observed(const struct sim_cluster *cluster);

/* Ends the run because a node broke the contract of sim/node.h. `check`
 * identifies the violation. Only the first one is kept. */
SIM_RARE void sim_cluster_violate(struct sim_cluster *cluster,
                                  enum sim_check check, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* --- queries -------------------------------------------------------------- */

bool sim_cluster_is_up(const struct sim_cluster *cluster, uint32_t node);

/* Returns whether the node's answers reach clients; if not, reports a loss. */
bool sim_cluster_is_heard(struct sim_cluster *cluster, uint32_t node);

/* Returns whether the node is up and not paused. */
bool sim_cluster_runs(const struct sim_cluster *cluster, uint32_t node);

/* Returns true if all machines run, except those that are down for good, and
 * those with intact disks are a quorum. It is O(1) if all are intact. */
bool sim_cluster_is_whole(const struct sim_cluster *cluster);

/* Returns whether the nodes have all these SIM_FEATURE_…s. */
bool sim_cluster_can(const struct sim_cluster *cluster, uint32_t features);

/* The nodes that faults mean by "leader" and "former leader", or SIM_NONE. */
struct sim_aim {
    uint32_t leader;
    uint32_t former_leader;
};

/* Returns the true leaders, or a guess from traffic if roles are hidden. */
struct sim_aim sim_cluster_aim(const struct sim_cluster *cluster);

/* Returns whether the node shows that it leads, or is guessed to. */
bool sim_seems_to_lead(const struct sim_cluster *cluster, uint32_t node);

/* Returns whether faults can ever target the leader. */
static inline bool sim_cluster_can_aim(const struct sim_cluster *cluster)
{
    return cluster->knows_leaders || cluster->traits.hides_role;
}

/* Lets each program that is up warn that the user's patterns for its replies
 * may be wrong. Returns those that the last such node's latest failed read
 * (`of_reads`) or write did not match, or "". */
const char *sim_cluster_review_replies(const struct sim_cluster *cluster,
                                       bool of_reads);

/* Appends why the nodes' last reads (`of_reads`) or writes failed, and whether
 * none ever worked; nothing if nodes show commits. Call it only for a run
 * without progress, because it calls sim_cluster_review_replies(). */
void sim_cluster_add_failed_calls(struct sim_text *text,
                                  const struct sim_cluster *cluster,
                                  bool of_reads);

#endif
