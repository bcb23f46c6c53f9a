/* The reply to INFO, which `raftkv status` reads: lines of "name:value". */
#ifndef SERVER_INFO_H
#define SERVER_INFO_H

#include "tools/server/buffer.h"

struct server;

/* Appends the named sections, such as "Raft", to `out`; all if given none. */
void info_print(const struct server *server, const struct slice *names,
                size_t n_names, struct buffer *out);

#endif
