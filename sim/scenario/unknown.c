/* Words the error for an unknown key. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/scenario/reader.h"
#include "sim/scenario/spellings.h"

/* A list of allowed keys longer than this is no help. */
#define SHORT_LIST 12u

#define RESTART_OR_HEAL                                                        \
    "it could mean \"restart\", which starts crashed nodes, or \"heal\": "     \
    "\"network\", which ends partitions"

/* Keys that people guess, and that no other name or place would correct. */
static const struct {
    const char *name;
    const char *where; /* The row is for objects that allow this key. */
    const char *advice;
} guesses[] = {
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
};

/* Returns the advice for a key of scenarios that is often guessed, or NULL. */
static char *advise_on_guess(const char *name, const struct sim_keys *keys)
{
    for (size_t i = 0; i < SCENARIO_COUNT(guesses); i++) {
        if (strcmp(name, guesses[i].name) == 0 &&
            sim_keys_have(keys, guesses[i].where)) {
            return sim_strdup(guesses[i].advice);
        }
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
    if (advice == NULL && nearest != NULL) {
        advice = sim_format("it resembles \"%s\", which would be refused too: "
                            "%s",
                            nearest, obstacle);
    }
    free(obstacle);
    return advice;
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
    return keys->count <= SHORT_LIST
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
