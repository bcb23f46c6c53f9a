#include "tools/command/report/scope.h"

#include <inttypes.h>
#include <string.h>

#include "sim/checks/rules/off.h"
#include "sim/checks/rules/rules.h"
#include "sim/engine/node/traits.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/features.h"
#include "tools/command/report/fields/field_rows.h"

static const struct {
    uint32_t bit;
    const char *name, *label;
} parts[] = {
    {SCOPE_READS, "reads", "its reads"},
    {SCOPE_RESPONSES, "answers", "its answers to clients"},
    {SCOPE_STATE_MACHINE, "state_machine", "its state machine"},
    {SCOPE_APPLY_ORDER, "apply_order", "the order in which it applies entries"},
    {SCOPE_STATE, "state", "its state"},
    {SCOPE_FRESH_READS, "fresh_reads", "whether its reads are up to date"},
    {SCOPE_APPENDS, "appends", "appends"},
    {SCOPE_DELETES, "deletes", "deletes"},
    {SCOPE_PROGRESS, "progress", "progress, unless a client program checks it"},
    {SCOPE_SUCCESS, "success", "whether any operation works"},
};

#define N_PARTS (sizeof parts / sizeof *parts)

/* --- what is covered ------------------------------------------------------ */

static bool has_feature(const struct sim_node_type *type, uint32_t feature)
{
    return (type->features & feature) != 0;
}

/* Every node gets raftsim's state machine, and raftsim answers the clients from
 * that, unless the node's own service does. Only raft/ is known to have no
 * state machine and no service of its own. */
static uint32_t replaced_parts(const struct sim_node_type *type)
{
    struct sim_traits traits = sim_traits_of(type);
    if (node_is_builtin(type->name) && !program_is_type(type)) {
        return 0;
    }
    return (traits.serves_writes ? 0u : SCOPE_RESPONSES) |
           (traits.serves_reads ? 0u : SCOPE_STATE_MACHINE);
}

struct scope scope_of(const struct sim_node_type *type)
{
    uint32_t replaced = replaced_parts(type);
    return (struct scope){
        .untested =
            sim_traits_of(type).lacks_service
                ? SCOPE_STATE | SCOPE_PROGRESS |
                      (sim_traits_of(type).reports_successes ? 0u
                                                             : SCOPE_SUCCESS)
                : replaced |
                      (sim_traits_of(type).exempt.stale_reads
                           ? SCOPE_FRESH_READS
                           : 0u) |
                      (sim_traits_of(type).hides_commits ? SCOPE_STATE : 0u) |
                      (has_feature(type, SIM_FEATURE_READS) ? 0u : SCOPE_READS),
        .rules_off = sim_off_for_type(type),
        .declarable = program_is_type(type)
                          ? program_declarable(type)
                          : SIM_FEATURES_ALL | SIM_FEATURE_FAILED_SAVES |
                                SIM_FEATURE_FAILED_SENDS,
        .claims_lead = sim_traits_of(type).claims_lead,
        .claims_term = sim_traits_of(type).claims_term,
        .by_programs = sim_traits_of(type).lacks_service,
        .has_own_leases = (type->assumes & SIM_ASSUMES_STEADY_CLOCKS) != 0};
}

struct scope scope_of_test(const struct sim_node_type *type)
{
    struct scope scope = scope_of(type);
    struct sim_traits traits = sim_traits_of(type);
    if (traits.serves_reads) {
        scope.untested |= (traits.serves_appends ? 0u : SCOPE_APPENDS) |
                          (traits.serves_deletes ? 0u : SCOPE_DELETES);
    }
    return scope;
}

uint32_t scope_missing(const struct scope *scope, uint32_t lacks)
{
    return scope->has_own_leases ? lacks & ~(uint32_t)SIM_FEATURE_LEASES
                                 : lacks;
}

struct scope scope_of_run(const struct sim_node_type *type,
                          const struct sim_run_result *result)
{
    struct scope scope = scope_of(type);
    scope.untested |= result->reads == 0 && !sim_traits_of(type).lacks_service
                          ? SCOPE_READS
                          : 0u;
    if (result->evaluated[SIM_PROGRESS] > 0) {
        scope.untested &= ~(uint32_t)SCOPE_PROGRESS;
    }
    if (!scope_tests_state(&scope)) {
        return scope;
    }
    /* Only reads show the state machine of a service, and its order. */
    if (!sim_traits_of(type).serves_reads || result->reads == 0) {
        scope.untested |= result->applies_inferred ? SCOPE_APPLY_ORDER : 0u;
    }
    scope.rules_off =
        result->rules_off != 0 ? result->rules_off : scope.rules_off;
    return scope;
}

const char *scope_limit(enum sim_property property,
                        const struct sim_node_type *type,
                        const struct sim_run_result *result)
{
    uint32_t untested = scope_of_run(type, result).untested;
    bool is_inferred = (untested & SCOPE_APPLY_ORDER) != 0;
    struct sim_traits traits = sim_traits_of(type);
    if (property == SIM_ELECTION_SAFETY && traits.claims_term) {
        return "for the terms that nodes say they lead";
    }
    if (property == SIM_STATE_MACHINE_SAFETY && result->applies_inferred) {
        return "for its log; raftsim applies the entries";
    }
    if (property == SIM_EXACTLY_ONCE &&
        !has_feature(type, SIM_FEATURE_SESSIONS)) {
        return "for its log; raftsim drops repeated commands";
    }
    if (property == SIM_LINEARIZABILITY && traits.exempt.stale_reads) {
        return "for its writes; its reads may be stale";
    }
    if (property == SIM_LINEARIZABILITY && traits.serves_writes) {
        return traits.serves_reads ? NULL : "for its writes; raftsim reads";
    }
    if (property == SIM_LINEARIZABILITY && (untested & SCOPE_READS) != 0 &&
        (untested & SCOPE_RESPONSES) != 0) {
        return "for its log; raftsim reads and answers";
    }
    if (property == SIM_LINEARIZABILITY && is_inferred) {
        return "for its log and reads; raftsim applies and answers";
    }
    return NULL;
}

uint32_t scope_count_rules_off(const struct scope *scope, bool safety_only)
{
    uint32_t count = 0;
    const struct sim_rule *rule;
    for (size_t i = 0; (rule = sim_rule_at(i)) != NULL; i++) {
        count += sim_off_why(rule, scope->rules_off) != NULL &&
                 (!safety_only || rule->kind == SIM_SAFETY);
    }
    return count;
}

uint32_t scope_count_rules_off_by_ticks(const struct scope *scope)
{
    const struct scope without = {.rules_off = scope->rules_off &
                                               ~(uint32_t)SIM_OFF_TICKS};
    return scope_count_rules_off(scope, false) -
           scope_count_rules_off(&without, false);
}

/* --- text ----------------------------------------------------------------- */

const char *scope_untested_part(const struct scope *scope, size_t number)
{
    for (size_t i = 0; i < N_PARTS; i++) {
        if ((scope->untested & parts[i].bit) != 0 && number-- == 0) {
            return parts[i].label;
        }
    }
    return NULL;
}

static void add_black_box(struct sim_text *text, const struct scope *scope)
{
    sim_text_add(
        text, "This is a black box, so only its answers were checked%s. ",
        (scope->untested & SCOPE_SUCCESS) != 0
            ? ", by its client programs. But " SCOPE_NO_SUCCESS
              ", or that it makes progress; add \"success\" to a program in "
              "the server's file"
        : (scope->untested & SCOPE_PROGRESS) != 0
            ? ", by its client programs. raftsim itself did not check that it "
              "makes progress"
        : scope->by_programs ? ", by its client programs"
        : (scope->untested & SCOPE_READS) != 0
            ? ". No client read, so lost writes were not looked for"
        : (scope->untested & SCOPE_FRESH_READS) != 0
            ? ": that each value was written and, where progress was required, "
              "that acknowledged writes last on some node. Its reads may be "
              "stale, so linearizability was not checked"
            : ": that they are linearizable, and that acknowledged writes "
              "last");
    sim_text_put(text, scope->claims_term
                           ? "Of Election Safety, it was checked that no two "
                             "nodes say that they lead the same term. "
                             "Otherwise it hides"
                           : "It hides");
    sim_text_add(
        text,
        " its roles, terms, votes and logs. A defect in those is found only if "
        "a client sees it, and a node that stays behind is not noticed. Faults "
        "that aim at the leader hit the node that %s, and those that wait for "
        "a kind of message never strike.",
        scope->claims_lead ? "has last said that it leads"
                           : "the traffic suggests");
}

void scope_add_untested(struct sim_text *text, const struct scope *scope)
{
    uint32_t left = scope->untested;
    if (!scope_tests_state(scope)) {
        add_black_box(text, scope);
        left &= SCOPE_APPENDS | SCOPE_DELETES;
        sim_text_put(text, left != 0 ? " " : "");
    }
    uint32_t all = left;
    for (size_t i = 0; i < N_PARTS; i++) {
        if ((left & parts[i].bit) == 0) {
            continue;
        }
        bool is_first = left == all;
        left &= ~parts[i].bit;
        const char *joint = left == 0 ? " and " : ", ";
        sim_text_add(text, "%s%s%s", is_first ? "Not tested: " : joint,
                     parts[i].label, left == 0 ? "." : "");
    }
    if ((all & (SCOPE_APPENDS | SCOPE_DELETES)) != 0) {
        sim_text_put(text, " A service with `append` and `delete` shows an "
                           "entry that was applied twice, and a snapshot that "
                           "was merged.");
    }
    if ((all & SCOPE_STATE_MACHINE) != 0) {
        sim_text_add(text,
                     " raftsim puts the entries into a state machine of "
                     "its own, and answers the %s from that.",
                     (scope->untested & SCOPE_RESPONSES) != 0 ? "clients"
                                                              : "reads");
    }
}

static void add_rules_off_by(struct sim_text *text, const struct scope *scope,
                             const struct sim_off_reason *reason)
{
    bool is_first = true;
    const struct sim_rule *rule;
    for (size_t i = 0; (rule = sim_rule_at(i)) != NULL; i++) {
        if (sim_off_why(rule, scope->rules_off) != reason) {
            continue;
        }
        if (is_first) {
            sim_text_add(text, " Because %s:", reason->text);
        }
        sim_text_add(text, "%s %s%s", is_first ? "" : ",", rule->name,
                     rule->kind == SIM_SAFETY ? "*" : "");
        is_first = false;
    }
    sim_text_put(text, is_first ? "" : ".");
}

void scope_add_rules_off(struct sim_text *text, const struct scope *scope)
{
    const struct scope all = {.rules_off = SIM_OFF_HIDES_LOG};
    uint32_t count = scope_count_rules_off(scope, false);
    if (count == 0) {
        return;
    }
    if ((scope->rules_off & SIM_OFF_HIDES_LOG) != 0) {
        sim_text_add(text, "All %" PRIu32 " rules are off, because %s.", count,
                     sim_off_why(sim_rule_at(0), all.rules_off)->text);
        return;
    }
    sim_text_add(text,
                 "%" PRIu32 " of %" PRIu32 " rules %s off for this node, "
                 "%" PRIu32 " of them about safety (*).",
                 count, scope_count_rules_off(&all, false),
                 count == 1 ? "is" : "are", scope_count_rules_off(scope, true));
    const struct sim_off_reason *reason;
    for (size_t i = 0; (reason = sim_off_reason(i)) != NULL; i++) {
        add_rules_off_by(text, scope, reason);
    }
    if (scope_count_rules_off_by_ticks(scope) > 0) {
        sim_text_put(
            text,
            " The node is driven by ticks, so a wrong election timer shows "
            "only if it does harm, such as a stall, and no line is named for "
            "it. To check these timers, give an adapter timeout() in place of "
            "tick(); see \"Time\" in 'raftsim help adapters'.");
    }
}

void scope_add_missing(struct sim_text *text, const struct scope *scope,
                       uint32_t lacks)
{
    uint32_t missing = scope_missing(scope, lacks);
    uint32_t undeclared = missing & scope->declarable;
    if (missing != lacks) {
        sim_text_put(text, "The node reads by lease, so its clocks were kept "
                           "together, and their drift was not tested.");
        sim_text_put(text, missing != 0 ? " " : "");
    }
    if (undeclared != 0) {
        sim_text_put(text, "The node does not declare ");
        features_add(text, undeclared);
        sim_text_put(text, undeclared != missing ? ". " : ".");
    }
    if (undeclared != missing) {
        sim_text_put(text, "A node of this kind cannot declare ");
        features_add(text, missing & ~undeclared);
        sim_text_put(text, ".");
    }
}

/* --- JSON ----------------------------------------------------------------- */

void scope_put_untested(struct sim_json_writer *json, const struct scope *scope)
{
    sim_json_open_list(json, "not_tested");
    for (size_t i = 0; i < N_PARTS; i++) {
        if ((scope->untested & parts[i].bit) != 0) {
            sim_json_put_text(json, NULL, parts[i].name);
        }
    }
    sim_json_close_list(json);
}

void scope_put_rules_off(struct sim_json_writer *json,
                         const struct scope *scope)
{
    sim_json_open_list(json, "rules_off");
    const struct sim_rule *rule;
    for (size_t i = 0; (rule = sim_rule_at(i)) != NULL; i++) {
        const struct sim_off_reason *reason =
            sim_off_why(rule, scope->rules_off);
        if (reason != NULL) {
            sim_json_open_object(json, NULL);
            sim_json_put_text(json, "name", rule->name);
            sim_json_put_text(json, "kind",
                              rule->kind == SIM_SAFETY ? "safety"
                                                       : "availability");
            sim_json_put_text(json, "reason", reason->name);
            sim_json_close_object(json);
        }
    }
    sim_json_close_list(json);
}

void scope_put(struct sim_json_writer *json, const struct scope *scope)
{
    scope_put_untested(json, scope);
    scope_put_rules_off(json, scope);
    bit_names_put(json, "declarable", scope->declarable, sim_feature_name);
    json_put_if_true(json, "own_leases", scope->has_own_leases);
    json_put_if_true(json, "claims_lead", scope->claims_lead);
    json_put_if_true(json, "claims_term", scope->claims_term);
    json_put_if_true(json, "by_programs", scope->by_programs);
}

struct scope scope_read(const cJSON *object)
{
    const cJSON *declarable = json_member(object, "declarable");
    struct scope scope = {.declarable =
                              declarable != NULL
                                  ? bit_names_read(declarable, sim_feature_name)
                                  : UINT32_MAX};
    scope.has_own_leases = cJSON_IsTrue(json_member(object, "own_leases")) != 0;
    scope.claims_lead = cJSON_IsTrue(json_member(object, "claims_lead")) != 0;
    scope.claims_term = cJSON_IsTrue(json_member(object, "claims_term")) != 0;
    scope.by_programs = cJSON_IsTrue(json_member(object, "by_programs")) != 0;
    const cJSON *untested = json_member(object, "not_tested");
    for (size_t i = 0; i < N_PARTS; i++) {
        scope.untested |=
            json_list_has(untested, parts[i].name) ? parts[i].bit : 0u;
    }
    JSON_FOR_EACH (item, json_member(object, "rules_off")) {
        const struct sim_off_reason *reason;
        for (size_t i = 0; (reason = sim_off_reason(i)) != NULL; i++) {
            if (strcmp(json_text_or_empty(item, "reason"), reason->name) == 0) {
                scope.rules_off |= reason->bit;
            }
        }
    }
    return scope;
}
