/* The protocol of Redis, RESP 2 and 3: requests as they come from a client
 * (resp_parse.c), and replies. */
#ifndef SERVER_RESP_H
#define SERVER_RESP_H

#include "tools/server/buffer.h"

/* The limits of one request. */
#define RESP_MAX_ARGUMENTS 1024u
#define RESP_MAX_BYTES ((size_t)1 << 20)

/* A longer line is a protocol error. */
#define RESP_MAX_LINE ((size_t)64 << 10)

/* The part of an oversized request that has not yet arrived, and will be
 * dropped. It is zero if there is none. */
struct resp_rest {
    size_t n_bytes;   /* the rest of the current argument, with its CRLF */
    size_t n_strings; /* the number of arguments after that one */
};

struct resp_request {
    struct slice arguments[RESP_MAX_ARGUMENTS]; /* the first is the command */
    size_t n_arguments;                         /* 0: empty or dropped input */
    size_t size;                  /* input bytes that it takes up */
    struct resp_rest rest;        /* to be dropped after `size` bytes */
    const char *problem;          /* the reply, if it is too large or broken */
    uint8_t words[RESP_MAX_LINE]; /* holds an inline request's arguments */
};

enum resp_status {
    RESP_WHOLE,     /* a complete request */
    RESP_PARTIAL,   /* more has to come */
    RESP_TOO_LARGE, /* over a limit; the requests after it can be read */
    RESP_BROKEN,    /* a protocol error; what follows cannot be read */
    RESP_HTTP,      /* HTTP, perhaps an attack; the rest must not be read */
};

/* Reads the request at the front of `bytes`: an array of strings, or a line of
 * words, as people type it. `rest` is that of the request before. */
enum resp_status resp_parse(struct slice bytes, struct resp_rest rest,
                            struct resp_request *request);

/* Returns whether an argument is this word, in any case. */
bool resp_is(struct slice argument, const char *word);

/* Reads a number from -2^63 to 2^63 - 1 in its only form: no sign '+', no
 * leading 0. */
bool resp_number(struct slice argument, int64_t *number);

/* Reads a number from 0 to 2^64 - 1: digits, and nothing else. */
bool resp_unsigned(struct slice argument, uint64_t *number);

enum resp_protocol { RESP_2 = 2, RESP_3 };

/* These append a reply to `out`. resp_line() makes a simple string (+OK), and
 * resp_string() a bulk string. An error begins with a word such as "ERR". */
void resp_line(struct buffer *out, const char *text);
__attribute__((format(printf, 2, 3))) void resp_error(struct buffer *out,
                                                      const char *format, ...);
void resp_integer(struct buffer *out, int64_t number);
void resp_string(struct buffer *out, struct slice string);
void resp_null(struct buffer *out, enum resp_protocol protocol);

/* Adds text for people: a verbatim string in RESP 3, else a bulk string. */
void resp_text(struct buffer *out, struct slice text,
               enum resp_protocol protocol);

/* Begin an array or a map. The elements follow, each key before its value. */
void resp_array(struct buffer *out, size_t n);
void resp_map(struct buffer *out, size_t n_pairs, enum resp_protocol protocol);

/* Adds `reply`, encoded in RESP 2, with its nulls converted to `protocol`. */
void resp_translate(struct buffer *out, struct slice reply,
                    enum resp_protocol protocol);

#endif
