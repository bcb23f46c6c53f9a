/* Words the error for an unknown key. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/reader.h"
#include "sim/scenario/spellings.h"

/* For a file that is not a scenario, a longer list is left to its help page. */
#define SHORT_LIST 12u

#define RESTART_OR_HEAL                                                        \
    "it could mean \"restart\", which starts crashed nodes, or \"heal\": "     \
    "\"network\", which ends partitions"

struct guess {
    const char *name;
    const char *where; /* The row is for objects that allow this key. */
    const char *advice;
};

/* Keys that people guess, and that no other name or place would correct. */
static const struct guess guesses[] = {
    {"recover", "heal", RESTART_OR_HEAL},
    {"restore", "heal", RESTART_OR_HEAL},
    {"timeout", "faults",
     "it could mean the run's \"duration\", \"election_timeout\" in \"raft\", "
     "or the clients' \"timeout\" in \"workload\""},
    {"until", "at",
     "a fault ends after the time in \"for\", and \"until\" can replace that "
     "only beside an earlier, constant \"at\""},
    {"reorder", "fifo",
     "messages overtake each other if \"delay\" is a range and \"fifo\" is "
     "false"},
    {"jitter", "drop", "write \"delay\" as a range, such as \"1ms..20ms\""},
    {0},
};

#define REPEATS                                                                \
    "a fault that repeats belongs in the list \"nemeses\", where \"from\" "    \
    "takes the place of \"at\""
#define IN_ACTION                                                              \
    "the nodes belong in the value of the action, such as \"crash\": 2 or "    \
    "\"cut\": {\"from\": 1, \"to\": 2}"
#define AS_KEY                                                                 \
    "write the action as a key, such as \"crash\": 2 or \"delay\": \"50ms\""
#define ONLY_NEMESES                                                           \
    "only a fault in the list \"nemeses\" can be left to chance: with a "      \
    "range "                                                                   \
    "in \"every\", with \"odds\" for each event, or with \"chance\" for each " \
    "seed"

/* Advice for these is given if no other name or place is accepted. */
static const struct guess fallbacks[] = {
    {"every", "at", REPEATS},
    {"interval", "at", REPEATS},
    {"at", "odds", "a nemesis repeats, and begins at the time in \"from\""},
    {"node", "crash", IN_ACTION},
    {"nodes", "crash", IN_ACTION},
    {"target", "crash", IN_ACTION},
    {"type", "crash", AS_KEY},
    {"action", "crash", AS_KEY},
    {"kind", "crash", AS_KEY},
    {"chance", "at", ONLY_NEMESES},
    {"probability", "at", ONLY_NEMESES},
    {"delay", "crash",
     "it could mean a later start, the length in \"for\", or slow messages, "
     "which need a fault of their own"},
    {0},
};

/* Returns the table's advice, to be freed, or NULL. */
static char *look_up(const struct guess *table, const char *name,
                     const struct sim_keys *keys)
{
    for (; table->name != NULL; table++) {
        if (strcmp(name, table->name) == 0 &&
            sim_keys_have(keys, table->where)) {
            return sim_strdup(table->advice);
        }
    }
    return NULL;
}

/* Returns the advice for a key of scenarios that is often guessed, or NULL. */
static char *advise_on_guess(const char *name, const struct sim_keys *keys)
{
    char *advice = look_up(guesses, name, keys);
    if (advice != NULL) {
        return advice;
    }

    /* It would have been rewritten if its key were free. */
    const struct sim_synonym *synonym = sim_synonym_find(name, keys);
    if (synonym == NULL) {
        return NULL;
    }
    return sim_format("it is another spelling of \"%s%s%s\", and cannot stand "
                      "beside that",
                      synonym->section != NULL ? synonym->section : "",
                      synonym->section != NULL ? "." : "", synonym->meant);
}

/* Returns advice about another name or place for the key, or NULL. */
static char *suggest_edit(struct scenario_reader *reader,
                          const struct sim_json_value *member,
                          const struct sim_keys *keys)
{
    const char *nearest =
        sim_json_nearest(member->name, keys->names, keys->count);
    if (nearest == NULL) {
        nearest = sim_json_nearest(member->name, &sim_key_comment.name, 1);
    }
    char *obstacle =
        nearest != NULL ? scenario__try_name(reader, member, nearest) : NULL;
    if (nearest != NULL && obstacle == NULL) {
        return sim_format("did you mean \"%s\"?", nearest);
    }

    char *advice = scenario__placement_hint(reader, member, keys);
    if (advice == NULL && reader->format == NULL) {
        advice = look_up(fallbacks, member->name, keys);
    }
    if (advice == NULL && nearest != NULL) {
        advice = sim_format("it resembles \"%s\", which would be refused too: "
                            "%s",
                            nearest, obstacle);
    }
    free(obstacle);
    return advice;
}

/* Returns the advice that lists what a fault can have beside its action. */
static char *list_beside_action(const struct scenario_reader *reader,
                                const struct sim_json_value *fault,
                                const struct sim_keys *keys)
{
    struct sim_keys of_actions;
    struct sim_keys of_own = {0};
    sim_keys_below(&sim_key_actions, &of_actions);
    for (size_t i = 0; i < SIM_ACTION_KIND_COUNT; i++) {
        if (scenario__has(reader, fault, sim_action_types[i].key.name)) {
            sim_keys_list(sim_action_types[i].key.with, &of_own);
        }
    }

    const char *names[SIM_MAX_KEYS];
    size_t count = 0;
    for (size_t i = 0; i < keys->count; i++) {
        if (!sim_keys_have(&of_actions, keys->names[i]) ||
            sim_keys_have(&of_own, keys->names[i])) {
            names[count++] = keys->names[i];
        }
    }
    return sim_format("possible here: one action, and %s",
                      scenario__join(names, count).text);
}

static char *advise(struct scenario_reader *reader,
                    const struct sim_json_value *member,
                    const struct sim_keys *keys)
{
    char *advice =
        reader->format == NULL ? advise_on_guess(member->name, keys) : NULL;
    if (advice == NULL && scenario__may_try(reader)) {
        advice = suggest_edit(reader, member, keys);
    }
    if (advice != NULL) {
        return advice;
    }
    if (sim_keys_have_row(keys, &sim_action_types[SIM_ACTION_CRASH].key)) {
        return list_beside_action(reader, &reader->json.values[member->parent],
                                  keys);
    }
    return reader->format == NULL || keys->count <= SHORT_LIST
               ? sim_format("possible here: %s",
                            scenario__join(keys->names, keys->count).text)
               : sim_format("'raftsim help %s' lists the possible keys",
                            scenario__format(reader)->topic);
}

/* Returns the key as written, with quotes and escapes, but bounded. */
static struct sim_phrase quote_key(const struct sim_json *json,
                                   const struct sim_json_value *member)
{
    struct sim_json_value key = {
        .kind = SIM_JSON_STRING, .begin = member->key, .end = member->key + 1};
    while (json->text[key.end] != '"') {
        key.end += json->text[key.end] == '\\' ? 2u : 1u;
    }
    key.end++;
    return sim_json_found(json, &key);
}

void scenario__refuse_unknown(struct scenario_reader *reader,
                              const struct sim_json_value *member,
                              const struct sim_keys *keys)
{
    const struct sim_phrase key = quote_key(&reader->json, member);
    if (reader->gives_no_advice) {
        sim_json_refuse_key(&reader->json, member, "unknown key %s", key.text);
        return;
    }
    char *advice = advise(reader, member, keys);
    sim_json_refuse_key(&reader->json, member, "unknown key %s; %s", key.text,
                        advice);
    free(advice);
}
