/* What programs print: numbers, words, messages. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/problems.h"
#include "sim/scenario/scenario.h"
#include "tools/load/program_internal.h"

static const struct sim_json_value *
required(struct sim_json *json, const struct sim_json_value *object,
         const char *name)
{
    const struct sim_json_value *value = sim_json_member(json, object, name);
    if (value == NULL) {
        sim_json_refuse(json, object, "\"%s\" is missing", name);
    }
    return value;
}

uint64_t program__number(struct sim_json *json,
                         const struct sim_json_value *object, const char *name)
{
    const struct sim_json_value *value = required(json, object, name);
    int64_t number = 0;
    if (value != NULL && (!sim_json_integer(value, &number) || number < 0)) {
        sim_json_unfit(json, value, "a number", "write a whole one from 0 on");
        return 0;
    }
    return (uint64_t)number;
}

static bool boolean(struct sim_json *json, const struct sim_json_value *object,
                    const char *name)
{
    const struct sim_json_value *value = required(json, object, name);
    if (value != NULL && value->kind != SIM_JSON_BOOLEAN) {
        sim_json_unfit(json, value, "a boolean", "write true or false");
        return false;
    }
    return value != NULL && sim_json_true(value);
}

size_t program__word(struct sim_json *json, const struct sim_json_value *object,
                     const char *name, const char *const *words, size_t n)
{
    const struct sim_json_value *value = required(json, object, name);
    const char *word = value == NULL ? NULL : sim_json_string(value);
    for (size_t i = 0; word != NULL && i < n; i++) {
        if (strcmp(word, words[i]) == 0) {
            return i;
        }
    }
    if (value != NULL) {
        const char *near =
            word == NULL ? NULL : sim_json_nearest(word, words, n);
        char hint[64];
        snprintf(hint, sizeof hint, "write \"%s\"%s",
                 near != NULL ? near : words[0],
                 near != NULL ? "" : " or another word of the protocol");
        sim_json_unfit(json, value, "known here", hint);
    }
    return 0;
}

const struct sim_json_value *program__list(struct sim_json *json,
                                           const struct sim_json_value *object,
                                           const char *name)
{
    const struct sim_json_value *value = sim_json_member(json, object, name);
    if (value != NULL && value->kind != SIM_JSON_LIST) {
        sim_json_unfit(json, value, "a list", "write one in [ ]");
        return NULL;
    }
    return value;
}

/* --- messages ------------------------------------------------------------- */

static const enum sim_message_kind kinds[] = {
    SIM_MESSAGE_OTHER,
    SIM_MESSAGE_PRE_VOTE_REQUEST,
    SIM_MESSAGE_PRE_VOTE_RESPONSE,
    SIM_MESSAGE_VOTE_REQUEST,
    SIM_MESSAGE_VOTE_RESPONSE,
    SIM_MESSAGE_APPEND_REQUEST,
    SIM_MESSAGE_APPEND_RESPONSE,
};

#define N_KINDS (sizeof kinds / sizeof *kinds)

void program__message(struct sim_json *json, const struct sim_json_value *value,
                      struct sim_message *message)
{
    const char *names[N_KINDS];
    for (size_t i = 0; i < N_KINDS; i++) {
        names[i] = sim_message_kind_name(kinds[i]);
    }
    size_t kind = program__word(json, value, "kind", names, N_KINDS);
    *message = (struct sim_message){.kind = kinds[kind]};
    if (message->kind == SIM_MESSAGE_OTHER) {
        return;
    }
    message->term = program__number(json, value, "term");
    if (message->kind == SIM_MESSAGE_APPEND_REQUEST) {
        message->place.term = program__number(json, value, "prev_term");
        message->place.index = program__number(json, value, "prev_index");
        message->commit_index = program__number(json, value, "commit");
        if (required(json, value, "entries") != NULL) {
            const struct sim_json_value *entries =
                program__list(json, value, "entries");
            message->n_entries = entries == NULL ? 0 : entries->n_values;
        }
    } else if (message->kind == SIM_MESSAGE_VOTE_REQUEST ||
               message->kind == SIM_MESSAGE_PRE_VOTE_REQUEST) {
        message->place.term = program__number(json, value, "last_term");
        message->place.index = program__number(json, value, "last_index");
    } else {
        message->granted = boolean(json, value, "granted");
    }
    if (message->kind == SIM_MESSAGE_APPEND_RESPONSE && message->granted) {
        message->match_index = program__number(json, value, "match");
    }
}

void program__classify(const uint8_t *bytes, size_t size,
                       struct sim_message *message)
{
    struct sim_scenario_problems problems;
    struct sim_json json;
    *message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
    if (sim_json_open_large(&json, (const char *)bytes, size, size)) {
        program__message(&json, sim_json_top(&json), message);
    }
    sim_json_close(&json, &problems);
    sim_scenario_problems_free(&problems);
}

void program__describe(const uint8_t *bytes, size_t size, char *text)
{
    struct sim_message message;
    program__classify(bytes, size, &message);
    uint64_t term = message.term;
    struct sim_position at = message.place;
    switch (message.kind) {
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_VOTE_REQUEST:
        snprintf(text, SIM_DESCRIPTION_SIZE,
                 "term %" PRIu64 ", last entry %" PRIu64 "/%" PRIu64, term,
                 at.index, at.term);
        return;
    case SIM_MESSAGE_APPEND_REQUEST:
        snprintf(text, SIM_DESCRIPTION_SIZE,
                 "term %" PRIu64 ", %" PRIu32 " entries after %" PRIu64
                 "/%" PRIu64 ", commit %" PRIu64,
                 term, message.n_entries, at.index, at.term,
                 message.commit_index);
        return;
    case SIM_MESSAGE_APPEND_RESPONSE:
        if (message.granted) {
            snprintf(text, SIM_DESCRIPTION_SIZE,
                     "term %" PRIu64 ", matches up to %" PRIu64, term,
                     message.match_index);
            return;
        }
        /* fall through */
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
    case SIM_MESSAGE_VOTE_RESPONSE:
        snprintf(text, SIM_DESCRIPTION_SIZE, "term %" PRIu64 ", %s", term,
                 message.granted ? "granted" : "refused");
        return;
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_INSTALL_REQUEST:
    case SIM_MESSAGE_INSTALL_RESPONSE:
    case SIM_MESSAGE_TIMEOUT_NOW:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
    snprintf(text, SIM_DESCRIPTION_SIZE, "%zu bytes", size);
}
