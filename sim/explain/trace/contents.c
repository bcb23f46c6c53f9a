#include "sim/explain/trace/contents.h"

#include <inttypes.h>
#include <string.h>

void sim_trace_describe(const struct sim_node_type *type, const uint8_t *bytes,
                        size_t size, char *text)
{
    type->describe(bytes, size, text);
    text[SIM_DESCRIPTION_SIZE - 1] = '\0';
    for (char *byte = text; *byte != '\0'; byte++) {
        if ((unsigned char)*byte < 0x20 || (unsigned char)*byte == 0x7f) {
            *byte = '?';
        }
    }
}

/* Returns the length of the position at the start of `text`, written as
 * INDEX/TERM or as TERM/INDEX, or 0 if it is not there. */
static size_t position_length(const char *text, struct sim_position position)
{
    const uint64_t numbers[] = {position.index, position.term};
    size_t length = strspn(text, "0123456789/");
    for (size_t i = 0; i < 2 && length > 0; i++) {
        struct sim_phrase pair =
            sim_phrase("%" PRIu64 "/%" PRIu64, numbers[i], numbers[1 - i]);
        if (strlen(pair.text) == length &&
            memcmp(text, pair.text, length) == 0) {
            return length;
        }
    }
    return 0;
}

/* Nodes write a position in either order, and their words cannot change: they
 * are compiled into adapters, and are a part of the trace in JSON. */
void sim_trace_add_contents(struct sim_text *line,
                            const struct sim_node_type *type,
                            const uint8_t *bytes, size_t size,
                            struct sim_position position)
{
    char text[SIM_DESCRIPTION_SIZE] = "";
    sim_trace_describe(type, bytes, size, text);

    static const char *const leads[] = {"after ", "entry ",    "last ",
                                        "prev ",  "snapshot ", "snapshot to "};
    for (size_t i = 0; i < sizeof leads / sizeof *leads; i++) {
        const char *lead = strstr(text, leads[i]);
        if (lead == NULL) {
            continue;
        }

        const char *pair = lead + strlen(leads[i]);
        size_t length = position_length(pair, position);
        if (length > 0) {
            const char *end = strcmp(leads[i], "entry ") == 0 ? lead : pair;
            sim_text_add(line, "%.*sentry %" PRIu64 " of term %" PRIu64 "%s",
                         (int)(end - text), text, position.index, position.term,
                         pair + length);
            return;
        }
    }
    sim_text_put(line, text);
}
