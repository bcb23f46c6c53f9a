/* The protocol of Redis (RESP 2): requests as they come from a client, and
 * answers. */
#ifndef SERVER_RESP_H
#define SERVER_RESP_H

#include "tools/server/buffer.h"

/* A request's arguments and bytes at most. */
#define RESP_MAX_ARGUMENTS 1024u
#define RESP_MAX_BYTES ((size_t)1 << 20)

struct resp_request {
    struct slice arguments[RESP_MAX_ARGUMENTS]; /* the first is the command */
    size_t n_arguments; /* 0: an empty line, to be passed over */
    size_t size;        /* of the whole request */
};

enum resp_status {
    RESP_WHOLE,
    RESP_PARTIAL, /* more has to come */
    RESP_BROKEN,  /* `*problem` says why; what follows cannot be read */
};

/* Reads the request at the front of `bytes`: an array of strings, or a line of
 * words, as people type it. */
enum resp_status resp_parse(struct slice bytes, struct resp_request *request,
                            const char **problem);

/* Whether an argument is this word, in capitals or not. */
bool resp_is(struct slice argument, const char *word);

/* Reads a number from -2^63 to 2^63 - 1 in its only form: no sign '+', no
 * leading 0. */
bool resp_number(struct slice argument, int64_t *number);

/* Reads a number from 0 to 2^64 - 1: digits, and nothing else. */
bool resp_unsigned(struct slice argument, uint64_t *number);

/* Answers. An error begins with a word in capitals: "ERR no such command". */
void resp_line(struct buffer *out, const char *text);
__attribute__((format(printf, 2, 3))) void resp_error(struct buffer *out,
                                                      const char *format, ...);
void resp_integer(struct buffer *out, int64_t number);
void resp_string(struct buffer *out, struct slice string);
void resp_null(struct buffer *out);

#endif
