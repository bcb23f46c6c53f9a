/* Keeps a saved failure replayable after the file of a shipped server, such as
 * servers/etcd-server.json, has changed. The failure holds the file's text, and
 * is replayed with a copy that has this text. The copy is an ordinary value of
 * --node: a file in the user's store (consent.h), beside links to the rest of
 * the shipped folder.
 *
 * The text names commands, and may come from other people. So the user's
 * consent is taken for granted only if this user has saved a failure with it.
 */
#ifndef TOOLS_SERVER_COPY_H
#define TOOLS_SERVER_COPY_H

#include <stdbool.h>
#include <stdint.h>

/* A version of a shipped server's file. The strings are owned, or all NULL. */
struct server_copy {
    char *name; /* Such as "etcd-server". */
    char *text;
    char *folder; /* The folder of the shipped files. */
};

/* Returns the version that a failure is to be saved with, if this value of
 * --node is a shipped server or a copy, and remembers that the user ran it. */
struct server_copy server_copy_to_save(const char *word);

/* Returns the version that a saved failure needs, if its `node` is a shipped
 * server whose file has another text now. A failure without a `text` takes
 * the current file. */
struct server_copy server_copy_needed(const char *node, const char *text);

/* Returns the path that the copy has or would have, to be freed. Returns NULL
 * if the user has no store. */
char *server_copy_path(const struct server_copy *copy);

/* Writes the copy at that path, unless it is there. Returns false if that fails
 * or if another text is there. */
bool server_copy_write(const struct server_copy *copy, const char *path);

void server_copy_clear(struct server_copy *copy);

#endif
