/* Finds this program's own file, and the files that were installed with it. */
#ifndef TOOLS_SELF_H
#define TOOLS_SELF_H

/* Returns the path of `program`, the name by which this command was started:
 * the file that PATH leads to, or else the name itself. The caller frees it. */
char *self_path(const char *program);

/* Returns the path of `name` in the folder of this program, to be freed. It
 * need not exist. A build folder keeps the program's support files there. */
char *self_sibling_path(const char *name);

/* Returns where an installed path such as "/usr/local/share/raftsim" is now, to
 * be freed. That is its place under the program's present prefix if it exists
 * there, as after a move, and otherwise `path` itself. */
char *self_installed(const char *path);

/* Opens this program's file for reading. Returns the descriptor, or -1. */
int self_open(void);

/* Returns the commit that this program was built from, such as "5ee597cd", to
 * be freed. It is "" if that is unknown, as for a copy of the program alone.
 * Reports leave it out, so that equal runs give equal bytes in each build of a
 * version. */
char *self_revision(void);

#endif
