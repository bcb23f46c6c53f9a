#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/explain/why/explanation.h"
#include "sim/explain/why/internal.h"
#include "sim/node.h"

/* Facts that are further away get no line, even where there is room. */
#define MAX_COST 6u
#define MAX_COST_NEAR_VIOLATION 3u /* The limit if a fact breaks a rule. */

/* When lines are chosen, named facts have this cost, and others so much more.
 */
#define NAMED_COST 1u

/* --- lines ---------------------------------------------------------------- */

/* Returns whether the fact has its own line, before that of its record. The
 * other facts of one record share a line. */
static bool stands_alone(const struct why_fact *fact)
{
    return fact->kind == REC_FACT_MESSAGE || fact->kind == REC_FACT_OPERATION ||
           fact->kind == REC_FACT_STATE;
}

static int compare_facts(const void *left, const void *right)
{
    const struct why_fact *a = left;
    const struct why_fact *b = right;
    if (a->record != b->record) {
        return a->record < b->record ? -1 : 1;
    }
    if (stands_alone(a) != stands_alone(b)) {
        return stands_alone(a) ? -1 : 1;
    }
    if (a->follows_commit != b->follows_commit && a->kind <= REC_FACT_COMMIT &&
        b->kind <= REC_FACT_COMMIT) {
        return a->follows_commit ? 1 : -1;
    }
    if (a->kind != b->kind) {
        return a->kind < b->kind ? -1 : 1;
    }
    return (a->number > b->number) - (a->number < b->number);
}

static bool same_line(const struct why_fact *a, const struct why_fact *b)
{
    return a->record == b->record && !stands_alone(a) && !stands_alone(b);
}

/* Returns the end of the line that begins with the fact `first`, and stores the
 * cost of its nearest fact in `*cost`. */
static size_t line_end(const struct why_walk *walk, size_t first,
                       uint32_t *cost)
{
    size_t end = first;
    *cost = walk->facts[first].cost;
    while (end < walk->n && same_line(&walk->facts[first], &walk->facts[end])) {
        uint32_t own = walk->facts[end].cost;
        *cost = own < *cost ? own : *cost;
        end++;
    }
    return end > first ? end : first + 1;
}

void why__name_actor(const struct sim_recorder *rec, uint32_t record,
                     struct sim_why_line *line)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    if (r->node == SIM_NONE) {
        return;
    }
    line->node = r->node;
    if (!rec->machines[r->node].traits.hides_role) {
        line->role = sim_role_name(sim_rec_leads(rec, record) ? SIM_LEADER
                                                              : r->view.role);
    }
    line->input = sim_rec_input_name(rec, record);
    line->from = sim_rec_input(rec, record) != NULL
                     ? sim_rec_input(rec, record)->from
                     : SIM_NONE;
}

void why__note_fact(struct sim_why_line *line, const struct why_fact *fact)
{
    line->record = fact->record;
    line->number = fact->number;
    line->is_named = line->is_named || fact->is_named;
    line->aspects |= 1u << fact->kind;
    if (fact->kind == REC_FACT_LOG && fact->entry != SIM_NO_TIP) {
        line->entry = fact->entry;
    }
}

static void locate_line(const struct why_walk *walk,
                        const struct why_fact *fact, struct sim_why_line *line)
{
    const struct sim_recorder *rec = walk->rec;
    line->step = rec->step;
    line->time_us = rec->time_us;
    if (!stands_alone(fact)) {
        const struct rec_record *r = sim_rec_get(rec, fact->record);
        why__name_actor(rec, fact->record, line);
        line->step = r->step;
        line->time_us = r->time_us;
    } else if (fact->record < rec->n_records) {
        line->step = sim_rec_get(rec, fact->record)->step;
        line->time_us = sim_rec_get(rec, fact->record)->time_us;
    }
    if (fact->kind == REC_FACT_MESSAGE) {
        const struct rec_message *sent = &rec->messages[fact->number];
        why__name_actor(rec, sent->made, line);
        line->message = sim_message_kind_name(sent->message.kind);
        line->time_us = sent->left_us;
        line->step = sent->left_step;
    } else if (fact->kind == REC_FACT_OPERATION) {
        line->node = SIM_NONE;
        line->time_us =
            sim_history_get(sim_clients_history(walk->clients), fact->number)
                ->returned_us;
    } else if (fact->kind == REC_FACT_STATE) {
        line->node = fact->number;
    }
}

/* Returns whether a fact adds no text to a line of `n` facts. */
static bool is_silent(const struct why_fact *fact, size_t n)
{
    return n > 1 && fact->kind == REC_FACT_VIOLATION;
}

/* Makes a line. The text for a violation follows that for the part of the step
 * that it is about. */
static void make_line(const struct why_walk *walk, const struct why_fact *facts,
                      size_t n, struct sim_why_line *line)
{
    *line = (struct sim_why_line){0};
    char how[SIM_WHY_LINE_SIZE];
    struct sim_text text = sim_text_in(line->text, sizeof line->text);
    struct sim_text broken = sim_text_in(how, sizeof how);
    locate_line(walk, &facts[0], line);
    for (size_t i = 0; i < n; i++) {
        why__note_fact(line, &facts[i]);
    }
    const struct sim_rule *rule = why__rule_of(walk->rec, &facts[0], &broken);
    line->breach = rule != NULL;
    line->rule = rule != NULL ? rule->name : NULL;
    for (size_t i = 0; i < n; i++) {
        if (is_silent(&facts[i], n)) {
            continue;
        }
        sim_text_put(&text, text.size > 0 ? "; " : "");
        why__describe(walk, &facts[i], &text);
        if (rule != NULL && facts[i].kind == rule->fact_kind) {
            sim_text_put(&text, how);
            rule = NULL;
        }
    }
    sim_text_put(&text, rule != NULL ? how : "");
    if (!stands_alone(&facts[0])) {
        why__add_wait(&text, walk->rec, facts[0].record);
    }
}

/* Makes the line of a violation, from only the fact that the rule is about. */
static void make_violation_line(const struct why_walk *walk,
                                const struct sim_rule *rule,
                                const struct why_fact *facts, size_t n,
                                struct sim_why_line *line)
{
    for (size_t i = n; i > 0; i--) {
        if (facts[i - 1].kind == rule->fact_kind) {
            make_line(walk, &facts[i - 1], 1, line);
            return;
        }
    }
    make_line(walk, facts, n, line);
}

/* The lines that are shown: all at most `limit` away, and the last `spare` of
 * those one further away, which follow the first `skip`. */
struct choice {
    uint32_t limit;
    size_t spare, skip;
};

static size_t count_lines(const struct why_walk *walk, uint32_t limit)
{
    size_t n = 0;
    for (size_t i = 0; i < walk->n;) {
        uint32_t cost;
        i = line_end(walk, i, &cost);
        n += cost <= limit ? 1 : 0;
    }
    return n;
}

/* Returns which lines to show. Near a violation, the rest is only background.
 */
static struct choice choose(const struct why_walk *walk, size_t max)
{
    uint32_t cap = walk->has_broken_rule ? MAX_COST_NEAR_VIOLATION : MAX_COST;
    struct choice choice = {0, 0, 0};
    size_t n = count_lines(walk, 0);
    if (max == 0) {
        return (struct choice){UINT32_MAX, 0, 0};
    }
    while (choice.limit < cap + NAMED_COST) {
        size_t more = count_lines(walk, choice.limit + 1);
        if (more > max) {
            choice.spare = n < max ? max - n : 0;
            choice.skip = more - n - choice.spare;
            return choice;
        }
        n = more;
        choice.limit++;
    }
    return choice;
}

static bool is_shown(struct choice *choice, uint32_t cost)
{
    if (cost == choice->limit + 1 && choice->spare > 0) {
        bool shown = choice->skip == 0;
        choice->skip -= shown ? 0 : 1;
        return shown;
    }
    return cost <= choice->limit;
}

static bool any_is_to_blame(const struct why_walk *walk,
                            const struct why_fact *facts, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (why__is_to_blame(walk, &facts[i])) {
            return true;
        }
    }
    return false;
}

/* Returns whether a later line takes the blame from the explanation's
 * violation. A defect may show several times, and the last does the harm: of
 * two unconfirmed reads, it is the stale one. But the node that the violation
 * names keeps the blame. The choice does not depend on how many lines are
 * shown. */
static bool takes_blame(const struct why_walk *walk,
                        const struct why_fact *fact, uint32_t cost,
                        const struct sim_why_line *broken)
{
    if (!fact->breaks_rule || cost > MAX_COST_NEAR_VIOLATION) {
        return false;
    }
    struct sim_why_line line = {.node = SIM_NONE};
    locate_line(walk, fact, &line);
    return (line.node == walk->violating_node ||
            broken->node != walk->violating_node) &&
           /* NOLINTNEXTLINE(clang-analyzer-core.*): a breach has a rule. */
           strcmp(why__rule_of(walk->rec, fact, NULL)->name, broken->rule) == 0;
}

/* Sets the step to blame, if the path has one, and marks it as named. */
static void find_blame(struct why_walk *walk, struct sim_why_story *story)
{
    struct why_fact *blamed = NULL;
    sim_sort(walk->facts, walk->n, sizeof *walk->facts, compare_facts);
    for (size_t i = 0, end; i < walk->n; i = end) {
        uint32_t cost;
        end = line_end(walk, i, &cost);
        if (story->has_breach
                ? takes_blame(walk, &walk->facts[i], cost, &story->breach)
                : any_is_to_blame(walk, &walk->facts[i], end - i)) {
            blamed = &walk->facts[i];
            const struct sim_rule *rule = why__rule_of(walk->rec, blamed, NULL);
            make_violation_line(walk, rule, blamed, end - i, &story->breach);
            story->has_breach = story->breach_on_path = true;
            story->rule = rule->text;
        }
    }
    if (blamed != NULL) {
        blamed->is_named = true;
    }
}

/* Makes room for the named facts between the roots and all others. */
static void rank_named(struct why_walk *walk)
{
    for (size_t i = 0; i < walk->n; i++) {
        struct why_fact *fact = &walk->facts[i];
        if (fact->cost > 0) {
            fact->cost = fact->is_named ? NAMED_COST : fact->cost + NAMED_COST;
        }
    }
}

static void make_lines(struct why_walk *walk, size_t max,
                       struct sim_why_story *story)
{
    size_t capacity = 0;
    sim_sort(walk->facts, walk->n, sizeof *walk->facts, compare_facts);
    rank_named(walk);
    struct choice choice = choose(walk, max);
    for (size_t i = 0, end; i < walk->n; i = end) {
        uint32_t cost;
        end = line_end(walk, i, &cost);
        if (!is_shown(&choice, cost)) {
            story->n_left_out++;
            continue;
        }
        story->lines = sim_grow(story->lines, &capacity, story->n_lines + 1,
                                sizeof *story->lines);
        make_line(walk, &walk->facts[i], end - i,
                  &story->lines[story->n_lines++]);
    }
}

/* --- the first violation of the run --------------------------------------- */

static void depend_on_violation(struct why_walk *walk,
                                const struct sim_rule_violation *broken)
{
    if (broken->record != REC_NONE) {
        why__depend_on_step(walk, 0, broken->record);
    } else {
        why__depend_on_message(walk, 0, broken->message);
    }
}

void why__explain_rule_violation(const struct sim_recorder *rec,
                                 const struct sim_rule_violation *broken,
                                 struct sim_why_line *line)
{
    struct why_walk walk = {.rec = rec, .current = REC_NONE};
    depend_on_violation(&walk, broken);
    make_violation_line(&walk, broken->rule, walk.facts, walk.n, line);
    free(walk.facts);
}

void why__add_rule_violation(const struct sim_recorder *rec, bool safety_only,
                             struct sim_why_story *story)
{
    if (story->has_breach) {
        return;
    }
    struct sim_rule_violation broken = sim_rules_check_run(rec, safety_only);
    if (broken.rule != NULL) {
        why__explain_rule_violation(rec, &broken, &story->breach);
        story->has_breach = true;
        story->rule = broken.rule->text;
    }
}

void why__explain_first_violation(const struct sim_recorder *rec,
                                  size_t max_lines, struct sim_why_story *story)
{
    struct why_walk walk = {.rec = rec, .current = REC_NONE};
    struct sim_rule_violation broken = sim_rules_check_run(rec, true);
    *story = (struct sim_why_story){.told = true,
                                    .has_breach = true,
                                    .breach_on_path = true,
                                    .rule = broken.rule->text};
    why__explain_rule_violation(rec, &broken, &story->breach);
    depend_on_violation(&walk, &broken);
    why__walk(&walk);
    why__find_world(&walk);
    find_blame(&walk, story);
    make_lines(&walk, max_lines, story);
    free(walk.facts);
}

/* --- the step to blame ---------------------------------------------------- */

static bool is_of_message(const struct sim_why_line *line)
{
    return (line->aspects >> REC_FACT_MESSAGE & 1) != 0;
}

bool why__is_same_step(const struct sim_why_line *a,
                       const struct sim_why_line *b)
{
    return a->breach == b->breach && is_of_message(a) == is_of_message(b) &&
           (is_of_message(a) ? a->number == b->number : a->record == b->record);
}

/* If there is no room, the first line that breaks no rule and is not named is
 * left out. */
void why__list_rule_violation(size_t max_lines, struct sim_why_story *story)
{
    bool is_missing = story->has_breach;
    for (size_t i = 0; i < story->n_lines && is_missing; i++) {
        is_missing = !why__is_same_step(&story->lines[i], &story->breach);
    }
    if (!is_missing) {
        return;
    }
    struct sim_why_line *lines = sim_calloc(story->n_lines + 1, sizeof *lines);
    bool is_full = max_lines > 0 && story->n_lines >= max_lines;
    size_t n = 0;
    for (size_t i = 0; i < story->n_lines; i++) {
        if (is_full && !story->lines[i].breach && !story->lines[i].is_named) {
            is_full = false;
            story->n_left_out++;
        } else {
            lines[n++] = story->lines[i];
        }
    }
    story->n_lines = n + 1;
    for (; n > 0 && (lines[n - 1].time_us > story->breach.time_us ||
                     lines[n - 1].step > story->breach.step);
         n--) {
        lines[n] = lines[n - 1];
    }
    lines[n] = story->breach;
    free(story->lines);
    story->lines = lines;
}

/* Adds the last step of the run, of any node. */
static void add_last_step(struct why_walk *walk)
{
    for (uint32_t at = (uint32_t)walk->rec->n_records; at > 0; at--) {
        if (sim_rec_get(walk->rec, at - 1)->kind == REC_STEP) {
            why__depend_on_step(walk, 0, at - 1);
            return;
        }
    }
}

/* Adds a misstated request that is the last message to a running node. It can
 * prolong a stall, although that node changes nothing for it. */
static void add_misstated_request(struct why_walk *walk)
{
    const struct sim_recorder *rec = walk->rec;
    struct sim_set receivers = {{0}};
    for (uint32_t i = (uint32_t)rec->n_messages; i-- > 0;) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->arrived == REC_NONE || sim_set_has(&receivers, sent->to)) {
            continue;
        }
        if (sim_rules_is_misstated(rec, sent) &&
            sim_rec_get(rec, rec->latest[sent->to])->kind == REC_STEP) {
            why__depend_on_message(walk, 1, i);
            return;
        }
        sim_set_add(&receivers, sent->to);
    }
}

static void walk_back(struct why_walk *walk,
                      const struct sim_violation *violation,
                      const struct sim_evidence *evidence)
{
    if (violation != NULL) {
        walk->violating_node =
            violation->n_nodes > 0 ? violation->nodes[0] : SIM_NONE;
        walk->violation = violation;
        why__find_roots(walk, violation, evidence);
        if (violation->property == SIM_PROGRESS) {
            add_misstated_request(walk);
        }
    } else {
        add_last_step(walk);
    }
    why__walk(walk);
}

void why__explain(const struct sim_recorder *rec,
                  const struct sim_violation *violation,
                  const struct sim_evidence *evidence,
                  const struct sim_clients *clients, size_t max_lines,
                  struct sim_why_story *story)
{
    const struct why_walk start = {
        .rec = rec, .clients = clients, .current = REC_NONE};
    struct why_walk walk = start;
    walk_back(&walk, violation, evidence);

    /* A breach that the run went on after must not cover for another defect. So
     * it is blamed only if no other step is, and only for harm to safety. */
    if (!walk.has_broken_rule && rec->survived != NULL &&
        rec->survived->n_steps > 0 &&
        (violation == NULL || (violation->property != SIM_PROGRESS &&
                               violation->property != SIM_SETTINGS_OBEYED))) {
        free(walk.facts);
        walk = start;
        walk.blames_survived = true;
        walk_back(&walk, violation, evidence);
    }
    *story = (struct sim_why_story){.told = walk.n > 0};
    why__find_world(&walk);

    /* The blame comes first, so that it does not depend on the named facts. */
    find_blame(&walk, story);
    if (violation != NULL && story->told) {
        why__find_named(&walk, violation, evidence);
    } else if (violation != NULL && rec->failed_record != REC_NONE) {
        /* The step changed nothing that shows, so it is the only line. */
        bool is_read =
            sim_rec_get(rec, rec->failed_record)->input == SIM_INPUT_READ;
        why__name_fact(&walk, is_read ? REC_FACT_READ : REC_FACT_VIOLATION,
                       rec->failed_record, 0);
    }
    make_lines(&walk, max_lines, story);

    if (!story->has_breach && walk.service_rule != NULL) {
        story->rule = walk.service_rule;
    } else {
        why__add_rule_violation(rec, false, story);
    }
    if (!story->has_breach && why__has_losses(rec)) {
        story->rule =
            "Raft relies on the term, vote and log on stable storage (paper, "
            "Figure 2). In this run, a disk has lost writes that it had "
            "reported as durable.";
    }
    free(walk.facts);
}

void sim_why_story_free(struct sim_why_story *story)
{
    free(story->lines);
    *story = (struct sim_why_story){0};
}
