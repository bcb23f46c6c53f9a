/* Finishes a shrunk scenario: describes its script in English, adds its seed
 * and the Raft that it was shrunk with, and sorts keys. A script has steps
 * (timed faults and requests) and rules (the delay or loss of messages). */
#include "tools/command/triage/shrink/shrink.h"

#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/node/traits.h"
#include "sim/scenario/action_table.h"
#include "tools/command/host/guard/leaks.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/machine.h"
#include "tools/command/triage/shrink/script.h"
#include "tools/command/triage/shrink/tree.h"

/* Appends "node 2", "nodes 1 and 3", or a word as it is written: "all". */
/* NOLINTNEXTLINE(misc-no-recursion): groups are lists of lists. */
static void add_nodes(struct sim_text *out, const cJSON *nodes)
{
    if (cJSON_IsString(nodes)) {
        sim_text_put(out, nodes->valuestring);
    } else if (cJSON_IsNumber(nodes)) {
        sim_text_add(out, "node %.0f", nodes->valuedouble);
    } else if (cJSON_IsArray(nodes)) {
        bool are_numbers = cJSON_GetArraySize(nodes) > 1;
        JSON_FOR_EACH (each, nodes) {
            are_numbers = are_numbers && cJSON_IsNumber(each);
        }
        sim_text_put(out, are_numbers ? "nodes " : "");
        JSON_FOR_EACH (each, nodes) {
            if (each != nodes->child) {
                sim_text_put(out, each->next == NULL ? " and " : ", ");
            }
            if (are_numbers) {
                sim_text_add(out, "%.0f", each->valuedouble);
            } else {
                add_nodes(out, each);
            }
        }
    }
}

static bool are_several(const cJSON *nodes)
{
    if (cJSON_IsArray(nodes) && cJSON_GetArraySize(nodes) == 1) {
        nodes = nodes->child;
    }
    return cJSON_IsString(nodes) ? sim_selector_is_plural(nodes->valuestring)
                                 : cJSON_IsArray(nodes);
}

/* Appends the words, with one form of each "[singular|plural]" in them. */
static void add_inflected(struct sim_text *out, const char *words,
                          bool is_plural)
{
    for (const char *open = strchr(words, '['); open != NULL;
         open = strchr(words, '[')) {
        const char *form = (is_plural ? strchr(open, '|') : open) + 1;
        sim_text_add(out, "%.*s%.*s", (int)(open - words), words,
                     (int)strcspn(form, "|]"), form);
        words = strchr(open, ']') + 1;
    }
    sim_text_put(out, words);
}

static void add_client_request(struct sim_text *out, const cJSON *what,
                               const char *verb)
{
    const char *way = cJSON_GetStringValue(get(what, "as"));
    if (way != NULL && strcmp(way, "set") != 0) {
        verb = strcmp(way, "append") == 0 ? " appends to " : " deletes ";
    }
    if (get(what, "client") != NULL) {
        sim_text_add(out, "client %.0f", get(what, "client")->valuedouble);
    } else {
        sim_text_put(out, "a client");
    }
    const char *key = cJSON_GetStringValue(get(what, "key"));
    sim_text_add(out, "%s%s", verb, key != NULL ? key : "all keys");
    if (get(what, "value") != NULL) {
        sim_text_add(out, " = %s", cJSON_GetStringValue(get(what, "value")));
    }
    sim_text_put(out, " at ");
}

static void add_action_targets(struct sim_text *out, enum sim_operands operands,
                               const cJSON *value)
{
    switch (operands) {
    case SIM_OPERANDS_NODES:
        add_nodes(out, value);
        break;
    case SIM_OPERANDS_SETTINGS:
        add_nodes(out, get(value, "nodes"));
        break;
    case SIM_OPERANDS_SERVER:
        add_nodes(out, get(value, "to"));
        break;
    case SIM_OPERANDS_ENDS:
        sim_text_put(out, "from ");
        add_nodes(out, get(value, "from"));
        sim_text_put(out, " to ");
        add_nodes(out, get(value, "to"));
        sim_text_put(out,
                     cJSON_IsTrue(get(value, "both_ways")) ? " and back" : "");
        break;
    case SIM_OPERANDS_REPLACEMENT:
        add_nodes(out, get(value, "node"));
        sim_text_put(out, " by ");
        add_nodes(out, get(value, "by"));
        break;
    case SIM_OPERANDS_GROUPS:
    case SIM_OPERANDS_PAIRS:
    case SIM_OPERANDS_NONE:
        break;
    }
}

/* Returns the words for a disk's trouble other than slowness, or NULL. */
static const char *disk_fault_text(const cJSON *disk)
{
    if (cJSON_IsTrue(get(disk, "full"))) {
        return " [is|are] full";
    }
    if (cJSON_IsTrue(get(disk, "hangs"))) {
        return " hang[s|]";
    }
    return get(disk, "fsync_errors") != NULL ? " fail[s|]" : NULL;
}

/* Returns the words for a change to the time of day alone, or NULL. */
static const char *time_jump_text(const cJSON *clock)
{
    const char *jump = cJSON_GetStringValue(get(clock, "jump"));
    if (jump == NULL || get(clock, "rate") != NULL) {
        return NULL;
    }
    if (*jump == '-') {
        return " [is|are] set to an earlier time of day";
    }
    return cJSON_IsTrue(get(clock, "only_time_of_day"))
               ? " [is|are] set to a later time of day"
               : NULL;
}

static void add_script_step(struct sim_text *out, const cJSON *step)
{
    const struct sim_action_type *type = script_action(step);
    const cJSON *value = get(step, type->key.name);
    const char *trouble = type->effect == SIM_EFFECT_CLOCK
                              ? time_jump_text(value)
                              : disk_fault_text(get(step, "disk"));
    bool is_plural = are_several(
        type->operands == SIM_OPERANDS_SETTINGS ? get(value, "nodes") : value);
    if (type->effect == SIM_EFFECT_CLIENT) {
        add_client_request(out, value, type->phrase.before);
    } else {
        add_inflected(out, type->phrase.before, is_plural);
    }
    add_action_targets(out, type->operands, value);
    add_inflected(out, trouble != NULL ? trouble : type->phrase.after,
                  is_plural);
}

/* Appends "from node 1", or nothing if the rule is for any node. */
static void add_endpoint(struct sim_text *out, const char *word,
                         const cJSON *nodes)
{
    if (nodes != NULL && !cJSON_IsString(nodes)) {
        sim_text_put(out, word);
        add_nodes(out, nodes);
    }
}

static void add_message_rule(struct sim_text *out, const cJSON *rule)
{
    const char *kind = cJSON_GetStringValue(get(rule, "kind"));
    const cJSON *number = get(rule, "number");
    sim_text_put(out, number != NULL ? "the " : "each ");
    sim_text_put(out, kind != NULL ? kind : "message");
    if (number != NULL && cJSON_IsArray(number)) {
        sim_text_add(out, "s number %.0f to %.0f", number->child->valuedouble,
                     number->child->next->valuedouble);
    } else if (number != NULL) {
        sim_text_add(out, " number %.0f", number->valuedouble);
    }
    add_endpoint(out, " from ", get(rule, "from"));
    add_endpoint(out, " to ", get(rule, "to"));
    const char *arrival =
        get(rule, "again") != NULL ? " arrive[s|] twice" : " arrive[s|] late";
    add_inflected(out,
                  cJSON_IsTrue(get(rule, "lost")) ? " [is|are] lost" : arrival,
                  cJSON_IsArray(number));
}

/* A description names at most this many steps and rules. Those in a row that
 * read alike count as one. */
#define MAX_DESCRIBED_ITEMS 12

/* Appends `item`, and how many in a row read alike. Returns the next other. */
static const cJSON *add_repeated(struct sim_text *out, const cJSON *item,
                                 void (*add)(struct sim_text *, const cJSON *))
{
    size_t start = out->size;
    unsigned times = 1;
    add(out, item);
    for (item = item->next; item != NULL; item = item->next, times++) {
        struct sim_text next = {0};
        add(&next, item);
        bool is_same = strcmp(next.bytes, out->bytes + start) == 0;
        free(next.bytes);
        if (!is_same) {
            break;
        }
    }
    if (times > 1) {
        sim_text_add(out, " (%u times)", times);
    }
    return item;
}

static void add_script(struct sim_text *out, const cJSON *scenario)
{
    const cJSON *lists[] = {get(get(scenario, "network"), "messages"),
                            get(scenario, "faults")};
    int n_described = 0;
    for (size_t i = 0; i < 2; i++) {
        const cJSON *item = cJSON_GetArrayItem(lists[i], 0);
        while (item != NULL) {
            if (n_described == MAX_DESCRIBED_ITEMS) {
                sim_text_put(out, "; and so on.");
                return;
            }
            sim_text_put(out, n_described++ == 0 ? " " : "; ");
            item = add_repeated(out, item,
                                i == 0 ? add_message_rule : add_script_step);
        }
    }
    sim_text_put(out, n_described == 0 ? " no fault is needed." : ".");
}

static char *new_description(const struct shrink *shrink, const char *file,
                             unsigned long long seed)
{
    const struct repro *result = &shrink->result;
    struct sim_text out = {0};
    /* Users commit the result, so it has no path of their machine. */
    const char *name = file[0] == '/' ? strrchr(file, '/') + 1 : file;
    sim_text_add(&out, "%s %s, seed %llu:",
                 shrink->is_smaller ? "Shrunk from" : "Not shrunk. From", name,
                 seed);
    bool lists_steps =
        result->form != SHRINK_RANDOM && !has_clients(result->scenario);
    if (lists_steps) {
        add_script(&out, result->scenario);
    }
    if (result->form != SHRINK_ANY_SEED) {
        sim_text_add(&out,
                     " %s randomness is left; seed %" PRIu64 " reproduces it.",
                     lists_steps ? "Some" : "some", result->run.seed);
    } else if (shrink->needs_timing) {
        sim_text_put(&out, " It may depend on the nodes' random numbers.");
    }
    const struct failure *wanted = &shrink->oracle.wanted;
    const char *death = leaks_is_site(wanted->site)
                            ? "a leak, with ASAN_OPTIONS=detect_leaks=1"
                            : wanted->kind;
    sim_text_add(&out, " The %s after %s: %s",
                 result->run.stalls ? "stall begins" : "failure,",
                 sim_count(result->run.steps, "step").text,
                 wanted->type == FAILURE_DIED ? death : result->run.message);
    return out.bytes;
}

static const char *const key_order[] = {
    "description", "shrunk_with", "machine_version", "needs_timing",
    "seed",        "nodes",       "members",         "duration",
    "raft",        "snapshots",   "network",         "disk",
    "host",        "clocks",      "workload",        "initial",
    "faults",      "nemeses",     "expect"};

static void sort_keys(cJSON *scenario)
{
    for (size_t i = 0; i < sizeof key_order / sizeof *key_order; i++) {
        cJSON *item =
            cJSON_DetachItemFromObjectCaseSensitive(scenario, key_order[i]);
        if (item != NULL) {
            cJSON_AddItemToObject(scenario, key_order[i], item);
        }
    }
}

/* Removes placeholders, the disabled nemeses (random faults). One that moves up
 * gets "draws_as", so that its random stream and the run stay the same. */
static void drop_placeholders(cJSON *scenario)
{
    cJSON *nemeses = get(scenario, "nemeses");
    int n_kept = 0;
    for (int was = 0; n_kept < cJSON_GetArraySize(nemeses); was++) {
        cJSON *nemesis = cJSON_GetArrayItem(nemeses, n_kept);
        const cJSON *given = get(nemesis, "draws_as");
        int draws_as = given != NULL ? given->valueint : was;
        if (is_placeholder(nemesis)) {
            cJSON_DeleteItemFromArray(nemeses, n_kept);
        } else if (draws_as == n_kept++) {
            drop(nemesis, "draws_as");
        } else {
            put(nemesis, "draws_as", cJSON_CreateNumber(draws_as));
        }
    }
    if (n_kept == 0) {
        drop(scenario, "nemeses");
    }
}

/* The scenario has run on today's machine, whichever label it came with. */
static void put_version(cJSON *scenario, const struct sim_node_type *type)
{
    drop(scenario, "machine_version");
    if (machine_is_labelled(type)) {
        cJSON_AddNumberToObject(scenario, "machine_version", MACHINE_VERSION);
    }
}

void shrink_describe(struct shrink *shrink, const char *file,
                     unsigned long long seed, const char *node)
{
    const struct repro *result = &shrink->result;
    char *text = new_description(shrink, file, seed);
    put(result->scenario, "description", cJSON_CreateString(text));
    put_version(result->scenario, shrink->oracle.node_type);
    drop(result->scenario, "shrunk_with");
    if (!node_is_builtin(node)) {
        cJSON_AddStringToObject(result->scenario, "shrunk_with", node);
    }
    drop(result->scenario, "seed");
    if (result->form != SHRINK_ANY_SEED) {
        cJSON_AddStringToObject(result->scenario, "seed",
                                sim_phrase("%" PRIu64, result->run.seed).text);
    }
    if (cJSON_GetArraySize(get(result->scenario, "faults")) == 0) {
        drop(result->scenario, "faults");
    }
    drop_placeholders(result->scenario);
    if (shrink->needs_timing) {
        put(result->scenario, "needs_timing",
            oracle_timing(&shrink->oracle, result->scenario, &result->run));
    }
    sort_keys(result->scenario);
    free(text);
}
