/* Decides whether the node that a saved failure names may run. It may be a
 * command or a shared object, and such files come from other people. So it
 * runs only if this user has given it with --node, or agrees on a terminal.
 *
 * What a user has given is remembered as files in $XDG_STATE_HOME/raftsim, by
 * default ~/.local/state/raftsim, or if that cannot be written in a private
 * folder below $TMPDIR. "./mine.so" is another file in another folder, so a
 * node counts only in the folder in which it was given, unless it names its
 * files by absolute paths. */
#ifndef TOOLS_CONSENT_H
#define TOOLS_CONSENT_H

#include <stdbool.h>

/* Remembers that the user has given this value of --node. If that fails, they
 * are asked later. */
void consent_remember(const char *node);

/* Returns whether the node may run without a question. */
bool consent_is_given(const char *node);

/* Returns whether the node that the file at `path` names may run. Built-in and
 * installed nodes always may. If it may not, prints the node on stderr, and the
 * line to type: `command`, such as "raftsim replay f.json", plus --node. */
bool consent_ask(const char *node, const char *path, const char *command);

/* Returns the path of the folder that holds these files, to be freed, and makes
 * it if needed. Only this user can write to it. Returns NULL without one. */
char *consent_store(void);

#endif
