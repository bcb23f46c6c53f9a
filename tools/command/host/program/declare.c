/* Reads the declaration of a program: the features, limits and storage that its
 * first JSON output lists. take_X() checks keys and stores them in struct
 * program. */
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/problems.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/node/node_type.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"

#define MAX_ELECTION_US INT64_C(3600000000) /* Longest election timeout. */
#define MAX_MIN_NODES 9u                    /* The largest valid "min_nodes". */

/* A word in a declared list, and the bit that it stands for. */
struct flag {
    const char *name; /* NULL ends a list. */
    uint32_t bit;
};

#define MAX_FLAGS 12u /* The most words in a table of flags. */

/* This word of "features" stands for SIM_PERMITS_REQUESTS_AT_ANY_NODE. */
#define AT_ANY_NODE (UINT32_C(1) << 31)

/* Each table has the words that the key of a like name may list. */
static const struct flag features[] = {
    {"pre_vote", SIM_FEATURE_PRE_VOTE},
    {"check_quorum", SIM_FEATURE_CHECK_QUORUM},
    {"snapshots", SIM_FEATURE_SNAPSHOTS},
    {"members", SIM_FEATURE_MEMBERS},
    {"joint", SIM_FEATURE_JOINT},
    {"transfer", SIM_FEATURE_TRANSFER},
    {"reads", SIM_FEATURE_READS},
    {"leases", SIM_FEATURE_LEASES},
    {"requests_at_any_node", AT_ANY_NODE},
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
    {"commits_on_half", SIM_ASSUMES_COMMITS_ON_HALF},
    {"drops_requests", SIM_ASSUMES_DROPS_REQUESTS},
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

static const struct flag showable[] = {
    {"role", SHOWS_ROLE},
    {"vote", SHOWS_VOTE},
    {"log", SHOWS_LOG},
    {"commit", SHOWS_COMMIT},
    {NULL, 0},
};

/* A declaration while it is read. */
struct declaration {
    struct program *program;
    struct sim_json *json;
    const struct sim_json_value *object;
};

static const struct sim_json_value *member(const struct declaration *in,
                                           const char *name)
{
    return fields_get(in->json, in->object, name);
}

static bool is_true(const struct declaration *in, const char *name)
{
    return fields_is_true(in->json, in->object, name);
}

static uint64_t number_or_0(const struct declaration *in, const char *name)
{
    return fields_number_or(in->json, in->object, name, 0);
}

static void refuse_key(const struct declaration *in, const char *name,
                       const char *reason)
{
    sim_json_refuse(in->json, member(in, name), "%s", reason);
}

/* Returns the bits of the words in the declaration's list `name`. */
static uint32_t read_flags(const struct declaration *in, const char *name,
                           const struct flag *flags)
{
    const char *names[MAX_FLAGS];
    size_t n = 0;
    uint32_t sum = 0;
    for (; flags[n].name != NULL; n++) {
        names[n] = flags[n].name;
    }
    FIELDS_FOR_EACH (item, in->json, in->object, name) {
        sum |= flags[fields_choice(in->json, item, names, n)].bit;
    }
    return sum;
}

uint32_t program_declarable(const struct sim_node_type *type)
{
    uint32_t sum =
        SIM_FEATURE_FILES | SIM_FEATURE_INITIAL_LOGS | SIM_FEATURE_UPGRADE;
    for (const struct flag *flag = features; flag->name != NULL; flag++) {
        sum |= flag->bit;
    }
    return sum & ~program__of(type)->not_offered;
}

/* Sets the traits of a program that shows none of its Raft state. */
static void take_black_box(const struct declaration *in)
{
    struct program *program = in->program;
    struct sim_program *traits = &program->traits;
    uint32_t admin = traits->claims_lead ? PROGRAM_ADMIN_FEATURES : 0u;
    traits->hides_role = traits->hides_commits = traits->hides_messages = true;
    traits->takes_initial = false;
    program->type.classify = NULL;
    program->type.bootstrap = NULL;
    program->type.promises = 0;
    program->type.features |= traits->serves_writes ? 0u : SIM_FEATURE_READS;
    program->not_offered = ~(SIM_FEATURE_READS | SIM_FEATURE_FILES | admin);
    if (!traits->serves_reads &&
        (traits->serves_writes || traits->n_client_programs == 0)) {
        refuse_key(in, "shows",
                   "a black box is known by its answers alone, so it needs "
                   "\"service\": [\"write\", \"read\"]");
    } else if ((program->type.features & ~admin) != SIM_FEATURE_READS) {
        sim_json_refuse(
            in->json, member(in, "shows"),
            "a black box cannot have \"features\", because no check "
            "could see them%s",
            admin != 0 ? ", other than snapshots, transfer and members" : "");
    }
}

/* Reads "shows": the parts of its Raft state that its outputs have. */
static void take_shown(const struct declaration *in)
{
    struct program *program = in->program;
    struct sim_program *traits = &program->traits;
    uint32_t shows = read_flags(in, "shows", showable);
    bool shows_role = (shows & SHOWS_ROLE) != 0;
    bool has_members = (program->type.features & SIM_FEATURE_MEMBERS) != 0;
    program->type.shows =
        (shows_role ? SIM_SHOWS_ROLE : 0u) |
        ((shows & SHOWS_COMMIT) != 0 ? SIM_SHOWS_COMMIT_INDEX : 0u);
    traits->hides_vote = (shows & SHOWS_VOTE) == 0;
    traits->hides_log = (shows & SHOWS_LOG) == 0;
    if (shows == 0) {
        take_black_box(in);
        return;
    }
    /* A leader is then known by its messages, and the only voter sends none. */
    if (!shows_role && program->limits.min_nodes < 2) {
        program->limits.min_nodes = 2;
    }
    if (!shows_role && has_members) {
        refuse_key(in, "shows", "the feature \"members\" needs \"role\"");
    }
    if (!shows_role && traits->hides_messages) {
        refuse_key(
            in, "shows",
            "\"opaque_messages\" needs \"role\", or no leader could be seen");
    }
    if (!traits->hides_log) {
        return;
    }
    /* Without a log, there is nothing to check its messages against. */
    program->type.classify = program__classify_nothing;
    traits->takes_initial = false;
    if (traits->storage == SIM_STORAGE_LENT || shows & SHOWS_COMMIT ||
        !shows_role || has_members) {
        refuse_key(in, "shows",
                   "without \"log\", a program needs \"role\" and its own "
                   "\"storage\", and cannot have \"commit\" or \"members\"");
    }
}

/* Takes how much of its state the program reveals. */
static void take_visibility(const struct declaration *in)
{
    enum { LEADER = 1, TERM = 2 };
    static const struct flag claimable[] = {
        {"leader", LEADER}, {"term", TERM}, {NULL, 0}};
    struct program *program = in->program;
    uint32_t claims = read_flags(in, "claims", claimable);
    program->traits.claims_lead = claims != 0;
    program->traits.claims_term = (claims & TERM) != 0;
    program->traits.hides_messages = is_true(in, "opaque_messages");
    if (member(in, "shows") != NULL) {
        take_shown(in);
    }
    if (claims != 0 && !program->traits.hides_role) {
        refuse_key(in, "claims",
                   "this is for a black box, which has \"shows\": []");
    }
    program->shows_variables = is_true(in, "shows_variables");
    if (program->shows_variables &&
        (program->traits.storage == SIM_STORAGE_LENT ||
         (program->type.shows & SIM_SHOWS_COMMIT_INDEX) == 0)) {
        refuse_key(in, "shows_variables",
                   "it needs a \"storage\", and \"commit\" in \"shows\"");
    }
}

static void take_client_operations(const struct declaration *in)
{
    enum { WRITE = 1, READ = 2, APPEND = 4, DELETE = 8 };
    static const struct flag calls[] = {{"write", WRITE},
                                        {"read", READ},
                                        {"append", APPEND},
                                        {"delete", DELETE},
                                        {NULL, 0}};
    struct sim_program *traits = &in->program->traits;
    struct sim_node_type *type = &in->program->type;
    uint32_t served = read_flags(in, "service", calls);
    traits->serves_writes = (served & WRITE) != 0;
    traits->serves_reads = (served & READ) != 0;
    traits->serves_appends = (served & APPEND) != 0;
    traits->serves_deletes = (served & DELETE) != 0;
    if ((served & (APPEND | DELETE)) != 0 && !traits->serves_reads) {
        refuse_key(in, "service", "\"append\" and \"delete\" need \"read\"");
    }
    traits->has_stale_reads = is_true(in, "stale_reads");
    if (traits->has_stale_reads && !traits->serves_reads) {
        refuse_key(in, "stale_reads", "it needs \"read\" in \"service\"");
    }
    /* Its results leave at once, and would not wait for raftsim's storing. */
    if (served != 0 && traits->storage == SIM_STORAGE_LENT) {
        refuse_key(in, "service", "a service needs its own \"storage\"");
    }
    if (traits->serves_reads &&
        (!traits->serves_writes ||
         (type->features & (SIM_FEATURE_READS | SIM_FEATURE_LEASES)) != 0)) {
        refuse_key(in, "service",
                   "\"read\" needs \"write\", and takes the place of the "
                   "features \"reads\" and \"leases\"");
    }
    type->features |= traits->serves_reads ? SIM_FEATURE_READS : 0u;
}

static void take_client_programs(const struct declaration *in)
{
    struct sim_program *traits = &in->program->traits;
    FIELDS_FOR_EACH (item, in->json, in->object, "client_programs") {
        if (!traits->makes_calls ||
            traits->n_client_programs == PROGRAM_MAX_CLIENTS) {
            refuse_key(in, "client_programs", "at most 32, and with \"calls\"");
            return;
        }
        traits->hooks |= (uint32_t)sim_json_true(item)
                         << traits->n_client_programs++;
    }
    traits->reports_successes =
        fields_is_true(in->json, in->object, "client_successes");
}

static void take_storage_keys(const struct declaration *in)
{
    static const char *const names[] = {[SIM_STORAGE_LENT] = "raftsim",
                                        [SIM_STORAGE_IMMEDIATE] = "immediate",
                                        [SIM_STORAGE_SYNCED] = "synced",
                                        [SIM_STORAGE_FILES] = "files"};
    struct sim_program *traits = &in->program->traits;
    if (member(in, "storage") != NULL) {
        traits->storage = (enum sim_storage)fields_choice(
            in->json, member(in, "storage"), names,
            sizeof names / sizeof *names);
    }
    bool is_lent = traits->storage == SIM_STORAGE_LENT;
    traits->takes_initial = is_true(in, "takes_initial") || is_lent;
    traits->makes_calls = is_true(in, "calls");
    in->program->foresees = traits->makes_calls && is_true(in, "foresees");
    traits->has_scratch_files = is_true(in, "scratch_files");
    if (traits->makes_calls && is_lent) {
        refuse_key(in, "calls", "it needs a \"storage\", such as \"files\"");
    }
}

static void take_upgrades_and_corruption(const struct declaration *in)
{
    struct program *program = in->program;
    /* A kit that declares `false` still offers upgrades to its users. */
    if (member(in, "upgrades") != NULL) {
        program->not_offered &= ~(uint32_t)SIM_FEATURE_UPGRADE;
        program->type.features |=
            is_true(in, "upgrades") ? SIM_FEATURE_UPGRADE : 0u;
    }
    if (!is_true(in, "detects_damage")) {
        return;
    }
    program->type.features |= SIM_FEATURE_CORRUPTION;
    if (!program->traits.makes_calls || program->traits.has_scratch_files) {
        refuse_key(in, "detects_damage",
                   "only files can be corrupted, so it needs \"calls\", "
                   "and cannot have \"scratch_files\"");
    }
}

static void take_election_timeouts(const struct declaration *in)
{
    struct sim_json *json = in->json;
    const struct sim_json_value *list = member(in, "election_timeout_us");
    int64_t least = 0;
    int64_t most = 0;
    if (list == NULL) {
        return;
    }
    if (list->kind != SIM_JSON_LIST || list->n_values != 2 ||
        !sim_json_integer(sim_json_first(json, list), &least) ||
        !sim_json_integer(sim_json_next(json, sim_json_first(json, list)),
                          &most) ||
        least < 1000 || most < least || most > MAX_ELECTION_US) {
        sim_json_unfit(json, list, "a range of timeouts",
                       "write [shortest, longest] in whole microseconds, from "
                       "a millisecond to an hour");
    }
    in->program->traits.timeouts_us = (uint64_t)(least + most);
    in->program->type.promises &= ~(uint32_t)SIM_PROMISES_TIMEOUTS;
}

static void take_name(const struct declaration *in)
{
    struct sim_node_type named = in->program->type;
    char problem[SIM_NODE_TYPE_PROBLEM_SIZE];
    named.name = sim_json_string(member(in, "name"));
    if (sim_node_type_check(&named, problem)) {
        snprintf(in->program->name, sizeof in->program->name, "%s", named.name);
    } else {
        refuse_key(in, "name", problem);
    }
}

/* Reads "substituted" and "binary", which describe the program's build. */
static void take_build(const struct declaration *in)
{
    FIELDS_FOR_EACH (item, in->json, in->object, "substituted") {
        const char *text =
            fields_string(in->json, item, "a library",
                          "write its name and versions as a string");
        if (text != NULL) {
            strvec_add(&in->program->substituted, "%s", text);
        }
    }
    const char *binary =
        fields_string(in->json, member(in, "binary"), "the name of a build",
                      "write a string, such as a hash");
    if (binary != NULL) {
        in->program->declared.binary = sim_strdup(binary);
        terminal_make_plain(in->program->declared.binary, TERMINAL_ONE_LINE);
    }
}

static void take_size_limits(const struct declaration *in)
{
    const struct program_limits limits = {
        .min_nodes = number_or_0(in, "min_nodes"),
        .max_nodes = number_or_0(in, "max_nodes"),
        .max_commands = number_or_0(in, "max_commands"),
        .max_value_bytes = number_or_0(in, "max_value_bytes"),
        .usual_commands = number_or_0(in, "usual_commands"),
        .usual_value_bytes = number_or_0(in, "usual_value_bytes"),
        .max_command_bytes = number_or_0(in, "max_command_bytes")};
    in->program->limits = limits;
    if (member(in, "max_command_bytes") != NULL &&
        limits.max_command_bytes < PROGRAM_MIN_COMMAND_BYTES) {
        refuse_key(in, "max_command_bytes",
                   sim_phrase("at least %u", PROGRAM_MIN_COMMAND_BYTES).text);
    }
    if (limits.min_nodes > MAX_MIN_NODES) {
        refuse_key(in, "min_nodes",
                   sim_phrase("at most %u", MAX_MIN_NODES).text);
    }
    if (limits.max_nodes > 0 && limits.max_nodes < limits.min_nodes) {
        refuse_key(in, "max_nodes", "it is below \"min_nodes\"");
    }
}

static void take_all_keys(const struct declaration *in)
{
    struct program *program = in->program;
    struct sim_node_type *type = &program->type;
    fields_check_keys(in->json, in->object, program_declaration_keys);
    program->has_declaration = true;
    program->declared.stays_alive = is_true(in, "stays_alive");
    program->forks = is_true(in, "forks");
    program->declared.watches = is_true(in, "watches");
    program->declared.watches_ends = is_true(in, "watches_ends");
    program->marks_prints = is_true(in, "marks_prints");
    program->declared.watches_changes = is_true(in, "watches_changes");
    program->declared.prints_stack = is_true(in, "prints_stack");
    program->declared.debugs = is_true(in, "debugs");
    take_size_limits(in);
    type->features = read_flags(in, "features", features);
    if ((type->features & AT_ANY_NODE) != 0) {
        type->features &= ~AT_ANY_NODE;
        type->permits |= SIM_PERMITS_REQUESTS_AT_ANY_NODE;
    }
    program->traits.screens_requests = is_true(in, "screens_requests");
    program->traits.lacks_learners =
        member(in, "learners") != NULL && !is_true(in, "learners");
    if (member(in, "offers") != NULL) {
        program->not_offered = ~read_flags(in, "offers", features);
    }
    type->assumes = read_flags(in, "assumes", assumptions);
    type->promises = read_flags(in, "promises", promises);
    if ((type->features & SIM_FEATURE_MEMBERS) != 0 ||
        (type->assumes & SIM_ASSUMES_FIRST_ENTRY) != 0) {
        type->bootstrap = program__write_members;
    }
    take_storage_keys(in);
    take_client_operations(in);
    take_client_programs(in);
    take_visibility(in);
    take_upgrades_and_corruption(in);
    take_election_timeouts(in);
    if (member(in, "name") != NULL) {
        take_name(in);
    }
    take_build(in);
    program__take_guesses(program, in->json, in->object);
    program->n_declared_guesses = program->guesses.count;
    lines_take(&program->lines, in->json, in->object);
}

bool program__take_declaration(struct program *program, const char *line)
{
    struct sim_scenario_problems problems;
    struct sim_json json;
    bool is_json = sim_json_open_foreign(&json, line, strlen(line));
    const struct sim_json_value *top = is_json ? sim_json_top(&json) : NULL;
    const struct sim_json_value *object =
        is_json ? fields_get(&json, top, "declare") : NULL;
    const char *error = is_json ? program__error_of(&json) : NULL;
    bool good = error == NULL;
    if (error != NULL) {
        program_print_problem(&program->type, error);
    }
    if (object != NULL && object->kind != SIM_JSON_OBJECT) {
        sim_json_unfit(&json, object, "a declaration",
                       "write an object in { }");
    } else if (object != NULL) {
        take_all_keys(&(struct declaration){program, &json, object});
    }
    if (is_json && fields_get(&json, top, "commit") != NULL &&
        !program->traits.hides_commits) {
        program->type.shows |= SIM_SHOWS_COMMIT_INDEX;
    }
    sim_json_close(&json, &problems);
    for (size_t i = 0; is_json && i < problems.count; i++) {
        complain("--node '%s': %s: %s", program->node_option,
                 problems.items[i].pointer, problems.items[i].message);
        good = false;
    }
    sim_scenario_problems_free(&problems);
    return good;
}
