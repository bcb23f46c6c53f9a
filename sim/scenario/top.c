/* Defines and reads the top-level keys of a scenario. Keys are read in the
 * order of top_keys, so those on which others depend come first. Each
 * sim_key_type says how to read the key of the same name. */
#include <stdint.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/checks/safety/survivable.h"
#include "sim/scenario/reader.h"

static void read_description(struct scenario_reader *reader,
                             const struct sim_json_value *value,
                             const struct sim_key *key, void *out)
{
    const char *text = sim_json_string(value);
    (void)key;
    if (text == NULL) {
        sim_json_unfit(&reader->json, value, "a description",
                       "say in a sentence what this scenario claims");
        return;
    }
    *(char **)out = scenario__copy(reader, text);
}

static void read_shrunk_with(struct scenario_reader *reader,
                             const struct sim_json_value *value,
                             const struct sim_key *key, void *out)
{
    const char *text = sim_json_string(value);
    (void)key;
    if (text == NULL || *text == '\0') {
        sim_json_unfit(&reader->json, value, "an implementation",
                       "write the value of --node as a string");
        return;
    }
    *(char **)out = scenario__copy(reader, text);
}

static void read_rule(struct scenario_reader *reader,
                      const struct sim_json_value *value,
                      const struct sim_key *key, void *out)
{
    const char *text = sim_json_string(value);
    (void)key;
    if (text == NULL || *text == '\0') {
        sim_json_unfit(&reader->json, value, "a rule",
                       "write its name, such as \"one_vote\"");
        return;
    }
    *(char **)out = scenario__copy(reader, text);
}

static bool parse_seed(struct scenario_reader *reader,
                       const struct sim_json_value *value,
                       const struct sim_key *key, uint64_t *number)
{
    static const char hint[] = "write a whole number, or a string such as "
                               "\"18446744073709551615\" or \"0xc0ffee\"";
    const char *text = sim_json_string(value);
    int64_t integer = 0;
    (void)key;
    if (sim_json_integer(value, &integer) && integer >= 0) {
        *number = (uint64_t)integer;
        return true;
    }
    if (value->kind == SIM_JSON_NUMBER && integer == 0 &&
        reader->json.text[value->begin] != '-' &&
        memchr(reader->json.text + value->begin, '.',
               value->end - value->begin) == NULL) {
        sim_json_unfit(&reader->json, value, "exact in every reader of JSON",
                       "write seeds above 9007199254740991 as a string");
        return false;
    }
    if (text == NULL || *text == '\0') {
        sim_json_unfit(&reader->json, value, "a seed", hint);
        return false;
    }
    bool hex = text[0] == '0' && (text[1] == 'x' || text[1] == 'X');
    const char *digits = hex ? "0123456789abcdefABCDEF" : "0123456789";
    const char *start = hex ? text + 2 : text;
    size_t length = strspn(start, digits);
    uint64_t base = hex ? 16 : 10;
    bool fits = length > 0 && start[length] == '\0' && length <= 20;
    *number = 0;
    for (size_t i = 0; fits && i < length; i++) {
        size_t digit = (size_t)(strchr(digits, start[i]) - digits);
        if (digit > 15) {
            digit -= 6; /* upper case */
        }
        fits = sim_append_digit(number, base, digit);
    }
    if (!fits) {
        sim_json_unfit(&reader->json, value, "a seed of 64 bits", hint);
    }
    return fits;
}

/* Sets `max_nodes` to the most nodes that a random choice could draw. */
static void find_max_nodes(struct scenario_reader *reader,
                           const struct sim_json_value *value, void *out)
{
    const struct sim_json_value *each = NULL;
    (void)out;
    if (!scenario__is_valid(reader, value)) {
        reader->max_nodes = SIM_MAX_NODES; /* avoids follow-up errors */
        return;
    }
    reader->max_nodes = 0;
    while ((each = scenario__alternative(reader, value, each)) != NULL) {
        int64_t number = 0;
        sim_json_integer(each, &number);
        if (number > (int64_t)reader->max_nodes) {
            reader->max_nodes = (uint32_t)number;
        }
    }
}

static void unlimit_invalid_duration(struct scenario_reader *reader,
                                     const struct sim_json_value *value,
                                     void *out)
{
    if (!scenario__is_valid(reader, value)) {
        *(uint64_t *)out = UINT64_MAX; /* nothing is beyond it */
    }
}

/* Fills in defaults and derived fields after all keys are read. */
static void finalize_scenario(struct scenario_reader *reader,
                              const struct sim_json_value *value, void *out)
{
    struct scenario_whole *whole = out;
    struct sim_scenario *scenario = reader->scenario;
    (void)value;
    if (scenario->description == NULL) {
        scenario->description = scenario__copy(reader, "");
    }
    scenario->raft.n_nodes = scenario->nodes;
    scenario->disk_write = whole->disk.write;
    scenario->disk_fsync = whole->disk.fsync;
    scenario->disk_fsync_error_ppm = whole->disk.fsync_error_ppm;
    scenario->disk_fsync_lie_ppm = whole->disk.fsync_lie_ppm;
    scenario->unfinished_writes = whole->disk.unfinished_writes;
    scenario->expect.whole.until_us = SIM_UNLIMITED;
    scenario__finalize_workload(whole);
}

/* Refuses "compose": true. A valid use is expanded before it is read here. */
static void read_compose(struct scenario_reader *reader,
                         const struct sim_json_value *value,
                         const struct sim_key *key, void *out)
{
    (void)key;
    (void)out;
    if (value->kind != SIM_JSON_BOOLEAN || sim_json_true(value)) {
        sim_json_unfit(&reader->json, value, "possible here",
                       "write true in a file with no other key than a "
                       "description, and change its runs with --set");
    }
}

/* Refuses the key, for the same reason. */
static void read_quiet_family(struct scenario_reader *reader,
                              const struct sim_json_value *value,
                              const struct sim_key *key, void *out)
{
    uint64_t family;
    (void)out;
    if (scenario__parse_keyword(reader, value, key, &family)) {
        sim_json_unfit(
            &reader->json, value, "possible here",
            "write it beside \"compose_quiet\": true, in a file with "
            "no other key than a description");
    }
}

static void read_keyword_set(struct scenario_reader *reader,
                             const struct sim_json_value *value,
                             const struct sim_key *key, void *out)
{
    const struct sim_key item = {key->name, .type = key->type->item};
    if (!scenario__is_list(reader, value, key->type)) {
        return;
    }
    SIM_JSON_FOR_EACH (each, &reader->json, value) {
        uint64_t bit = 0;
        if (scenario__parse_keyword(reader, each, &item, &bit)) {
            *(uint32_t *)out |= UINT32_C(1) << bit;
        }
    }
}

static const struct sim_key_type survivable_check = {
    SIM_FORM_KEYWORD, "check", .name_of = sim_survivable_name,
    .parse = scenario__parse_keyword};
static const struct sim_key_type survivable_checks = {
    SIM_FORM_LIST, .item = &survivable_check,
    .hint = "write the names of checks, such as "
            "[\"settings_obeyed.pre_vote_ignored\"]",
    .read = read_keyword_set};
static const struct sim_key_type message_kinds = {
    SIM_FORM_LIST, .item = &scenario__message_kind,
    .hint = "write kinds of message, such as [\"vote_request\"]",
    .read = read_keyword_set};
static const struct sim_key_type compose = {SIM_FORM_FLAG,
                                            .read = read_compose};
static const struct sim_keyword quiet_families[] = {
    {.name = "logs"},          {.name = "partitions"}, {.name = "restarts"},
    {.name = "replies"},       {.name = "roles"},      {.name = "requests"},
    {.name = "single_faults"}, {.name = "slow_links"}, {0}};
static const struct sim_key_type quiet_family = {
    SIM_FORM_KEYWORD, .keywords = quiet_families, .read = read_quiet_family};
static const struct sim_key_type description = {SIM_FORM_TEXT,
                                                .read = read_description};
static const struct sim_key_type shrunk_with = {SIM_FORM_TEXT,
                                                .read = read_shrunk_with};
static const struct sim_key_type rule = {SIM_FORM_TEXT, .read = read_rule};
static const struct sim_key_type seed = {SIM_FORM_SEED, .parse = parse_seed};
static const struct sim_key_type nodes = {
    SIM_FORM_COUNT, .parse = scenario__parse_count, .check = find_max_nodes};
static const struct sim_key_type duration = {SIM_FORM_DURATION,
                                             .parse = scenario__parse_duration,
                                             .check = unlimit_invalid_duration};

#define AT(field) SIM_FIELD(struct sim_scenario, field)

static const struct sim_key timing_keys[] = {
    {"steps", &scenario__count, AT(timing.steps),
     .text =
         "The number of steps that a run has to share with the failing one."},
    {"hash", &seed, AT(timing.hash),
     .text = "A hash of the time, the node and the kind of input of each of "
             "those steps."},
    {"rule", &rule, AT(timing.rule), .min = 1,
     .text = "The rule that the last of those steps broke. Without it, they "
             "are only the beginning of the way to the failure."},
    {0},
};

static const struct sim_key_type timing = {SIM_FORM_OBJECT,
                                           .keys = timing_keys};

/* Checks a list and stores nothing. The command applies "other_rafts" to the
 * text, because it depends on the node. */
static void read_unstored_list(struct scenario_reader *reader,
                               const struct sim_json_value *value,
                               const struct sim_key *key, void *out)
{
    const struct sim_key item = {key->name, .type = key->type->item};
    if (!scenario__is_list(reader, value, key->type)) {
        return;
    }
    SIM_JSON_FOR_EACH (each, &reader->json, value) {
        scenario__read(reader, each, &item, out);
    }
}

static void read_unstored_flag(struct scenario_reader *reader,
                               const struct sim_json_value *value,
                               const struct sim_key *key, void *out)
{
    uint64_t flag = 0;
    (void)out;
    scenario__parse_flag(reader, value, key, &flag);
}

static const char *need_name(size_t index)
{
    static const char *const names[] = {
        "builtin",       "snapshots",
        "members",       "joint_consensus",
        "witnesses",     "priorities",
        "transfer",      "reads",
        "leases",        "sessions",
        "pre_vote",      "check_quorum",
        "back_pressure", "failed_allocations",
        "initial_logs",  "lost_writes",
        "corruption",
    };
    return index < sizeof names / sizeof *names ? names[index] : NULL;
}

static const struct sim_key_type need = {SIM_FORM_KEYWORD, "feature",
                                         .name_of = need_name,
                                         .parse = scenario__parse_keyword};
static const struct sim_key_type needs = {
    SIM_FORM_LIST, .item = &need,
    .hint = "write the names of features, such as [\"pre_vote\"]",
    .read = read_unstored_list};
static const struct sim_key_type any_pace = {SIM_FORM_FLAG,
                                             .read = read_unstored_flag};
static const struct sim_key_type settings = {
    SIM_FORM_LIST, .item = &scenario__ignored,
    .hint = "write values of --set, such as [\"expect.leader=null\"]",
    .read = read_unstored_list};

static const struct sim_key other_rafts_keys[] = {
    {"need", &needs,
     .text = "The features that the scenario is about, such as "
             "`[\"pre_vote\"]`, or `[\"builtin\"]` if it is about the built-in "
             "Raft. A Raft that lacks one is checked only for safety, and "
             "the verdict is NOT TESTED unless that fails."},
    {"otherwise", &scenario__ignored,
     .text = "The name of a shipped scenario that such a Raft runs instead."},
    {"any_pace", &any_pace,
     .text = "The least counts of commits, answers, reads and snapshots in "
             "`expect` are lowered to 3. A program gets the load "
             "of a portable run."},
    {"set", &settings,
     .text = "Changes of the scenario, as `--set` takes them: "
             "`[\"expect.leader=null\"]`."},
    {0},
};

static const struct sim_key_type other_rafts = {SIM_FORM_OBJECT,
                                                .keys = other_rafts_keys};

static const struct sim_key top_keys[] = {
    {"$schema", &scenario__ignored,
     .text = "For editors: the path from this file to the JSON Schema, or its "
             "URL. raftsim ignores it."},
    {"description", &description, AT(description),
     .text = "What the scenario claims, in a sentence. If it is missing or "
             "empty, the name of the file is used."},
    {"shrunk_with", &shrunk_with, AT(shrunk_with), .min = 1,
     .text = "The `--node` that `raftsim shrink` made this file with. It is "
             "never run. If the built-in Raft runs the file, raftsim says "
             "so and prints the command with that `--node`."},
    {"needs_timing", &timing, .given = AT(needs_timing), .default_text = "",
     .text =
         "Written by `raftsim shrink` if the failure [depends on the "
         "nodes' random numbers](#needs_timing). It does not change a run."},
    {"continue_after", &survivable_checks, AT(continue_after),
     .text = "The run goes on after it has failed one of these "
             "[checks](checks.md#going-on-after-a-failed-check), so that a "
             "known defect does not hide what follows."},
    {"continue_at", &message_kinds, AT(continue_at),
     .text = "Limits `continue_after` to the failures in which a node sends or "
             "handles one of these kinds of message. `other` also stands for "
             "a step without a message."},
    {"only_rule", &rule, AT(only_rule), .min = 1,
     .text =
         "Limits `expect.keeps_rules` to the [rule](checks.md#rules) of this "
         "name, and ends the run at its first breach, without checking other "
         "expectations. raftsim writes it to "
         "show one broken rule apart from the run's other failures."},
    {"machine_version", &scenario__count, AT(machine_version), .min = 1,
     .max = UINT32_MAX, .default_text = "",
     .text =
         "A label that `raftsim shrink` writes. It does not change the run, "
         "because raftsim imitates no earlier release. If it is below 9, "
         "raftsim says that the run may differ from the one that was shrunk."},
    {"compose", &compose, .default_text = "`false`",
     .text = "With `true`, each seed [composes](scenarios.md#composed-faults) "
             "the whole scenario for the node. The file then has no other key "
             "that changes a run."},
    {"compose_quiet", &compose, .default_text = "`false`",
     .text = "The same for [quiet runs](scenarios.md#quiet-runs), in which the "
             "cluster has to depend on one node."},
    {"quiet_family", &quiet_family,
     .text =
         "Beside `compose_quiet`: the [family](scenarios.md#further-families) "
         "of quiet runs that the seeds go through.",
     .default_text = "the first one"},
    {"seed", &seed, AT(seed), AT(has_seed), .default_value = 1,
     .text = "The seed of everything random in the run: a number up to 2^53 - "
             "1, or a string with up to 64 bits, such as "
             "`\"18446744073709551615\"` or `\"0x1f\"`."},
    {"nodes", &nodes, AT(nodes), .min = 1, .max = SIM_MAX_NODES,
     .default_value = 3, .drawn = true, .text = "The number of nodes."},
    {"duration", &duration, AT(duration_us), .min = 1,
     .default_value = 10 * SCENARIO_S,
     .text = "How long clients and faults go on, in virtual time. At its end "
             "`expect` is checked; then all faults heal, unless it has "
             "`despite_faults`, and the run waits for "
             "[progress](checks.md#progress)."},
    {"raft", &scenario__raft, .drawn = true,
     .text = "The [settings of the nodes](#raft)."},
    {"members", &scenario__members, .drawn = true,
     .default_text = "all nodes are voters",
     .text =
         "The [members](#members) at the start, as node numbers or objects. At "
         "least one must be a full voter; all other nodes wait to be added."},
    {"snapshots", &scenario__snapshots, .drawn = true, .default_text = "never",
     .text = "When nodes make [snapshots](#snapshots) and compact their logs."},
    {"network", &scenario__network, .drawn = true,
     .text = "Delay, loss and bandwidth of the [network](#network)."},
    {"disk", &scenario__disk, .drawn = true,
     .text = "Speed and errors of the [disks](#disk)."},
    {"host", &scenario__host, .drawn = true, .default_text = "never late",
     .text = "How late the [hosts](#host) of the nodes are."},
    {"clocks", &scenario__clocks, .drawn = true,
     .text = "The [clocks](#clocks) that are wrong; the others are exact."},
    {"workload", &scenario__workload, .drawn = true,
     .text = "The [clients](#workload) and their commands."},
    {"initial", &scenario__initial,
     .text = "What is [on the disks](#initial) before the start; disks that "
             "are not listed are empty."},
    {"faults", &scenario__faults,
     .text = "A [script](#faults) of faults and other actions."},
    {"nemeses", &scenario__nemeses, .drawn = true,
     .text = "[Random, recurring faults](#nemeses)."},
    {"expect", &scenario__expect, AT(expect),
     .default_text = "violate no property",
     .text = "What the run [must do](#expect)."},
    {"other_rafts", &other_rafts, .default_text = "the same run for any Raft",
     .text = "What the scenario needs of [a Raft other than the built-in "
             "Raft](#other_rafts), and how it changes for that."},
    {0},
};

static const struct sim_key_type top = {SIM_FORM_OBJECT, .keys = top_keys,
                                        .check = finalize_scenario};

const struct sim_key sim_key_top = {.type = &top};
