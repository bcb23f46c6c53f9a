/* Adds to a recorded run's diagnosis why a leader commits or answers nothing:
 * since when, and what it waits for. A record is one event of the run. */
#include "sim/configuration.h"
#include "sim/stall/internal.h"

/* --- its followers -------------------------------------------------------- */

/* Returns the node's last answer to entries or a snapshot that the leader got
 * by then, or NULL. */
static const struct rec_message *last_response(const struct sim_recorder *rec,
                                               uint32_t leader, uint32_t node,
                                               uint64_t until_us)
{
    const struct rec_record *last = sim_rec_last_before(rec, leader, until_us);
    for (uint32_t at = last != NULL ? (uint32_t)(last - rec->records)
                                    : REC_NONE;
         at != REC_NONE; at = sim_rec_get(rec, at)->before) {
        const struct rec_message *got = sim_rec_input(rec, at);
        if (got != NULL && got->from == node &&
            sim_rec_is_follower_response(&got->message)) {
            return got;
        }
    }
    return NULL;
}

/* Adds a voter that answers, but for half of the time or longer has not got
 * what the leader had. */
static void add_stuck_voter(struct stall *stall, uint32_t leader, uint32_t node,
                            struct sim_interval time)
{
    const struct sim_recorder *rec = stall->rec;
    const struct rec_record *r = sim_rec_last_before(rec, node, time.until_us);
    const struct rec_record *led =
        sim_rec_last_before(rec, leader, sim_middle_us(time) + 1);
    if (r->kind == REC_CRASH || led == NULL) {
        return;
    }
    while (r->before != REC_NONE &&
           sim_rec_get(rec, r->before)->tip == r->tip) {
        r = sim_rec_get(rec, r->before);
    }
    if (r->time_us <= sim_middle_us(time) &&
        led->view.last.index > r->view.last.index) {
        STALL_ADD(stall, SIM_CAUSE_LOG_STUCK,
                  .time = {r->time_us, time.until_us}, .node = node,
                  .entry = r->view.last);
        stall__snapshots(stall, node, time.until_us);
    }
}

static void add_if_any_nodes(struct stall *stall, enum sim_cause_kind kind,
                             struct sim_cause cause)
{
    if (!sim_set_is_empty(&cause.nodes)) {
        stall__add(stall, kind, cause);
    }
}

/* Adds the voters that have not answered for half of the time or longer, and
 * those that answer in vain. */
static void add_voters(struct stall *stall, uint32_t leader,
                       const struct sim_configuration *members,
                       struct sim_interval time)
{
    struct sim_interval late = {sim_middle_us(time), time.until_us};
    struct sim_cause never = {0};
    struct sim_cause silent = {0};
    struct sim_cause rejecting = {0};
    struct sim_set answering = {{0}};
    for (uint32_t node = 1; node <= stall->cluster->n; node++) {
        if (node == leader || !sim_configuration_is_voter(members, node)) {
            continue;
        }
        const struct rec_message *last =
            last_response(stall->rec, leader, node, time.until_us);
        uint64_t last_us =
            last != NULL ? sim_rec_get(stall->rec, last->arrived)->time_us : 0;
        if (last == NULL) {
            sim_set_add(&never.nodes, node);
        } else if (last_us <= late.from_us) {
            sim_set_add(&silent.nodes, node);
            silent.time.from_us =
                last_us > silent.time.from_us ? last_us : silent.time.from_us;
        } else if (last->message.kind == SIM_MESSAGE_APPEND_RESPONSE &&
                   !last->message.granted &&
                   stall__traffic(stall, leader, node, late).snapshot == NULL) {
            sim_set_add(&rejecting.nodes, node);
        } else {
            sim_set_add(&answering, node);
        }
    }
    add_if_any_nodes(stall, SIM_CAUSE_SILENT_SINCE, silent);
    add_if_any_nodes(stall, SIM_CAUSE_SILENT, never);
    add_if_any_nodes(stall, SIM_CAUSE_REJECTING, rejecting);
    SIM_SET_FOR_EACH (node, &answering) {
        add_stuck_voter(stall, leader, node, time);
    }
}

/* --- its clients ---------------------------------------------------------- */

/* The requests that reached the leader. SIM_NEVER and REC_NONE mean none. */
struct work {
    uint64_t entry_us; /* the instant it first had an entry to commit */
    uint64_t read_us;  /* the instant it was first asked for a read */
    /* the record in which it last refused a command as busy */
    uint32_t put_off;
    /* the instant of the first command after which its log did not grow */
    uint64_t ignored_us;
};

static struct work find_work(const struct sim_recorder *rec, uint32_t leader,
                             struct sim_interval time)
{
    struct work work = {SIM_NEVER, SIM_NEVER, REC_NONE, SIM_NEVER};
    const struct rec_record *r =
        sim_rec_last_before(rec, leader, time.until_us);
    uint64_t last_index = r != NULL ? r->view.last.index : 0;
    for (; r != NULL;
         r = r->before != REC_NONE ? sim_rec_get(rec, r->before) : NULL) {
        bool is_first = r->time_us <= time.from_us;
        if (r->view.last.index > r->view.commit_index) {
            work.entry_us = is_first ? time.from_us : r->time_us;
        }
        if (is_first) {
            break;
        }
        work.read_us = r->input == SIM_INPUT_READ ? r->time_us : work.read_us;
        if (r->input == SIM_INPUT_PROPOSAL && r->view.role == SIM_LEADER &&
            sim_rec_view_before(rec, (uint32_t)(r - rec->records)).last.index ==
                last_index) {
            work.ignored_us = r->time_us;
        }
        if (r->input == SIM_INPUT_PROPOSAL && r->put_off &&
            work.put_off == REC_NONE) {
            work.put_off = (uint32_t)(r - rec->records);
        }
    }
    return work;
}

/* Returns the target of the leader's last transfer in the same term, or
 * SIM_NONE if there was none or it named no node. */
static uint32_t last_transfer_target(const struct sim_recorder *rec,
                                     uint32_t record)
{
    uint64_t term = sim_rec_get(rec, record)->view.hard_state.term;
    for (uint32_t at = record;
         at != REC_NONE && sim_rec_get(rec, at)->view.hard_state.term == term;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->input == SIM_INPUT_TRANSFER &&
            r->accepted) {
            return r->rare->transfer_to;
        }
    }
    return SIM_NONE;
}

/* The cause to add if the leader had requests (`stuck`) or none (`idle`). */
static const struct {
    enum sim_cause_kind stuck, idle;
} causes_by_symptom[] = {
    [SIM_SYMPTOM_FEW_COMMITS] = {SIM_CAUSE_NO_COMMITS, SIM_CAUSE_NO_COMMANDS},
    [SIM_SYMPTOM_FEW_READS] = {SIM_CAUSE_NO_READS, SIM_CAUSE_NO_READ_REQUESTS},
    [SIM_SYMPTOM_FEW_RESPONSES] = {SIM_CAUSE_NO_SERVICE, SIM_CAUSE_NO_REQUESTS},
};

/* Returns since when a request of that kind has waited, or SIM_NEVER. */
static uint64_t waiting_since(const struct work *work,
                              enum sim_symptom_kind kind)
{
    uint64_t entry_us =
        kind != SIM_SYMPTOM_FEW_READS ? work->entry_us : SIM_NEVER;
    uint64_t read_us =
        kind != SIM_SYMPTOM_FEW_COMMITS ? work->read_us : SIM_NEVER;
    return entry_us < read_us ? entry_us : read_us;
}

/* Returns the time without the request that ends it, if that came late and was
 * served. Its round trip is not the reason for the gap before it. */
static struct sim_interval without_last_round(const struct stall *stall,
                                              enum sim_symptom_kind kind,
                                              uint32_t leader,
                                              struct sim_interval time)
{
    const struct work work = find_work(stall->rec, leader, time);
    uint64_t since_us = waiting_since(&work, kind);
    if (since_us == SIM_NEVER ||
        time.until_us - since_us >= sim_length_us(time) / 4) {
        return time;
    }

    const struct stall_activity round = stall__activity(
        stall, (struct sim_interval){since_us, time.until_us + 1});
    if (stall__count_served(kind, &round) > 0) {
        time.until_us = since_us;
    }
    return time;
}

void stall__stuck_leader(struct stall *stall, enum sim_symptom_kind kind,
                         uint32_t leader, struct sim_interval time)
{
    time = without_last_round(stall, kind, leader, time);
    const struct sim_epoch *epoch =
        sim_timeline_at(stall->timeline, sim_middle_us(time));
    struct work work = find_work(stall->rec, leader, time);
    struct stall_activity after = stall__activity(
        stall, (struct sim_interval){time.from_us + 1, time.until_us});
    uint64_t served = after.commands.served + after.reads.served;
    struct sim_cause cause = {.time = time, .node = leader};
    if (waiting_since(&work, kind) == SIM_NEVER && served == 0) {
        kind = SIM_SYMPTOM_FEW_RESPONSES; /* Clients wait for other answers
                                             first. */
    }
    if (waiting_since(&work, kind) != SIM_NEVER &&
        (kind != SIM_SYMPTOM_FEW_RESPONSES || served == 0)) {
        struct sim_set members = sim_configuration_members(&epoch->members);
        cause.time.from_us = waiting_since(&work, kind);
        stall__add(stall, causes_by_symptom[kind].stuck, cause);
        stall__add_faults(stall, SIM_CAUSE_FAULTS, sim_middle_us(cause.time),
                          &members);
        if (stall__knows_kinds(stall)) {
            add_voters(stall, leader, &epoch->members, cause.time);
        }
        return;
    }
    bool is_idle = false;
    if (waiting_since(&work, kind) != SIM_NEVER) {
        stall__add(stall, SIM_CAUSE_NO_RESPONSES, cause);
    } else if (work.put_off != REC_NONE && kind != SIM_SYMPTOM_FEW_READS) {
        stall__add(stall, SIM_CAUSE_PUTS_OFF, cause);
        cause.other = last_transfer_target(stall->rec, work.put_off);
    } else if (work.ignored_us != SIM_NEVER && kind != SIM_SYMPTOM_FEW_READS) {
        cause.time.from_us = work.ignored_us;
        stall__add(stall, SIM_CAUSE_APPENDS_NOTHING, cause);
    } else {
        stall__add(stall, causes_by_symptom[kind].idle, cause);
        is_idle = true;
    }
    if (cause.other != SIM_NONE) {
        stall__add(stall, SIM_CAUSE_TRANSFERRING, cause);
    } else if ((epoch->of[leader].states & SIM_STATE_NO_CLIENTS) != 0) {
        stall__add(stall, SIM_CAUSE_NO_CLIENTS, cause);
    } else {
        stall__add_faults(stall, SIM_CAUSE_FAULTS_MEANWHILE,
                          sim_middle_us(time), NULL);
        if (is_idle && stall__clients_mostly_wait(&after, time)) {
            stall__add_client_timeouts(stall, &after, time);
        }
    }
}
