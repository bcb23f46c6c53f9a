/* Parses the Raft messages of a node's process; describes them for traces. */
#include <inttypes.h>
#include <stdio.h>

#include "sim/base/utf8.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"

static enum sim_message_kind
read_message_kind(struct sim_json *json, const struct sim_json_value *message)
{
    const struct sim_json_value *value = fields_require(json, message, "kind");
    const char *names[SIM_MESSAGE_KIND_COUNT];
    for (int i = 0; i < SIM_MESSAGE_KIND_COUNT; i++) {
        names[i] = sim_message_kind_name((enum sim_message_kind)i);
    }
    size_t kind = value == NULL
                      ? SIM_MESSAGE_OTHER
                      : fields_find_choice(sim_json_string(value), names,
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

static void read_append_request(struct sim_json *json,
                                const struct sim_json_value *value,
                                struct sim_message *message)
{
    const struct sim_json_value *entries =
        fields_require(json, value, "entries");
    message->place.term = fields_number(json, value, "prev_term");
    message->place.index = fields_number(json, value, "prev_index");
    message->commit_index = fields_number(json, value, "commit");
    message->n_entries =
        entries != NULL && entries->kind == SIM_JSON_LIST
            ? entries->n_values
            : (uint32_t)fields_number_or(json, value, "entries", 0);
}

void program__read_message(struct sim_json *json,
                           const struct sim_json_value *value,
                           struct sim_message *message)
{
    *message = (struct sim_message){.kind = read_message_kind(json, value)};
    if (message->kind != SIM_MESSAGE_OTHER) {
        message->term = fields_number(json, value, "term");
    }
    switch (message->kind) {
    case SIM_MESSAGE_APPEND_REQUEST:
        read_append_request(json, value, message);
        break;
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_VOTE_REQUEST:
    case SIM_MESSAGE_INSTALL_REQUEST:
        message->place.term = fields_number(json, value, "last_term");
        message->place.index = fields_number(json, value, "last_index");
        break;
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
    case SIM_MESSAGE_VOTE_RESPONSE:
        message->granted = fields_boolean(json, value, "granted");
        break;
    case SIM_MESSAGE_APPEND_RESPONSE:
    case SIM_MESSAGE_INSTALL_RESPONSE:
        message->granted = fields_boolean(json, value, "granted");
        message->match_index =
            message->granted ? fields_number(json, value, "match") : 0;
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
            fields_get(json, value, "transfer");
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
        program__read_message(&json, sim_json_top(&json), message);
    }
    sim_json_close(&json, NULL);
}

static void describe_raft_fields(struct sim_message message, size_t size,
                                 char *text)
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
                 "term %" PRIu64 ", %u entries after %" PRIu64 "/%" PRIu64
                 ", commit %" PRIu64,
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
        sim_kernel_describe(&line, bytes, size, SIM_KERNEL_PREVIEW_SIZE);
        return;
    }
    if (sim_json_open_foreign(&json, (const char *)bytes, size)) {
        program__read_message(&json, sim_json_top(&json), &message);
        label = fields_top_text(&json, "label");
        own = fields_top_text(&json, "text");
    }
    describe_raft_fields(message, size, keys);
    bool has_keys = own == NULL || message.kind != SIM_MESSAGE_OTHER;
    sim_text_add(&line, "%s%s%s%s%s", label != NULL ? label : "",
                 label != NULL ? ", " : "", has_keys ? keys : "",
                 has_keys && own != NULL ? ", " : "", own != NULL ? own : "");
    sim_utf8_clean(text);
    terminal_make_plain(text, TERMINAL_ONE_LINE);
    sim_json_close(&json, NULL);
}
