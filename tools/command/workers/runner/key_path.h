/* Parses the path of a scenario's key for --set and --vary: names and dots.
 * In a list, a part is one of:
 *
 *   faults.0.at        a position, from 0; also faults[0].at and /faults/0/at
 *   faults.*.for       every item
 *   faults.crash.at    every item that has this key; the path goes on within
 *   faults.link.delay  that key if it can, or else beside it
 */
#ifndef TOOLS_KEY_PATH_H
#define TOOLS_KEY_PATH_H

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "tools/command/cli/strvec.h"

#define KEY_PATH_MAX_PARTS 12u

struct key_part {
    enum {
        PART_MEMBER,   /* A key of an object. */
        PART_POSITION, /* The list item at `position`. */
        PART_EVERY,    /* Every item of a list: "*". */
        PART_HAVING,   /* Every list item that has the key `name`. */
    } kind;
    char name[32];      /* As spelled in the path. */
    size_t position;    /* From 0; only for PART_POSITION. */
    struct sim_key key; /* Definition of the key that the part leads to. */
};

struct key_path {
    struct key_part parts[KEY_PATH_MAX_PARTS];
    size_t count;           /* Parts in use; at least 1. */
    bool ends_with_synonym; /* The last name was in another spelling. */
};

/* Reads the first `size` bytes of `text`. Returns false, with a clause added to
 * `problem`, if the format has no such key. */
bool key_path_read(struct key_path *path, const char *text, size_t size,
                   struct sim_text *problem);

/* Returns the key at the end of the path. */
const struct sim_key *key_path_end(const struct key_path *path);

#endif
