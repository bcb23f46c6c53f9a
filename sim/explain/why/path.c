/* Walks back from a violated property to its causes. A fact is one thing, such
 * as a vote, in a record: a recorded start, crash or step. A `gap` is a cause's
 * distance from its effect. A fact's cost sums the gaps, and the cheapest is
 * walked first. Rules are Raft's. */

#include "sim/base/memory.h"
#include "sim/checks/safety/survivable.h"
#include "sim/explain/why/internal.h"

/* The walk stops after this many facts. */
#define MAX_FACTS 4000u

const struct sim_rule *why__rule_of(const struct sim_recorder *rec,
                                    const struct why_fact *fact,
                                    struct sim_text *how)
{
    if (fact->kind == REC_FACT_OPERATION || fact->kind == REC_FACT_STATE) {
        return NULL;
    }
    return fact->kind == REC_FACT_MESSAGE
               ? sim_rules_check_message(rec, fact->number, how)
               : sim_rules_check_record(rec, fact->record, how);
}

/* Returns whether a step breaks a rule about commits or answers to reads, while
 * the fact is about another part of that step. */
static bool violates_elsewhere(const struct sim_recorder *rec,
                               const struct why_fact *fact,
                               const struct sim_rule *rule)
{
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    enum rec_fact_kind fact_kind = rule->fact_kind;
    return fact->kind != REC_FACT_MESSAGE && fact->kind != fact_kind &&
           r->kind == REC_STEP &&
           ((fact_kind == REC_FACT_COMMIT &&
             r->view.commit_index >
                 sim_rec_view_before(rec, fact->record).commit_index) ||
            (fact_kind == REC_FACT_READ_READY && r->n_ready > 0));
}

static struct why_fact *find_fact(struct why_walk *walk,
                                  const struct why_fact *like)
{
    for (size_t i = 0; i < walk->n; i++) {
        struct why_fact *fact = &walk->facts[i];
        if (fact->kind == like->kind && fact->record == like->record &&
            fact->number == like->number) {
            return fact;
        }
    }
    return NULL;
}

/* Allows a distance of 1 more, which is nearly the same event: a vote, and the
 * message that asked for it. */
bool why__is_to_blame(const struct why_walk *walk, const struct why_fact *fact)
{
    return fact->breaks_rule &&
           fact->distance <= walk->broken_rule_distance + 1;
}

static void note_broken_rule(struct why_walk *walk, struct why_fact *fact)
{
    if (!walk->has_broken_rule || fact->distance < walk->broken_rule_distance) {
        walk->has_broken_rule = true;
        walk->broken_rule_distance = fact->distance;
    }
    if (fact->cost > 1 && why__is_to_blame(walk, fact)) {
        fact->cost = 1;
    }
}

static bool may_blame(const struct why_walk *walk, const struct why_fact *fact,
                      const struct sim_rule *rule)
{
    const struct sim_recorder *rec = walk->rec;
    uint64_t step = fact->kind == REC_FACT_MESSAGE
                        ? rec->messages[fact->number].left_step
                        : sim_rec_get(rec, fact->record)->step;
    return why__can_cause(rule, step, walk->violation) &&
           (walk->blames_survived ||
            !sim_survived_has_step(rec->survived, step));
}

/* Adds a fact. If it is new and breaks a rule, returns that rule; else NULL. */
static const struct sim_rule *insert_fact(struct why_walk *walk,
                                          struct why_fact *fact)
{
    struct why_fact *known = find_fact(walk, fact);
    if (known != NULL) {
        known->distance =
            fact->distance < known->distance ? fact->distance : known->distance;
        if (fact->cost < known->cost) {
            known->cost = fact->cost;
            known->from = fact->from;
        }
        if (known->breaks_rule) {
            note_broken_rule(walk, known);
        }
        return NULL;
    }
    if (walk->n == MAX_FACTS) {
        return NULL;
    }
    const struct sim_rule *rule = why__rule_of(walk->rec, fact, NULL);
    if (rule != NULL && !may_blame(walk, fact, rule)) {
        rule = NULL;
    }
    fact->breaks_rule = rule != NULL;
    fact->follows_commit = fact->kind == REC_FACT_LOG &&
                           sim_rec_commits_first(walk->rec, fact->record);
    if (fact->breaks_rule) {
        note_broken_rule(walk, fact);
    }
    SIM_PUSH(walk->facts, walk->n, walk->capacity, *fact);
    return rule;
}

static void add_fact(struct why_walk *walk, struct why_fact fact)
{
    const struct sim_rule *rule = insert_fact(walk, &fact);
    if (rule != NULL && violates_elsewhere(walk->rec, &fact, rule)) {
        fact.kind = rule->fact_kind;
        fact.entry = SIM_NO_TIP;
        insert_fact(walk, &fact);
    }
}

/* Returns a cause of the current fact, `gap` away. */
static struct why_fact fact_at(const struct why_walk *walk, uint32_t gap,
                               enum rec_fact_kind fact_kind, uint32_t record)
{
    struct why_fact fact = {.kind = fact_kind,
                            .record = record,
                            .entry = SIM_NO_TIP,
                            .distance = gap,
                            .cost = gap,
                            .from = walk->current};
    if (walk->current != REC_NONE) {
        fact.distance += walk->facts[walk->current].distance;
        fact.cost += walk->facts[walk->current].cost;
    }
    return fact;
}

/* Adds a crash of the node between the record and the current fact. */
static void depend_on_crash(struct why_walk *walk, uint32_t gap,
                            uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    if (walk->current == REC_NONE) {
        return;
    }
    const struct why_fact *fact = &walk->facts[walk->current];
    if (fact->kind == REC_FACT_OPERATION || fact->kind == REC_FACT_STATE ||
        fact->record >= rec->n_records ||
        sim_rec_get(rec, fact->record)->node !=
            sim_rec_get(rec, record)->node) {
        return;
    }
    uint32_t crash = sim_rec_crash_between(rec, sim_rec_get(rec, record)->node,
                                           record, fact->record);
    if (crash != REC_NONE && crash != record) {
        add_fact(walk, fact_at(walk, gap + 2, REC_FACT_CRASH, crash));
    }
}

void why__depend_on_number(struct why_walk *walk, uint32_t gap,
                           enum rec_fact_kind fact_kind, uint32_t record,
                           uint32_t number)
{
    if (record != REC_NONE) {
        struct why_fact fact = fact_at(walk, gap, fact_kind, record);
        fact.number = number;
        add_fact(walk, fact);
    }
}

void why__depend_on(struct why_walk *walk, uint32_t gap,
                    enum rec_fact_kind fact_kind, uint32_t record)
{
    if (record != REC_NONE) {
        why__depend_on_number(walk, gap, fact_kind, record, 0);
        depend_on_crash(walk, gap, record);
    }
}

void why__depend_on_message(struct why_walk *walk, uint32_t gap,
                            uint32_t number)
{
    if (number != REC_NONE) {
        why__depend_on_number(walk, gap, REC_FACT_MESSAGE,
                              walk->rec->messages[number].left, number);
    }
}

void why__depend_on_commit(struct why_walk *walk, uint32_t gap, uint64_t index,
                           uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t at =
        sim_rec_find_commit(rec, sim_rec_get(rec, record)->node, index, record);
    if (at != REC_NONE && sim_rec_get(rec, at)->kind == REC_STEP) {
        why__depend_on(walk, gap, REC_FACT_COMMIT, at);
    }
}

void why__depend_on_entry(struct why_walk *walk, uint32_t gap, uint32_t node,
                          sim_tip entry, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    if (entry == SIM_ROOT || entry == SIM_NO_TIP) {
        return;
    }
    uint32_t at = sim_rec_find_append(rec, node, entry, record);
    if (at == REC_NONE) {
        return;
    }
    if (sim_rec_get(rec, at)->kind == REC_START) {
        why__depend_on(walk, gap, REC_FACT_START, at);
        return;
    }
    size_t n = walk->n;
    why__depend_on(walk, gap, REC_FACT_LOG, at);
    for (; n < walk->n; n++) {
        if (walk->facts[n].kind == REC_FACT_LOG) {
            walk->facts[n].entry = entry;
        }
    }
}

void why__depend_on_vote(struct why_walk *walk, uint32_t gap, uint32_t record)
{
    if (record != REC_NONE) {
        const struct rec_record *r = sim_rec_get(walk->rec, record);
        bool own = r->view.hard_state.vote == r->node;
        why__depend_on(walk, gap, own ? REC_FACT_ROLE : REC_FACT_VOTE, record);
    }
}

void why__depend_on_step(struct why_walk *walk, uint32_t gap, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_view before = sim_rec_view_before(rec, record);
    const struct sim_view *after = &r->view;
    bool new_term = before.hard_state.term != after->hard_state.term;
    size_t n = walk->n;
    if (r->kind == REC_START || r->kind == REC_CRASH) {
        why__depend_on(walk, gap,
                       r->kind == REC_START ? REC_FACT_START : REC_FACT_CRASH,
                       record);
        return;
    }
    if ((before.role != after->role || new_term) &&
        (after->role != SIM_FOLLOWER || before.role == SIM_LEADER)) {
        why__depend_on(walk, gap, REC_FACT_ROLE, record);
    }
    if (after->hard_state.vote != SIM_NONE &&
        after->hard_state.vote != r->node &&
        (new_term || before.hard_state.vote != after->hard_state.vote)) {
        why__depend_on(walk, gap, REC_FACT_VOTE, record);
    }
    if (r->tip != sim_rec_tip_before(rec, record)) {
        why__depend_on(walk, gap, REC_FACT_LOG, record);
    }
    if (before.commit_index != after->commit_index) {
        why__depend_on(walk, gap, REC_FACT_COMMIT, record);
    }
    if (r->n_applied > 0) {
        why__depend_on(walk, gap, REC_FACT_APPLY, record);
    }
    if (r->rare->snapshot.index + r->rare->restored.index > 0) {
        why__depend_on(walk, gap, REC_FACT_SNAPSHOT, record);
    }
    if (r->n_ready > 0) {
        why__depend_on(walk, gap, REC_FACT_READ_READY, record);
    }
    if (walk->n == n && new_term) {
        why__depend_on(walk, gap, REC_FACT_ROLE, record);
    }
    if (walk->n == n && sim_rules_check_record(rec, record, NULL) != NULL) {
        why__depend_on(walk, gap, REC_FACT_VIOLATION, record);
    }
}

void why__name_fact(struct why_walk *walk, enum rec_fact_kind fact_kind,
                    uint32_t record, uint32_t number)
{
    if (record == REC_NONE) {
        return;
    }
    struct why_fact fact = {.kind = fact_kind,
                            .record = record,
                            .number = number,
                            .entry = SIM_NO_TIP,
                            .distance = WHY_REMOTE_COST,
                            .cost = WHY_REMOTE_COST,
                            .from = REC_NONE,
                            .is_named = true};
    struct why_fact *known = find_fact(walk, &fact);
    if (known != NULL) {
        known->is_named = true;
        return;
    }
    fact.follows_commit =
        fact_kind == REC_FACT_LOG && sim_rec_commits_first(walk->rec, record);
    SIM_PUSH(walk->facts, walk->n, walk->capacity, fact);
}

static uint32_t next_to_walk(const struct why_walk *walk)
{
    uint32_t found = REC_NONE;
    for (size_t i = 0; i < walk->n; i++) {
        if (!walk->facts[i].walked &&
            (found == REC_NONE ||
             walk->facts[i].cost < walk->facts[found].cost)) {
            found = (uint32_t)i;
        }
    }
    return found;
}

void why__walk(struct why_walk *walk)
{
    for (uint32_t i = next_to_walk(walk); i != REC_NONE;
         i = next_to_walk(walk)) {
        walk->current = i;
        walk->facts[i].walked = true;
        struct why_fact fact = walk->facts[i];
        why__find_causes(walk, &fact);
    }
}
