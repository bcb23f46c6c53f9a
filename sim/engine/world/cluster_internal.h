/* The private state of the simulated cluster, and its files' shared functions.
 * `seen` describes a finished step. A program may have a "store" of its own
 * data, or a simulated "kernel" for its system calls. A "trigger" is the event
 * that a fault waits for. A "tag" identifies a client's request, and a "slot" a
 * packet. The "operator" changes the members. */
#ifndef SIM_CLUSTER_INTERNAL_H
#define SIM_CLUSTER_INTERNAL_H

#include "sim/base/memory.h"
#include "sim/checks/safety/settings.h"
#include "sim/engine/world/client_programs.h"
#include "sim/engine/world/crashes.h"
#include "sim/engine/world/host.h"
#include "sim/engine/world/observers.h"

/* A message that waits for a write of its sender. */
struct sim_waiting_send {
    uint64_t after_write; /* The id of the write that must be durable. */
    uint32_t packet;      /* The message's slot among the packets. */
};

/* A command that a node took, or the opening of a session, waiting for its
 * position to be applied there. */
struct sim_pending_command {
    struct sim_position position;
    uint64_t tag;
};

/* A command that a program accepted without naming its index. */
struct sim_unindexed_command {
    uint64_t tag;
    uint64_t digest; /* Hash of the command's bytes. */
};

/* A read that a node was given and has not answered. */
struct sim_pending_read {
    uint64_t tag;
    uint32_t packet; /* Slot of the packet that names the key. */
    uint64_t step;   /* The step in which the node got the read. */
    bool led;        /* Whether the node led when it got the read. */
};

#define SIM_MAX_WAKEUPS 2u /* Queued events remembered for one client. */

/* A client's timer. To keep the event queue short, it gets no event if an
 * earlier one is queued; when that comes, it is queued again for `at_us`. */
struct sim_wakeup {
    uint64_t at_us;       /* The virtual instant of the wake-up. */
    uint64_t at_sequence; /* Its order among events of the same instant. */
    /* The number of `queued`: this client's live events in the event queue. */
    uint32_t n_queued;
    struct {
        uint64_t time_us;
        uint64_t sequence;
    } queued[SIM_MAX_WAKEUPS];
};

/* The time since the messages in flight have become many. */
struct world_pile {
    bool is_open; /* Whether they still are many. */
    /* The messages at its beginning, and those of timers and requests since. */
    uint64_t n_prompted;
    /* The end of the present election timeout, and the cluster's count at the
     * beginning of that. */
    uint64_t window_end_us, messages_delivered;
};

/* The current step, and what it did to the state machine. */
struct cluster_step {
    /* The packet that is the step's input, or NULL for other inputs. */
    const struct sim_packet *delivered;
    struct sim_admin_response response; /* To the operator's request. */
    bool has_effect;    /* Whether it answered a client or changed the store. */
    bool is_for_client; /* Its input is a client program's packet. */
    bool restored;      /* Whether it restored a snapshot. */
    sim_tip restored_tip;    /* The log that the restored snapshot covers. */
    uint64_t restored_state; /* Hash of the state after restoring it. */
    uint64_t *states;        /* Hash of the state after each applied entry. */
    size_t states_capacity, n_states;
    sim_tip snapshot_tip; /* Log of the step's snapshot, or SIM_NO_TIP. */
};

/* A cluster with the fields that only this module sees. */
struct world {
    struct sim_cluster base;
    struct cluster_step step;
    struct sim_fault_context *faults; /* Events that triggers wait for. */
    struct sim_node_type type;        /* With its defaults filled in. */
    struct sim_settings *settings;    /* Checks that nodes obey settings. */
    struct sim_kernels *kernels; /* NULL if the nodes make no system calls. */
    struct client_programs *client_programs; /* NULL if there are none. */
    struct guess *guess;   /* Who seems to lead, if nodes hide roles. */
    struct claims *claims; /* Claims to lead, if nodes hide roles. */
    struct admin *admin;   /* Member changes, if nodes hide roles. */
    struct sim_intern *long_commands; /* Full text of shortened commands. */
    uint64_t last_sync_id; /* The kernel's id for the latest fsync to end. */
    struct sim_wakeup *wakeups; /* Indexed by client. */
    size_t n_wakeups, wakeups_capacity;
    uint8_t *image; /* Buffer for a state machine's image. */
    size_t image_capacity;
    /* A sample against which a storm of messages shows as growth: */
    uint32_t in_flight;      /* The number of messages in flight then. */
    uint64_t counted_index;  /* Leader's last index (or calls served) then. */
    uint64_t count_again_us; /* When the next sample is due at the latest. */
    struct world_pile pile;
    /* When to free unneeded log entries, in counts of entries created: */
    uint32_t reclaim_at;        /* The total at which to try next. */
    uint32_t reclaim_every;     /* A fixed interval, or 0 to let it adapt. */
    uint32_t reclaim_wait;      /* The interval that led to `reclaim_at`. */
    struct sim_crashes crashes; /* For reports, if nodes hide commits. */
};

static inline struct world *world_of(const struct sim_cluster *cluster)
{
    return (struct world *)cluster;
}

static inline struct cluster_step *step_of(const struct sim_cluster *cluster)
{
    return &world_of(cluster)->step;
}

/* Returns what the machine's own clock shows. */
static inline uint64_t local_now_us(const struct sim_cluster *cluster,
                                    const struct sim_machine *machine)
{
    return sim_clock_local_from_virtual(&machine->clock, cluster->now_us);
}

/* Returns whether the node has done a part of its step, and then stopped. Its
 * state may have gone on from there, so only these outputs show it. */
static inline bool stops_midway(const struct sim_machine *machine,
                                const struct sim_outputs *outputs)
{
    return machine->stopped_by_disk && outputs->count > 0;
}

/* --- rings ---------------------------------------------------------------- */

/* Returns the ring of `count` items of `size` bytes, which begins at item
 * `first`. If it was full, it is reallocated and `*capacity` grows. */
static inline void *cluster__grow_ring(void *ring, size_t *capacity,
                                       size_t first, size_t count, size_t size)
{
    if (count < *capacity) {
        return ring;
    }
    size_t old = *capacity;
    uint8_t *bytes = sim_grow(ring, capacity, old * 2 + 8, size);
    for (size_t i = 0; i < first * size; i++) {
        bytes[old * size + i] = bytes[i];
    }
    return bytes;
}

/* Returns (first + i) % capacity for i <= capacity, without a division. */
static inline size_t cluster__ring_at(size_t first, size_t i, size_t capacity)
{
    size_t at = first + i;
    return at < capacity ? at : at - capacity;
}

/* --- bootstrap.c: the first members, and what their disks hold ------------ */

/* Returns the initial members: the scenario's, or by default all nodes. */
struct sim_configuration
cluster__initial_members(const struct sim_scenario *scenario,
                         const struct sim_node_type *type);

/* Writes the initial members and the scenario's initial logs to the disks. */
void cluster__preload_disks(struct sim_cluster *cluster);

/* --- leader.c: the leader, and the members in its log --------------------- */

/* Finds the leader anew after a node has gained or lost that role. */
void cluster__find_leader(struct sim_cluster *cluster);

/* Reads the members of `node` again after its log has changed. Returns whether
 * they differ from before. */
bool cluster__update_members(struct sim_cluster *cluster, uint32_t node);

/* --- lives.c: machines that start, crash and pause ------------------------ */

/* Takes the machine down. `unfinished` and `prng` choose the writes in progress
 * that survive. Unless `is_crash` is set, only its process ends. */
void cluster__go_down(struct sim_cluster *cluster, uint32_t node, bool is_crash,
                      enum sim_unfinished unfinished, struct sim_prng *prng);

/* While a fault forces the node's timeout, moves its clock to its timer's
 * deadline. `has_sent`, true if its step sent a message, ends the forcing. */
void cluster__skip_tick(struct sim_cluster *cluster, uint32_t node,
                        bool has_sent);

/* --- disk_faults.c: disks that fail, and corrupted disks ------------------ */

/* Reports a failed write to the node, and takes it down if it then stops. */
void cluster__write_failed(struct sim_cluster *cluster, uint32_t node);

/* Takes down a machine whose node has stopped after a disk error. A program
 * that stopped because of a corrupted file stays down for good. */
void cluster__go_down_on_disk_error(struct sim_cluster *cluster, uint32_t node);

/* Makes all disks keep their past states, so that a crash can roll them back,
 * and sets the scenario's chance that an fsync lies about durability. */
void cluster__enable_write_loss(struct sim_cluster *cluster);

/* Rolls the node's disk back before a crash. It loses the durable writes of the
 * last `lost_us`; `unfinished` and `prng` decide on those whose fsync lied. */
void cluster__lose_writes(struct sim_cluster *cluster, uint32_t node,
                          uint64_t lost_us, enum sim_unfinished unfinished,
                          struct sim_prng *prng);

/* Checks the node's disk before a start, and drops a torn last record. Returns
 * false if a record is corrupted; the node then refuses to start. */
bool cluster__verify_disk(struct sim_cluster *cluster, uint32_t node);

/* Returns whether the nodes that are not down for good have every committed
 * entry, and can elect a leader. */
bool cluster__can_recover(const struct sim_cluster *cluster);

/* Returns which writes in progress survive a crash of the node: `policy`, or
 * the scenario's setting for its disk if that is SIM_UNFINISHED_USUAL. */
enum sim_unfinished
cluster__unfinished_policy(const struct sim_cluster *cluster, uint32_t node,
                           enum sim_unfinished policy);

/* --- reclaim.c: memory that nothing needs any more ------------------------ */

/* Decides for a new cluster whether and when it reclaims memory. */
void cluster__plan_reclaim(struct sim_cluster *cluster,
                           const struct sim_run_options *options);

/* Frees log entries that nothing needs, if it can. Call it between events. */
void cluster__reclaim(struct sim_cluster *cluster);

/* --- step.c: one step, from its input to its checks ----------------------- */

/* Runs one step: gives the node an input, and carries out its outputs. */
void cluster__step(struct sim_cluster *cluster, uint32_t node,
                   struct sim_input *input);

/* Queues an event for the node's timer, unless an earlier one is queued. */
void cluster__arm_timer(struct sim_cluster *cluster, uint32_t node);

/* --- contract.c: checks of a node's outputs before they are used ---------- */

/* These return whether their part of a step can be used. If not, they note a
 * violation of the contract of sim/node.h. */
bool cluster__check_outputs(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_outputs *outputs);
bool cluster__check_view(struct sim_cluster *cluster, uint32_t node);

/* Asks `node`, which is up, for its `members`, and validates them. */
void cluster__ask_for_members(struct sim_cluster *cluster, uint32_t node,
                              struct sim_configuration *members);

/* Decodes the `bytes` that `node` sends into `message`, and validates it. */
void cluster__classify(struct sim_cluster *cluster, uint32_t node,
                       const uint8_t *bytes, size_t size,
                       struct sim_message *message);

/* --- notes.c: what the cluster notes of a step for itself ----------------- */

/* Passes an event to sim/engine/faults, if a fault's trigger waits for its
 * kind. */
void cluster__note(struct sim_cluster *cluster,
                   const struct sim_trigger_event *event);

/* Notes an event, given as its kind and designated initializers. */
#define NOTE_EVENT(cluster, ...)                                               \
    cluster__note(cluster, &(struct sim_trigger_event){.kind = __VA_ARGS__})

/* Updates the leader, members and counts after a step's outputs are handled.
 * Returns the node's members if the step may have changed them, else NULL. It
 * does not read `seen->members`. */
const struct sim_configuration *
cluster__note_step(struct sim_cluster *cluster,
                   const struct sim_observation *seen);

/* --- view.c: what a node does not show of itself -------------------------- */

/* Updates the node's view by inspect(), in the fields that its type shows. */
void cluster__inspect(struct sim_cluster *cluster, uint32_t node);

/* Sets the view of a node at the start of an incarnation. */
void cluster__begin_view(struct sim_cluster *cluster, uint32_t node);

/* Adds to the node's view what the outputs of its step imply. */
void cluster__complete_view(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_view *before,
                            const struct sim_outputs *outputs);

/* --- writes.c: writes, and what waits for them ---------------------------- */

/* Validates a step's WRITE, applies it to the log, and gives it to the disk. */
void cluster__take_write(struct sim_cluster *cluster, uint32_t node,
                         const struct sim_write *write);

/* If the node's type stores term and vote synchronously, stores those in
 * `outputs` and returns their write; else NULL. Call it before the checks. */
const struct sim_write *
cluster__keep_hard_state(struct sim_cluster *cluster, uint32_t node,
                         const struct sim_outputs *outputs);

/* Queues the end of the disk's new batch of writes, at the given instant. */
void cluster__await_batch(struct sim_cluster *cluster, uint32_t node,
                          uint64_t completes_us);

/* Ends the batch of writes, unless the disk has left that `generation`. */
void cluster__disk_event(struct sim_cluster *cluster, uint32_t node,
                         uint64_t generation);

/* Steps the node with a WRITTEN input, which tells it what is durable. */
void cluster__report_written(struct sim_cluster *cluster, uint32_t node);

/* Notes for fault triggers that the log `tip` is durable at the node. */
void cluster__note_stored(struct sim_cluster *cluster, uint32_t node,
                          sim_tip tip);

/* Makes the disk's finished writes durable, and sends what waited for them. */
void cluster__finish_writes(struct sim_cluster *cluster, uint32_t node);

/* Returns the log that ends at `position` in some node, or SIM_NO_TIP. It asks
 * `node` first. */
sim_tip cluster__find_log(const struct sim_cluster *cluster, uint32_t node,
                          struct sim_position position);

/* --- programs.c: nodes that are programs, and their own data -------------- */

/* Starts a program after create(). Its disk's contents are in `image`.
 * Returns true if the state that the program itself recovered replaces that. */
bool cluster__begin_program(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_image *image);

/* Ends the run with a violation after SIM_NODE_REFUSED, from a failed step().
 * `is_start` says that it was the incarnation's first step. */
void cluster__take_failed_step(struct sim_cluster *cluster, uint32_t node,
                               bool is_start);

/* Plans a restart if the program has exited on purpose in this step. */
void cluster__handle_exit(struct sim_cluster *cluster, uint32_t node);

/* Copies a program's writes into its store, before the step is checked. */
void cluster__take_data(struct sim_cluster *cluster,
                        const struct sim_observation *seen);

/* Returns whether a crash of a program loses data that it has not synced. */
bool cluster__loses_unsynced(const struct sim_cluster *cluster);

/* Completes the finished syncs of a machine with a store, as failed if
 * `has_failed`. Returns whether one was the store's, and not the kernel's. */
bool cluster__finish_syncs(struct sim_cluster *cluster, uint32_t node,
                           bool has_failed);

/* --- machine_kernels.c: the kernels of programs --------------------------- */

/* Gives each machine a kernel, if its node makes system calls. */
void cluster__add_kernels(struct sim_cluster *cluster);

/* Tells the node's kernel how far faults have shifted its wall clock. */
void cluster__update_day(struct sim_cluster *cluster, uint32_t node);

/* Sends what a checked step wrote to sockets. Returns whether there was any. */
bool cluster__end_kernel_step(struct sim_cluster *cluster,
                              const struct sim_observation *seen);

/* Returns whether the packet goes from one simulated kernel to another. */
bool cluster__is_kernel_packet(const struct sim_cluster *cluster,
                               const struct sim_packet *packet);

/* Gives a kernel its packet. Returns whether the node now has events. */
bool cluster__deliver_to_kernel(struct sim_cluster *cluster,
                                const struct sim_packet *packet);

/* Fires a kernel's alarm, and steps the node if it then has events. */
void cluster__kernel_event(struct sim_cluster *cluster,
                           const struct sim_event *event);

/* Ends the fsync `id`, perhaps as failed. False if it is not the kernel's. */
bool cluster__end_kernel_sync(struct sim_cluster *cluster, uint32_t node,
                              uint64_t id, bool has_failed);

/* Steps the node if the end of its kernel's syncs has left events for it. */
void cluster__report_kernel_syncs(struct sim_cluster *cluster, uint32_t node);

/* --- omitted.c: entries that a disk has without their payload ------------- */

/* Returns whether the machine's disk has the entry `tip` without payload. */
bool cluster__is_omitted(const struct sim_machine *machine, sim_tip tip);

/* Notes whether the entry is written without its payload. */
void cluster__note_omitted(struct sim_machine *machine, sim_tip tip,
                           bool omitted);

/* Forgets those notes for entries older than `base`, which no disk has now. */
void cluster__reclaim_omitted(struct sim_machine *machine, sim_tip base);

/* --- sends.c: messages that wait for a write ------------------------------ */

/* Sends a message of the current step, or lets it wait for its write. */
void cluster__take_send(struct sim_cluster *cluster, uint32_t node,
                        const struct sim_output *output);

/* Sends the messages that waited for writes that are durable now. */
void cluster__release_sends(struct sim_cluster *cluster, uint32_t node);

/* --- state_machine.c: applied entries, snapshots -------------------------- */

/* These validate a RESTORE or APPLY, and carry it out on the state machine.
 * `input` is the step's: a restore at a start does not count as an install. */
void cluster__take_restore(struct sim_cluster *cluster, uint32_t node,
                           const struct sim_input *input,
                           const struct sim_output *output);
void cluster__take_apply(struct sim_cluster *cluster, uint32_t node,
                         const struct sim_output *output);

/* Queues a SIM_QUEUE_COMPACT if the node is due for a snapshot. */
void cluster__plan_snapshot(struct sim_cluster *cluster, uint32_t node);

/* Makes the node take a snapshot, if one is still due. */
void cluster__compact_event(struct sim_cluster *cluster,
                            const struct sim_event *event);

/* --- replies.c: what clients wait for at a machine ------------------------ */

/* Remembers an accepted command or session until it is applied. */
void cluster__await_command(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_output *output);

/* Remembers a command that a program took without naming its position. */
void cluster__await_unindexed(struct sim_cluster *cluster, uint32_t node,
                              const struct sim_input *input);

/* Passes a REJECTED output on, if its tag is that of an unindexed command. */
void cluster__refuse_unindexed(struct sim_cluster *cluster, uint32_t node,
                               const struct sim_output *output);

/* Answers the clients that waited for `entry`, which was applied at `index`.
 * `result` is NULL if it is unknown. */
void cluster__respond_to_commands(struct sim_cluster *cluster, uint32_t node,
                                  uint64_t index, const struct sim_entry *entry,
                                  const struct sim_kv_result *result);

/* Answers "unknown" to all commands up to `index`, which a snapshot covers. */
void cluster__skip_commands(struct sim_cluster *cluster, uint32_t node,
                            uint64_t index);

/* Remembers the client's read in slot `packet` before the node gets it. The
 * slot is kept until the read is answered. */
void cluster__await_read(struct sim_cluster *cluster, uint32_t node,
                         uint32_t packet);

/* These answer or reject the waiting read with that tag; false if none. */
bool cluster__respond_to_read(struct sim_cluster *cluster, uint32_t node,
                              uint64_t tag);
bool cluster__refuse_read(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_output *output);

/* Passes the result of a call of the node's own client API to the client. */
void cluster__take_result(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_output *output);

/* Passes a REJECTED output to its client; it ends no waiting request. */
void cluster__refuse(struct sim_cluster *cluster, uint32_t node,
                     const struct sim_output *output);

/* Forgets all waiting requests when the node crashes. */
void cluster__forget_clients(struct sim_cluster *cluster, uint32_t node);

/* --- guess.c: the leader and the writes of nodes that hide them ----------- */

/* Prepares to guess the leader of nodes that hide their role. */
void cluster__add_guess(struct sim_cluster *cluster);

/* Guesses the leader anew from what a step received and sent. */
void cluster__guess_from_step(struct sim_cluster *cluster,
                              const struct sim_observation *seen);
/* Notes that a step has sent; after a timer, that counts as a heartbeat. */
void cluster__guess_from_send(struct sim_cluster *cluster,
                              const struct sim_observation *seen);

/* Makes `node` the leader that faults target; SIM_NONE clears that. */
void cluster__aim_at(struct sim_cluster *cluster, uint32_t node);

/* Tells triggers that the node writes, if the nodes hide their commits: entries
 * if some node seems to lead, and otherwise a vote. */
void cluster__guess_write(struct sim_cluster *cluster, uint32_t node);

/* --- claims.c: claims to lead, by nodes that hide their role -------------- */

/* Prepares for the claims of nodes that hide their role. */
void cluster__add_claims(struct sim_cluster *cluster);

/* Records the node's claim to lead or to follow, and its admin results. */
void cluster__take_claim(struct sim_cluster *cluster, uint32_t node,
                         struct sim_claim claim);

/* --- admin.c: admin requests to nodes that hide their role ---------------- */

/* Prepares to ask nodes that hide their role to change the members. */
void cluster__add_admin(struct sim_cluster *cluster);

/* Asks the node to add or remove one voter, and returns its response. While an
 * earlier change is unresolved, it repeats that one instead. */
struct sim_admin_response cluster__admin_change(struct sim_cluster *cluster,
                                                uint32_t node,
                                                struct sim_input *input);

/* Records the outcomes of admin requests that the node reports in `claim`. */
void cluster__take_admin_results(struct sim_cluster *cluster, uint32_t node,
                                 struct sim_claim claim);

/* Returns how often the node was removed and added again. */
uint32_t cluster__n_rejoins(const struct sim_cluster *cluster, uint32_t node);

/* --- call_errors.c: saves, sends and allocations that fail ---------------- */

/* Prepares the node's struct sim_calls for an incarnation with this seed. */
void cluster__begin_calls(struct sim_cluster *cluster, uint32_t node,
                          uint64_t seed);

/* Takes a node down that has stopped itself after a failed call. `has_acted`
 * says whether it had outputs in that step, which may still wait for its disk.
 */
void cluster__go_down_on_call_error(struct sim_cluster *cluster, uint32_t node,
                                    bool has_acted);

/* --- failed_calls.c: failed calls of a node's own client API -------------- */

/* Notes the result of a call of the node's own client API, for reports and
 * triggers, which see a successful write as a commit. */
void cluster__note_call(struct sim_cluster *cluster, uint32_t node,
                        const struct sim_output *output);

/* --- delivery.c: messages between machines -------------------------------- */

/* Puts a message on the network. `after_write` is the id of the write, now
 * durable, that it needed, or 0; a host may hold it until that is reported. */
void cluster__post(struct sim_cluster *cluster, struct sim_packet *packet,
                   uint64_t after_write);

/* Drops a packet that has found its machine down. */
void cluster__drop_packet(struct sim_cluster *cluster, uint32_t slot);

/* --- client_calls.c: messages between clients and machines ---------------- */

/* Draws and returns a delay from a client to the node, or back. */
uint64_t cluster__client_delay_us(struct sim_cluster *cluster, uint32_t node);

/* Returns whether requests of clients reach the node. */
bool cluster__is_reached(struct sim_cluster *cluster, uint32_t node);

/* Sends an answer to its client; the value is copied. */
void cluster__reply(struct sim_cluster *cluster, uint32_t node,
                    const struct sim_reply *reply);

#endif
