/* Reads what programs print: numbers, words, entries, members, messages. */
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/problems.h"
#include "sim/base/utf8.h"
#include "sim/scenario/scenario.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/program/internal.h"

#define MAX_KEYS 64u

const struct sim_json_value *
program__member(const struct sim_json *json,
                const struct sim_json_value *object, const char *name)
{
    const struct sim_json_value *value = sim_json_member(json, object, name);
    return value != NULL && value->kind != SIM_JSON_NULL ? value : NULL;
}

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

const struct sim_json_value *program__first(struct sim_json *json,
                                            const struct sim_json_value *object,
                                            const char *name)
{
    const struct sim_json_value *value = program__member(json, object, name);
    if (value != NULL && value->kind != SIM_JSON_LIST) {
        sim_json_unfit(json, value, "a list", "write one in [ ]");
        return NULL;
    }
    return value != NULL ? sim_json_first(json, value) : NULL;
}

uint64_t program__number(struct sim_json *json,
                         const struct sim_json_value *object, const char *name)
{
    const struct sim_json_value *value = required(json, object, name);
    int64_t number = 0;
    if (value != NULL && !sim_json_integer(value, &number)) {
        sim_json_unfit(json, value, "a whole number", "write one from 0 on");
        return 0;
    }
    if (number < 0) {
        sim_json_refuse(json, value,
                        "it is below 0; the first entry has the index 1, and "
                        "before it are index 0 and term 0");
        return 0;
    }
    return (uint64_t)number;
}

uint64_t program__number_or(struct sim_json *json,
                            const struct sim_json_value *object,
                            const char *name, uint64_t usual)
{
    return program__member(json, object, name) != NULL
               ? program__number(json, object, name)
               : usual;
}

uint32_t program__node(struct sim_json *json,
                       const struct sim_json_value *value, uint32_t n_nodes)
{
    int64_t number = 0;
    if (value != NULL && (!sim_json_integer(value, &number) || number < 0 ||
                          number > UINT32_MAX)) {
        sim_json_unfit(
            json, value, "a node",
            sim_phrase("nodes are 1 to %" PRIu32 ", and 0 is none", n_nodes)
                .text);
        return SIM_NONE;
    }
    return (uint32_t)number;
}

bool program__boolean(struct sim_json *json,
                      const struct sim_json_value *object, const char *name)
{
    const struct sim_json_value *value = required(json, object, name);
    if (value != NULL && value->kind != SIM_JSON_BOOLEAN) {
        sim_json_unfit(json, value, "a boolean", "write true or false");
        return false;
    }
    return value != NULL && sim_json_true(value);
}

bool program__is_true(struct sim_json *json,
                      const struct sim_json_value *object, const char *name)
{
    return program__member(json, object, name) != NULL &&
           program__boolean(json, object, name);
}

const char *program__text(const struct sim_json *json, const char *name)
{
    const struct sim_json_value *value =
        program__member(json, sim_json_top(json), name);
    return value != NULL ? sim_json_string(value) : NULL;
}

static size_t find_word(const char *word, const char *const *words, size_t n)
{
    size_t i = 0;
    while (i < n && (word == NULL || !sim_json_same_key(word, words[i]))) {
        i++;
    }
    return i;
}

size_t program__choice(struct sim_json *json,
                       const struct sim_json_value *value,
                       const char *const *words, size_t n)
{
    const char *word = sim_json_string(value);
    size_t found = find_word(word, words, n);
    if (found < n) {
        return found;
    }
    const char *near = word == NULL ? NULL : sim_json_nearest(word, words, n);
    struct sim_text hint = {0};
    if (near != NULL) {
        sim_text_add(&hint, "write \"%s\"", near);
    }
    for (size_t i = 0; near == NULL && i < n; i++) {
        sim_text_add(&hint, "%s%s", i == 0 ? "write " : sim_or_separator(i, n),
                     words[i]);
    }
    sim_json_unfit(json, value, "known here", hint.bytes);
    free(hint.bytes);
    return 0;
}

void program__refuse_unknown(struct sim_json *json,
                             const struct sim_json_value *object,
                             const struct help_line *keys)
{
    const char *names[MAX_KEYS];
    size_t n = 0;
    for (; keys[n].term != NULL; n++) {
        assert(n < MAX_KEYS);
        names[n] = keys[n].term;
    }
    for (const struct sim_json_value *each = sim_json_first(json, object);
         each != NULL; each = sim_json_next(json, each)) {
        if (find_word(sim_json_key(each), names, n) == n) {
            const char *near = sim_json_nearest(sim_json_key(each), names, n);
            sim_json_refuse_key(json, each, "unknown key%s%s%s",
                                near == NULL ? "" : "; did you mean \"",
                                near == NULL ? "" : near,
                                near == NULL ? "" : "\"?");
        }
    }
}

/* --- members -------------------------------------------------------------- */

/* A configuration has one byte for each node, which is a sum of these. */
enum { VOTER = 1, OLD_VOTER = 2, LEARNER = 4 };

size_t program__write_members(const struct sim_configuration *members,
                              uint8_t *bytes)
{
    for (uint32_t id = 1; bytes != NULL && id <= SIM_MAX_NODES; id++) {
        bytes[id - 1] =
            (uint8_t)((sim_set_has(&members->voters, id) ? VOTER : 0) |
                      (sim_set_has(&members->old_voters, id) ? OLD_VOTER : 0) |
                      (sim_set_has(&members->learners, id) ? LEARNER : 0));
    }
    return PROGRAM_MEMBERS_SIZE;
}

bool program__read_members(const uint8_t *bytes, size_t size,
                           struct sim_configuration *members)
{
    *members = (struct sim_configuration){.voters = {{0}}};
    for (uint32_t id = 1; size >= PROGRAM_MEMBERS_SIZE && id <= SIM_MAX_NODES;
         id++) {
        if ((bytes[id - 1] & VOTER) != 0) {
            sim_set_add(&members->voters, id);
        }
        if ((bytes[id - 1] & OLD_VOTER) != 0) {
            sim_set_add(&members->old_voters, id);
        }
        if ((bytes[id - 1] & LEARNER) != 0) {
            sim_set_add(&members->learners, id);
        }
    }
    return size >= PROGRAM_MEMBERS_SIZE;
}

static void take_members(const struct program_output *output,
                         const struct sim_json_value *object, uint8_t *bytes)
{
    static const char *const names[] = {"voters", "old_voters", "learners"};
    uint32_t n_nodes = output->node->options.n_nodes;
    for (unsigned i = 0; i < sizeof names / sizeof *names; i++) {
        PROGRAM_FOR_EACH(item, output->json, object, names[i])
        {
            uint32_t id = program__node(output->json, item, n_nodes);
            if (id == SIM_NONE || id > n_nodes) {
                sim_json_refuse(output->json, item, "nodes are 1 to %" PRIu32,
                                n_nodes);
            } else {
                bytes[id - 1] |= (uint8_t)(1u << i);
            }
        }
    }
    if (program__first(output->json, object, "voters") == NULL) {
        sim_json_refuse(output->json, object, "it has no \"voters\"");
    }
}

/* --- entries -------------------------------------------------------------- */

static struct sim_entry command_of(const struct program_output *output,
                                   const struct sim_json_value *command)
{
    struct sim_entry entry = {.kind = SIM_ENTRY_COMMAND};
    entry.data = program__bytes(output, command, &entry.size);
    if (entry.data == NULL) {
        sim_json_unfit(output->json, command, "a command that came as input",
                       "leave \"command\" out of an entry of the node's own");
    }
    return entry;
}

struct sim_entry program__entry(const struct program_output *output,
                                const struct sim_json_value *value)
{
    struct program_node *node = output->node;
    const struct sim_json_value *command =
        program__member(output->json, value, "command");
    const struct sim_json_value *members =
        program__member(output->json, value, "members");
    if (value->kind != SIM_JSON_OBJECT) {
        sim_json_unfit(output->json, value, "an entry",
                       "write an object in { }");
    }
    if (command != NULL) {
        return command_of(output, command);
    }
    if (members == NULL || !node->program->declares) {
        return (struct sim_entry){.kind = SIM_ENTRY_INTERNAL};
    }
    uint8_t *bytes =
        sim_answers_own(&node->answers, sim_calloc(PROGRAM_MEMBERS_SIZE, 1));
    take_members(output, members, bytes);
    return (struct sim_entry){.kind = SIM_ENTRY_CONFIGURATION,
                              .data = bytes,
                              .size = PROGRAM_MEMBERS_SIZE};
}

/* --- messages ------------------------------------------------------------- */

static enum sim_message_kind kind_of(struct sim_json *json,
                                     const struct sim_json_value *message)
{
    const struct sim_json_value *value = required(json, message, "kind");
    const char *names[SIM_MESSAGE_KIND_COUNT];
    for (int i = 0; i < SIM_MESSAGE_KIND_COUNT; i++) {
        names[i] = sim_message_kind_name((enum sim_message_kind)i);
    }
    size_t kind = value == NULL ? SIM_MESSAGE_OTHER
                                : find_word(sim_json_string(value), names,
                                            SIM_MESSAGE_KIND_COUNT);
    if (kind == SIM_MESSAGE_KIND_COUNT) {
        sim_json_unfit(
            json, value, "a kind",
            "write vote_request, vote_response, append_request, "
            "append_response, or another of 'raftsim help protocol'");
        return SIM_MESSAGE_OTHER;
    }
    return (enum sim_message_kind)kind;
}

static void take_append_request(struct sim_json *json,
                                const struct sim_json_value *value,
                                struct sim_message *message)
{
    const struct sim_json_value *entries = required(json, value, "entries");
    message->place.term = program__number(json, value, "prev_term");
    message->place.index = program__number(json, value, "prev_index");
    message->commit_index = program__number(json, value, "commit");
    message->n_entries =
        entries != NULL && entries->kind == SIM_JSON_LIST
            ? entries->n_values
            : (uint32_t)program__number_or(json, value, "entries", 0);
}

void program__message(struct sim_json *json, const struct sim_json_value *value,
                      struct sim_message *message)
{
    *message = (struct sim_message){.kind = kind_of(json, value)};
    if (message->kind != SIM_MESSAGE_OTHER) {
        message->term = program__number(json, value, "term");
    }
    switch (message->kind) {
    case SIM_MESSAGE_APPEND_REQUEST:
        take_append_request(json, value, message);
        break;
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_VOTE_REQUEST:
    case SIM_MESSAGE_INSTALL_REQUEST:
        message->place.term = program__number(json, value, "last_term");
        message->place.index = program__number(json, value, "last_index");
        break;
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
    case SIM_MESSAGE_VOTE_RESPONSE:
        message->granted = program__boolean(json, value, "granted");
        break;
    case SIM_MESSAGE_APPEND_RESPONSE:
    case SIM_MESSAGE_INSTALL_RESPONSE:
        message->granted = program__boolean(json, value, "granted");
        message->match_index =
            message->granted ? program__number(json, value, "match") : 0;
        break;
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_TIMEOUT_NOW:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
    /* The vote that a transfer asks for is given although a leader is heard. */
    if (message->kind == SIM_MESSAGE_VOTE_REQUEST) {
        const struct sim_json_value *granted =
            program__member(json, value, "transfer");
        message->granted = granted != NULL && sim_json_true(granted);
    }
}

void program__classify_nothing(const uint8_t *bytes, size_t size,
                               struct sim_message *message)
{
    (void)bytes;
    (void)size;
    *message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
}

void program__classify(const uint8_t *bytes, size_t size,
                       struct sim_message *message)
{
    struct sim_json json;
    *message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
    if (sim_json_open_foreign(&json, (const char *)bytes, size)) {
        program__message(&json, sim_json_top(&json), message);
    }
    sim_json_close(&json, NULL);
}

static void describe_keys(struct sim_message message, size_t size, char *text)
{
    uint64_t term = message.term;
    struct sim_position at = message.place;
    switch (message.kind) {
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_VOTE_REQUEST:
    case SIM_MESSAGE_INSTALL_REQUEST:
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
    case SIM_MESSAGE_INSTALL_RESPONSE:
        if (message.granted && (message.match_index > 0 ||
                                message.kind == SIM_MESSAGE_APPEND_RESPONSE)) {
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
    case SIM_MESSAGE_TIMEOUT_NOW:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
        snprintf(text, SIM_DESCRIPTION_SIZE, "term %" PRIu64, term);
        return;
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
    snprintf(text, SIM_DESCRIPTION_SIZE, "%zu bytes", size);
}

void program__describe(const uint8_t *bytes, size_t size, char *text)
{
    struct sim_message message = {.kind = SIM_MESSAGE_OTHER};
    struct sim_json json;
    const char *label = NULL;
    const char *own = NULL;
    char keys[SIM_DESCRIPTION_SIZE];
    struct sim_text line = sim_text_in(text, SIM_DESCRIPTION_SIZE);
    if (sim_kernel_is_packet(bytes, size)) {
        sim_kernel_describe(&line, bytes, size);
        return;
    }
    if (sim_json_open_foreign(&json, (const char *)bytes, size)) {
        program__message(&json, sim_json_top(&json), &message);
        label = program__text(&json, "label");
        own = program__text(&json, "text");
    }
    describe_keys(message, size, keys);
    bool has_keys = own == NULL || message.kind != SIM_MESSAGE_OTHER;
    sim_text_add(&line, "%s%s%s%s%s", label != NULL ? label : "",
                 label != NULL ? ", " : "", has_keys ? keys : "",
                 has_keys && own != NULL ? ", " : "", own != NULL ? own : "");
    sim_utf8_clean(text);
    terminal_make_plain(text, TERMINAL_ONE_LINE);
    sim_json_close(&json, NULL);
}
