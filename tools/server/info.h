/* The reply to INFO, which `raftkv status` reads: lines of "name:value". */
#ifndef SERVER_INFO_H
#define SERVER_INFO_H

#include "tools/server/buffer.h"

struct server;

/* Appends the sections with these names to `out`; all if `n_names` is 0. */
void info_print(const struct server *server, const struct slice *names,
                size_t n_names, struct buffer *out);

#endif
