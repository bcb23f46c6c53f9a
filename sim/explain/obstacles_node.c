/* What kept a single node from doing as the others do, as a clause. */
#include <inttypes.h>

#include "sim/explain/obstacles.h"
#include "sim/explain/rounds.h"

/* More than a leader has on their way to a follower as a rule. */
#define MANY_UNDER_WAY 32u

static uint32_t count_under_way(const struct sim_recorder *rec, uint32_t node)
{
    uint32_t n = 0;
    for (size_t i = 0; i < rec->n_messages; i++) {
        n += rec->messages[i].to == node &&
             rec->messages[i].fate == REC_UNDER_WAY;
    }
    return n;
}

static void add_link(struct sim_text *text, uint64_t bandwidth)
{
    if (bandwidth > 0) {
        sim_text_add(text,
                 " (the leader's link to it carries %" PRIu64
                 " bytes a second)",
                 bandwidth);
    }
}

/* Messages to the node took much longer than an election timeout, or wait for
 * each other. */
static void add_slow_link(const struct sim_recorder *rec, uint32_t node,
                          struct why_time time, uint64_t bandwidth,
                          struct sim_text *text)
{
    const struct sim_node_options *options = rec->machines[node].options;
    uint64_t took_us = why__mean_message(rec, node, time);
    uint64_t patience_us =
        options != NULL ? options->election_timeout_min_us : UINT64_MAX;
    if (took_us > patience_us) {
        sim_text_add(text, "%sa message to node %" PRIu32 " took ",
                 text->size > 0 ? "; " : "", node);
        sim_text_put(text, sim_seconds(took_us).text);
        sim_text_add(text, " on average");
        add_link(text, bandwidth);
    }
    uint32_t waiting = count_under_way(rec, node);
    if (waiting > MANY_UNDER_WAY) {
        sim_text_add(text,
                 "%s%" PRIu32 " messages to node %" PRIu32
                 " were still on their way",
                 text->size > 0 ? "; " : "", waiting, node);
        if (took_us <= patience_us) {
            add_link(text, bandwidth);
        }
    }
}

/* Nothing that the node sent to the leader came there. */
static void add_deaf_leader(const struct sim_recorder *rec, uint32_t leader,
                            uint32_t node, struct why_time time,
                            struct sim_text *text)
{
    uint32_t sent = 0;
    uint32_t lost = 0;
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if (letter->from == node && letter->to == leader &&
            letter->left_us >= time.from_us &&
            letter->left_us < time.until_us) {
            sent++;
            lost += letter->fate == REC_LOST_BY_CHANCE;
        }
    }
    if (sent > 1 && lost == sent) {
        sim_text_add(text,
                 "%severy message of node %" PRIu32 " to leader %" PRIu32
                 " was lost (%" PRIu32 " in all)",
                 text->size > 0 ? "; " : "", node, leader, sent);
    }
}

/* One snapshot after the other: each is outdated when it is there. */
static void add_snapshots(const struct sim_recorder *rec, uint32_t node,
                          struct why_time time, struct sim_text *text)
{
    uint64_t last_index = 0;
    uint64_t since_us = 0;
    uint32_t n = 0;
    uint32_t end = why__records_by(rec, time.until_us);
    uint32_t at = end > 0 ? rec__at(rec, node, end - 1) : REC_NONE;
    uint64_t last_arrived =
        at != REC_NONE
            ? sim_log_tree_position(rec->tree, rec__get(rec, at)->tip).index
            : 0;
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if (letter->to == node && letter->left_us < time.until_us &&
            letter->message.kind == SIM_MESSAGE_INSTALL_REQUEST &&
            letter->message.place.index > last_index) {
            last_index = letter->message.place.index;
            since_us = letter->left_us;
            n++;
        }
    }
    if (n > 1) {
        sim_text_add(text,
                 "%sit was sent %" PRIu32
                 " snapshots, and needed the next each time",
                 text->size > 0 ? "; " : "", n);
    } else if (n == 1 && last_arrived < last_index) {
        sim_text_add(text, "%sthe snapshot that it has been sent since ",
                 text->size > 0 ? "; " : "");
        sim_text_put(text, sim_seconds(since_us).text);
        sim_text_add(text, " is not complete there");
    }
}

/* What is wrong around the node at the end of that time, and how many of the
 * messages to it were lost. */
static void add_surroundings(const struct sim_recorder *rec, uint32_t leader,
                             uint32_t node, struct why_time time,
                             uint64_t bandwidth, struct sim_text *text)
{
    char room[SIM_WHY_LINE_SIZE] = "";
    struct sim_text words = sim_text_in(room, sizeof room);
    const char *separator = text->size > 0 ? "; " : "";
    uint32_t lost = why__lost_percent(rec, node, time);
    struct sim_set both = {{0}};
    sim_set_add(&both, node);
    if (leader != SIM_NONE) {
        sim_set_add(&both, leader);
    }
    uint64_t last_us = time.until_us - (time.until_us > time.from_us);
    if (why__add_conditions(&words, rec, rec__conditions_at(rec, last_us),
                            &both)) {
        sim_text_add(text, "%sat the end, %s", separator, room);
    } else {
        add_slow_link(rec, node, time, bandwidth, text);
    }
    size_t used = text->size;
    sim_text_add(text, "%s", text->size > 0 ? "; " : "");
    if (why__add_lost_kind(rec, node, time, text)) {
        return;
    }
    if (lost == 100) {
        sim_text_add(text, "every message to node %" PRIu32 " was lost", node);
    } else if (lost > 0) {
        sim_text_add(text,
                 "%" PRIu32 "%% of the messages to node %" PRIu32 " were lost",
                 lost, node);
    } else {
        text->size = used;
        text->bytes[used] = '\0';
    }
}

/* The last message of that node in that time that tells the other one to
 * campaign; NULL. */
static const struct rec_message *find_handover(const struct sim_recorder *rec,
                                              uint32_t node, uint32_t to,
                                              struct why_time time)
{
    for (size_t i = rec->n_messages; i > 0; i--) {
        const struct rec_message *letter = &rec->messages[i - 1];
        if (letter->message.kind == SIM_MESSAGE_TIMEOUT_NOW &&
            letter->from == node && letter->to == to &&
            letter->left_us >= time.from_us &&
            letter->left_us < time.until_us) {
            return letter;
        }
    }
    return NULL;
}

/* The node led, and gave up for a newer term, or did not live on. */
static void add_loss_of_reign(const struct sim_recorder *rec, uint32_t node,
                              struct why_time time, struct sim_text *text)
{
    uint32_t end = why__records_by(rec, time.until_us);
    uint32_t at = end > 0 ? rec__at(rec, node, end - 1) : REC_NONE;
    uint32_t led = at != REC_NONE ? why__gave_up(rec, at) : REC_NONE;
    const struct rec_message *letter =
        led != REC_NONE ? rec__input(rec, led) : NULL;
    if (letter == NULL ||
        letter->message.term <= rec__view_before(rec, led).hard_state.term) {
        sim_text_add(text, "did not campaign again after it had led");
        return;
    }
    sim_text_add(text, "had to step down at ");
    sim_text_put(text, sim_seconds(rec__get(rec, led)->time_us).text);
    sim_text_add(text,
             ", because node %" PRIu32 " was in term %" PRIu64
             ", and did not campaign again",
             letter->from, letter->message.term);
    why__add_no_pre_vote(rec, letter->from, text);
}

/* The node led within that time, or before: why it does no more. */
static void add_end_of_reign(const struct sim_recorder *rec,
                             const struct why_reigns *reigns, uint32_t node,
                             uint32_t leader, struct why_time time,
                             struct sim_text *text)
{
    const struct rec_message *letter = find_handover(rec, node, leader, time);
    const struct sim_configuration *members =
        why__members_at(rec, reigns, time.until_us);
    if (letter == NULL) {
        add_loss_of_reign(rec, node, time, text);
    } else {
        sim_text_add(text, "led before, and told node %" PRIu32 " to campaign at ",
                 leader);
        sim_text_put(text, sim_seconds(letter->left_us).text);
    }
    if (letter != NULL && members != NULL &&
        members->priorities[leader - 1] > members->priorities[node - 1]) {
        sim_text_add(text,
                 ", because node %" PRIu32
                 " has a higher priority (%u, and node %" PRIu32 " has %u)",
                 leader, (unsigned)members->priorities[leader - 1], node,
                 (unsigned)members->priorities[node - 1]);
    }
}

/* The node has the higher priority, which does not count. */
static void add_priority(const struct sim_recorder *rec,
                         const struct why_reigns *reigns, uint32_t node,
                         uint32_t leader, uint64_t time_us,
                         struct sim_text *text)
{
    const struct sim_configuration *members =
        why__members_at(rec, reigns, time_us);
    const struct sim_node_options *options = rec->machines[leader].options;
    if (members != NULL && options != NULL && !options->priority_takeover &&
        members->priorities[node - 1] > members->priorities[leader - 1]) {
        sim_text_add(text,
                 "; its higher priority does not make it lead, because "
                 "\"priority_takeover\" is off on node %" PRIu32
                 ", which leads",
                 leader);
    }
}

/* A leader was asked in vain to hand over to the node. */
static void add_transfer(const struct sim_recorder *rec, uint32_t node,
                         struct why_time time, struct sim_text *text)
{
    uint32_t asked = REC_NONE;
    bool installs = false;
    for (uint32_t at = why__records_by(rec, time.from_us);
         at < rec->n_records && rec__get(rec, at)->time_us < time.until_us;
         at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->kind == REC_STEP && r->input == SIM_INPUT_TRANSFER &&
            r->accepted && r->transfer_to == node) {
            asked = at;
        }
    }
    if (asked == REC_NONE) {
        return;
    }
    for (uint32_t i = rec__sent_from(rec, asked); i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        installs = installs ||
                   (letter->to == node && letter->left_us < time.until_us &&
                    letter->message.kind == SIM_MESSAGE_INSTALL_REQUEST);
    }
    sim_text_add(text, "; leader %" PRIu32 " was asked at ",
             rec__get(rec, asked)->node);
    sim_text_put(text, sim_seconds(rec__get(rec, asked)->time_us).text);
    sim_text_add(text, " to hand over to it, in vain%s",
             installs ? ", as it was still getting a snapshot" : "");
}

/* "a learner"; NULL: it can lead. */
static const char *status_of(const struct sim_recorder *rec,
                             const struct why_reigns *reigns, uint32_t node,
                             uint64_t time_us)
{
    const struct sim_configuration *members =
        why__members_at(rec, reigns, time_us);
    if (members == NULL || sim_configuration_is_voter(members, node)) {
        return NULL;
    }
    return sim_set_has(&members->learners, node) ? "a learner" : "not a member";
}

void why__add_no_reign(const struct sim_recorder *rec,
                       const struct why_reigns *reigns, uint32_t node,
                       struct why_time time, struct sim_text *text)
{
    const struct why_reign *last = why__reign_at(reigns, time.until_us);
    if (last->leader != SIM_NONE) {
        sim_text_add(text, "node %" PRIu32 " was elected at ", last->leader);
        sim_text_put(text, sim_seconds(last->from_us).text);
        sim_text_add(text, " and still led at ");
        sim_text_put(text, sim_seconds(time.until_us).text);
    }
    if (node == SIM_NONE || node == last->leader) {
        return;
    }
    add_surroundings(rec, last->leader, node, time, 0, text);
    sim_text_add(text, "%snode %" PRIu32 " ", text->size > 0 ? "; " : "", node);
    size_t used = text->size;
    uint64_t led_us =
        why__led_us(reigns, node, (struct why_time){0, time.until_us});
    if (led_us > 0 && last->leader != SIM_NONE) {
        add_end_of_reign(rec, reigns, node, last->leader, time, text);
        add_priority(rec, reigns, node, last->leader, time.until_us, text);
        return;
    }
    const char *status = status_of(rec, reigns, node, time.until_us);
    sim_text_add(text, "was not elected: ");
    if (!why__add_lost_rounds_of(rec, node, time, text)) {
        text->size = used;
        sim_text_add(text, "never campaigned");
        if (status != NULL) {
            sim_text_add(text, ": it is %s, and only voters lead", status);
        }
    }
    if (last->leader != SIM_NONE) {
        add_priority(rec, reigns, node, last->leader, time.until_us, text);
    }
    add_transfer(rec, node, time, text);
}

void why__add_straggler(const struct sim_recorder *rec,
                        const struct why_reigns *reigns, uint32_t node,
                        struct why_time time, uint64_t bandwidth,
                        struct sim_text *text)
{
    uint32_t leader = why__reign_at(reigns, time.until_us)->leader;
    uint32_t end = why__records_by(rec, time.until_us);
    uint32_t at = end > 0 ? rec__at(rec, node, end - 1) : REC_NONE;
    const struct sim_configuration *members =
        why__members_at(rec, reigns, time.until_us);
    struct sim_set known = members != NULL ? sim_configuration_members(members)
                                           : why__all_nodes(rec);
    if (!sim_set_has(&known, node)) {
        sim_text_add(text,
                 "node %" PRIu32 " is not a member, so it gets no entries",
                 node);
        return;
    }
    if (at != REC_NONE) {
        sim_text_add(text, "the log of node %" PRIu32 " ", node);
        if (rec__get(rec, at)->tip == SIM_ROOT) {
            sim_text_add(text, "is empty");
        } else {
            sim_text_add(text, "ends with ");
            rec__add_place(
                text, sim_log_tree_position(rec->tree, rec__get(rec, at)->tip));
        }
    }
    if (leader != SIM_NONE) {
        add_deaf_leader(rec, leader, node, time, text);
    }
    add_surroundings(rec, leader, node, time, bandwidth, text);
    add_snapshots(rec, node, time, text);
}
