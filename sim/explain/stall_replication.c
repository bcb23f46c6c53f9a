/* Says what the nodes did with the clients' requests in the time of a symptom,
 * and what passed between the leader and the nodes that did not keep up. */
#include <inttypes.h>
#include <stddef.h>

#include "sim/base/numbers.h"
#include "sim/configuration.h"
#include "sim/explain/stall_internal.h"
#include "sim/model/log_tree.h"
#include "sim/model/phrases.h"
#include "sim/node.h"
#include "sim/record/queries.h"
#include "sim/record/timeline.h"
#include "sim/stall/throughput.h"
#include "sim/world/network.h"

/* A leader usually has fewer messages in flight to a follower. */
#define MANY_IN_FLIGHT 32u

/* Returns the words that begin a count which leaves out the other roles. */
static const char *as_leaders(const struct sim_set *nodes)
{
    return sim_set_count(nodes) > 1 ? "as leaders, " : "as leader, ";
}

/* --- requests ------------------------------------------------------------- */

/* The requests of one kind, summed over the nodes that got any. */
struct requests {
    struct sim_set nodes;
    struct sim_request_activity sum;
    bool is_of_leaders; /* Requests to a node in another role are left out. */
};

static void add_requests(struct requests *all, uint32_t node,
                         const struct sim_request_activity *own)
{
    if (own->asked > 0) {
        sim_set_add(&all->nodes, node);
        all->sum.asked += own->asked;
        all->sum.accepted += own->accepted;
        all->sum.refused += own->refused;
    }
}

static struct sim_phrase number_or_none(uint64_t count)
{
    return count == 0 ? sim_phrase("none") : sim_phrase("%" PRIu64, count);
}

/* `verb` says how a node completes such a request. It is NULL if raftsim only
 * sees that the node accepts it. */
static void say_requests(struct sim_text *text, const struct requests *requests,
                         const char *one, const char *many, const char *verb)
{
    const struct sim_request_activity *sum = &requests->sum;
    struct sim_phrase accepted =
        sim_phrase("%s %s", verb != NULL ? verb : "accepted",
                   number_or_none(sum->accepted).text);
    if (sum->asked == 0) {
        return;
    }

    /* A node that does neither may have failed in a way that nothing shows. */
    struct sim_phrase result = {""};
    if (sum->refused > 0) {
        result = sim_phrase(", %s and refused %" PRIu64, accepted.text,
                            sum->refused);
    } else if (sum->accepted > 0 || verb != NULL) {
        result = sim_phrase(", and %s", accepted.text);
    }
    why__say(text, "%s%s got %s%s",
             requests->is_of_leaders ? as_leaders(&requests->nodes) : "",
             sim_rec_nodes(&requests->nodes).text,
             why__amount(sum->asked, one, many).text, result.text);
}

static bool misses_reads(const struct sim_symptom *symptom)
{
    return symptom->kind == SIM_SYMPTOM_FEW_READS ||
           symptom->kind == SIM_SYMPTOM_FEW_RESPONSES;
}

static void say_clients(struct sim_text *text, const struct why_stall *stall)
{
    bool is_of_leaders = sim_activity_counts_only_leaders(stall->traits);
    struct requests commands = {.is_of_leaders = is_of_leaders};
    /* The commands of the nodes that accepted none. */
    struct requests vain = {.is_of_leaders = is_of_leaders};
    struct requests reads = {.sum.asked = 0};
    struct requests changes = {.sum.asked = 0};
    struct requests transfers = {.sum.asked = 0};
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        const struct sim_node_activity *own = &stall->activity->nodes[node];
        struct sim_request_activity writes = own->commands;
        if (stall->traits->serves_writes) {
            writes.accepted = own->writes_served;
        }
        add_requests(writes.accepted > 0 ? &commands : &vain, node, &writes);
        add_requests(&reads, node, &own->reads);
        add_requests(&changes, node, &own->changes);
        add_requests(&transfers, node, &own->transfers);
    }

    const char *verb = stall->traits->serves_writes ? "completed" : NULL;
    say_requests(text, &commands, "command", "commands", verb);
    say_requests(text, &vain, "command", "commands", verb);
    enum sim_symptom_kind kind = stall->symptom->kind;
    if (stall->leader != SIM_NONE && !stall->traits->lacks_service) {
        if (kind == SIM_SYMPTOM_FEW_COMMITS &&
            commands.sum.asked + vain.sum.asked == 0) {
            why__say(text, "no command reached a leader");
        } else if (kind == SIM_SYMPTOM_FEW_READS && reads.sum.asked == 0) {
            why__say(text, "no node got a read that bypasses the log");
        } else if (kind == SIM_SYMPTOM_MEMBERS && changes.sum.asked == 0) {
            why__say(text, "no node was asked to change the members");
        }
    }
    if (misses_reads(stall->symptom) ||
        (stall->leader != SIM_NONE &&
         2 * reads.sum.accepted < reads.sum.asked)) {
        say_requests(text, &reads, "read", "reads", "answered");
    }
    say_requests(text, &changes, "request to change the members",
                 "requests to change the members", NULL);
    say_requests(text, &transfers, "request to transfer leadership",
                 "requests to transfer leadership", NULL);
}

/* Names the oldest read of a stall's first half that a running node still has.
 */
static void say_open_read(struct sim_text *text, const struct why_stall *stall)
{
    const struct rec_record *oldest = NULL;
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        SIM_REC_FOR_EACH_BACK (at, stall->rec,
                               stall->activity->nodes[node].last) {
            const struct rec_record *r = sim_rec_get(stall->rec, at);
            if (r->kind != REC_STEP) {
                break;
            }
            if (r->input == SIM_INPUT_READ && !r->answered &&
                (oldest == NULL || r < oldest)) {
                oldest = r;
            }
        }
    }
    if (oldest != NULL && oldest->time_us < sim_middle_us(stall->time)) {
        why__say(text,
                 "node %" PRIu32
                 " neither answered nor refused the read of step %" PRIu64
                 ", which it got at %s as a %s",
                 (uint32_t)oldest->node, oldest->step,
                 sim_seconds(oldest->time_us).text,
                 sim_role_name(oldest->view.role));
    }
}

/* --- the leader ----------------------------------------------------------- */

/* Returns the leader's record halfway through its part of the time. What it had
 * then should have reached every node by the end. */
static const struct rec_record *halfway(const struct why_stall *stall)
{
    return sim_rec_last_before(stall->rec, stall->leader,
                               sim_middle_us(stall->reign_time) + 1);
}

static void say_growth(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_activity *activity = stall->activity;
    const struct sim_interval time = {
        stall->time.from_us, stall->time.until_us + stall->symptom->stalls};
    uint64_t committed = sim_throughput_of(stall->rec, time).commits;
    struct why_tally appended = {.count = 0};
    for (uint32_t node = 1; node <= activity->n; node++) {
        why__tally(&appended, node, activity->nodes[node].appended);
    }
    if (stall->leader == SIM_NONE && appended.count + committed == 0) {
        return;
    }

    struct sim_phrase commits = sim_phrase(
        "%s %s committed", why__amount(committed, "entry", "entries").text,
        committed > 1 ? "were" : "was");
    if (committed > 0) { /* That may have been after the faults. */
        commits = sim_phrase("%s by %s", commits.text,
                             sim_seconds(stall->time.until_us).text);
    }
    if (stall->traits->hides_log || !stall->knows_roles ||
        (appended.count == 0 && stall->leader == SIM_NONE)) {
        why__say(text, "%s", commits.text);
    } else {
        if (appended.count == 0 && stall->leader != SIM_NONE) {
            sim_set_add(&appended.nodes, stall->leader);
        }
        why__say(text, "%s%s appended %s, and %s", as_leaders(&appended.nodes),
                 sim_rec_nodes(&appended.nodes).text,
                 why__amount(appended.count, "entry", "entries").text,
                 commits.text);
    }
}

/* Says who has an entry that the leader has not committed for long. */
static void say_uncommitted(struct sim_text *text,
                            const struct why_stall *stall)
{
    const struct sim_recorder *rec = stall->rec;
    const struct sim_view *end = &why__last_of(stall, stall->leader)->view;
    struct sim_position entry = halfway(stall)->view.last;
    if (entry.index <= end->commit_index) {
        return;
    }

    struct sim_set others = sim_rec_acknowledged(
        rec, stall->activity->nodes[stall->leader].last, entry.index);
    bool is_stored = sim_set_has(&others, stall->leader);
    sim_set_remove(&others, stall->leader);
    if (!rec->has_opaque_messages && sim_set_is_empty(&others)) {
        why__say(text, "node %" PRIu32 " got no acknowledgement of %s",
                 stall->leader, sim_phrase_entry(entry).text);
    } else if (!rec->has_opaque_messages) {
        why__say(text,
                 "node %" PRIu32
                 " has not committed %s, which %s acknowledged to it",
                 stall->leader, sim_phrase_entry(entry).text,
                 sim_rec_nodes(&others).text);
    }
    if (!is_stored && !stall->traits->owns_storage) {
        why__say(text, "the disk of node %" PRIu32 " does not have %s",
                 stall->leader, sim_phrase_entry(entry).text);
    }
    if (end->last.term < end->hard_state.term) {
        why__say(text, "node %" PRIu32 " has no entry of its own term",
                 stall->leader);
    }
}

/* --- its followers -------------------------------------------------------- */

/* Returns the members that the leader uses, or all nodes if it shows none. */
static struct sim_set members_of_leader(const struct why_stall *stall)
{
    const struct sim_configuration *members = sim_rec_members_of(
        stall->rec, stall->activity->nodes[stall->leader].last);
    return members != NULL ? sim_configuration_members(members)
                           : sim_configuration_of(stall->rec->n).voters;
}

struct sim_set why__find_laggards(const struct why_stall *stall)
{
    struct sim_set laggards = {{0}};
    if (stall->leader == SIM_NONE ||
        sim_length_us(stall->reign_time) < sim_length_us(stall->time) / 8) {
        return laggards; /* A new leader has had no time to reach them. */
    }

    const struct sim_recorder *rec = stall->rec;
    uint32_t last = stall->activity->nodes[stall->leader].last;
    const struct sim_set known = members_of_leader(stall);
    const struct rec_record *mark = halfway(stall);
    const struct sim_epoch *end =
        sim_timeline_at(&rec->timeline, stall->time.until_us);
    const struct sim_request_activity *reads =
        &stall->reign->nodes[stall->leader].reads;
    bool is_stuck =
        mark->view.last.index > sim_rec_get(rec, last)->view.commit_index ||
        (reads->asked > 1 && reads->accepted == 0);
    for (uint32_t node = 1; node <= rec->n; node++) {
        const struct rec_record *r = why__last_of(stall, node);
        if (r == NULL || node == stall->leader ||
            (stall->symptom->stalls &&
             sim_set_has(&end->of[stall->leader].blocked, node))) {
            continue; /* A stall is never about a node that a fault cuts off. */
        }
        bool is_behind = !sim_log_tree_contains(rec->tree, r->tip, mark->tip) ||
                         r->view.commit_index < mark->view.commit_index ||
                         r->view.hard_state.term != mark->view.hard_state.term;
        if ((node == stall->symptom->node &&
             stall->symptom->kind == SIM_SYMPTOM_STRAGGLER) ||
            (sim_set_has(&known, node) && (is_behind || is_stuck))) {
            sim_set_add(&laggards, node);
        }
    }
    return laggards;
}

/* Both directions between the leader and some followers. */
struct dialogue {
    struct sim_set followers;
    struct sim_link_activity out, back;
};

/* Returns a bit for each thing that the sentences on a link mention. */
static uint32_t shape_of(const struct sim_link_activity *link)
{
    const bool has[] = {link->made > 0,
                        link->heartbeats > 0,
                        link->with_entries > 0,
                        link->with_snapshot > 0,
                        link->accepting > 0,
                        link->rejecting > 0,
                        link->unfinished > 0,
                        link->made > 0 &&
                            link->made == link->held + link->lost};
    uint32_t shape = 0;
    for (size_t i = 0; i < sizeof has / sizeof *has; i++) {
        shape = 2 * shape + has[i];
    }
    return shape;
}

static void add_link(struct sim_link_activity *sum,
                     const struct sim_link_activity *link)
{
    sum->made += link->made;
    sum->held += link->held;
    sum->lost += link->lost;
    sum->in_flight += link->in_flight;
    sum->heartbeats += link->heartbeats;
    sum->with_entries += link->with_entries;
    sum->with_snapshot += link->with_snapshot;
    sum->accepting += link->accepting;
    sum->rejecting += link->rejecting;
    sum->unfinished += link->unfinished;
    sum->acknowledged = sim_max(sum->acknowledged, link->acknowledged);
}

/* Takes the first of `left`, and those that the leader treats like it. */
static struct dialogue take_dialogue(const struct why_stall *stall,
                                     struct sim_set *left)
{
    struct dialogue dialogue = {.out.made = 0};
    SIM_SET_FOR_EACH (node, left) {
        const struct sim_link_activity *out =
            sim_activity_link(stall->reign, stall->leader, node);
        const struct sim_link_activity *back =
            sim_activity_link(stall->reign, node, stall->leader);
        if (sim_set_is_empty(&dialogue.followers) ||
            (shape_of(out) == shape_of(&dialogue.out) &&
             shape_of(back) == shape_of(&dialogue.back))) {
            sim_set_add(&dialogue.followers, node);
            add_link(&dialogue.out, out);
            add_link(&dialogue.back, back);
        }
    }
    *left = sim_set_without(left, &dialogue.followers);
    return dialogue;
}

/* Says so if many of the link's messages did not arrive. */
static void say_delivery(struct sim_text *text,
                         const struct sim_link_activity *link, const char *from,
                         const char *to)
{
    uint64_t count = link->in_flight > MANY_IN_FLIGHT ? link->in_flight : 0;
    const char *fate = "were still in flight";
    if (link->held > link->made / 2) {
        count = link->held;
        fate = "waited for a write, and never left";
    } else if (link->lost > link->made / 4) {
        count = link->lost;
        fate = "did not arrive";
    }
    if (count > 0) {
        why__say(text, "%" PRIu64 " of %s from %s to %s %s", count,
                 sim_count(link->made, "message").text, from, to, fate);
    }
}

static bool has_requests(const struct sim_link_activity *link)
{
    return link->heartbeats + link->with_entries + link->with_snapshot > 0;
}

static struct sim_phrase describe_requests(const struct sim_link_activity *link)
{
    if (!has_requests(link)) {
        return why__amount(link->made, "message", "messages");
    }

    struct sim_phrase snapshots = why__amount(
        link->with_snapshot, "snapshot request", "snapshot requests");
    return sim_phrase(
        "%s%s%s and %s",
        why__amount(link->heartbeats, "heartbeat", "heartbeats").text,
        link->with_snapshot > 0 ? ", " : "",
        link->with_snapshot > 0 ? snapshots.text : "",
        link->with_entries > 0
            ? why__amount(link->with_entries, "request with entries",
                          "requests with entries")
                  .text
            : "no entries");
}

/* Says what the scenario or the members put between the leader and a follower.
 */
static void say_way(struct sim_text *text, const struct why_stall *stall,
                    uint32_t follower)
{
    const struct sim_set known = members_of_leader(stall);
    uint64_t bandwidth = sim_network_bandwidth(
        stall->observer->cluster->network, stall->leader, follower);
    if (!sim_set_has(&known, follower)) {
        why__say(text, "for node %" PRIu32 ", node %" PRIu32 " is not a member",
                 stall->leader, follower);
    } else if (bandwidth > 0) {
        why__say(text,
                 "the link from node %" PRIu32 " to node %" PRIu32
                 " carries %" PRIu64 " bytes a second",
                 stall->leader, follower, bandwidth);
    }
}

/* Says so if a follower has the entries of a request from the first half of the
 * reign, but has never taken its commit index. */
static void say_ignored_commit(struct sim_text *text,
                               const struct why_stall *stall, uint32_t follower)
{
    const struct sim_recorder *rec = stall->rec;
    const struct rec_record *end = why__last_of(stall, follower);
    SIM_REC_FOR_EACH_BACK (at, rec, stall->activity->nodes[follower].last) {
        const struct rec_record *r = sim_rec_get(rec, at);
        const struct rec_message *got = sim_rec_input(rec, at);
        if (at < stall->reign->first || r->kind != REC_STEP) {
            return;
        }
        if (got == NULL || got->from != stall->leader ||
            got->message.kind != SIM_MESSAGE_APPEND_REQUEST ||
            r->time_us > sim_middle_us(stall->reign_time)) {
            continue;
        }

        const struct sim_message *request = &got->message;
        uint64_t covered = request->place.index + request->n_entries;
        if (sim_rec_has_entry(rec, r->tip, request->place) &&
            r->view.last.index >= covered &&
            end->view.commit_index < sim_min(covered, request->commit_index)) {
            why__say(text,
                     "node %" PRIu32
                     " got a matching request with the commit index %" PRIu64
                     ", but its own is %" PRIu64,
                     follower, request->commit_index, end->view.commit_index);
        }
        return;
    }
}

static void say_dialogue(struct sim_text *text, const struct why_stall *stall,
                         const struct dialogue *dialogue)
{
    const struct sim_link_activity *out = &dialogue->out;
    const struct sim_link_activity *back = &dialogue->back;
    struct sim_phrase leader = sim_phrase("node %" PRIu32, stall->leader);
    struct sim_phrase followers = sim_rec_nodes(&dialogue->followers);
    why__say(text, "as leader of term %" PRIu64 ", %s sent %s to %s",
             why__last_of(stall, stall->leader)->view.hard_state.term,
             leader.text, describe_requests(out).text, followers.text);
    if (out->made > 0 && !has_requests(out) &&
        !stall->rec->has_opaque_messages) {
        why__say(text, "it sent no heartbeat, entry or snapshot there");
    }
    say_way(text, stall, sim_set_next(&dialogue->followers, SIM_NONE));
    say_delivery(text, out, leader.text, followers.text);
    if (out->made > 0 && out->made == out->held + out->lost) {
        return; /* They had nothing to answer. */
    }

    if (back->unfinished > 0) {
        why__say(text, "%s answered %s without installing a snapshot",
                 followers.text,
                 sim_count(back->unfinished, "snapshot request").text);
    }
    if (back->accepting + back->rejecting > 0) {
        why__say(text, "%s accepted %s and rejected %s%s", followers.text,
                 number_or_none(back->accepting).text,
                 number_or_none(back->rejecting).text,
                 back->acknowledged > 0
                     ? sim_phrase(", and acknowledged up to entry %" PRIu64,
                                  back->acknowledged)
                           .text
                     : "");
    } else if (back->unfinished == 0 && back->made > 0 && has_requests(out) &&
               !stall->rec->has_opaque_messages) {
        why__say(text, "%s answered none of them", followers.text);
    } else if (back->unfinished == 0) {
        why__say(text, "%s sent %s to %s", followers.text,
                 describe_requests(back).text, leader.text);
    }
    say_delivery(text, back, followers.text, leader.text);
    say_ignored_commit(text, stall,
                       sim_set_next(&dialogue->followers, SIM_NONE));
}

/* Says what the request that repeats has failed to do. */
static void say_repetition(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_exchange *exchange = &stall->exchange;
    const struct rec_message *last = exchange->last;
    struct sim_position place = last->message.place;
    if (exchange->is_snapshot_needed) {
        why__say(text,
                 "node %" PRIu32 " needs the snapshot up to %s, and has not "
                 "installed it",
                 last->to, sim_phrase_entry(place).text);
    } else if (last->message.kind == SIM_MESSAGE_INSTALL_REQUEST) {
        why__say(text,
                 "node %" PRIu32
                 " already has %s, with which the snapshot ends",
                 last->to, sim_phrase_entry(place).text);
    } else if (exchange->is_acknowledged) {
        why__say(text,
                 "node %" PRIu32 " accepts the entries from %" PRIu64
                 " on, and is sent the same ones again",
                 last->to, place.index + 1);
    } else if (last->message.kind == SIM_MESSAGE_APPEND_REQUEST &&
               exchange->same >= SIM_FEWEST_REPETITIONS && place.index > 0 &&
               exchange->declined > exchange->accepted) {
        const struct rec_record *receiver =
            sim_rec_get(stall->rec, last->arrived);
        why__say(text,
                 "the last %" PRIu64 " requests to node %" PRIu32
                 " all follow %s, which it %s",
                 exchange->same, last->to, sim_phrase_entry(place).text,
                 sim_rec_has_entry(stall->rec, receiver->tip, place)
                     ? "has"
                     : "does not have");
    }
}

/* Says which nodes have not applied what they committed long ago. */
static void say_unapplied(struct sim_text *text, const struct why_stall *stall)
{
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        const struct rec_record *end = why__last_of(stall, node);
        const struct rec_record *middle =
            sim_rec_last_before(stall->rec, node, sim_middle_us(stall->time));
        if (end == NULL || middle == NULL) {
            continue;
        }
        uint64_t applied = sim_rec_applied(stall->rec, node,
                                           stall->activity->nodes[node].last);
        if (applied <
                sim_min(middle->view.commit_index, end->view.commit_index) &&
            (node == stall->symptom->node || node == stall->leader)) {
            why__say(text,
                     "node %" PRIu32 " has the commit index %" PRIu64
                     ", but has applied only up to %" PRIu64,
                     node, end->view.commit_index, applied);
        }
    }
}

/* --- nodes that hide their state ------------------------------------------ */

static void say_silent(struct sim_text *text, const struct why_stall *stall)
{
    struct why_tally senders = {.count = 0};
    struct sim_set silent = {{0}};
    for (uint32_t from = 1; from <= stall->rec->n; from++) {
        uint64_t received = 0;
        for (uint32_t to = 1; to <= stall->rec->n; to++) {
            const struct sim_link_activity *in =
                sim_activity_link(stall->activity, to, from);
            received += in->made - in->held - in->lost - in->in_flight;
            why__tally(&senders, from,
                       sim_activity_link(stall->activity, from, to)->made);
        }
        if (!sim_set_has(&senders.nodes, from) &&
            why__last_of(stall, from) != NULL &&
            (received > 0 || stall->traits->hides_role)) {
            sim_set_add(&silent, from);
        }
    }
    if (senders.count > 0 && stall->traits->hides_role) {
        why__say(text, "%s sent %s to other nodes",
                 sim_rec_nodes(&senders.nodes).text,
                 sim_count(senders.count, "message").text);
    }
    if (!sim_set_is_empty(&silent) && stall->rec->n > 1) {
        why__say(text, "%s sent no message to any other node",
                 sim_rec_nodes(&silent).text);
    }
}

void why__say_replication(struct sim_text *text, const struct why_stall *stall)
{
    say_clients(text, stall);
    if (stall->traits->hides_commits) {
        say_silent(text, stall);
        return;
    }

    if (stall->symptom->stalls && stall->leader != SIM_NONE) {
        say_open_read(text, stall);
    }
    say_growth(text, stall);
    if (stall->leader != SIM_NONE) {
        say_uncommitted(text, stall);
    } else if (stall->symptom->stalls) {
        say_silent(text, stall);
    }

    /* A report is cut from its end, so the precise observation comes early. */
    const struct rec_message *request = stall->exchange.last;
    struct sim_set left = why__find_laggards(stall);
    if (request != NULL && !sim_set_has(&left, request->to)) {
        say_repetition(text, stall);
    }
    while (!sim_set_is_empty(&left)) {
        const struct dialogue dialogue = take_dialogue(stall, &left);
        say_dialogue(text, stall, &dialogue);
        if (request != NULL && sim_set_has(&dialogue.followers, request->to)) {
            say_repetition(text, stall);
        }
    }
    say_unapplied(text, stall);
}
