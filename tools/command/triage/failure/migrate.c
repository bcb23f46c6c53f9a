#include "tools/command/triage/failure/migrate.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/stall_kind.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/identity.h"

static bool begins_with(const char *text, const char *beginning)
{
    return strncmp(text, beginning, strlen(beginning)) == 0;
}

static bool has_text(const cJSON *object, const char *key, const char *text)
{
    return strcmp(json_text_or_empty(object, key), text) == 0;
}

/* Adds or replaces a member, and takes `value` over. */
static void put(cJSON *object, const char *key, cJSON *value)
{
    if (!cJSON_IsObject(object)) {
        cJSON_Delete(value);
        return;
    }
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    cJSON_AddItemToObject(object, key, value);
}

/* --- saved failures ------------------------------------------------------- */

/* From this label on, a failure's check says how a program has failed. */
constexpr uint64_t FIRST_WITH_PROGRAM_CHECKS = 5;

/* Returns the check that the first release named by this text, or nullptr. */
static const char *check_of_first_kind(const char *kind)
{
    static const char *const kinds[SIM_CHECK_COUNT] = {
#define KIND(check, message) [SIM_CHECK_##check] = (message),
#include "tools/command/triage/failure/first_kinds.def"
#undef KIND
    };
    for (enum sim_check check = 0; check < SIM_CHECK_COUNT; check++) {
        if (kinds[check] != nullptr && strcmp(kinds[check], kind) == 0) {
            return sim_check_name(check);
        }
    }
    return nullptr;
}

/* One check used to stand for most ways in which a program fails. Its message
 * tells which is the likeliest of today's. */
static void split_refused_input(struct failure *failure, const char *message)
{
    static const struct {
        const char *words, *what, *check;
    } ways[] = {
        {"/snapshot: no node has entry", "snapshot_of_committed",
         "snapshot_of_committed.snapshot_has_wrong_term"},
        {"the program reached an invalid", "contract", "node.invalid_state"},
        {"the program ended", "contract", "node.ended"},
        {"the program crashed", "contract", PROGRAM_CRASHED},
    };
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        if (strstr(message, ways[i].words) != nullptr) {
            failure_read(failure, ways[i].what, ways[i].check, ways[i].check,
                         "");
            return;
        }
    }
}

void migrate_failure(struct failure *failure, uint64_t machine_version,
                     const char *message)
{
    const char *check = check_of_first_kind(failure->kind);
    if (failure->check[0] == '\0' && check != nullptr) {
        snprintf(failure->check, sizeof failure->check, "%s", check);
        snprintf(failure->kind, sizeof failure->kind, "%s", check);
    } else if (failure->check[0] == '\0' &&
               failure->type == FAILURE_VIOLATION) {
        failure->kind[0] = '\0'; /* Several checks of its property had that. */
    } else if (machine_version < FIRST_WITH_PROGRAM_CHECKS &&
               sim_check_named(failure->check) ==
                   SIM_CHECK_STEP_REFUSED_INPUT) {
        split_refused_input(failure, message);
    }
}

struct identity migrate_cause(const char *functions)
{
    static const char from[] = ", from ";
    struct identity cause = {};
    struct sim_text callers = {};
    char *function = sim_strdup(functions);
    for (char *end = strstr(function, from); end != nullptr;) {
        const char *caller = end + strlen(from);
        *end = '\0';
        end = strstr(caller, from);
        sim_text_add(&callers, "%s%.*s",
                     callers.size > 0 ? IDENTITY_CALLED_BY : "",
                     end != nullptr ? (int)(end - caller) : INT_MAX, caller);
    }
    identity_set(&cause, IDENTITY_FUNCTION, function);
    identity_set(&cause, IDENTITY_CALLERS, callers.bytes);
    free(callers.bytes);
    free(function);
    return cause;
}

const char *migrate_crash_error(const char *message)
{
    static const char before[] = "the program crashed: ";
    const char *found = strstr(message, before);
    return found != nullptr ? found + strlen(before) : "";
}

/* --- reports -------------------------------------------------------------- */

static bool is_known_release(const char *release)
{
    static const char *const releases[] = {
        "0.1.0", "1.0.0", "1.1.0", "1.2.0", "1.3.0", "1.4.0", RAFTSIM_VERSION};
    for (size_t i = 0; i < sizeof releases / sizeof *releases; i++) {
        if (strcmp(release, releases[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* NOLINTNEXTLINE(misc-no-recursion): cJSON limits the depth. */
static void name_checks(cJSON *item)
{
    const char *check = check_of_first_kind(json_text_or_empty(item, "kind"));
    if (check != nullptr) {
        put(item, "kind", cJSON_CreateString(check));
    }
    JSON_FOR_EACH (part, item) {
        name_checks(part);
    }
}

/* The kind of a stall used to be only in its headline. */
static void name_stall(cJSON *finding)
{
    static const char *const headlines[SIM_STALL_KINDS] = {
        [SIM_STALL_NO_LEADER] = "No leader was elected in time",
        [SIM_STALL_NO_COMMIT] = "A leader committed nothing in time",
        [SIM_STALL_FOLLOWER_BEHIND] = "A follower did not catch up in time",
        [SIM_STALL_NEVER_CAUGHT_UP] = "never caught up with the leader",
        [SIM_STALL_NO_WRITE_SERVED] = "No write was answered with OK in time",
    };
    const char *headline = json_text_or_empty(finding, "headline");
    for (enum sim_stall_kind kind = 0; kind < SIM_STALL_KINDS; kind++) {
        if (json_member(finding, "stall") == nullptr &&
            headlines[kind] != nullptr &&
            strstr(headline, headlines[kind]) != nullptr) {
            put(finding, "stall",
                cJSON_CreateString(sim_stall_kind_name(kind)));
        }
    }
}

/* Up to 1.3.0, a finding stood for all that its runs had broken or missed. The
 * evidence of --against was another, of which the result is kept. */
static void migrate_finding_of_whole_runs(cJSON *finding)
{
    cJSON *against = json_member(finding, "against");
    bool was_same = has_text(against, "runs", "same_until_guilty_step");
    if (was_same) {
        put(against, "runs", cJSON_CreateString("different"));
    }
    if (was_same || has_text(finding, "standing", "risen")) {
        put(against, "risen", cJSON_CreateTrue());
    }
    if (cJSON_IsTrue(json_member(against, "rare_stall"))) {
        put(against, "found", cJSON_CreateTrue());
    }
    if (json_member(finding, "standing") != nullptr) {
        put(finding, "whole_runs", cJSON_CreateTrue());
    }
}

static void migrate_findings(cJSON *findings, bool is_of_whole_runs)
{
    for (int i = cJSON_GetArraySize(findings); i-- > 0;) {
        cJSON *finding = cJSON_GetArrayItem(findings, i);
        /* In 1.3.0, such an item only showed the run of another finding. */
        if (json_member(finding, "witness") != nullptr) {
            cJSON_DeleteItemFromArray(findings, i);
            continue;
        }
        name_stall(finding);
        if (is_of_whole_runs) {
            migrate_finding_of_whole_runs(finding);
        }
        /* Up to 1.4.0, a test compared broken rules only by their names. */
        if (has_text(finding, "result", "deviates") &&
            json_member(finding, "standing") == nullptr &&
            cJSON_GetArraySize(json_member(finding, "broken_rules")) > 0) {
            put(finding, "by_name", cJSON_CreateTrue());
        }
    }
}

bool migrate_report(cJSON *report)
{
    if (has_text(report, "raftsim", "0.1.0")) {
        name_checks(report);
    }
    migrate_findings(json_member(report, "findings"),
                     json_member(report, "single_failures") == nullptr);
    return is_known_release(json_text_or_empty(report, "raftsim"));
}

/* --- baselines ------------------------------------------------------------ */

/* The scenarios of release 1.1.0, and the two that need a later adapter. */
static const char *const scenarios_of_format_1[] = {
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
    nullptr,
};

static const char *const scenarios_added_in_format_2[] = {
    "test/late-replies", "test/learner-returns", "test/quiet",
    "test/refused-requests", nullptr};

static void add_names(cJSON *list, const char *const *names)
{
    for (; *names != nullptr; names++) {
        cJSON_AddItemToArray(list, cJSON_CreateString(*names));
    }
}

/* The formats before the third do not list the scenarios of their release. */
static void supply_scenarios(cJSON *baseline, uint64_t version)
{
    if (json_member(baseline, "scenarios") == nullptr) {
        put(baseline, "scenarios", cJSON_CreateArray());
    }
    cJSON *list = json_member(baseline, "scenarios");
    if (cJSON_IsArray(list) && cJSON_GetArraySize(list) == 0) {
        add_names(list, scenarios_of_format_1);
        if (version == 2) {
            add_names(list, scenarios_added_in_format_2);
        }
    }
}

/* In format 1, a statement has its comments, which may hide its rest. A hang
 * goes on with the function in which it was stopped by chance. */
static void migrate_coarse_identity(cJSON *identity)
{
    const char *statement_key = identity_key(IDENTITY_STATEMENT);
    const char *crash_key = identity_key(IDENTITY_CRASH);
    const char *crash = json_text_or_empty(identity, crash_key);
    if (json_text(identity, statement_key) != nullptr) {
        char *statement = sim_strdup(json_text(identity, statement_key));
        identity_remove_comments(statement, strstr(crash, ".py") != nullptr);
        if (!has_text(identity, statement_key, statement)) {
            char *cut = sim_format("%s " MIGRATE_CUT, statement);
            put(identity, statement_key, cJSON_CreateString(cut));
            free(cut);
        }
        free(statement);
    }
    if (begins_with(crash, IDENTITY_HANG)) {
        put(identity, crash_key, cJSON_CreateString(IDENTITY_HANG));
    }
}

static bool counts_check(const cJSON *causes, const char *name)
{
    JSON_FOR_EACH (cause, causes) {
        if (json_member(json_member(cause, "checks"), name) != nullptr) {
            return true;
        }
    }
    return false;
}

/* The formats before the fourth have an entry for a rule without harm only if
 * --rules was given. */
static void supply_rules_by_name(cJSON *baseline)
{
    cJSON *names = cJSON_CreateArray();
    JSON_FOR_EACH (rule, json_member(baseline, "broken_rules")) {
        const char *name = cJSON_GetStringValue(rule);
        if (name != nullptr && name[0] != '/' &&
            !counts_check(json_member(baseline, "causes"), name)) {
            cJSON_AddItemToArray(names, cJSON_CreateString(name));
        }
    }
    put(baseline, "rules_by_name", names);
}

void migrate_baseline(cJSON *baseline, uint64_t version)
{
    JSON_FOR_EACH (cause, json_member(baseline, "causes")) {
        if (version == 1) {
            put(cause, "format_1", cJSON_CreateTrue());
        }
        /* An update keeps the entries of format 1 that it has not seen. */
        if (cJSON_IsTrue(json_member(cause, "format_1"))) {
            migrate_coarse_identity(json_member(cause, "identity"));
        }
    }
    if (version <= 2) {
        supply_scenarios(baseline, version);
    }
    if (version <= 3) {
        supply_rules_by_name(baseline);
    }
}
