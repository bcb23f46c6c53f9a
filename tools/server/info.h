/* The reply to INFO, which `raftkv status` reads: lines of "name:value". */
#ifndef SERVER_INFO_H
#define SERVER_INFO_H

#include "tools/server/buffer.h"

struct server;

/* Prints the sections with these names, or all of them if there is no name. */
void info_print(const struct server *server, const struct slice *names,
                size_t n_names, struct buffer *out);

#endif
