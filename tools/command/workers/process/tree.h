/* Lists the threads of a process and of its descendants, from Linux's /proc. On
 * other systems, the list is empty. */
#ifndef TOOLS_TREE_H
#define TOOLS_TREE_H

#include <stdbool.h>
#include <sys/types.h>

struct tree_thread {
    pid_t process, id; /* `id`, the thread's, is `process` for the main one. */
};

/* Returns a list to be freed, which ends with a thread whose ids are 0. Each
 * thread comes before the processes that it has started. */
struct tree_thread *tree_threads(pid_t process);

/* Returns whether this process has other threads, which a fork would lack. */
bool tree_has_threads(void);

#endif
