/* What INFO tells of a server, a line each: "name:value". `raftkv status` reads
 * it as well. */
#ifndef SERVER_INFO_H
#define SERVER_INFO_H

#include "tools/server/buffer.h"

struct server;

/* The sections with these names; without a name, all. */
void info_print(const struct server *server, const struct slice *names,
                size_t n_names, struct buffer *out);

#endif
