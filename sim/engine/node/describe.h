/* Puts a message into words, for the adapters of libraft and etcd. */
#ifndef SIM_NODE_DESCRIBE_H
#define SIM_NODE_DESCRIBE_H

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/node.h"

/* Appends to a description, as far as SIM_DESCRIPTION_SIZE allows. */
__attribute__((format(printf, 2, 3))) static inline void
describe_more(char *text, const char *format, ...)
{
    size_t used = strlen(text);
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text + used, SIM_DESCRIPTION_SIZE - used, format, arguments);
    va_end(arguments);
}

/* Begins a description with the term, and with what requests and votes have in
 * any Raft. `no_entries` is the word for an append request without entries. */
static inline void describe_message(const struct sim_message *message,
                                    const char *no_entries, char *text)
{
    struct sim_position place = message->place;
    enum sim_message_kind kind = message->kind;
    snprintf(text, SIM_DESCRIPTION_SIZE, "term %" PRIu64, message->term);
    if (kind == SIM_MESSAGE_PRE_VOTE_REQUEST ||
        kind == SIM_MESSAGE_VOTE_REQUEST) {
        describe_more(text, ", last entry %" PRIu64 "/%" PRIu64, place.index,
                      place.term);
    } else if (kind == SIM_MESSAGE_PRE_VOTE_RESPONSE ||
               kind == SIM_MESSAGE_VOTE_RESPONSE) {
        describe_more(text, message->granted ? ", granted" : ", refused");
    } else if (kind == SIM_MESSAGE_APPEND_REQUEST) {
        if (message->n_entries > 0) {
            describe_more(text, ", entries %" PRIu64 "..%" PRIu64,
                          place.index + 1, place.index + message->n_entries);
        } else {
            describe_more(text, ", %s", no_entries);
        }
        describe_more(text, " after %" PRIu64 "/%" PRIu64 ", commit %" PRIu64,
                      place.index, place.term, message->commit_index);
    } else if (kind == SIM_MESSAGE_INSTALL_REQUEST) {
        describe_more(text,
                      ", snapshot %" PRIu64 "/%" PRIu64 ", %" PRIu32 " bytes",
                      place.index, place.term, message->chunk_size);
    }
}

#endif
