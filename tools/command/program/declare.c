/* What a program declares in its output to the first input. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/problems.h"
#include "sim/faults/asks.h"
#include "sim/node/node_type.h"
#include "sim/scenario/scenario.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/program/internal.h"

#define MAX_TIMEOUT_US INT64_C(3600000000)
#define MAX_MIN_NODES 9u

struct flag {
    const char *word; /* NULL ends a list. */
    uint32_t bit;
};

#define MAX_FLAGS 12u

static const struct flag features[] = {
    {"pre_vote", SIM_FEATURE_PRE_VOTE},
    {"check_quorum", SIM_FEATURE_CHECK_QUORUM},
    {"snapshots", SIM_FEATURE_SNAPSHOTS},
    {"members", SIM_FEATURE_MEMBERS},
    {"joint", SIM_FEATURE_JOINT},
    {"transfer", SIM_FEATURE_TRANSFER},
    {"reads", SIM_FEATURE_READS},
    {"leases", SIM_FEATURE_LEASES},
    {NULL, 0},
};

static const struct flag assumptions[] = {
    {"fifo", SIM_ASSUMES_FIFO},
    {"ticks", SIM_ASSUMES_TICKS},
    {"late_messages", SIM_ASSUMES_LATE_MESSAGES},
    {"first_entry", SIM_ASSUMES_FIRST_ENTRY},
    {"members_at_commit", SIM_ASSUMES_MEMBERS_AT_COMMIT},
    {"heartbeats_apart", SIM_ASSUMES_HEARTBEATS_APART},
    {"steady_clocks", SIM_ASSUMES_STEADY_CLOCKS},
    {NULL, 0},
};

static const struct flag promises[] = {
    {"timeouts", SIM_PROMISES_TIMEOUTS},
    {"message_limits", SIM_PROMISES_MESSAGE_LIMITS},
    {"catch_up", SIM_PROMISES_CATCH_UP},
    {"follower_reads", SIM_PROMISES_FOLLOWER_READS},
    {NULL, 0},
};

enum { SHOWS_ROLE = 1, SHOWS_VOTE = 2, SHOWS_LOG = 4, SHOWS_COMMIT = 8 };

static const struct flag shown[] = {
    {"role", SHOWS_ROLE},
    {"vote", SHOWS_VOTE},
    {"log", SHOWS_LOG},
    {"commit", SHOWS_COMMIT},
    {NULL, 0},
};

static uint32_t read_flags(struct sim_json *json,
                           const struct sim_json_value *object,
                           const char *name, const struct flag *flags)
{
    const char *words[MAX_FLAGS];
    size_t n = 0;
    uint32_t sum = 0;
    for (; flags[n].word != NULL; n++) {
        words[n] = flags[n].word;
    }
    PROGRAM_FOR_EACH(item, json, object, name)
    {
        sum |= flags[program__choice(json, item, words, n)].bit;
    }
    return sum;
}

uint32_t program_declarable(const struct sim_node_type *type)
{
    uint32_t sum =
        SIM_FEATURE_FILES | SIM_FEATURE_INITIAL_LOGS | SIM_FEATURE_UPGRADE;
    for (const struct flag *flag = features; flag->word != NULL; flag++) {
        sum |= flag->bit;
    }
    return sum & ~((const struct program *)type)->not_offered;
}

static void take_black_box(struct program *program, struct sim_json *json,
                           const struct sim_json_value *list)
{
    uint32_t orders = program->traits.claims_lead ? PROGRAM_ADMIN_FEATURES : 0u;
    program->traits.hides_role = true;
    program->traits.hides_commits = true;
    program->traits.hides_messages = true;
    program->traits.takes_initial = false;
    program->type.classify = NULL;
    program->type.bootstrap = NULL;
    program->type.promises = 0;
    program->not_offered = ~(SIM_FEATURE_READS | SIM_FEATURE_FILES | orders);
    if (!program->traits.serves_reads) {
        sim_json_refuse(
            json, list,
            "a black box is known by its answers alone, so it needs "
            "\"service\": [\"write\", \"read\"]");
    } else if ((program->type.features & ~orders) != SIM_FEATURE_READS) {
        sim_json_refuse(
            json, list,
            "a black box cannot have \"features\", because no check "
            "could see them%s",
            orders != 0 ? ", other than snapshots, transfer and members" : "");
    }
}

static void take_shown(struct program *program, struct sim_json *json,
                       const struct sim_json_value *object)
{
    const struct sim_json_value *list = program__member(json, object, "shows");
    if (list == NULL) {
        return;
    }
    uint32_t shows = read_flags(json, object, "shows", shown);
    program->type.shows =
        ((shows & SHOWS_ROLE) != 0 ? SIM_SHOWS_ROLE : 0u) |
        ((shows & SHOWS_COMMIT) != 0 ? SIM_SHOWS_COMMIT_INDEX : 0u);
    program->traits.hides_vote = (shows & SHOWS_VOTE) == 0;
    program->traits.hides_log = (shows & SHOWS_LOG) == 0;
    if (shows == 0) {
        take_black_box(program, json, list);
        return;
    }
    /* A leader is then known by its messages, and the only voter sends none. */
    if ((shows & SHOWS_ROLE) == 0 && program->limits.min_nodes < 2) {
        program->limits.min_nodes = 2;
    }
    if ((shows & SHOWS_ROLE) == 0 &&
        (program->type.features & SIM_FEATURE_MEMBERS) != 0) {
        sim_json_refuse(json, list, "the feature \"members\" needs \"role\"");
    }
    if ((shows & SHOWS_ROLE) == 0 && program->traits.hides_messages) {
        sim_json_refuse(
            json, list,
            "\"opaque_messages\" needs \"role\", or no leader could be seen");
    }
    if (!program->traits.hides_log) {
        return;
    }
    /* Without a log, there is nothing to check its messages against. */
    program->type.classify = program__classify_nothing;
    program->traits.takes_initial = false;
    if (program->traits.storage == SIM_STORAGE_LENT || shows & SHOWS_COMMIT ||
        (shows & SHOWS_ROLE) == 0 ||
        (program->type.features & SIM_FEATURE_MEMBERS) != 0) {
        sim_json_refuse(
            json, list,
            "without \"log\", a program needs \"role\" and its own "
            "\"storage\", and cannot have \"commit\" or \"members\"");
    }
}

static void take_claims(struct program *program, struct sim_json *json,
                        const struct sim_json_value *object)
{
    enum { LEADER = 1, TERM = 2 };
    static const struct flag words[] = {
        {"leader", LEADER}, {"term", TERM}, {NULL, 0}};
    uint32_t claims = read_flags(json, object, "claims", words);
    program->traits.claims_lead = claims != 0;
    program->traits.claims_term = (claims & TERM) != 0;
}

static void take_service(struct program *program, struct sim_json *json,
                         const struct sim_json_value *object)
{
    enum { WRITE = 1, READ = 2, APPEND = 4, DELETE = 8 };
    static const struct flag calls[] = {{"write", WRITE},
                                        {"read", READ},
                                        {"append", APPEND},
                                        {"delete", DELETE},
                                        {NULL, 0}};
    uint32_t served = read_flags(json, object, "service", calls);
    program->traits.serves_writes = (served & WRITE) != 0;
    program->traits.serves_reads = (served & READ) != 0;
    program->traits.serves_appends = (served & APPEND) != 0;
    program->traits.serves_deletes = (served & DELETE) != 0;
    if ((served & (APPEND | DELETE)) != 0 && (served & READ) == 0) {
        sim_json_refuse(json, program__member(json, object, "service"),
                        "\"append\" and \"delete\" need \"read\"");
    }
    program->traits.has_stale_reads =
        program__is_true(json, object, "stale_reads");
    if (program->traits.has_stale_reads && !program->traits.serves_reads) {
        sim_json_refuse(json, program__member(json, object, "stale_reads"),
                        "it needs \"read\" in \"service\"");
    }
    /* Its results leave at once, and would not wait for raftsim's storing. */
    if (served != 0 && program->traits.storage == SIM_STORAGE_LENT) {
        sim_json_refuse(json, program__member(json, object, "service"),
                        "a service needs its own \"storage\"");
    }
    if (!program->traits.serves_reads) {
        return;
    }
    if (!program->traits.serves_writes ||
        (program->type.features & (SIM_FEATURE_READS | SIM_FEATURE_LEASES)) !=
            0) {
        sim_json_refuse(json, program__member(json, object, "service"),
                        "\"read\" needs \"write\", and takes the place of the "
                        "features \"reads\" and \"leases\"");
    }
    program->type.features |= SIM_FEATURE_READS;
}

static void take_storage(struct program *program, struct sim_json *json,
                         const struct sim_json_value *object)
{
    static const char *const words[] = {[SIM_STORAGE_LENT] = "raftsim",
                                        [SIM_STORAGE_IMMEDIATE] = "immediate",
                                        [SIM_STORAGE_SYNCED] = "synced",
                                        [SIM_STORAGE_FILES] = "files"};
    const struct sim_json_value *word =
        program__member(json, object, "storage");
    if (word != NULL) {
        program->traits.storage = (enum sim_storage)program__choice(
            json, word, words, sizeof words / sizeof *words);
    }
    program->traits.takes_initial =
        program__is_true(json, object, "takes_initial") ||
        program->traits.storage == SIM_STORAGE_LENT;
}

static void take_calls(struct program *program, struct sim_json *json,
                       const struct sim_json_value *object)
{
    struct sim_program *traits = &program->traits;
    traits->makes_calls = program__is_true(json, object, "calls");
    program->foresees =
        traits->makes_calls && program__is_true(json, object, "foresees");
    traits->has_scratch_files = program__is_true(json, object, "scratch_files");
    if (traits->makes_calls && traits->storage == SIM_STORAGE_LENT) {
        sim_json_refuse(json, program__member(json, object, "calls"),
                        "it needs a \"storage\", such as \"files\"");
    }
}

static void take_damage(struct program *program, struct sim_json *json,
                        const struct sim_json_value *object)
{
    if (!program__is_true(json, object, "detects_damage")) {
        return;
    }
    program->type.features |= SIM_FEATURE_CORRUPTION;
    if (!program->traits.makes_calls || program->traits.has_scratch_files) {
        sim_json_refuse(json, program__member(json, object, "detects_damage"),
                        "only files can be corrupted, so it needs \"calls\", "
                        "and cannot have \"scratch_files\"");
    }
}

/* A kit that declares `false` still offers upgrades to its users. */
static void take_upgrades(struct program *program, struct sim_json *json,
                          const struct sim_json_value *object)
{
    if (program__member(json, object, "upgrades") != NULL) {
        program->not_offered &= ~(uint32_t)SIM_FEATURE_UPGRADE;
    }
    if (program__is_true(json, object, "upgrades")) {
        program->type.features |= SIM_FEATURE_UPGRADE;
    }
}

static void take_timeouts(struct program *program, struct sim_json *json,
                          const struct sim_json_value *object)
{
    const struct sim_json_value *list =
        program__member(json, object, "election_timeout_us");
    int64_t least = 0;
    int64_t most = 0;
    if (list == NULL) {
        return;
    }
    if (list->kind != SIM_JSON_LIST || list->n_values != 2 ||
        !sim_json_integer(sim_json_first(json, list), &least) ||
        !sim_json_integer(sim_json_next(json, sim_json_first(json, list)),
                          &most) ||
        least < 1000 || most < least || most > MAX_TIMEOUT_US) {
        sim_json_unfit(json, list, "a range of timeouts",
                       "write [shortest, longest] in whole microseconds, from "
                       "a millisecond to an hour");
    }
    program->limits.timeouts_us = (uint64_t)(least + most);
    program->traits.timeouts_us = program->limits.timeouts_us;
    program->type.promises &= ~(uint32_t)SIM_PROMISES_TIMEOUTS;
}

static void take_name(struct program *program, struct sim_json *json,
                      const struct sim_json_value *object)
{
    const struct sim_json_value *name = program__member(json, object, "name");
    char problem[SIM_NODE_TYPE_PROBLEM_SIZE];
    if (name == NULL) {
        return;
    }
    struct sim_node_type named = program->type;
    named.name = sim_json_string(name);
    if (sim_node_type_check(&named, problem)) {
        snprintf(program->name, sizeof program->name, "%s", named.name);
    } else {
        sim_json_refuse(json, name, "%s", problem);
    }
}

static void take_substituted(struct program *program, struct sim_json *json,
                             const struct sim_json_value *object)
{
    PROGRAM_FOR_EACH(item, json, object, "substituted")
    {
        const char *text = sim_json_string(item);
        if (text != NULL && text[0] != '\0') {
            strvec_add(&program->substituted, "%s", text);
        } else {
            sim_json_unfit(json, item, "a library",
                           "write its name and versions as a string");
        }
    }
}

static void take_binary(struct program *program, struct sim_json *json,
                        const struct sim_json_value *object)
{
    const struct sim_json_value *item = program__member(json, object, "binary");
    const char *text = item != NULL ? sim_json_string(item) : NULL;
    if (text != NULL && text[0] != '\0') {
        program->binary = sim_strdup(text);
        terminal_make_plain(program->binary, TERMINAL_ONE_LINE);
    } else if (item != NULL) {
        sim_json_unfit(json, item, "the name of a build",
                       "write a string, such as a hash");
    }
}

static void take_object(struct program *program, struct sim_json *json,
                        const struct sim_json_value *object)
{
    struct sim_node_type *type = &program->type;
    program__refuse_unknown(json, object, program_declaration_keys);
    program->declares = true;
    program->stays_alive = program__is_true(json, object, "stays_alive");
    program->watches = program__is_true(json, object, "watches");
    program->watches_ends = program__is_true(json, object, "watches_ends");
    program->prints_stack = program__is_true(json, object, "prints_stack");
    program->debugs = program__is_true(json, object, "debugs");
    program->limits = (struct program_limits){
        .min_nodes = program__number_or(json, object, "min_nodes", 0),
        .max_nodes = program__number_or(json, object, "max_nodes", 0),
        .max_commands = program__number_or(json, object, "max_commands", 0),
        .max_value_bytes =
            program__number_or(json, object, "max_value_bytes", 0),
        .usual_commands = program__number_or(json, object, "usual_commands", 0),
        .usual_value_bytes =
            program__number_or(json, object, "usual_value_bytes", 0),
        .max_command_bytes =
            program__number_or(json, object, "max_command_bytes", 0)};
    const struct sim_json_value *command_bytes =
        program__member(json, object, "max_command_bytes");
    if (command_bytes != NULL &&
        program->limits.max_command_bytes < PROGRAM_MIN_COMMAND_BYTES) {
        sim_json_refuse(json, command_bytes, "at least %u",
                        PROGRAM_MIN_COMMAND_BYTES);
    }
    if (program->limits.min_nodes > MAX_MIN_NODES) {
        sim_json_refuse(json, program__member(json, object, "min_nodes"),
                        "at most %u", MAX_MIN_NODES);
    }
    if (program->limits.max_nodes > 0 &&
        program->limits.max_nodes < program->limits.min_nodes) {
        sim_json_refuse(json, program__member(json, object, "max_nodes"),
                        "it is below \"min_nodes\"");
    }
    type->features = read_flags(json, object, "features", features);
    program->traits.lacks_learners =
        program__member(json, object, "learners") != NULL &&
        !program__boolean(json, object, "learners");
    if (program__member(json, object, "offers") != NULL) {
        program->not_offered = ~read_flags(json, object, "offers", features);
    }
    program->traits.hides_messages =
        program__is_true(json, object, "opaque_messages");
    type->assumes = read_flags(json, object, "assumes", assumptions);
    type->promises = read_flags(json, object, "promises", promises);
    if ((type->features & SIM_FEATURE_MEMBERS) != 0 ||
        (type->assumes & SIM_ASSUMES_FIRST_ENTRY) != 0) {
        type->bootstrap = program__write_members;
    }
    take_storage(program, json, object);
    take_service(program, json, object);
    take_calls(program, json, object);
    take_claims(program, json, object);
    take_shown(program, json, object);
    if (program->traits.claims_lead && !program->traits.hides_role) {
        sim_json_refuse(json, program__member(json, object, "claims"),
                        "this is for a black box, which has \"shows\": []");
    }
    program->shows_variables =
        program__is_true(json, object, "shows_variables");
    if (program->shows_variables &&
        (program->traits.storage == SIM_STORAGE_LENT ||
         (type->shows & SIM_SHOWS_COMMIT_INDEX) == 0)) {
        sim_json_refuse(json, program__member(json, object, "shows_variables"),
                        "it needs a \"storage\", and \"commit\" in \"shows\"");
    }
    take_upgrades(program, json, object);
    take_damage(program, json, object);
    take_timeouts(program, json, object);
    take_name(program, json, object);
    take_substituted(program, json, object);
    program__take_guesses(program, json, object);
    program->n_declared_guesses = program->guesses.count;
    take_binary(program, json, object);
    lines_take(&program->lines, json, object);
}

bool program__take_declaration(struct program *program, const char *line)
{
    struct sim_scenario_problems problems;
    struct sim_json json;
    bool is_json = sim_json_open_foreign(&json, line, strlen(line));
    const struct sim_json_value *top = is_json ? sim_json_top(&json) : NULL;
    const struct sim_json_value *object =
        is_json ? program__member(&json, top, "declare") : NULL;
    bool good = !is_json || !program__print_error(program, &json);
    if (object != NULL && object->kind != SIM_JSON_OBJECT) {
        sim_json_unfit(&json, object, "a declaration",
                       "write an object in { }");
    } else if (object != NULL) {
        take_object(program, &json, object);
    }
    if (is_json && program__member(&json, top, "commit") != NULL &&
        !program->traits.hides_commits) {
        program->type.shows |= SIM_SHOWS_COMMIT_INDEX;
    }
    sim_json_close(&json, &problems);
    for (size_t i = 0; is_json && i < problems.count; i++) {
        fprintf(stderr, "raftsim: --node '%s': %s: %s\n", program->node_option,
                problems.items[i].pointer, problems.items[i].message);
        good = false;
    }
    sim_scenario_problems_free(&problems);
    return good;
}
