/* Finds the scenarios that come with raftsim. A command line names them without
 * a path: "leader-crash", "etcd/change-torn". */
#ifndef TOOLS_SHIPPED_H
#define TOOLS_SHIPPED_H

#include "tools/command/cli/strvec.h"

/* Returns the shipped scenarios' folder, to be freed: in the source tree for a
 * program in a build folder, or else the installed one. It need not exist. */
char *shipped_folder(void);

/* Returns the path that an operand stands for, to be freed. It is the first of
 * these that exists, or else the operand itself:
 *
 *   1. the operand, and for a name, NAME.json: the user's files win;
 *   2. for a name, the shipped NAME.json;
 *   3. for "scenarios" and "scenarios/...", as the guides write it, that path
 *      among the shipped ones, unless there is a "scenarios" here.
 *
 * A name is relative, has no "." and is not "-". So a file of the user's that
 * is missing is an error, and is not replaced by a shipped one. */
char *shipped_find(const char *operand);

/* Returns whether this is the absolute path of a shipped scenario. */
bool shipped_has(const char *path);

/* Returns an operand for `path` that also works on another machine, to be
 * freed: "test/churn" for the path that shipped_find() gives for that name. Any
 * other path is returned as it is. */
char *shipped_operand(const char *path);

/* Returns the sorted names of the scenarios outside subfolders, to be freed. */
struct strvec shipped_names(void);

/* Returns shipped_names(), then those in subfolders, such as "test/churn". */
struct strvec shipped_all_names(void);

/* Returns the names that begin with "swarm": random settings and faults. */
struct strvec shipped_swarms(void);

/* Suggests on stderr a shipped scenario with nearly the name of `path`. */
void shipped_suggest(const char *path);

#endif
