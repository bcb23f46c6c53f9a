/* The wire protocols in which raftsim's clients talk to a server. Each turns a
 * reply into one text, to be matched against patterns in the JSON settings. */
#ifndef NATIVE_PROTOCOLS_H
#define NATIVE_PROTOCOLS_H

#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/common/templates.h"

struct request {
    const struct sim_server_request *form; /* Its template. */
    struct placeholders values; /* For the template's placeholders. */
    struct sim_text line; /* The form's "request", with the values filled in. */
};

struct protocol {
    bool keeps_connections; /* A connection can take a further request. */

    /* Defaults for what the settings leave out; NULL if there is none. */
    const char *port;
    const char *refused; /* Pattern of a reply that means "no effect". */
    const char *requests[SIM_SERVER_CALLS]; /* Template, by kind of call. */
    const char *oks[SIM_SERVER_CALLS];      /* Pattern of success, likewise. */
    const char *missing[4]; /* Patterns for "no such key", ended by NULL. */

    /* Appends the encoded request to `bytes`. */
    void (*put_request)(struct sim_text *bytes, const struct request *request);

    /* If `received` begins with a whole reply, adds it to `text` and returns
     * its size. Otherwise returns 0. `is_at_end`: the server has hung up. */
    size_t (*take_reply)(const struct sim_text *received, bool is_at_end,
                         struct sim_text *text);
};

/* Returns the protocol that the settings name. */
const struct protocol *protocol(void);

#endif
