#include "sim/explain/account.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/explain/rounds.h"

struct why_account_line *why__add_line(struct why_account *account,
                                       uint32_t record, enum why_weight weight)
{
    const struct rec_record *r = rec__get(account->rec, record);
    account->lines = sim_grow(account->lines, &account->capacity,
                              account->n + 1, sizeof *account->lines);
    struct why_account_line *line = &account->lines[account->n];
    *line = (struct why_account_line){
        .line = {.step = r->step, .time_us = r->time_us, .node = r->node},
        .weight = weight,
        .record = record,
        .number = (uint32_t)account->n,
    };
    if (r->node != SIM_NONE) {
        line->line.role = sim_role_name(
            rec__leads(account->rec, record) ? SIM_LEADER : r->view.role);
        line->line.input = rec__input_name(account->rec, record);
        line->line.from = rec__input(account->rec, record) != NULL
                              ? rec__input(account->rec, record)->from
                              : SIM_NONE;
    }
    account->n++;
    return line;
}

static struct sim_text text_of(struct why_account_line *line)
{
    return (struct sim_text){line->line.text, 0, sizeof line->line.text, true};
}

/* --- faults --------------------------------------------------------------- */

static bool is_calm(const struct sim_recorder *rec,
                    const struct rec_conditions *conditions)
{
    struct sim_set all = why__all_nodes(rec);
    char room[SIM_WHY_LINE_SIZE];
    struct sim_text text = sim_text_in(room, sizeof room);
    return !conditions->links && sim_set_is_empty(&conditions->clocks) &&
           sim_set_is_empty(&conditions->no_clients) &&
           !why__add_conditions(&text, rec, conditions, &all);
}

/* When the faults began that were there at the start of that time. */
static uint64_t find_beginning(const struct sim_recorder *rec, uint64_t from_us)
{
    uint64_t began_us = from_us;
    for (size_t i = rec->n_conditions; i > 0; i--) {
        if (rec->conditions[i - 1].time_us > from_us) {
            continue;
        }
        if (is_calm(rec, &rec->conditions[i - 1])) {
            break;
        }
        began_us = rec->conditions[i - 1].time_us;
    }
    return began_us;
}

/* How things are at the start of an account that tells of nothing before. */
static void add_beginning(struct why_account *account)
{
    const struct sim_recorder *rec = account->rec;
    uint32_t by = why__records_by(rec, account->time.from_us);
    struct sim_set all = why__all_nodes(rec);
    char room[SIM_WHY_LINE_SIZE] = "";
    struct sim_text words = sim_text_in(room, sizeof room);
    if (by > 0 && why__add_conditions(
                      &words, rec,
                      rec__conditions_at(rec, account->time.from_us), &all)) {
        struct why_account_line *line =
            why__add_line(account, by - 1, WHY_ESSENTIAL);
        struct sim_text text = text_of(line);
        line->line.time_us = account->time.from_us;
        line->line.node = SIM_NONE;
        line->line.role = line->line.input = NULL;
        sim_text_add(&text, "at this time, %s", room);
    }
}

static void add_faults(struct why_account *account, uint64_t until_us)
{
    const struct sim_recorder *rec = account->rec;
    bool answer_lost = false; /* the first is enough */
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->kind != REC_EVENT || r->time_us < account->began_us ||
            r->time_us > until_us) {
            continue;
        }
        enum sim_world_event_kind kind = r->event->kind;
        bool answer = kind == SIM_WORLD_ANSWER_LOST;
        bool ends =
            kind == SIM_WORLD_FAULT_END || kind == SIM_WORLD_SCENARIO_END;
        if (kind == SIM_WORLD_REQUEST_LOST || kind == SIM_WORLD_LAST_REQUEST ||
            kind == SIM_WORLD_LAST_REQUESTS || (answer && answer_lost)) {
            continue;
        }
        answer_lost = answer_lost || answer;
        struct why_walk walk = {.rec = rec, .current = REC_NONE};
        struct why_fact fact = {.aspect = REC_OF_EVENT, .record = at};
        struct sim_text text = text_of(why__add_line(
            account, at, answer || ends ? WHY_USEFUL : WHY_ESSENTIAL));
        why__words(&walk, &fact, &text);
    }
}

/* --- leaders -------------------------------------------------------------- */

/* A leader leads on until the change that removes it is committed. */
static bool is_removed(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct sim_configuration *members = rec__members_of(rec, record);
    sim_tip change = sim_log_tree_configuration(rec->tree, r->tip);
    return members != NULL && !sim_configuration_is_voter(members, r->node) &&
           sim_log_tree_position(rec->tree, change).index <=
               r->view.commit_index;
}

/* The node that the leader told to campaign in the step; SIM_NONE. */
static uint32_t find_successor(const struct sim_recorder *rec, uint32_t record)
{
    for (uint32_t i = rec__sent_from(rec, record);
         i < rec->n_messages && rec->messages[i].made == record; i++) {
        if (rec->messages[i].message.kind == SIM_MESSAGE_TIMEOUT_NOW) {
            return rec->messages[i].to;
        }
    }
    return SIM_NONE;
}

static void add_handover(struct sim_text *text, const struct sim_recorder *rec,
                         uint32_t record, uint32_t successor)
{
    const struct rec_record *disk =
        rec__disk(rec, rec__get(rec, record)->node, record);
    sim_text_add(text, " and tells %" PRIu32 " to campaign", successor);
    if (disk->tip != rec__tip_before(rec, record)) {
        sim_text_add(text, ": its disk has finished no write since ");
        sim_text_put(text, sim_seconds(disk->time_us).text);
    }
}

/* Whether the node told the other one to campaign since it leads. */
static bool has_told(const struct sim_recorder *rec, uint32_t record, uint32_t other)
{
    for (uint32_t at = rec__get(rec, record)->before;
         at != REC_NONE && rec__get(rec, at)->view.role == SIM_LEADER;
         at = rec__get(rec, at)->before) {
        if (find_successor(rec, at) == other) {
            return true;
        }
    }
    return false;
}

static void add_end_of_reign(struct why_account *account, uint32_t record)
{
    const struct sim_recorder *rec = account->rec;
    const struct rec_record *r = rec__get(rec, record);
    const struct rec_message *letter = rec__input(rec, record);
    if (r->kind != REC_STEP || r->view.role == SIM_LEADER) {
        return; /* the fault that ended it is told */
    }
    uint32_t successor = find_successor(rec, record);
    struct sim_text text =
        text_of(why__add_line(account, record, WHY_ESSENTIAL));
    sim_text_add(&text, "steps down as leader of term %" PRIu64,
             rec__view_before(rec, record).hard_state.term);
    if (letter != NULL &&
        letter->message.term > rec__view_before(rec, record).hard_state.term) {
        sim_text_add(&text, ": %" PRIu32 " is in term %" PRIu64, letter->from,
                 letter->message.term);
        if (has_told(rec, record, letter->from)) {
            sim_text_add(&text, "; it had told that one to campaign");
        }
    } else if (is_removed(rec, record)) {
        sim_text_add(&text, ": it is no longer a voter (dissertation, 4.2.2)");
    } else if (successor != SIM_NONE) {
        add_handover(&text, rec, record, successor);
    } else if (r->input == SIM_INPUT_TIMER) {
        sim_text_add(&text, ": it has not heard from a majority of the voters");
    }
}

/* Leaders that stepped down when a newer one led already. */
static void add_old_leaders(struct why_account *account, uint64_t until_us)
{
    const struct sim_recorder *rec = account->rec;
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->time_us > until_us) {
            break;
        }
        if (r->time_us >= account->began_us && r->kind == REC_STEP &&
            r->view.role != SIM_LEADER &&
            rec__view_before(rec, at).role == SIM_LEADER &&
            why__reign_at(&account->reigns, r->time_us)->leader != SIM_NONE) {
            add_end_of_reign(account, at);
        }
    }
}

static void add_leaders(struct why_account *account, uint64_t until_us)
{
    const struct why_reigns *reigns = &account->reigns;
    bool came_later = false; /* the first leader after that time is told */
    for (size_t i = 1; i < reigns->n; i++) {
        const struct why_reign *reign = &reigns->items[i];
        bool last_before = i + 1 == reigns->n ||
                           reigns->items[i + 1].from_us > account->began_us;
        if ((reign->from_us > until_us && came_later) ||
            (reign->from_us < account->began_us && !last_before)) {
            continue;
        }
        if (reign->leader == SIM_NONE) {
            add_end_of_reign(account, reign->record);
            continue;
        }
        came_later = reign->from_us > until_us;
        uint32_t led =
            rec__led(account->rec, reign->leader,
                     rec__get(account->rec, rec__at(account->rec, reign->leader,
                                                    reign->record))
                         ->view.hard_state.term,
                     reign->record);
        if (led == REC_NONE) {
            continue;
        }
        struct why_walk walk = {.rec = account->rec, .current = REC_NONE};
        struct why_fact fact = {.aspect = REC_OF_ROLE, .record = led};
        struct sim_text text =
            text_of(why__add_line(account, led, WHY_ESSENTIAL));
        why__words(&walk, &fact, &text);
    }
}

/* --- members -------------------------------------------------------------- */

/* Those within that time; if there are none, the last one before: the members
 * are those that it made. */
static void add_changes(struct why_account *account, enum why_weight weight)
{
    const struct sim_recorder *rec = account->rec;
    uint64_t from_us = account->began_us;
    uint64_t until_us = account->time.until_us;
    sim_tip entry;
    uint32_t at = why__change_by(rec, from_us, until_us, &entry);
    if (at == REC_NONE) {
        at = why__change_by(rec, 0, from_us, &entry);
    }
    for (; at != REC_NONE;
         at = until_us == 0 || until_us < from_us
                  ? REC_NONE
                  : why__change_by(rec, from_us, until_us, &entry)) {
        struct why_walk walk = {.rec = rec, .current = REC_NONE};
        struct why_fact fact = {
            .aspect = REC_OF_LOG, .record = at, .entry = entry};
        struct sim_text text = text_of(why__add_line(account, at, weight));
        why__words(&walk, &fact, &text);
        uint64_t time_us = rec__get(rec, at)->time_us;
        until_us = time_us > 0 ? time_us - 1 : 0;
    }
}

/* --- elections ------------------------------------------------------------ */

/* Rounds that one node lost for the same reasons are one line; where there are
 * many reasons, all that it lost are. */
#define MAX_KINDS 6u

struct kind_of_round {
    bool mixed; /* not all for the reasons of the first */
    struct why_round first;
    size_t line;
    uint32_t more;
    uint64_t last_us;
};

static bool is_alike(const struct why_round *a, const struct why_round *b)
{
    return a->node == b->node && a->pre == b->pre &&
           memcmp(a->ballots, b->ballots, sizeof a->ballots) == 0;
}

static bool is_like(const struct why_round *a, const struct why_round *b)
{
    return a->node == b->node && a->pre == b->pre;
}

/* The place of the line that a round belongs to; `n`: it needs one of its own.
 */
static size_t find_kind(const struct kind_of_round *kinds, size_t n,
                        const struct why_round *round)
{
    for (size_t i = 0; i < n; i++) {
        if (is_alike(&kinds[i].first, round)) {
            return i;
        }
    }
    for (size_t i = 0; n >= MAX_KINDS && i < n; i++) {
        if (is_like(&kinds[i].first, round)) {
            return i;
        }
    }
    return n;
}

static void add_elections(struct why_account *account)
{
    const struct sim_recorder *rec = account->rec;
    struct kind_of_round *kinds = NULL;
    size_t n = 0;
    size_t capacity = 0;
    struct why_round round;
    uint32_t letter =
        rec__sent_from(rec, why__records_by(rec, account->began_us));
    while (why__next_round(rec, &letter, &round) &&
           rec__get(rec, round.record)->time_us < account->time.until_us) {
        size_t i = find_kind(kinds, n, &round);
        if (round.won) {
            continue; /* the leader is told, or the campaign that follows */
        }
        if (i < n) {
            kinds[i].mixed =
                kinds[i].mixed || !is_alike(&kinds[i].first, &round);
            kinds[i].more++;
            kinds[i].last_us = rec__get(rec, round.record)->time_us;
            continue;
        }
        kinds = sim_grow(kinds, &capacity, n + 1, sizeof *kinds);
        kinds[n++] = (struct kind_of_round){.first = round, .line = account->n};
        struct sim_text text =
            text_of(why__add_line(account, round.record,
                                  n <= MAX_KINDS ? WHY_ESSENTIAL : WHY_USEFUL));
        why__words_of_round(rec, &round, &text);
    }
    for (size_t i = 0; i < n; i++) {
        struct why_account_line *line = &account->lines[kinds[i].line];
        struct sim_text text = text_of(line);
        text.size = strlen(line->line.text);
        if (kinds[i].more > 0) {
            sim_text_add(&text, "; %s %" PRIu32 " more time%s until ",
                     kinds[i].mixed ? "it loses" : "the same", kinds[i].more,
                     kinds[i].more == 1 ? "" : "s");
            sim_text_put(&text, sim_seconds(kinds[i].last_us).text);
        }
    }
    free(kinds);
}

/* --- what a leader waits for ---------------------------------------------- */

static void add_standstill(struct why_account *account,
                           const struct sim_why_question *question)
{
    const struct sim_recorder *rec = account->rec;
    enum why_goods goods = question->topic == SIM_WHY_NO_READS ? WHY_READS
                           : question->topic == SIM_WHY_NO_ANSWERS
                               ? WHY_ANSWERS
                               : WHY_COMMITS;
    struct why_time time = {question->from_us, question->until_us};
    struct why_time gap = why__longest_without(rec, goods, time);
    uint64_t led_us;
    uint32_t leader = why__leader_in(&account->reigns, gap, &led_us);
    struct why_time led = why__reign_in(&account->reigns, leader, gap);
    struct why_time waited = why__waited_in(rec, leader, goods, led);
    led = waited.until_us > waited.from_us ? waited : led;
    uint32_t by = why__records_by(rec, led.from_us);
    uint32_t at =
        leader == SIM_NONE || by == 0 ? REC_NONE : rec__at(rec, leader, by - 1);
    if (at == REC_NONE || led.from_us < account->time.from_us ||
        led_us < (gap.until_us - gap.from_us) / 8 ||
        !why__explains(rec, goods, time, gap.until_us - gap.from_us,
                       question->count)) {
        return;
    }
    struct why_account_line *line = why__add_line(account, at, WHY_ESSENTIAL);
    struct sim_text text = text_of(line);
    line->line.time_us = led.from_us;
    line->line.step = rec__get(rec, by - 1)->step;
    line->record = REC_NONE; /* after what happened then */
    why__words_of_standstill(rec, leader, goods, led, &text);
}

/* --- the whole ------------------------------------------------------------ */

bool why__asks(const struct sim_why_question *questions, size_t count,
               enum sim_why_topic topic)
{
    for (size_t i = 0; i < count; i++) {
        if (questions[i].topic == topic) {
            return true;
        }
    }
    return false;
}

void why__take_account(struct why_account *account,
                       const struct sim_why_question *questions, size_t count)
{
    account->n = 0;
    account->began_us =
        account->brief ? account->time.from_us
                       : find_beginning(account->rec, account->time.from_us);
    if (account->brief) {
        add_beginning(account);
    }
    add_faults(account, account->time.until_us);
    add_leaders(account, account->time.until_us);
    add_old_leaders(account, account->time.until_us);
    add_changes(account, why__asks(questions, count, SIM_WHY_MEMBERS)
                             ? WHY_ESSENTIAL
                             : WHY_USEFUL);
    add_elections(account);
    for (size_t i = 0; i < count; i++) {
        if (questions[i].topic == SIM_WHY_NO_COMMITS ||
            questions[i].topic == SIM_WHY_NO_READS ||
            questions[i].topic == SIM_WHY_NO_ANSWERS) {
            add_standstill(account, &questions[i]);
        }
    }
}
