#include "tools/command/causes/format_1.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/check/checker.h"
#include "sim/check/checks.h"
#include "sim/explain/consequences.h"
#include "sim/rules/rules.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/failure/failed_run.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/identity.h"
#include "tools/command/jobs/driver.h"
#include "tools/command/jobs/outcome.h"
#include "tools/command/jobs/plan.h"
#include "tools/command/runner/other_rafts.h"
#include "tools/command/runner/request.h"

/* --- the cause that an entry names ---------------------------------------- */

static bool has_same_part(const struct identity *a, const struct identity *b,
                          enum identity_part part)
{
    return strcmp(a->parts[part], b->parts[part]) == 0;
}

/* An entry has the comments of its statement, which may hide the rest. */
static bool has_old_statement(const struct identity *known,
                              const struct identity *own)
{
    struct identity bare = *known;
    char *statement = bare.parts[IDENTITY_STATEMENT];
    identity_remove_comments(
        statement, strstr(known->parts[IDENTITY_CRASH], ".py") != NULL);
    return has_same_part(known, &bare, IDENTITY_STATEMENT)
               ? has_same_part(known, own, IDENTITY_STATEMENT)
               : strstr(own->parts[IDENTITY_STATEMENT], statement) != NULL;
}

static bool is_hang(const struct identity *identity)
{
    return strcmp(identity->parts[IDENTITY_CRASH], IDENTITY_HANG) == 0;
}

/* Compares the parts of format 1, except for the function. */
static bool is_alike(const struct identity *known, const struct identity *own)
{
    /* An entry goes on with the function in which a hang was stopped. */
    if (is_hang(own)) {
        return strncmp(known->parts[IDENTITY_CRASH], IDENTITY_HANG,
                       strlen(IDENTITY_HANG)) == 0;
    }
    return has_same_part(known, own, IDENTITY_CRASH) &&
           has_same_part(known, own, IDENTITY_RULE) &&
           has_same_part(known, own, IDENTITY_STALL) &&
           has_same_part(known, own, IDENTITY_CHECK) &&
           has_same_part(known, own, IDENTITY_EXCHANGE) &&
           has_old_statement(known, own);
}

bool format_1_names(const struct baseline_entry *entry,
                    const struct finding *finding)
{
    assert(entry->is_of_format_1);
    const struct identity *own = &finding->identity;

    /* The function of a hang was a sample, and is no longer kept. */
    bool has_no_place = is_hang(own) || failure_is_hung_program(&finding->id);
    return is_alike(&entry->identity, own) &&
           (has_no_place ||
            has_same_part(&entry->identity, own, IDENTITY_FUNCTION));
}

/* --- the causes that it may stand for ------------------------------------- */

/* The releases differ in the steps for which they find a guilty statement, as
 * when a node omits something. That is no excuse for a run that could not be
 * traced. */
static bool differs_in_tracing(const struct baseline_entry *entry,
                               const struct finding *finding)
{
    return is_alike(&entry->identity, &finding->identity) &&
           identity_has(&entry->identity, IDENTITY_FUNCTION) !=
               identity_has(&finding->identity, IDENTITY_FUNCTION) &&
           !finding->example.diagnosis.is_untraced;
}

/* Returns whether the receiver of a wrong position seemed to break the entry's
 * rule in the finding's run. */
static bool blames_receiver(const struct baseline_entry *entry,
                            const struct finding *finding)
{
    const char *rule = finding->example.diagnosis.misled_rule;
    return rule != NULL &&
           strcmp(rule, entry->identity.parts[IDENTITY_RULE]) == 0;
}

/* No rule about the position in a request existed. The receiver was blamed for
 * a wrong one, or no step at all. */
static bool misses_wrong_position(const struct baseline_entry *entry,
                                  const struct finding *finding)
{
    const struct sim_rule *rule =
        sim_rule_named(finding->identity.parts[IDENTITY_RULE]);
    if (rule == NULL || !rule->checks_position) {
        return false;
    }
    if (finding->result != TEST_DEVIATES &&
        baseline_find_check(entry, finding) == NULL) {
        return false;
    }
    return identity_is_symptom(&entry->identity) ||
           blames_receiver(entry, finding);
}

/* An earlier breach was blamed even if it cannot lead to the failed check. */
static bool blames_unrelated_rule(const struct baseline_entry *entry,
                                  const struct finding *finding)
{
    const char *name = entry->identity.parts[IDENTITY_RULE];
    const struct sim_rule *rule = sim_rule_named(name);
    enum sim_check check = sim_check_named(finding->id.check);
    if (rule == NULL || check == SIM_CHECK_COUNT ||
        baseline_find_check(entry, finding) == NULL) {
        return false;
    }

    /* A sweep lists the broken rules only with --rules. */
    bool may_break_it = finding->broken_rules.count == 0 ||
                        strvec_has(&finding->broken_rules, name);
    return may_break_it && sim_check_property(check) != SIM_CONTRACT &&
           !sim_why_can_lead_to(rule, sim_check_property(check));
}

/* A single run was accepted if it had a known stall with another request. */
static bool has_like_stall(const struct baseline_entry *entry,
                           const struct finding *finding)
{
    const struct identity *own = &finding->identity;
    return identity_has(own, IDENTITY_STALL) &&
           !identity_has(own, IDENTITY_FUNCTION) &&
           has_same_part(&entry->identity, own, IDENTITY_STALL) &&
           finding_runs(finding) == 1;
}

bool format_1_may_mean(const struct baseline_entry *entry,
                       const struct finding *finding)
{
    return entry->is_of_format_1 && !format_1_names(entry, finding) &&
           (differs_in_tracing(entry, finding) ||
            misses_wrong_position(entry, finding) ||
            blames_unrelated_rule(entry, finding) ||
            has_like_stall(entry, finding));
}

bool format_1_has_shown(const struct baseline_entry *entry,
                        const struct finding *finding)
{
    const struct identity own = identity_coarse(&finding->identity);
    return identity_compare(&entry->present_identity, &own) == 0 &&
           format_1_may_mean(entry, finding);
}

/* --- what else it has counted --------------------------------------------- */

/* An entry stands for every harm of its cause, unless it has none. */
bool format_1_has_any_check(const struct baseline_entry *entry)
{
    for (size_t i = 0; entry->is_of_format_1 && i < entry->n_checks; i++) {
        if (baseline_check_ends_runs(entry, &entry->checks[i])) {
            return true;
        }
    }
    return false;
}

/* Most runs of a rule were counted under the first of its functions. */
bool format_1_shares_rate(const struct baseline_entry *entry,
                          const struct finding *finding)
{
    return entry->is_of_format_1 &&
           is_alike(&entry->identity, &finding->identity);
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

bool format_1_has_runs(const struct baseline_entry *entry)
{
    for (size_t i = 0; entry->is_of_format_1 && i < entry->n_checks; i++) {
        if (has_runs(&entry->checks[i])) {
            return true;
        }
    }
    return false;
}

bool format_1_lacks_later_breaches(const struct baseline *baseline)
{
    for (size_t i = 0; i < baseline->n_entries; i++) {
        const struct baseline_entry *entry = &baseline->entries[i];
        for (size_t k = 0; entry->is_of_format_1 && k < entry->n_checks; k++) {
            if (has_runs(&entry->checks[k]) &&
                !baseline_check_ends_runs(entry, &entry->checks[k])) {
                return true;
            }
        }
    }
    return baseline->version == 1;
}

bool format_1_predates_rule(const struct baseline *baseline, const char *name)
{
    const struct sim_rule *rule = sim_rule_named(name);
    return baseline->version == 1 && rule != NULL && rule->checks_position;
}

/* The scenarios of that release, and the two that need a later adapter. */
static const char *const released_scenarios[] = {
    "swarm",
    "swarm-followers",
    "swarm-hosts",
    "swarm-joiners",
    "swarm-leases",
    "swarm-load",
    "swarm-long",
    "swarm-megabytes",
    "swarm-minority",
    "swarm-returns",
    "swarm-timing",
    "swarm-transfers",
    "test/absent-for-every-leader",
    "test/acknowledged",
    "test/acknowledged-unsynced",
    "test/back-pressure",
    "test/busy-snapshots",
    "test/catch-up",
    "test/check-quorum",
    "test/churn",
    "test/churn-members",
    "test/churn-reads",
    "test/commands-while-deposed",
    "test/composed",
    "test/corrupted-log",
    "test/corrupted-snapshot",
    "test/corrupted-start",
    "test/crashes",
    "test/crowd",
    "test/crowd-relayed",
    "test/crowd-without-restarts",
    "test/determinism",
    "test/disks",
    "test/elections",
    "test/failed-saves",
    "test/failed-sends",
    "test/far-behind",
    "test/figure-8",
    "test/figure-8-on-five",
    "test/files",
    "test/followers-cut-off",
    "test/followers-down",
    "test/followers-down-long",
    "test/followers-slow",
    "test/installed-state",
    "test/joint-consensus",
    "test/joint-minority",
    "test/large-values",
    "test/leader-cut-off",
    "test/leader-down",
    "test/leader-slow",
    "test/leads-again",
    "test/leases",
    "test/little-memory",
    "test/long-logs",
    "test/lost-change",
    "test/members",
    "test/minority-changes",
    "test/own-service",
    "test/partitions",
    "test/pre-vote",
    "test/priorities",
    "test/reads",
    "test/recovered-state",
    "test/recoveries",
    "test/replication",
    "test/request-deposed",
    "test/request-relayed",
    "test/request-truncated",
    "test/second-vote",
    "test/sessions",
    "test/silent-from-start",
    "test/single-node",
    "test/slow-install",
    "test/snapshot-over-conflict",
    "test/snapshots",
    "test/stale-entries",
    "test/transfer-interrupted",
    "test/transfer-to-absent",
    "test/transfers",
    "test/unsynced",
    "test/upgrade",
    "test/upgrade-half-way",
    "test/witnesses",
    NULL,
};

void format_1_add_scenarios(struct strvec *scenarios)
{
    strvec_add_words(scenarios, released_scenarios);
}

/* --- an entry's own run --------------------------------------------------- */

struct repeat {
    struct baseline_entry *entry;
    struct strvec words; /* Of its command. Its request points into them. */
};

struct repeats {
    struct plan plan;
    struct repeat *list; /* One for each item of the plan. */
};

/* Reads the options of "raftsim run FILE ..." that shape the run, and FILE.
 * Returns false if the command is not one that raftsim wrote. */
static bool read_command(const struct option_table *table,
                         const struct strvec *words, struct plan_item *item)
{
    if (words->count < 3 || strcmp(words->items[1], "run") != 0) {
        return false;
    }

    size_t count = 0;
    struct option_use *uses = options_scan(table, (int)words->count - 1,
                                           (char **)words->items + 1, &count);
    bool good = count > 0 && uses[0].is_operand;
    for (size_t i = 1; i < count && good; i++) {
        const struct option_row *row = uses[i].row;
        good = row != NULL && row->forwarding == FORWARD_TO_REPRO &&
               (row->value == NULL || uses[i].value != NULL) &&
               row->type->read(row, uses[i].value,
                               (char *)&item->request + row->offset);
    }
    item->path = good ? shipped_find(uses[0].value) : NULL;
    free(uses);
    return good && item->request.seed.given &&
           !scenario_files_is_stream(item->path) &&
           access(item->path, R_OK) == 0;
}

/* Makes the item the run of that release, but with the Raft under test. The
 * command's own --node is never started. */
static void prepare_item(struct plan_item *item, const struct tracer *tracer,
                         const struct examiner *examiner)
{
    struct run_request *request = &item->request;
    uint64_t seed = request->seed.value;
    item->type = tracer->type;
    item->examiner = examiner;
    request->node = tracer->request->node;
    request->type = tracer->type;
    request->max_alike = tracer->request->max_alike;
    request->seed = (struct option_number){.given = false};
    request->seeds =
        (struct option_seeds){.given = true, .range = {seed, seed}};
    request->rules = request->identify = request->brief = true;
    strvec_add(&request->set, "machine_version=7");
    if (!request->portable) {
        strvec_add(&request->set, OTHER_RAFTS_IGNORED);
    }
}

/* A new defect may end the run before the old one does. So its cause counts
 * only if that release would have described this very run as the entry does. */
static void take_repeat(struct plan *self, const struct plan_batch *batch,
                        struct driver *driver)
{
    (void)driver;
    struct baseline_entry *entry =
        ((struct repeats *)self)->list[batch->item].entry;
    const struct failed_run *run =
        batch->n_outcomes > 0 ? batch->outcomes->failure : NULL;
    if (run == NULL) {
        return;
    }

    struct finding finding = finding_of_run(run, "", 0, 1);
    finding.broken_rules = failed_run_names(run);
    const char *rule = entry->identity.parts[IDENTITY_RULE];
    bool fits_rule = rule[0] == '\0' || failed_run_breaks(run, rule) ||
                     blames_receiver(entry, &finding);
    if (fits_rule && format_1_may_mean(entry, &finding) &&
        !has_like_stall(entry, &finding)) {
        entry->present_identity = identity_coarse(&finding.identity);
    }
    finding_free(&finding);
}

static void free_repeat(const struct option_table *table, struct repeat *repeat,
                        struct plan_item *item)
{
    options_release(table, &item->request);
    free((char *)item->path);
    strvec_free(&repeat->words);
}

void format_1_repeat_entries(struct baseline *baseline,
                             const struct tracer *tracer,
                             const struct examiner *examiner)
{
    struct option_table table;
    options_list(&table, run_request_rows, "run");
    struct plan_item *items =
        sim_calloc(baseline->n_entries + 1, sizeof *items);
    struct repeats repeats = {
        tracer_plan(tracer),
        sim_calloc(baseline->n_entries + 1, sizeof *repeats.list)};

    size_t count = 0;
    for (size_t i = 0; i < baseline->n_entries; i++) {
        struct baseline_entry *entry = &baseline->entries[i];
        if (!entry->is_of_format_1 ||
            identity_has(&entry->identity, IDENTITY_CRASH)) {
            continue;
        }
        struct repeat repeat = {entry, quoting_split(entry->repeat)};
        struct plan_item item = {.path = NULL};
        if (read_command(&table, &repeat.words, &item)) {
            prepare_item(&item, tracer, examiner);
            repeats.list[count] = repeat;
            items[count++] = item;
        } else {
            free_repeat(&table, &repeat, &item);
        }
    }

    repeats.plan.items = items;
    repeats.plan.n_items = count;
    repeats.plan.take = take_repeat;
    repeats.plan.refusal = REFUSAL_NEVER;
    if (count > 0) {
        plan_run(&repeats.plan);
    }

    for (size_t i = 0; i < count; i++) {
        free_repeat(&table, &repeats.list[i], &items[i]);
    }
    free(repeats.list);
    free(items);
}
