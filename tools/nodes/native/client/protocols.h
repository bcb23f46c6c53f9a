/* The wire protocols of raftsim's clients. Each turns a reply into one text
 * ("200 done" for HTTP), to be matched against patterns in the settings. */
#ifndef NATIVE_PROTOCOLS_H
#define NATIVE_PROTOCOLS_H

#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/common/templates.h"

struct request {
    const struct sim_server_request *form; /* Its template in the settings. */
    struct placeholders values; /* For the template's placeholders. */
    struct sim_text line; /* The template's "request" filled in: "GET k1". */
};

struct protocol {
    bool keeps_connections; /* A connection can take a further request. */

    /* Defaults for what the settings leave out; NULL if there is none. */
    const char *port;    /* Port for clients, as a template. */
    const char *refused; /* Pattern of a reply that means "no effect". */
    const char *requests[SIM_SERVER_CALLS]; /* Templates: write, read, etc. */
    const char *oks[SIM_SERVER_CALLS];      /* Pattern of success, likewise. */
    const char *missing[4]; /* Patterns for "no such key", ended by NULL. */

    /* Appends the encoded request to `bytes`. */
    void (*put_request)(struct sim_text *bytes, const struct request *request);

    /* Returns 0 unless `received` begins with a whole reply. Then adds it to
     * `text` and returns its size. `is_at_end` is true after a hangup. */
    size_t (*take_reply)(const struct sim_text *received, bool is_at_end,
                         struct sim_text *text);
};

/* Returns the protocol that the settings name. */
const struct protocol *protocol(void);

#endif
