/* What was in the way, in a sentence. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/explain/missed.h"
#include "sim/explain/obstacles.h"
#include "sim/explain/rounds.h"

/* What is not as usual with these nodes, between other words; nothing if all
 * is. */
static void add_conditions(struct sim_text *text, const struct sim_recorder *rec,
                           const char *before,
                           const struct rec_conditions *conditions,
                           const struct sim_set *of, const char *after)
{
    char room[SIM_WHY_LINE_SIZE] = "";
    struct sim_text words = sim_text_in(room, sizeof room);
    if (why__add_conditions(&words, rec, conditions, of)) {
        sim_text_add(text, "%s%s%s", before, room, after);
    }
}

/* --- commits and reads ---------------------------------------------------- */

/* Why there were none for so long. */
static const char *of_gap(const struct sim_recorder *rec,
                          const struct why_reigns *reigns, enum why_goods goods,
                          struct why_time gap, uint64_t bandwidth,
                          struct sim_text *text)
{
    uint64_t led_us;
    uint32_t leader = why__leader_in(reigns, gap, &led_us);
    const char *rule = why__add_no_majority(rec, gap, text);
    if (rule != NULL) {
        return rule;
    }
    if (led_us < (gap.until_us - gap.from_us) / 2) {
        sim_text_add(text, "there was no leader for most of the time ");
        why__add_time(text, gap);
        sim_text_add(text, ": ");
        return why__add_no_leader(rec, reigns, gap, text);
    }
    struct why_time led = why__reign_in(reigns, leader, gap);
    bool reached = !sim_set_has(
        &rec__conditions_at(rec, led.from_us + (led.until_us - led.from_us) / 2)
             ->no_clients,
        leader);
    if (goods == WHY_ANSWERS && reached &&
        why__demand(rec, goods, led).came > 1 &&
        why__add_slow_answers(rec, led, bandwidth, text)) {
        return NULL; /* the cluster works, but too slowly for them */
    }
    struct why_time waited = why__waited_in(rec, leader, goods, led);
    led = waited.until_us > waited.from_us ? waited : led;
    sim_text_add(text, "at ");
    sim_text_put(text, sim_seconds(led.from_us).text);
    sim_text_add(text, ", node %" PRIu32 " ", leader);
    why__words_of_standstill(rec, leader, goods, led, text);
    return NULL;
}

/* Clients ask for more only once they are answered. */
static void add_mean_wait(const struct sim_recorder *rec, struct why_time time,
                          struct sim_text *text)
{
    uint64_t mean_us = why__mean_wait(rec, time);
    if (mean_us > 0) {
        sim_text_add(text, "; it took ");
        sim_text_put(text, sim_seconds(mean_us).text);
        sim_text_add(text, " on average to commit an entry");
    }
}

const char *sim_why_tell_commit(const struct sim_recorder *rec,
                                char text[SIM_WHY_LINE_SIZE])
{
    struct sim_text out = sim_text_in(text, SIM_WHY_LINE_SIZE);
    text[0] = '\0';
    add_mean_wait(rec, (struct why_time){0, rec->time_us}, &out);
    return text;
}

/* All came that was asked for. */
static void add_demand(const struct sim_recorder *rec, enum why_goods goods,
                       struct why_time time, uint64_t wanted,
                       struct sim_text *text)
{
    struct why_demand entries = why__demand(rec, WHY_COMMITS, time);
    struct why_demand reads = why__demand(rec, WHY_READS, time);
    switch (goods) {
    case WHY_COMMITS:
        sim_text_add(text,
                 "leaders were asked for %s%" PRIu64
                 " new entries in that time (reads need none), and %" PRIu64
                 " were committed",
                 entries.asked < wanted ? "only " : "", entries.asked,
                 entries.came);
        add_mean_wait(rec, time, text);
        size_t used = text->size;
        sim_text_add(text, "; ");
        if (!why__add_pipeline(rec, time, text)) {
            text->size = used;
            text->bytes[used] = '\0';
        }
        break;
    case WHY_READS:
        sim_text_add(text,
                 "servers were asked for only %" PRIu64
                 " reads in that time, and %" PRIu64 " were answered",
                 reads.asked, reads.came);
        break;
    case WHY_ANSWERS:
        sim_text_add(text,
                 "servers were asked for %s%" PRIu64 " new entries and %" PRIu64
                 " reads in that time; %" PRIu64
                 " entries were committed, and %" PRIu64 " reads were answered",
                 entries.asked + reads.asked < wanted ? "only " : "",
                 entries.asked, reads.asked, entries.came, reads.came);
        add_mean_wait(rec, time, text);
        break;
    }
}

static const char *of_goods(const struct sim_recorder *rec,
                            const struct why_reigns *reigns,
                            enum why_goods goods,
                            const struct sim_why_question *question,
                            struct sim_text *text)
{
    struct why_time time = {question->from_us, question->until_us};
    struct why_time gap = why__longest_without(rec, goods, time);
    uint64_t leaderless_us = why__led_us(reigns, SIM_NONE, time);
    if (why__explains(rec, goods, time, gap.until_us - gap.from_us,
                      question->count)) {
        return of_gap(rec, reigns, goods, gap, question->bandwidth, text);
    }
    if (why__explains(rec, goods, time, leaderless_us, question->count)) {
        sim_text_add(text, "there was no leader for ");
        sim_text_put(text, sim_seconds(leaderless_us).text);
        sim_text_add(text, " in all; ");
        return of_gap(rec, reigns, goods, gap, question->bandwidth, text);
    }
    if (!why__add_slow_answers(rec, time, question->bandwidth, text)) {
        add_demand(rec, goods, time, question->count, text);
    }
    struct sim_set all = why__all_nodes(rec);
    add_conditions(
        text, rec, "; meanwhile, ",
        rec__conditions_at(rec, gap.from_us + (gap.until_us - gap.from_us) / 2),
        &all, "");
    return NULL;
}

/* The first commit that was one too many. */
static void of_many_commits(const struct sim_recorder *rec,
                            const struct sim_why_question *question,
                            struct sim_text *text)
{
    uint32_t at = why__commit_number(
        rec, (struct why_time){question->from_us, question->until_us},
        question->count + 1);
    if (at != REC_NONE) {
        struct why_walk walk = {.rec = rec, .current = REC_NONE};
        struct why_fact fact = {.aspect = REC_OF_COMMIT, .record = at};
        sim_text_add(text, "the first too many: at ");
        sim_text_put(text, sim_seconds(rec__get(rec, at)->time_us).text);
        sim_text_add(text, ", node %" PRIu32 " ", rec__get(rec, at)->node);
        why__words(&walk, &fact, text);
    }
}

/* --- who leads, and how often --------------------------------------------- */

/* Why a node campaigned last in that time; while another one led, if any did.
 */
static void of_terms(const struct sim_recorder *rec, const struct why_reigns *reigns,
                     struct why_time time, uint64_t bandwidth,
                     struct sim_text *text)
{
    struct why_round round;
    struct why_round last = {.node = SIM_NONE};
    struct why_round needless = {.node = SIM_NONE};
    uint32_t letter =
        rec__sent_from(rec, why__records_by(rec, time.from_us));
    while (why__next_round(rec, &letter, &round) &&
           rec__get(rec, round.record)->time_us < time.until_us) {
        uint64_t time_us = rec__get(rec, round.record)->time_us;
        uint32_t leader =
            why__reign_at(reigns, time_us > 0 ? time_us - 1 : 0)->leader;
        last = round.pre ? last : round;
        needless = round.pre || leader == SIM_NONE || leader == round.node
                       ? needless
                       : round;
    }
    last = needless.node != SIM_NONE ? needless : last;
    if (last.node == SIM_NONE) {
        return;
    }
    const struct rec_record *r = rec__get(rec, last.record);
    sim_text_add(text, "node %" PRIu32 " campaigned in term %" PRIu64 " at ",
             last.node, last.term);
    sim_text_put(text, sim_seconds(r->time_us).text);
    size_t began = text->size;
    uint32_t leader = why__words_of_trigger(rec, &last, text);
    bool was_told = strstr(text->bytes + began, " told it to ") != NULL;
    if (leader == SIM_NONE) {
        return;
    }
    struct sim_set both = {{0}};
    sim_set_add(&both, leader);
    sim_set_add(&both, last.node);
    const struct sim_node_options *options = rec->machines[last.node].options;
    size_t used = text->size;
    add_conditions(text, rec, " (", rec__conditions_at(rec, r->time_us), &both,
                   ")");
    uint64_t silent_us =
        options != NULL ? options->election_timeout_min_us / 2 : 0;
    if (text->size == used && silent_us < r->time_us) { /* ended by then? */
        add_conditions(text, rec, " (just before, ",
                       rec__conditions_at(rec, r->time_us - silent_us), &both,
                       ")");
    }
    if (needless.node != SIM_NONE && !was_told) {
        why__add_no_pre_vote(rec, last.node, text);
    }
    uint64_t took_us = why__mean_message(rec, last.node, time);
    if (options != NULL && took_us * 2 > options->election_timeout_min_us) {
        sim_text_add(text, "; a message to node %" PRIu32 " took ", last.node);
        sim_text_put(text, sim_seconds(took_us).text);
        sim_text_add(text, " on average");
        why__add_bandwidth(text, bandwidth);
    }
}

/* --- members and logs ----------------------------------------------------- */

/* Whether the node's log lacks what the leader knows to be committed. */
static bool is_behind(const struct sim_recorder *rec,
                      const struct why_reigns *reigns, uint32_t node,
                      uint64_t time_us)
{
    uint32_t leader = why__reign_at(reigns, time_us)->leader;
    uint32_t end = why__records_by(rec, time_us);
    uint32_t at = end > 0 ? rec__at(rec, node, end - 1) : REC_NONE;
    uint32_t led = end > 0 && leader != SIM_NONE ? rec__at(rec, leader, end - 1)
                                                 : REC_NONE;
    return at == REC_NONE || led == REC_NONE ||
           sim_log_tree_position(rec->tree, rec__get(rec, at)->tip).index <
               rec__get(rec, led)->view.commit_index;
}

static void of_members(const struct sim_recorder *rec,
                       const struct why_reigns *reigns, uint64_t until_us,
                       uint64_t bandwidth, struct sim_text *text)
{
    struct sim_set all = why__all_nodes(rec);
    sim_tip entry;
    uint32_t at = why__change_by(rec, 0, until_us, &entry);
    if (why__reign_at(reigns, until_us)->leader == SIM_NONE) {
        sim_text_add(text, "there was no leader at the end of that time; ");
    }
    if (at == REC_NONE) {
        sim_text_add(text, "no leader appended a change of the members");
    } else {
        sim_text_add(text, "the last change of the members was ");
        rec__add_place(text, sim_log_tree_position(rec->tree, entry));
        sim_text_add(text, ", which leader %" PRIu32 " appended at ",
                 rec__get(rec, at)->node);
        sim_text_put(text, sim_seconds(rec__get(rec, at)->time_us).text);
    }
    const struct sim_configuration *members =
        why__members_at(rec, reigns, until_us);
    uint32_t learner =
        members != NULL ? sim_set_next(&members->learners, SIM_NONE) : SIM_NONE;
    if (learner != SIM_NONE && is_behind(rec, reigns, learner, until_us)) {
        sim_text_add(text, "; ");
        why__add_straggler(rec, reigns, learner, (struct why_time){0, until_us},
                           bandwidth, text);
    } else {
        if (learner != SIM_NONE) {
            sim_text_add(text,
                     "; node %" PRIu32
                     " is still a learner, though it has caught up",
                     learner);
        }
        add_conditions(text, rec, "; at the end, ",
                       rec__conditions_at(rec, until_us - 1), &all, "");
    }
}

static void of_log(const struct sim_recorder *rec,
                   const struct sim_why_question *question,
                   struct sim_text *text)
{
    uint32_t end = why__records_by(rec, question->until_us);
    uint32_t at = end > 0 ? rec__at(rec, question->node, end - 1) : REC_NONE;
    sim_tip entry =
        at == REC_NONE
            ? SIM_NO_TIP
            : sim_log_tree_ancestor(rec->tree, rec__get(rec, at)->tip,
                                    question->index);
    uint32_t got = entry == SIM_NO_TIP || entry == SIM_ROOT
                       ? REC_NONE
                       : rec__got(rec, question->node, entry, at);
    if (got == REC_NONE) {
        return;
    }
    const struct rec_message *letter = rec__input(rec, got);
    sim_text_add(text, "node %" PRIu32 " has ", question->node);
    rec__add_place(text, sim_log_tree_position(rec->tree, entry));
    sim_text_add(text, " since ");
    sim_text_put(text, sim_seconds(rec__get(rec, got)->time_us).text);
    if (letter != NULL) {
        sim_text_add(text, ", from leader %" PRIu32, letter->from);
    }
}

/* -------------------------------------------------------------------------- */

const char *why__add_obstacle(const struct sim_recorder *rec,
                              const struct why_reigns *reigns,
                              const struct sim_why_question *question,
                              struct sim_text *text)
{
    struct why_time time = {question->from_us, question->until_us};
    switch (question->topic) {
    case SIM_WHY_NO_LEADER:
        return why__add_no_leader(rec, reigns, time, text);
    case SIM_WHY_NO_COMMITS:
        return of_goods(rec, reigns, WHY_COMMITS, question, text);
    case SIM_WHY_MANY_COMMITS:
        of_many_commits(rec, question, text);
        break;
    case SIM_WHY_NO_READS:
        return of_goods(rec, reigns, WHY_READS, question, text);
    case SIM_WHY_NO_ANSWERS:
        return of_goods(rec, reigns, WHY_ANSWERS, question, text);
    case SIM_WHY_OTHER_LEADER:
        why__add_no_reign(rec, reigns, question->node, time, text);
        break;
    case SIM_WHY_NEW_TERMS:
        of_terms(rec, reigns, time, question->bandwidth, text);
        break;
    case SIM_WHY_MEMBERS:
        of_members(rec, reigns, question->until_us, question->bandwidth, text);
        break;
    case SIM_WHY_LOG:
        of_log(rec, question, text);
        break;
    case SIM_WHY_SLOW_ANSWER:
        return why__add_wait(rec, reigns,
                             (struct why_time){question->waited_from_us,
                                               question->waited_until_us},
                             text);
    case SIM_WHY_STRAGGLER:
        why__add_straggler(rec, reigns, question->node, time,
                           question->bandwidth, text);
        break;
    case SIM_WHY_ANYTHING:
        break;
    }
    return NULL;
}

const char *sim_why_obstacle(const struct sim_recorder *rec,
                             const struct sim_why_question *question,
                             char text[SIM_WHY_LINE_SIZE])
{
    struct sim_text out = sim_text_in(text, SIM_WHY_LINE_SIZE);
    struct why_reigns reigns = why__reigns(rec);
    text[0] = '\0';
    const char *rule = why__add_obstacle(rec, &reigns, question, &out);
    free(reigns.items);
    return rule;
}
