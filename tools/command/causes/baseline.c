/* Decides which findings a baseline accepts. */
#include "tools/command/causes/baseline.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/check/checks.h"
#include "sim/check/survivable.h"
#include "tools/command/program/program.h"
#include "tools/command/statistics/rates.h"

/* A rate has risen if it is less likely than this. A baseline with 20 rates
 * then fails fewer than one test in 500 by chance. */
#define MIN_CHANCE 1e-4

/* A check that a cause has never failed needs less evidence, but one run is
 * never enough: any search leaves out some rare failures. */
#define MIN_CHANCE_IF_UNSEEN 0.05

/* The budget changes the mix of scenarios in a topic, and so its rates. Without
 * this margin on the odds, a long test would take that for a rise. */
#define TOLERATED_ODDS_RATIO 1.25

/* The check of a program's crash has a line number, which must not count. */
static const char *check_of(const struct finding *finding)
{
    return finding->id.is_crash ? PROGRAM_CRASHED
                                : failure_check_name(&finding->id);
}

static const struct baseline_check *
find_check(const struct baseline_entry *entry, const char *name)
{
    for (size_t i = 0; i < entry->n_checks; i++) {
        if (strcmp(entry->checks[i].name, name) == 0) {
            return &entry->checks[i];
        }
    }
    return NULL;
}

/* Returns whether the check is only the breach of the entry's rule. */
static bool is_harmless(const struct baseline_entry *entry,
                        const struct baseline_check *check)
{
    return strcmp(check->name, entry->identity.parts[IDENTITY_RULE]) == 0;
}

/* --- a single finding ----------------------------------------------------- */

static bool has_same_part(const struct identity *a, const struct identity *b,
                          enum identity_part part)
{
    return a->parts[part][0] != '\0' &&
           strcmp(a->parts[part], b->parts[part]) == 0;
}

/* Returns whether the entry's defect may well be behind a finding that has
 * another identity. Stalls vary in their details, the same statement can crash
 * with several messages, and a diagnosis can miss a breach or blame an
 * unrelated one. */
static bool resembles(const struct baseline *baseline,
                      const struct baseline_entry *entry,
                      const struct finding *finding)
{
    const struct identity *own = &finding->identity;
    const struct identity *known = &entry->identity;
    if (own->parts[IDENTITY_CRASH][0] != '\0') {
        return has_same_part(own, known, IDENTITY_FUNCTION) &&
               has_same_part(own, known, IDENTITY_STATEMENT);
    }
    if (finding->result == TEST_DEVIATES ||
        own->parts[IDENTITY_FUNCTION][0] != '\0') {
        return false;
    }
    const char *rule = own->parts[IDENTITY_RULE];
    if (rule[0] != '\0' && !strvec_has(&baseline->broken_rules, rule)) {
        return false;
    }
    return has_same_part(own, known, IDENTITY_STALL) ||
           has_same_part(own, known, IDENTITY_EXCHANGE) ||
           (own->parts[IDENTITY_STALL][0] == '\0' &&
            find_check(entry, check_of(finding)) != NULL);
}

static bool breaks_new_rule(const struct baseline *baseline,
                            const struct finding *finding)
{
    for (size_t i = 0; i < finding->broken_rules.count; i++) {
        if (!strvec_has(&baseline->broken_rules,
                        finding->broken_rules.items[i])) {
            return true;
        }
    }
    return false;
}

static enum finding_standing
standing_without_entry(const struct baseline *baseline,
                       const struct finding *finding)
{
    for (size_t i = 0; i < baseline->n_entries; i++) {
        if (resembles(baseline, &baseline->entries[i], finding) &&
            !breaks_new_rule(baseline, finding)) {
            return STANDING_ALIKE;
        }
    }
    return STANDING_NEW;
}

static enum finding_standing standing_of(const struct baseline *baseline,
                                         const struct finding *finding)
{
    if (baseline_find(baseline, &finding->identity) == NULL) {
        return standing_without_entry(baseline, finding);
    }
    if (breaks_new_rule(baseline, finding)) {
        return STANDING_NEW_RULE;
    }
    if (finding->result == TEST_DEVIATES) {
        return STANDING_KNOWN;
    }

    enum finding_standing standing = STANDING_NEW_HARM;
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        if (!identity_fits(&finding->identity, &entry->identity)) {
            continue;
        }
        if (find_check(entry, check_of(finding)) != NULL) {
            return STANDING_KNOWN;
        }
        if (entry->n_checks != 1 || !is_harmless(entry, entry->checks)) {
            standing = STANDING_OTHER_CHECK;
        }
    }
    return standing;
}

static void set_standing(struct finding *finding,
                         enum finding_standing standing)
{
    finding->standing = standing;
    finding->is_allowed = finding_is_known(finding);
}

/* Counts the failed runs with the finding's identity, but no harmless ones. */
static uint64_t count_alike_failures(const struct findings *findings,
                                     const struct finding *finding)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *other = &findings->items[i];
        if (other->result != TEST_DEVIATES &&
            identity_is_alike(&other->identity, &finding->identity)) {
            runs += finding_runs(other);
        }
    }
    return runs;
}

void baseline_note_rules(const struct baseline *baseline,
                         struct finding *finding)
{
    const struct failed_run *run = &finding->example.run;
    if (baseline->path == NULL || finding->is_allowed) {
        return;
    }
    for (uint32_t i = 0; i < run->n_rule_violations; i++) {
        strvec_add(&finding->broken_rules, "%s", run->rule_violations[i].rule);
    }
    strvec_sort(&finding->broken_rules);
}

void baseline_consult(const struct baseline *baseline,
                      const struct findings *earlier, struct finding *finding)
{
    if (baseline->path == NULL || finding->is_allowed) {
        return;
    }
    baseline_note_rules(baseline, finding);
    enum finding_standing standing =
        baseline->updates ? STANDING_KNOWN : standing_of(baseline, finding);
    bool is_second = standing == STANDING_ALIKE &&
                     count_alike_failures(earlier, finding) > 0;
    set_standing(finding, is_second ? STANDING_NEW : standing);
}

/* --- rates ---------------------------------------------------------------- */

/* Only a few runs of a finding are traced to their functions. So a rate is that
 * of all identities that differ in nothing else. */
static struct rates_stratum count_alike(const struct baseline *baseline,
                                        const struct findings *findings,
                                        const struct finding *finding,
                                        const struct topic_list *topics,
                                        uint32_t topic)
{
    const char *name = topics->items[topic].name.text;
    struct rates_stratum rates = {.old_runs =
                                      baseline_runs_of(&baseline->runs, name),
                                  .new_runs = topics->items[topic].runs};
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        const struct baseline_check *check =
            find_check(entry, check_of(finding));
        if (check != NULL &&
            identity_is_alike(&entry->identity, &finding->identity)) {
            rates.old_hits += baseline_runs_of(&check->runs, name);
        }
    }
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *other = &findings->items[i];
        if (identity_is_alike(&other->identity, &finding->identity) &&
            strcmp(check_of(other), check_of(finding)) == 0) {
            rates.new_hits += other->runs[topic];
        }
    }

    rates.old_hits = sim_min(rates.old_hits, rates.old_runs);
    rates.new_hits = sim_min(rates.new_hits, rates.new_runs);
    return rates;
}

static bool occurs(const struct findings *findings,
                   const struct baseline_entry *entry)
{
    for (size_t i = 0; i < findings->count; i++) {
        if (identity_fits(&findings->items[i].identity, &entry->identity)) {
            return true;
        }
    }
    return false;
}

/* Counts the baseline's runs of a topic that ended at a cause which no longer
 * occurs. After that fix, each of them goes on. */
static uint64_t count_freed(const struct baseline *baseline,
                            const struct findings *findings, const char *topic)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        for (size_t k = 0; k < entry->n_checks && !occurs(findings, entry);
             k++) {
            const struct baseline_check *check = &entry->checks[k];
            if (!is_harmless(entry, check) &&
                sim_survivable_mask(sim_check_named(check->name)) == 0) {
                runs += baseline_runs_of(&check->runs, topic);
            }
        }
    }
    return runs;
}

/* Freed runs may all go on to a cause that is known by its place in the source.
 * An ambiguous one may stand for a new defect, so it only gets its share. */
static struct rates_stratum after_fixes(struct rates_stratum rates,
                                        uint64_t freed, bool is_ambiguous)
{
    freed = sim_min(freed, rates.old_runs - rates.old_hits);
    if (is_ambiguous) {
        rates.old_runs -= freed;
    } else {
        rates.old_hits += freed;
    }
    return rates;
}

bool baseline_has_risen(const struct rates_stratum *strata, size_t count)
{
    return rates_chance_of_rise(strata, count, TOLERATED_ODDS_RATIO) <
           MIN_CHANCE;
}

static bool is_too_frequent_for_new_check(const struct rates_stratum *strata,
                                          size_t count)
{
    uint64_t hits = 0;
    for (size_t i = 0; i < count; i++) {
        hits += strata[i].old_runs > 0 ? strata[i].new_hits : 0;
    }
    return hits > 1 &&
           rates_chance_of_rise(strata, count, TOLERATED_ODDS_RATIO) <
               MIN_CHANCE_IF_UNSEEN;
}

static void judge_rate(const struct baseline *baseline,
                       const struct findings *findings,
                       const struct topic_list *topics, struct finding *finding)
{
    bool is_ambiguous = identity_is_ambiguous(
        &baseline_find(baseline, &finding->identity)->identity);
    struct rates_stratum *strata = sim_calloc(topics->count, sizeof *strata);
    struct rates_stratum total = {0};
    bool lacks_rate = false;
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        if (topics->items[topic].has_rate) {
            strata[topic] =
                count_alike(baseline, findings, finding, topics, topic);
            lacks_rate |=
                strata[topic].old_runs == 0 && finding->runs[topic] > 0;
        }
        total.old_hits += strata[topic].old_hits;
        total.old_runs += strata[topic].old_runs;
        total.new_hits += strata[topic].new_hits;
        total.new_runs += strata[topic].new_runs;
    }
    finding->rates = total;

    /* A cause that ends every run hides the others, and shows no fix. */
    for (uint32_t topic = 0;
         topic < topics->count && total.new_hits < total.new_runs; topic++) {
        strata[topic] = after_fixes(
            strata[topic],
            count_freed(baseline, findings, topics->items[topic].name.text),
            is_ambiguous);
    }
    if (baseline_has_risen(strata, topics->count) ||
        (finding->standing == STANDING_OTHER_CHECK &&
         is_too_frequent_for_new_check(strata, topics->count))) {
        set_standing(finding, STANDING_RISEN);
    } else if (lacks_rate && is_ambiguous) {
        set_standing(finding, STANDING_NO_RATE);
    }
    free(strata);
}

/* Chance may have kept one such run from the baseline, but hardly two. Attacks
 * end at their first harm, so a single one of those does not show chance. */
static void judge_alike(const struct findings *findings,
                        const struct topic_list *topics,
                        struct finding *finding)
{
    bool is_attack = !topics->items[finding->example.topic].has_rate;
    if (is_attack || count_alike_failures(findings, finding) > 1) {
        set_standing(finding, STANDING_NEW);
    }
}

/* --- all findings --------------------------------------------------------- */

static bool is_new_cause(const struct findings *findings, const char *rule)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        if (finding->standing == STANDING_NEW &&
            strcmp(finding->identity.parts[IDENTITY_RULE], rule) == 0) {
            return true;
        }
    }
    return false;
}

/* If a new rule fails the test as a cause of its own, the known causes of the
 * runs that break it would only distract from that. */
static void note_new_rules(const struct baseline *baseline,
                           const struct findings *findings,
                           struct finding *finding)
{
    strvec_free(&finding->new_rules);
    for (size_t i = 0; i < finding->broken_rules.count; i++) {
        const char *rule = finding->broken_rules.items[i];
        if (!strvec_has(&baseline->broken_rules, rule) &&
            !is_new_cause(findings, rule)) {
            strvec_add(&finding->new_rules, "%s", rule);
        }
    }
    if (finding->standing == STANDING_NEW_RULE &&
        finding->new_rules.count == 0) {
        set_standing(finding, STANDING_KNOWN);
    } else if (finding->standing == STANDING_NONE &&
               finding->result == TEST_DEVIATES) {
        finding->is_old_deviation =
            finding->new_rules.count == 0 &&
            strvec_has(&baseline->broken_rules, finding->id.rule);
    }
}

void baseline_judge(const struct baseline *baseline, struct findings *findings,
                    const struct topic_list *topics, bool is_whole)
{
    for (size_t i = 0; i < findings->count; i++) {
        struct finding *finding = &findings->items[i];
        if (finding->standing != STANDING_NONE) {
            set_standing(finding, standing_of(baseline, finding));
        }
        if (finding->standing == STANDING_ALIKE) {
            judge_alike(findings, topics, finding);
        } else if (finding_is_known(finding)) {
            judge_rate(baseline, findings, topics, finding);
        }
    }
    for (size_t i = 0; i < findings->count; i++) {
        note_new_rules(baseline, findings, &findings->items[i]);
    }

    for (size_t i = 0; i < baseline->n_entries && is_whole; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        if (!occurs(findings, entry)) {
            char *headline = sim_strdup(entry->headline);
            terminal_make_plain(headline, TERMINAL_ONE_LINE);
            strvec_take(&findings->absent_causes, headline);
        }
    }
    findings_sort(findings);
}

static void add_rule(struct baseline *baseline, const char *rule)
{
    if (rule[0] != '\0' && !strvec_has(&baseline->broken_rules, rule)) {
        strvec_add(&baseline->broken_rules, "%s", rule);
    }
}

static void begin_count(struct baseline *baseline,
                        const struct topic_runs *topic)
{
    baseline_set_runs(&baseline->runs, topic->name.text, topic->runs);
    for (size_t i = 0; i < baseline->n_entries; i++) {
        struct baseline_entry *entry = &baseline->entries[i];
        for (size_t k = 0; k < entry->n_checks; k++) {
            baseline_set_runs(&entry->checks[k].runs, topic->name.text, 0);
        }
    }
}

void baseline_recount(struct baseline *baseline,
                      const struct findings *findings,
                      const struct topic_list *topics)
{
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        if (topics->items[topic].runs > 0) {
            begin_count(baseline, &topics->items[topic]);
        }
    }

    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        add_rule(baseline, finding->id.rule);
        for (size_t k = 0; k < finding->broken_rules.count; k++) {
            add_rule(baseline, finding->broken_rules.items[k]);
        }
        if (finding->standing == STANDING_NONE) {
            continue;
        }

        struct baseline_entry *entry =
            baseline_find(baseline, &finding->identity);
        assert(entry != NULL);
        struct baseline_runs *runs =
            &baseline_add_check(entry, check_of(finding))->runs;
        for (uint32_t topic = 0; topic < topics->count; topic++) {
            const char *name = topics->items[topic].name.text;
            uint64_t hits = baseline_runs_of(runs, name) + finding->runs[topic];
            baseline_set_runs(
                runs, name,
                sim_min(hits, baseline_runs_of(&baseline->runs, name)));
        }
    }
}
