/* The protocols that the kit's clients speak. Each turns a reply into one text,
 * which the patterns of the settings are matched against. */
#ifndef NATIVE_PROTOCOLS_H
#define NATIVE_PROTOCOLS_H

#include "tools/nodes/native/settings.h"

struct protocol {
    const char *name;
    bool keeps_connections;

    /* What holds unless the settings say otherwise; NULL where they have to. */
    const char *port;
    const char *write, *read, *append, *remove, *refused;
    const char *write_ok, *read_ok;
    const char *change_ok;  /* It is for appends and deletes, if it differs. */
    const char *missing[4]; /* Any of these counts, and NULL ends the list. */

    /* `line` is the member "request" of `request`, with its words filled in. */
    void (*put_request)(struct sim_text *bytes, const char *line,
                        const cJSON *request,
                        const struct request_words *words);

    /* If `got` begins with a whole reply, adds its text and returns its size.
     * Otherwise returns 0. `got` has data, if only its final NUL. */
    size_t (*take_reply)(const struct sim_text *got, bool is_at_end,
                         struct sim_text *text);
};

/* Returns NULL if there is none of that name. */
const struct protocol *protocol_named(const char *name);

#endif
