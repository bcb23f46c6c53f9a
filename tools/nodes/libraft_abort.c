/* libraft 0.22 answers a failed write with an assertion. A server that ends
 * after a failed write is correct, so that counts as a stop of the node. */
/* NOLINTNEXTLINE(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
#define _POSIX_C_SOURCE 200809L

#include <setjmp.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>

#include "tools/nodes/libraft.h"

static sigjmp_buf after_abort;

static void leave_library(int number)
{
    (void)number;
    siglongjmp(after_abort, 1);
}

bool libraft_survives(struct libraft *self, void (*call)(struct libraft *self))
{
    struct sigaction catching = {.sa_handler = leave_library};
    struct sigaction before;
    sigemptyset(&catching.sa_mask);
    sigaction(SIGABRT, &catching, &before);
    if (sigsetjmp(after_abort, 1) != 0) {
        sigaction(SIGABRT, &before, NULL);
        return false;
    }
    call(self);
    sigaction(SIGABRT, &before, NULL);
    return true;
}
