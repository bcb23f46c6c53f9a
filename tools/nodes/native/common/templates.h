/* Fills in the placeholders of the settings, such as {node}. A brace that does
 * not begin one stays as it is, so that a text can be JSON, or a pattern of a
 * logger. */
#ifndef NATIVE_TEMPLATES_H
#define NATIVE_TEMPLATES_H

#include "tools/nodes/native/linux/bytes.h"

/* What the placeholders stand for. Those that are NULL or 0 do not exist. */
struct placeholders {
    uint32_t node;
    const char *key, *value;
    const char *found; /* Word from an earlier reply. */
    uint64_t id;       /* Number that no other request of the run has. */
    bool is_raw;       /* The binary placeholders work too. */
};

/* Returns the text with its placeholders filled in, to be freed. */
struct sim_text template_expand_with(const char *text,
                                     const struct placeholders *values);

/* Does the same for a text that is only about a node. */
char *template_expand(const char *text, uint32_t node);

/* Does that for this node, and splits the result at spaces outside of quotes.
 * The list ends with NULL, and is never freed. */
char **template_arguments(const char *text);

#endif
