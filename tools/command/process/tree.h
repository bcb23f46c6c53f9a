/* Linux's /proc lists the threads of a process and of its descendants. On other
 * systems, no thread is visited. */
#ifndef TOOLS_TREE_H
#define TOOLS_TREE_H

#include <sys/types.h>

/* Derive from it to add context. */
struct tree_visitor {
    void (*visit)(struct tree_visitor *self, pid_t process, pid_t thread);
};

/* Visits each thread before the processes that it has started. */
void tree_visit(pid_t process, struct tree_visitor *visitor);

#endif
