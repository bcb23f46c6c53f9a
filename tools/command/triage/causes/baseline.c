/* Says which findings a baseline has, and whether they have become more
 * frequent. */
#include "tools/command/triage/causes/baseline.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/survivable.h"
#include "tools/command/report/statistics/rates.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/migrate.h"

/* A rate has risen if it is less likely than this. A baseline with 20 rates
 * then fails fewer than one test in 500 by chance. */
#define MIN_CHANCE 1e-4

/* The budget changes the mix of scenarios in a topic, and so its rates. Without
 * this margin on the odds, a long test would take that for a rise. */
#define TOLERATED_ODDS_RATIO 1.25

/* An entry is named as absent if that is less likely than this. */
#define MIN_CHANCE_OF_ABSENCE 0.01

bool baseline_predates(const struct baseline *baseline, const char *scenario)
{
    return !baseline->updates &&
           (baseline->n_entries > 0 || baseline->broken_rules.count > 0) &&
           baseline->scenarios.count > 0 &&
           !strvec_has(&baseline->scenarios, scenario);
}

bool baseline_predates_rule(const struct baseline *baseline, const char *name)
{
    return baseline->lacks_misses && name[0] == '/';
}

const struct baseline_check *
baseline_find_check(const struct baseline_entry *entry,
                    const struct finding *finding)
{
    for (size_t i = 0; i < entry->n_checks; i++) {
        if (strcmp(entry->checks[i].name,
                   failure_lasting_check(&finding->id)) == 0) {
            return &entry->checks[i];
        }
    }
    return NULL;
}

bool baseline_check_ends_runs(const struct baseline_entry *entry,
                              const struct baseline_check *check)
{
    return strcmp(check->name, entry->identity.parts[IDENTITY_RULE]) != 0 &&
           strcmp(check->name, "expectation") != 0 &&
           sim_survivable_mask(sim_check_named(check->name)) == 0;
}

/* --- coarse entries ------------------------------------------------------- */

static bool has_same_part(const struct identity *a, const struct identity *b,
                          enum identity_part part)
{
    return strcmp(a->parts[part], b->parts[part]) == 0;
}

static bool is_hang(const struct identity *identity)
{
    return strcmp(identity->parts[IDENTITY_CRASH], IDENTITY_HANG) == 0;
}

static bool has_same_statement(const struct identity *known,
                               const struct identity *own)
{
    const char *statement = known->parts[IDENTITY_STATEMENT];
    const char *cut = strstr(statement, " " MIGRATE_CUT);
    if (cut == nullptr) {
        return has_same_part(known, own, IDENTITY_STATEMENT);
    }

    /* Today's statement may also have its condition in front. */
    const char *whole = own->parts[IDENTITY_STATEMENT];
    size_t size = (size_t)(cut - statement);
    return strncmp(whole, statement, size) == 0 ||
           strncmp(identity_without_condition(whole), statement, size) == 0;
}

/* Compares the parts that a coarse entry has, except for the function. */
static bool is_coarsely_alike(const struct identity *known,
                              const struct identity *own)
{
    if (is_hang(own)) {
        return is_hang(known);
    }
    return has_same_part(known, own, IDENTITY_CRASH) &&
           has_same_part(known, own, IDENTITY_RULE) &&
           has_same_part(known, own, IDENTITY_STALL) &&
           has_same_part(known, own, IDENTITY_CHECK) &&
           has_same_part(known, own, IDENTITY_EXCHANGE) &&
           has_same_statement(known, own);
}

static bool names_coarsely(const struct identity *known,
                           const struct finding *finding)
{
    const struct identity *own = &finding->identity;
    bool has_no_place = is_hang(own) || failure_is_hung_program(&finding->id);
    return is_coarsely_alike(known, own) &&
           (has_no_place || has_same_part(known, own, IDENTITY_FUNCTION));
}

/* A coarse entry stands for every harm of its cause, unless it has none. */
static bool accepts_any_check(const struct baseline_entry *entry)
{
    for (size_t i = 0; entry->is_coarse && i < entry->n_checks; i++) {
        if (baseline_check_ends_runs(entry, &entry->checks[i])) {
            return true;
        }
    }
    return false;
}

static bool has_runs(const struct baseline_check *check)
{
    for (size_t i = 0; i < check->runs.count; i++) {
        if (check->runs.items[i].runs > 0) {
            return true;
        }
    }
    return false;
}

bool baseline_entry_is_outdated(const struct baseline_entry *entry)
{
    for (size_t i = 0; entry->is_coarse && i < entry->n_checks; i++) {
        if (has_runs(&entry->checks[i])) {
            return true;
        }
    }
    return false;
}

bool baseline_lacks_later_breaches(const struct baseline *baseline)
{
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        for (size_t k = 0; entry->is_coarse && k < entry->n_checks; k++) {
            if (has_runs(&entry->checks[k]) &&
                !baseline_check_ends_runs(entry, &entry->checks[k])) {
                return true;
            }
        }
    }
    return baseline->has_only_first_breaches;
}

bool baseline_is_outdated(const struct baseline *baseline)
{
    for (size_t i = 0; i < baseline->n_entries; i++) {
        if (baseline_entry_is_outdated(&baseline->entries[i])) {
            return true;
        }
    }
    return false;
}

/* --- a single finding ----------------------------------------------------- */

bool baseline_covers(const struct baseline_entry *entry,
                     const struct finding *finding)
{
    if (identity_compare(&entry->identity, &finding->former_identity) == 0) {
        return true;
    }
    return entry->is_coarse
               ? names_coarsely(&entry->identity, finding)
               : identity_compare(&entry->identity, &finding->identity) == 0;
}

struct identity baseline_former_identity(const struct baseline *baseline,
                                         const struct finding *finding)
{
    if (baseline_find(baseline, &finding->identity) != NULL) {
        return (struct identity){0};
    }
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        if (identity_compare(&entry->present_identity, &finding->identity) ==
            0) {
            return entry->identity;
        }
    }
    return (struct identity){0};
}

/* Release 1.3.0 made one entry of all that a run had missed, together with its
 * first broken rule. Returns whether the finding is a part of such an entry. */
static bool has_part(const struct baseline_entry *entry,
                     const struct finding *finding)
{
    const char *misses = entry->identity.parts[IDENTITY_CHECK];
    if (finding->id.type != FAILURE_EXPECTATION ||
        strchr(misses, ',') == NULL) {
        return false;
    }
    if (finding->id.rule[0] != '\0') {
        struct identity of_rule = entry->identity;
        identity_set(&of_rule, IDENTITY_CHECK, NULL);
        return identity_compare(&of_rule, &finding->identity) == 0;
    }
    char *list = sim_format(", %s,", misses);
    char *item = sim_format(", %s,", finding->id.kind);
    bool is_listed = strstr(list, item) != NULL;
    free(item);
    free(list);
    return is_listed;
}

/* Returns the first entry that accepts the finding, or NULL. */
static const struct baseline_entry *entry_of(const struct baseline *baseline,
                                             const struct finding *finding)
{
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        if (has_part(entry, finding) ||
            (baseline_covers(entry, finding) &&
             (finding->result == TEST_DEVIATES ||
              baseline_find_check(entry, finding) != NULL ||
              accepts_any_check(entry)))) {
            return entry;
        }
    }
    return NULL;
}

enum finding_standing baseline_standing(const struct baseline *baseline,
                                        const struct finding *finding)
{
    assert(baseline->entries != NULL || baseline->n_entries == 0);
    if (entry_of(baseline, finding) != NULL) {
        return STANDING_KNOWN;
    }
    for (size_t i = 0; i < baseline->n_entries; i++) {
        if (baseline_covers(&baseline->entries[i], finding)) {
            return STANDING_NEW_HARM;
        }
    }
    return baseline_is_outdated(baseline) ? STANDING_UNCONFIRMED : STANDING_NEW;
}

/* --- rates ---------------------------------------------------------------- */

/* For each topic, these count the runs that no known cause has ended. A cause's
 * runs are compared with those, so that it has the same odds however many runs
 * the other causes end, and after one of them is fixed. */
static uint64_t count_finished_before(const struct baseline *baseline,
                                      const char *topic)
{
    uint64_t runs = baseline_runs_of(&baseline->runs, topic);
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        for (size_t k = 0; k < entry->n_checks; k++) {
            uint64_t hits = baseline_runs_of(&entry->checks[k].runs, topic);
            if (hits > 0 &&
                baseline_check_ends_runs(entry, &entry->checks[k])) {
                runs -= sim_min(runs, hits);
            }
        }
    }
    return runs;
}

/* Returns a stratum without hits for each topic, to be freed. */
static struct rates_stratum *count_finished(const struct baseline *baseline,
                                            const struct findings *findings,
                                            const struct topic_list *topics)
{
    struct rates_stratum *strata = sim_calloc(topics->count, sizeof *strata);
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        strata[topic].old_runs =
            count_finished_before(baseline, topics->items[topic].name.text);
        strata[topic].new_runs = topics->items[topic].runs;
    }
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        bool counts =
            finding_ends_runs(finding) && entry_of(baseline, finding) != NULL;
        for (uint32_t topic = 0; counts && topic < topics->count; topic++) {
            strata[topic].new_runs -=
                sim_min(strata[topic].new_runs, finding->runs[topic]);
        }
    }
    return strata;
}

/* A coarse entry has counted a rule under the first of its functions. */
static bool shares_rate(const struct baseline_entry *entry,
                        const struct finding *finding)
{
    return !finding->is_by_name &&
           (baseline_covers(entry, finding) || has_part(entry, finding) ||
            (entry->is_coarse &&
             is_coarsely_alike(&entry->identity, &finding->identity)));
}

static void add_old_hits(struct rates_stratum *strata,
                         const struct topic_list *topics,
                         const struct baseline_check *check)
{
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        if (topics->items[topic].has_rate) {
            uint64_t hits =
                baseline_runs_of(&check->runs, topics->items[topic].name.text);
            strata[topic].old_hits += hits;
            strata[topic].old_runs += hits;
        }
    }
}

static void add_new_hits(struct rates_stratum *strata,
                         const struct topic_list *topics,
                         const struct finding *finding)
{
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        if (topics->items[topic].has_rate) {
            uint64_t hits =
                sim_min(finding->runs[topic], topics->items[topic].runs);
            strata[topic].new_hits += hits;
            strata[topic].new_runs += hits;
        }
    }
}

enum finding_standing baseline_judge_rate(const struct baseline *baseline,
                                          const struct findings *findings,
                                          const struct topic_list *topics,
                                          struct finding *finding)
{
    const struct baseline_entry *entry = entry_of(baseline, finding);
    assert(entry != NULL);
    /* A coarse entry has not counted the runs that only broke a rule. */
    if (entry->is_coarse && finding->result == TEST_DEVIATES &&
        baseline_find_check(entry, finding) == NULL) {
        return STANDING_KNOWN;
    }

    struct rates_stratum *strata = count_finished(baseline, findings, topics);
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_check *check =
            baseline_find_check(&baseline->entries[i], finding);
        if (check != NULL && shares_rate(&baseline->entries[i], finding)) {
            add_old_hits(strata, topics, check);
        }
    }
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *other = &findings->items[i];
        if (strcmp(failure_lasting_check(&other->id),
                   failure_lasting_check(&finding->id)) == 0 &&
            shares_rate(entry, other)) {
            add_new_hits(strata, topics, other);
        }
    }

    bool lacks_rate = false;
    finding->rates = (struct rates_stratum){0};
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        const struct topic_runs *now = &topics->items[topic];
        uint64_t old_runs = baseline_runs_of(&baseline->runs, now->name.text);
        if (now->has_rate) {
            lacks_rate |= old_runs == 0 && finding->runs[topic] > 0;
            finding->rates.old_hits += strata[topic].old_hits;
            finding->rates.old_runs += old_runs;
            finding->rates.new_hits += strata[topic].new_hits;
            finding->rates.new_runs += now->runs;
        }
    }

    bool has_risen = rates_chance_of_rise(strata, topics->count,
                                          TOLERATED_ODDS_RATIO) < MIN_CHANCE;
    free(strata);
    if (has_risen) {
        return STANDING_RISEN;
    }
    return lacks_rate && identity_is_ambiguous(&entry->identity)
               ? STANDING_NO_RATE
               : STANDING_KNOWN;
}

/* --- remarks -------------------------------------------------------------- */

/* Returns whether the entry has not occurred, although the runs that no failure
 * has ended should have shown it. */
static bool is_absent(const struct baseline *baseline,
                      const struct baseline_entry *entry,
                      const struct findings *findings,
                      const struct topic_list *topics)
{
    for (size_t i = 0; i < findings->count; i++) {
        if (baseline_covers(entry, &findings->items[i]) ||
            has_part(entry, &findings->items[i]) ||
            identity_is_alike(&entry->identity, &findings->items[i].identity)) {
            return false;
        }
    }

    /* A fall is a rise with the two sets of runs exchanged. */
    struct rates_stratum *strata = sim_calloc(topics->count, sizeof *strata);
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        const struct topic_runs *now = &topics->items[topic];
        struct rates_stratum *fall = &strata[topic];
        fall->new_runs = baseline_runs_of(&baseline->runs, now->name.text);
        for (size_t i = 0; now->has_rate && i < entry->n_checks; i++) {
            fall->new_hits +=
                baseline_runs_of(&entry->checks[i].runs, now->name.text);
        }
        fall->new_hits = sim_min(fall->new_hits, fall->new_runs);

        fall->old_runs = now->runs;
        for (size_t i = 0; i < findings->count; i++) {
            uint64_t ended =
                finding_ended_runs(&findings->items[i], topics, topic);
            fall->old_runs -= sim_min(fall->old_runs, ended);
        }
    }
    double chance = rates_chance_of_rise(strata, topics->count, 1);
    free(strata);
    return chance < MIN_CHANCE_OF_ABSENCE;
}

void baseline_remark(const struct baseline *baseline, struct findings *findings,
                     const struct topic_list *topics, bool is_whole)
{
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        if (is_whole && is_absent(baseline, entry, findings, topics)) {
            char *headline = sim_strdup(entry->headline);
            terminal_make_plain(headline, TERMINAL_ONE_LINE);
            strvec_take(&findings->absent_causes, headline);
        }

        for (size_t k = 0; k < findings->count; k++) {
            struct finding *finding = &findings->items[k];
            if (baseline_find(baseline, &finding->identity) !=
                NULL) { /* It was just updated. */
                finding->former_identity = (struct identity){0};
            }
            findings->relies_on_coarse_entry |=
                finding->may_be_old && entry->is_coarse &&
                entry_of(baseline, finding) == entry;
            if (shares_rate(entry, finding) ||
                identity_is_alike(&entry->identity, &finding->identity)) {
                finding->nearest = entry->identity;
            }
        }
    }
}
