/* The host's folder in which the kit keeps what is slow to make. */
#ifndef NATIVE_CACHE_H
#define NATIVE_CACHE_H

#include "sim/base/hash.h"

/* Returns the path of `name` in that folder, to be freed. It makes the folders
 * that lead to it, if it can. */
char *cache_path(const char *name);

/* Adds to a key what changes whenever the file is written or replaced. `path`
 * may be NULL or missing. */
void cache_hash_age(struct sim_hash *key, const char *path);

#endif
