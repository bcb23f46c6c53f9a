/* A leader in vain: since when something waits for it, and for whom it waits.
 */
#include <inttypes.h>

#include "sim/explain/standstill.h"

/* The members by the leader's log at that time; NULL: nobody can read them. */
static const struct sim_configuration *
members_of(const struct sim_recorder *rec, uint32_t leader, uint64_t time_us)
{
    uint32_t end = why__records_by(rec, time_us);
    uint32_t at = end > 0 ? rec__at(rec, leader, end - 1) : REC_NONE;
    return at != REC_NONE ? rec__members_of(rec, at)
                          : rec__members(rec, SIM_ROOT);
}

/* Where the leader last got an answer of the node by then to what it sent as
 * leader; REC_NONE. */
static uint32_t last_answer(const struct sim_recorder *rec, uint32_t leader,
                            uint32_t node, uint64_t until_us)
{
    for (uint32_t at = rec__at(rec, leader, (uint32_t)rec->n_records);
         at != REC_NONE; at = rec__get(rec, at)->before) {
        const struct rec_message *letter = rec__input(rec, at);
        if (rec__get(rec, at)->time_us < until_us && letter != NULL &&
            letter->from == node &&
            (letter->message.kind == SIM_MESSAGE_APPEND_RESPONSE ||
             letter->message.kind == SIM_MESSAGE_INSTALL_RESPONSE)) {
            return at;
        }
    }
    return REC_NONE;
}

/* The first message of the snapshot that the leader is sending to the node: for
 * which it also sent one in the later half of the time; NULL: none. */
static const struct rec_message *snapshot_for(const struct sim_recorder *rec,
                                             uint32_t leader, uint32_t node,
                                             struct why_time time)
{
    uint64_t middle_us = time.from_us + (time.until_us - time.from_us) / 2;
    const struct rec_message *first = NULL;
    bool is_sent = false;
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if (letter->from != leader || letter->to != node ||
            letter->message.kind != SIM_MESSAGE_INSTALL_REQUEST ||
            letter->left_us >= time.until_us) {
            continue;
        }
        if (first == NULL ||
            letter->message.place.index != first->message.place.index) {
            first = letter;
        }
        is_sent = letter->left_us >= middle_us;
    }
    return is_sent ? first : NULL;
}

/* The last record of the node by then, while it runs; REC_NONE. */
static uint32_t alive_at(const struct sim_recorder *rec, uint32_t node,
                         uint64_t time_us)
{
    uint32_t end = why__records_by(rec, time_us);
    uint32_t at = end > 0 ? rec__at(rec, node, end - 1) : REC_NONE;
    return at != REC_NONE && rec__get(rec, at)->kind == REC_CRASH ? REC_NONE
                                                                  : at;
}

/* "; 2 answers, but its log has ended with entry 61 since 0.5 s": of a voter
 * that did not get what the leader had, for half of the time or longer. */
static void add_stuck(const struct sim_recorder *rec, uint32_t leader, uint32_t node,
                      struct why_time time, struct sim_text *text)
{
    uint64_t middle_us = time.from_us + (time.until_us - time.from_us) / 2;
    uint32_t at = alive_at(rec, node, time.until_us);
    uint32_t led = alive_at(rec, leader, middle_us);
    if (at == REC_NONE || led == REC_NONE) {
        return;
    }
    sim_tip tip = rec__get(rec, at)->tip;
    struct sim_position last = sim_log_tree_position(rec->tree, tip);
    while (rec__get(rec, at)->before != REC_NONE &&
           rec__get(rec, rec__get(rec, at)->before)->tip == tip) {
        at = rec__get(rec, at)->before;
    }
    uint64_t since_us = rec__get(rec, at)->time_us;
    if (since_us > middle_us ||
        sim_log_tree_position(rec->tree, rec__get(rec, led)->tip).index <=
            last.index) {
        return;
    }
    sim_text_add(text, "; %" PRIu32 " answers, but its log has ", node);
    if (last.index == 0) {
        sim_text_add(text, "been empty");
    } else {
        sim_text_add(text, "ended with ");
        rec__add_place(text, last);
    }
    sim_text_add(text, " since ");
    sim_text_put(text, sim_seconds(since_us).text);
    const struct rec_message *snapshot = snapshot_for(rec, leader, node, time);
    if (snapshot != NULL) {
        sim_text_add(text,
                 "; it has been sent a snapshot up to entry %" PRIu64 " since ",
                 snapshot->message.place.index);
        sim_text_put(text, sim_seconds(snapshot->left_us).text);
    }
}

/* The voters that have not answered for half of the time or longer, and those
 * that answer in vain. */
static void add_answers(const struct sim_recorder *rec, uint32_t leader,
                        struct why_time time, struct sim_text *text)
{
    const struct sim_configuration *members =
        members_of(rec, leader, time.until_us);
    uint64_t middle_us = time.from_us + (time.until_us - time.from_us) / 2;
    struct sim_set all = {{0}};
    struct sim_set rejecting = {{0}};
    struct sim_set answering = {{0}};
    struct sim_set silent = {{0}}; /* always */
    const char *separator = "; no answer ";
    if (members != NULL) {
        all = sim_set_union(&members->voters, &members->old_voters);
    }
    for (uint32_t node = sim_set_next(&all, SIM_NONE); node != SIM_NONE;
         node = sim_set_next(&all, node)) {
        uint32_t last = last_answer(rec, leader, node, time.until_us);
        bool recent =
            last != REC_NONE && rec__get(rec, last)->time_us > middle_us;
        if (recent &&
            rec__input(rec, last)->message.kind ==
                SIM_MESSAGE_APPEND_RESPONSE &&
            !rec__input(rec, last)->message.granted &&
            snapshot_for(rec, leader, node, time) == NULL) {
            sim_set_add(&rejecting, node);
        } else if (recent && node != leader) {
            sim_set_add(&answering, node);
        }
        if (node == leader || recent) {
            continue;
        }
        if (last == REC_NONE) {
            sim_set_add(&silent, node);
            continue;
        }
        sim_text_add(text, "%sfrom %" PRIu32 " since ", separator, node);
        sim_text_put(text, sim_seconds(rec__get(rec, last)->time_us).text);
        separator = ", ";
    }
    if (!sim_set_is_empty(&silent)) {
        sim_text_add(text, "%s from ",
                 separator[0] == ',' ? ", and none ever" : "; no answer ever");
        rec__add_set(text, &silent);
    }
    if (!sim_set_is_empty(&rejecting)) {
        sim_text_add(text, "; its entries are rejected by ");
        rec__add_set(text, &rejecting);
    }
    for (uint32_t node = sim_set_next(&answering, SIM_NONE); node != SIM_NONE;
         node = sim_set_next(&answering, node)) {
        add_stuck(rec, leader, node, time, text);
    }
}

struct why_time why__waited_in(const struct sim_recorder *rec, uint32_t leader,
                               enum why_goods goods, struct why_time time)
{
    uint32_t by = why__records_by(rec, time.from_us);
    uint32_t at = by > 0 ? rec__at(rec, leader, by - 1) : REC_NONE;
    for (at = at == REC_NONE ? by : at; at < rec->n_records; at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->time_us >= time.until_us) {
            break;
        }
        if (r->node == leader && r->kind == REC_STEP &&
            ((goods != WHY_READS &&
              r->view.last.index > r->view.commit_index) ||
             (goods != WHY_COMMITS && r->input == SIM_INPUT_READ &&
              r->time_us >= time.from_us))) {
            time.from_us =
                r->time_us > time.from_us ? r->time_us : time.from_us;
            return time;
        }
    }
    return (struct why_time){time.until_us, time.until_us};
}

/* The node that the leader last began to hand its leadership to by then, in the
 * same term; SIM_NONE: none, or the best suited. */
static uint32_t successor_of(const struct sim_recorder *rec, uint32_t record)
{
    uint64_t term = rec__get(rec, record)->view.hard_state.term;
    for (uint32_t at = record;
         at != REC_NONE && rec__get(rec, at)->view.hard_state.term == term;
         at = rec__get(rec, at)->before) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->kind == REC_STEP && r->input == SIM_INPUT_TRANSFER &&
            r->accepted) {
            return r->transfer_to;
        }
    }
    return SIM_NONE;
}

/* The last command in that time that the leader put off; REC_NONE. */
static uint32_t last_put_off(const struct sim_recorder *rec, uint32_t leader,
                             struct why_time time)
{
    uint32_t end = why__records_by(rec, time.until_us);
    uint32_t at = end > 0 ? rec__at(rec, leader, end - 1) : REC_NONE;
    while (at != REC_NONE && rec__get(rec, at)->time_us >= time.from_us) {
        if (rec__get(rec, at)->input == SIM_INPUT_PROPOSAL &&
            rec__get(rec, at)->put_off) {
            return at;
        }
        at = rec__get(rec, at)->before;
    }
    return REC_NONE;
}

/* Nothing waits for the leader. */
static void add_idle(const struct sim_recorder *rec, uint32_t leader,
                     enum why_goods goods, struct why_time time,
                     struct sim_text *text)
{
    uint32_t put_off =
        goods == WHY_READS ? REC_NONE : last_put_off(rec, leader, time);
    uint32_t successor =
        put_off == REC_NONE ? SIM_NONE : successor_of(rec, put_off);
    if (put_off != REC_NONE) {
        sim_text_add(text, "leads, but puts off all commands until ");
    } else {
        sim_text_add(text, "leads, and no %s reaches it until ",
                 goods == WHY_READS     ? "read other than through the log"
                 : goods == WHY_COMMITS ? "new command"
                                        : "client's request");
    }
    sim_text_put(text, sim_seconds(time.until_us).text);
    if (successor != SIM_NONE) {
        sim_text_add(text, ", because it is to transfer its leadership to %" PRIu32,
                 successor);
    } else if (sim_set_has(&rec__conditions_at(rec, time.from_us)->no_clients,
                           leader)) {
        sim_text_add(text, ": it is cut off from clients");
    }
}

void why__words_of_standstill(const struct sim_recorder *rec, uint32_t leader,
                              enum why_goods goods, struct why_time time,
                              struct sim_text *text)
{
    struct why_demand demand = why__demand(rec, goods, time);
    const struct sim_configuration *members =
        members_of(rec, leader, time.until_us);
    char room[SIM_WHY_LINE_SIZE] = "";
    struct sim_text words = sim_text_in(room, sizeof room);
    struct why_time waited = why__waited_in(rec, leader, goods, time);
    struct why_time after = {time.from_us + 1, time.until_us}; /* the last */
    uint64_t middle_us = time.from_us + (time.until_us - time.from_us) / 2;
    const struct rec_conditions *conditions =
        rec__conditions_at(rec, middle_us);
    if (goods == WHY_ANSWERS && demand.came > 0 &&
        sim_set_has(&conditions->no_clients, leader)) {
        sim_text_add(text, "leads, but its answers reach no client until ");
        sim_text_put(text, sim_seconds(time.until_us).text);
        sim_text_add(text, ": the link to them is cut");
        return;
    }
    if (waited.until_us == waited.from_us && goods != WHY_ANSWERS &&
        why__demand(rec, WHY_ANSWERS, after).came == 0) {
        goods = WHY_ANSWERS; /* clients wait for others before they ask */
        waited = why__waited_in(rec, leader, goods, time);
    }
    if (waited.until_us == waited.from_us) {
        add_idle(rec, leader, goods, time, text);
        return;
    }
    if (goods == WHY_ANSWERS && demand.came > 1) {
        sim_text_add(text,
                 "leads and commits, but no client gets an answer until ");
        sim_text_put(text, sim_seconds(time.until_us).text);
        return;
    }
    sim_text_add(text, "leads, but %s until ",
             goods == WHY_READS     ? "no read is answered"
             : goods == WHY_COMMITS ? "nothing is committed"
                                    : "nothing is committed or read");
    sim_text_put(text, sim_seconds(time.until_us).text);
    struct sim_set all = {{0}};
    if (members != NULL) {
        all = sim_configuration_members(members);
    }
    if (why__add_conditions(&words, rec, conditions, &all)) {
        sim_text_add(text, ": %s", room);
    } else if (demand.asked == 0) {
        sim_text_add(text, ": no client's request reaches a leader");
    }
    add_answers(rec, leader, time, text);
}
