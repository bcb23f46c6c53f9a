/* Decides which findings a baseline accepts. */
#include "tools/command/verdict/baseline.h"

#include <assert.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/program/program.h"
#include "tools/command/statistics/rates.h"

/* A rate has risen if it is less likely than this. A baseline with 20 rates
 * then fails fewer than one test in 500 by chance. */
#define MIN_CHANCE 1e-4

/* The budget changes the mix of scenarios in a topic, and so its rates. Without
 * this margin on the odds, a long test would take that for a rise. */
#define TOLERATED_ODDS_RATIO 1.25

/* The check of a program's crash has a line number, which must not count. */
static const char *check_of(const struct test_finding *finding)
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

/* Returns whether the check is only the breach of the entry's rule, after which
 * a run goes on. */
static bool is_harmless(const struct baseline_entry *entry,
                        const struct baseline_check *check)
{
    return strcmp(check->name, entry->identity.parts[IDENTITY_RULE]) == 0;
}

/* --- a single run --------------------------------------------------------- */

static enum test_standing standing_of(const struct baseline *baseline,
                                      const struct test_finding *finding)
{
    const struct baseline_entry *entry =
        baseline_find(baseline, &finding->identity);
    if (entry == NULL) {
        return STANDING_NEW;
    }
    for (size_t i = 0; i < finding->broken_rules.count; i++) {
        if (!strvec_has(&baseline->broken_rules,
                        finding->broken_rules.items[i])) {
            return STANDING_NEW_RULE;
        }
    }
    if (find_check(entry, check_of(finding)) != NULL ||
        finding->result == TEST_DEVIATES) {
        return STANDING_KNOWN;
    }
    return entry->n_checks == 1 && is_harmless(entry, entry->checks)
               ? STANDING_NEW_HARM
               : STANDING_OTHER_CHECK;
}

static void set_standing(struct test_finding *finding,
                         enum test_standing standing)
{
    finding->standing = standing;
    finding->is_allowed = test_is_known(finding);
}

void baseline_identify(const struct baseline *baseline,
                       const struct test_verdict *verdict,
                       struct test_finding *finding)
{
    const struct failed_run *run = &finding->example.run;
    if (baseline->path == NULL || finding->is_allowed ||
        (finding->result == TEST_DEVIATES && !verdict->rules)) {
        return;
    }

    /* A finding that compares two runs has another failure than its example. */
    finding->identity =
        identity_of(failure_equal(&finding->id, &run->id)
                        ? run
                        : &(struct failed_run){.id = finding->id});
    for (uint32_t i = 0; i < run->n_rule_violations; i++) {
        strvec_add(&finding->broken_rules, "%s", run->rule_violations[i].rule);
    }
    strvec_sort(&finding->broken_rules);
    set_standing(finding, baseline->updates ? STANDING_KNOWN
                                            : standing_of(baseline, finding));
}

/* --- rates ---------------------------------------------------------------- */

/* Counts a topic's runs in which the finding's cause failed its check. */
static uint64_t count_alike(const struct test_verdict *verdict,
                            const struct test_finding *finding, uint32_t topic)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *other = &verdict->findings[i];
        if (identity_compare(&other->identity, &finding->identity) == 0 &&
            strcmp(check_of(other), check_of(finding)) == 0) {
            runs += other->runs[topic];
        }
    }
    return sim_min(runs, verdict->runs[topic]);
}

static bool occurs(const struct test_verdict *verdict,
                   const struct baseline_entry *entry)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        if (identity_compare(&verdict->findings[i].identity,
                             &entry->identity) == 0) {
            return true;
        }
    }
    return false;
}

/* Counts the baseline's runs of a topic that ended at a cause which no longer
 * occurs. After that fix, each of them may go on to any other cause. */
static uint64_t count_freed(const struct baseline *baseline,
                            const struct test_verdict *verdict, uint32_t topic)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        for (size_t k = 0; k < entry->n_checks && !occurs(verdict, entry);
             k++) {
            const struct baseline_check *check = &entry->checks[k];
            runs += is_harmless(entry, check) ? 0 : check->runs[topic];
        }
    }
    return runs;
}

bool baseline_has_risen(const struct rates_stratum *strata, size_t count)
{
    return rates_chance_of_rise(strata, count, TOLERATED_ODDS_RATIO) <
           MIN_CHANCE;
}

/* Attacks have no rate, because they repeat a few runs with small changes. */
static void judge_rate(const struct baseline *baseline,
                       const struct test_verdict *verdict,
                       struct test_finding *finding)
{
    const struct baseline_check *check = find_check(
        baseline_find(baseline, &finding->identity), check_of(finding));
    struct rates_stratum strata[TEST_MAX_TOPICS] = {0};
    struct rates_stratum after_fixes[TEST_MAX_TOPICS] = {0};
    struct rates_stratum *total = &finding->rates;
    bool lacks_rate = false;
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        if (test_topics[topic].kind == TOPIC_FOLLOW_UP) {
            continue;
        }
        uint64_t old_hits = check != NULL ? check->runs[topic] : 0;
        uint64_t old_runs = baseline->runs[topic];
        strata[topic] = (struct rates_stratum){
            old_hits, old_runs, count_alike(verdict, finding, topic),
            verdict->runs[topic]};
        after_fixes[topic] = strata[topic];
        after_fixes[topic].old_hits =
            sim_min(old_hits + count_freed(baseline, verdict, topic), old_runs);
        lacks_rate |= old_runs == 0 && finding->runs[topic] > 0;

        total->old_hits += old_hits;
        total->old_runs += old_runs;
        total->new_hits += strata[topic].new_hits;
        total->new_runs += strata[topic].new_runs;
    }

    /* A cause that ends every run hides the others, and shows no fix. */
    bool hides_others = total->new_hits == total->new_runs;
    if (baseline_has_risen(hides_others ? strata : after_fixes,
                           test_n_topics)) {
        set_standing(finding, STANDING_RISEN);
    } else if (lacks_rate && identity_is_ambiguous(&finding->identity)) {
        set_standing(finding, STANDING_NO_RATE);
    }
}

/* --- a whole test --------------------------------------------------------- */

void baseline_judge(const struct baseline *baseline,
                    struct test_verdict *verdict)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        struct test_finding *finding = &verdict->findings[i];
        if (!identity_is_empty(&finding->identity)) {
            set_standing(finding, standing_of(baseline, finding));
        }
        if (test_is_known(finding)) {
            judge_rate(baseline, verdict, finding);
        }
    }

    /* What one shard lacks, another may have. */
    for (size_t i = 0; i < baseline->n_entries && verdict->shards.count == 1;
         i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        if (!occurs(verdict, entry)) {
            char *headline = sim_strdup(entry->headline);
            terminal_make_plain(headline, TERMINAL_ONE_LINE);
            strvec_take(&verdict->absent_causes, headline);
        }
    }
    test_verdict_sort(verdict);
}

static void add_rule(struct baseline *baseline, const char *rule)
{
    if (rule[0] != '\0' && !strvec_has(&baseline->broken_rules, rule)) {
        strvec_add(&baseline->broken_rules, "%s", rule);
    }
}

void baseline_recount(struct baseline *baseline,
                      const struct test_verdict *verdict)
{
    memcpy(baseline->runs, verdict->runs, sizeof baseline->runs);
    for (size_t i = 0; i < baseline->n_entries; i++) {
        struct baseline_entry *entry = &baseline->entries[i];
        for (size_t k = 0; k < entry->n_checks; k++) {
            memset(entry->checks[k].runs, 0, sizeof entry->checks[k].runs);
        }
    }

    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        add_rule(baseline, finding->id.rule);
        for (size_t k = 0; k < finding->broken_rules.count; k++) {
            add_rule(baseline, finding->broken_rules.items[k]);
        }
        if (identity_is_empty(&finding->identity)) {
            continue;
        }

        struct baseline_entry *entry =
            baseline_find(baseline, &finding->identity);
        assert(entry != NULL);
        struct baseline_check *check =
            baseline_add_check(entry, check_of(finding));
        for (uint32_t topic = 0; topic < test_n_topics; topic++) {
            check->runs[topic] = count_alike(verdict, finding, topic);
        }
    }
}
