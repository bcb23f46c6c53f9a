/* Fills in placeholders such as {node} in the command lines and requests of a
 * server's JSON settings. Any other brace stays as it is, so that a text can be
 * JSON, or a pattern of a logger. */
#ifndef NATIVE_TEMPLATES_H
#define NATIVE_TEMPLATES_H

#include "tools/nodes/native/linux/bytes.h"

/* The values of the placeholders. A field that is NULL or 0 is not set. */
struct placeholders {
    uint32_t node;           /* The number for {node}, from 1. */
    const char *key, *value; /* What a client reads or writes. */
    /* Text, such as a member's id, from the reply to a "find" request: a lookup
     * that precedes an "admin" request of the settings. */
    const char *found;
    uint64_t id; /* Number that no other request of the run has. */
    bool is_raw; /* Binary placeholders such as be32 are allowed. */
};

/* Returns the text with its placeholders filled in, to be freed. */
struct sim_text template_expand_with(const char *text,
                                     const struct placeholders *values);

/* Returns the text filled in with only the node's number set, to be freed. */
char *template_expand(const char *text, uint32_t node);

/* Fills in a command line for the node, and splits it at spaces outside of
 * quotes. The list ends with NULL, and is never freed. */
char **template_arguments(const char *text, uint32_t node);

#endif
