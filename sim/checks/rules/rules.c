/* This file checks records and messages against the rules of all groups. */
#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/checks/safety/survivable.h"
#include "sim/configuration.h"
#include "sim/explain/trace/event.h"

#define HOW_SIZE 1024u

/* The groups are in the order in which one thing leads to another in a step. */
static const struct sim_rule_group *const groups[] = {
    &rules__votes,     &rules__log,     &rules__commit,   &rules__reads,
    &rules__followers, &rules__leaders, &rules__messages, &rules__storage,
};
#define GROUP_COUNT (sizeof groups / sizeof groups[0])

const struct sim_rule_group *sim_rule_group(size_t number)
{
    return number < GROUP_COUNT ? groups[number] : NULL;
}

const struct sim_rule *sim_rule_at(size_t number)
{
    for (size_t i = 0; i < GROUP_COUNT; number -= groups[i++]->count) {
        if (number < groups[i]->count) {
            return &groups[i]->rules[number];
        }
    }
    return NULL;
}

const struct sim_rule *sim_rule_named(const char *name)
{
    const struct sim_rule *rule = sim_rule_at(0);
    for (size_t i = 1; rule != NULL && strcmp(rule->name, name) != 0; i++) {
        rule = sim_rule_at(i);
    }
    return rule;
}

bool rules__report(struct sim_text *how, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    sim_text_add_list(how, format, list);
    va_end(list);
    return true;
}

void rules__report_minority(struct sim_text *how,
                            const struct sim_configuration *members)
{
    sim_text_put(how, ", which is not a majority");
    if (members == NULL) {
        return;
    }

    /* A bare id would read as a count. Other members come with their labels. */
    sim_text_put(how, " of ");
    if (!sim_configuration_is_joint(members) &&
        sim_set_is_empty(&members->witnesses)) {
        sim_text_put(how, sim_set_count(&members->voters) == 1 ? "voter "
                                                               : "voters ");
    }
    sim_rec_add_voters(how, members);
}

bool rules__grants(const struct rule_step *s, enum sim_message_kind kind)
{
    const struct sim_recorder *rec = s->rec;
    SIM_REC_FOR_EACH_SENT (i, rec, s->record) {
        if (rec->messages[i].message.kind == kind &&
            rec->messages[i].message.granted) {
            return true;
        }
    }
    return false;
}

/* Returns whether the node puts safety at risk if it breaks the rule. */
static bool guards_safety(const struct sim_rule *rule,
                          const struct sim_recorder *rec, uint32_t node)
{
    return rule->kind == SIM_SAFETY &&
           (!rule->leases_rely ||
            (rec->machines[node].type->features & SIM_FEATURE_LEASES) != 0);
}

/* --- records ------------------------------------------------------------- */

/* Returns whether a node that has had a failed call need not keep the rule. */
static bool is_excused_by_call(const struct sim_rule *rule,
                               const struct rule_step *s)
{
    /* A node that stops leaves its step unfinished, and one that goes on may be
     * late with any duty. */
    if (s->r->exempt.ended || rule->kind == SIM_AVAILABILITY) {
        return true;
    }

    /* The failed calls of a step are recorded directly before it. */
    for (uint32_t at = s->record; rule->needs_save && at > 0; at--) {
        const struct sim_world_event *event =
            sim_rec_get(s->rec, at - 1)->rare->event;
        if (event == NULL || event->kind != SIM_WORLD_CALL_FAILED) {
            break;
        }
        if (event->call != SIM_CALL_SEND) {
            return true;
        }
    }
    return false;
}

static inline bool breaks_in_step(const struct sim_rule *rule,
                                  const struct rule_step *s)
{
    if (s->r->exempt.failed_call && is_excused_by_call(rule, s)) {
        return false;
    }
    if (rule->is_exempt != NULL && rule->is_exempt(s)) {
        return false;
    }
    if (rule->step != NULL && rule->step(s)) {
        return !rule->trusts_position ||
               !sim_rules_is_misstated(s->rec, s->input);
    }
    return s->is_indirect && rule->by_states != NULL && rule->by_states(s);
}

/* Returns the position of the first read that breaks the rule, or their count.
 */
static size_t find_guilty_read(const struct sim_rule *rule,
                               const struct rule_step *s)
{
    for (size_t i = 0; rule->read != NULL && i < s->r->n_ready; i++) {
        uint32_t asked = sim_rec_find_read(s->rec, s->record, i);
        if (asked != REC_NONE && rule->read(s, asked)) {
            return i;
        }
    }
    return s->r->n_ready;
}

static bool is_broken(const struct sim_rule *rule, const struct rule_step *s)
{
    if (s->r->kind == REC_START) {
        return rule->start != NULL && rule->start(s);
    }
    if (s->record == s->rec->failed_record && s->rec->outputs_refused) {
        /* Its writes are not in the node's log. */
        return rule->refused != NULL && rule->refused(s);
    }
    if (breaks_in_step(rule, s)) {
        return true;
    }
    return find_guilty_read(rule, s) < s->r->n_ready;
}

static bool is_on(const struct sim_rule *rule, const struct sim_recorder *rec,
                  uint32_t node)
{
    return sim_off_can_see(rule, sim_off_in_run(rec, rec->machines[node].type));
}

/* Returns the first broken rule of the group, or NULL if that rule is off. */
static const struct sim_rule *check_group(const struct sim_rule_group *group,
                                          bool safety_only,
                                          const struct rule_step *s)
{
    const struct sim_rule *end = group->rules + group->count;
    for (const struct sim_rule *rule = group->rules; rule < end; rule++) {
        if ((safety_only && !guards_safety(rule, s->rec, s->r->node)) ||
            !is_broken(rule, s)) {
            continue;
        }
        if (is_on(rule, s->rec, s->r->node)) {
            return rule;
        }
        *s->how = sim_text_in(s->how->bytes, HOW_SIZE);
        if (s->evidence != NULL) {
            *s->evidence = (struct sim_evidence){.count = 0};
        }
        break;
    }
    return NULL;
}

static inline struct rule_step step_of(const struct sim_recorder *rec,
                                       uint32_t record, struct sim_text *how)
{
    static const struct sim_view empty;
    const struct rec_record *r = sim_rec_get(rec, record);
    struct rule_step s = {
        .rec = rec,
        .record = record,
        .r = r,
        .before =
            r->before == REC_NONE ? &empty : &sim_rec_get(rec, r->before)->view,
        .after = &r->view,
        .tip_before = sim_rec_tip_before(rec, record),
        .input = sim_rec_input(rec, record),
        .machine = &rec->machines[r->node],
        .is_indirect = rec->machines[r->node].traits.exempt.late_outputs ||
                       rec->has_opaque_messages,
        .how = how,
    };
    s.request = rules__find_request(&s);
    return s;
}

static const struct sim_rule *check_groups(const struct rule_step *s,
                                           bool safety_only)
{
    bool commits_first = sim_rec_commits_first(s->rec, s->record);
    const struct sim_rule *rule = NULL;
    for (size_t i = 0; rule == NULL && i < GROUP_COUNT; i++) {
        const struct sim_rule_group *group = groups[i];
        if (commits_first &&
            (group == &rules__log || group == &rules__commit)) {
            group = group == &rules__log ? &rules__commit : &rules__log;
        }
        rule = check_group(group, safety_only, s);
    }
    return rule;
}

/* A step is blamed for one rule. Safety comes first, because "keeps_rules"
 * ignores a rule about availability, which would thus hide the other. */
static const struct sim_rule *check_step(const struct rule_step *s)
{
    const struct sim_rule *rule = check_groups(s, true);
    return rule != NULL ? rule : check_groups(s, false);
}

static bool names_check(const struct sim_rule *rule, enum sim_check check,
                        struct sim_text *how)
{
    for (size_t i = 0; i < SIM_RULE_MAX_CHECKS; i++) {
        if (rule->checks[i].how != NULL && rule->checks[i].check == check) {
            return rules__report(how, "%s", rule->checks[i].how);
        }
    }
    return false;
}

static const struct sim_rule *rule_of_check(enum sim_check check,
                                            struct sim_text *how)
{
    for (size_t t = 0; t < GROUP_COUNT; t++) {
        for (size_t i = 0; i < groups[t]->count; i++) {
            if (names_check(&groups[t]->rules[i], check, how)) {
                return &groups[t]->rules[i];
            }
        }
    }
    return NULL;
}

static const struct sim_rule *check_record(const struct sim_recorder *rec,
                                           uint32_t record,
                                           struct sim_text *how,
                                           struct sim_evidence *evidence)
{
    enum rec_kind kind = sim_rec_get(rec, record)->kind;
    if (kind != REC_START && kind != REC_STEP) {
        return NULL;
    }
    char buffer[HOW_SIZE];
    struct sim_text phrase = sim_text_in(buffer, sizeof buffer);
    struct rule_step s = step_of(rec, record, &phrase);
    s.evidence = evidence;
    s.is_shown = how != NULL || evidence != NULL;
    const struct sim_rule *rule = check_step(&s);
    if (rule == NULL && record == rec->failed_record) {
        rule = rule_of_check(rec->check, &phrase);
        if (rule != NULL && rule->show != NULL && evidence != NULL) {
            rule->show(&s);
        }
    }
    if (rule != NULL && how != NULL) {
        sim_text_put(how, buffer);
    }
    return rule;
}

const struct sim_rule *sim_rules_check_record(const struct sim_recorder *rec,
                                              uint32_t record,
                                              struct sim_text *how)
{
    return check_record(rec, record, how, NULL);
}

size_t sim_rules_guilty_read(const struct sim_recorder *rec, uint32_t record)
{
    const struct sim_rule *rule = sim_rules_check_record(rec, record, NULL);
    if (rule == NULL) {
        return 0;
    }
    char buffer[HOW_SIZE];
    struct sim_text how = sim_text_in(buffer, sizeof buffer);
    const struct rule_step s = step_of(rec, record, &how);
    size_t position = find_guilty_read(rule, &s);
    return position < s.r->n_ready ? position : 0;
}

/* --- messages ------------------------------------------------------------ */

static const struct sim_rule *check_message(const struct rule_message *m,
                                            enum sim_rule_kind kind)
{
    for (size_t t = 0; t < GROUP_COUNT; t++) {
        const struct sim_rule *end = groups[t]->rules + groups[t]->count;
        for (const struct sim_rule *rule = groups[t]->rules; rule < end;
             rule++) {
            if (rule->kind == kind && rule->message != NULL &&
                is_on(rule, m->rec, m->sent->from) && rule->message(m)) {
                return rule;
            }
        }
    }
    return NULL;
}

static const struct sim_rule *check_sent(const struct sim_recorder *rec,
                                         uint32_t number, struct sim_text *how,
                                         struct sim_evidence *evidence)
{
    const struct rec_message *sent = &rec->messages[number];
    if (sent->left_us == SIM_NEVER) {
        return NULL;
    }
    char buffer[HOW_SIZE];
    struct sim_text phrase = sim_text_in(buffer, sizeof buffer);
    struct rule_message m = {rec,
                             sent,
                             sim_rec_get(rec, sent->made),
                             sim_rec_disk(rec, sent->from, sent->left),
                             &phrase,
                             evidence};
    if (m.disk == NULL) {
        return NULL;
    }
    const struct sim_rule *rule = check_message(&m, SIM_SAFETY);
    rule = rule != NULL ? rule : check_message(&m, SIM_AVAILABILITY);
    if (rule == NULL) {
        return NULL;
    }

    /* A message of a step that is wrong is not a violation of its own, unless
     * only the message is unsafe. */
    const struct sim_rule *of_step =
        sim_rules_check_record(rec, sent->made, NULL);
    if (of_step != NULL && (guards_safety(of_step, rec, sent->from) ||
                            rule->kind == SIM_AVAILABILITY)) {
        return NULL;
    }
    if (how != NULL) {
        sim_text_put(how, buffer);
    }
    return rule;
}

const struct sim_rule *sim_rules_check_message(const struct sim_recorder *rec,
                                               uint32_t number,
                                               struct sim_text *how)
{
    return check_sent(rec, number, how, NULL);
}

const struct sim_rule *sim_rules_show(const struct sim_recorder *rec,
                                      uint32_t record, uint32_t number,
                                      struct sim_evidence *evidence)
{
    *evidence = (struct sim_evidence){.count = 0};
    const struct sim_rule *rule =
        number != REC_NONE ? check_sent(rec, number, NULL, evidence)
                           : check_record(rec, record, NULL, evidence);
    if (rule != NULL && evidence->headline[0] == '\0') {
        sim_show_headline(evidence, "Node %u %s",
                          number != REC_NONE ? rec->messages[number].from
                                             : sim_rec_get(rec, record)->node,
                          rule->fault);
    }
    return rule;
}

/* --- a whole run --------------------------------------------------------- */

#define MAX_RULES_OF_GROUP 16u

/* The filter has the rules about safety, which nearly all steps and messages
 * pass quickly. Only the others are checked against all rules, in their order.
 * Each list ends with NULL. */
struct safety_filter {
    const struct sim_rule *of_steps[GROUP_COUNT][MAX_RULES_OF_GROUP + 1];
    const struct sim_rule *of_messages[MAX_RULES_OF_GROUP + 1];
    struct sim_text how; /* It is never read. */
};

static void fill_filter(struct safety_filter *filter)
{
    size_t n_messages = 0;
    for (size_t t = 0; t < GROUP_COUNT; t++) {
        size_t n_steps = 0;
        for (size_t i = 0; i < groups[t]->count; i++) {
            const struct sim_rule *rule = &groups[t]->rules[i];
            assert(n_steps < MAX_RULES_OF_GROUP &&
                   n_messages < MAX_RULES_OF_GROUP);
            if (rule->kind == SIM_SAFETY &&
                (rule->step != NULL || rule->by_states != NULL ||
                 rule->read != NULL)) {
                filter->of_steps[t][n_steps++] = rule;
            }
            if (rule->kind == SIM_SAFETY && rule->message != NULL) {
                filter->of_messages[n_messages++] = rule;
            }
        }
    }
}

static bool record_passes(const struct sim_recorder *rec, uint32_t record,
                          struct safety_filter *filter)
{
    enum rec_kind kind = sim_rec_get(rec, record)->kind;
    if (kind != REC_STEP || record == rec->failed_record) {
        return kind != REC_STEP && kind != REC_START;
    }
    struct rule_step s = step_of(rec, record, &filter->how);
#pragma GCC unroll 16
    for (size_t t = 0; t < GROUP_COUNT; t++) {
        const struct sim_rule *const *rule = filter->of_steps[t];
        if (*rule == NULL ||
            (groups[t]->may_violate != NULL && !groups[t]->may_violate(&s))) {
            continue;
        }
        for (; *rule != NULL; rule++) {
            if ((*rule)->read == NULL ? breaks_in_step(*rule, &s)
                                      : is_broken(*rule, &s)) {
                return false;
            }
        }
    }
    return true;
}

static bool message_passes(const struct sim_recorder *rec, uint32_t number,
                           struct safety_filter *filter)
{
    const struct rec_message *sent = &rec->messages[number];
    if (sent->left_us == SIM_NEVER) {
        return true;
    }
    struct rule_message m = {rec,
                             sent,
                             sim_rec_get(rec, sent->made),
                             sim_rec_disk(rec, sent->from, sent->left),
                             &filter->how,
                             NULL};
    for (const struct sim_rule *const *rule = filter->of_messages;
         *rule != NULL && m.disk != NULL; rule++) {
        if ((*rule)->message(&m)) {
            return false;
        }
    }
    return true;
}

static bool is_selected(const struct sim_recorder *rec,
                        const struct sim_rule *rule, bool safety_only,
                        uint32_t node, uint64_t step)
{
    return rule != NULL && (!safety_only || guards_safety(rule, rec, node)) &&
           (rec->only_rule == NULL ||
            strcmp(rule->name, rec->only_rule) == 0) &&
           !sim_survived_has_step(rec->survived, step);
}

bool sim_rules_find_more(const struct sim_recorder *rec,
                         struct sim_rules_cursor *cursor)
{
    bool is_found = false;
    while (!is_found && cursor->n_records < rec->n_records) {
        uint32_t at = cursor->n_records++;
        is_found =
            is_selected(rec, sim_rules_check_record(rec, at, NULL), true,
                        sim_rec_get(rec, at)->node, sim_rec_get(rec, at)->step);
    }
    while (!is_found && cursor->n_departed < rec->n_departed) {
        uint32_t i = rec->departed[cursor->n_departed++];
        is_found =
            is_selected(rec, sim_rules_check_message(rec, i, NULL), true,
                        rec->messages[i].from, rec->messages[i].left_step);
    }
    return is_found;
}

/* Adds the violation, unless its rule has one. Returns the new count. */
static size_t add_violation(struct sim_rule_violation *violations, size_t count,
                            struct sim_rule_violation broken)
{
    for (size_t i = 0; i < count; i++) {
        if (violations[i].rule == broken.rule) {
            return count;
        }
    }
    violations[count] = broken;
    return count + 1;
}

size_t sim_rules_find_violations(const struct sim_recorder *rec,
                                 bool safety_only,
                                 struct sim_rule_violation *violations,
                                 size_t capacity)
{
    char buffer[HOW_SIZE];
    struct safety_filter filter = {.how = sim_text_in(buffer, sizeof buffer)};
    size_t count = 0;
    fill_filter(&filter);
    for (uint32_t at = 0; at < rec->n_records && count < capacity; at++) {
        const struct sim_rule *rule =
            safety_only && record_passes(rec, at, &filter)
                ? NULL
                : sim_rules_check_record(rec, at, NULL);
        if (is_selected(rec, rule, safety_only, sim_rec_get(rec, at)->node,
                        sim_rec_get(rec, at)->step)) {
            count =
                add_violation(violations, count,
                              (struct sim_rule_violation){rule, at, REC_NONE});
        }
    }
    for (uint32_t i = 0; i < rec->n_messages && count < capacity; i++) {
        const struct sim_rule *rule =
            safety_only && message_passes(rec, i, &filter)
                ? NULL
                : sim_rules_check_message(rec, i, NULL);
        if (is_selected(rec, rule, safety_only, rec->messages[i].from,
                        rec->messages[i].left_step)) {
            count =
                add_violation(violations, count,
                              (struct sim_rule_violation){rule, REC_NONE, i});
        }
    }
    return count;
}

struct sim_rule_violation sim_rules_check_run(const struct sim_recorder *rec,
                                              bool safety_only)
{
    struct sim_rule_violation first = {NULL, REC_NONE, REC_NONE};
    sim_rules_find_violations(rec, safety_only, &first, 1);
    return first;
}
