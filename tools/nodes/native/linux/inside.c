/* A library that is preloaded into the program, for what makes no system call:
 * taking a free lock, and std::random_device. */
#include "tools/nodes/native/linux/inside.h"

#include <dlfcn.h>
#include <pthread.h>
#include <sched.h>
#include <stdint.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

/* Telling the kit of a lock costs as much as a hundred locks. */
#define LOCKS_PER_OFFER 3u

typedef int (*lock_function)(void *lock);

static _Thread_local int n_held __attribute__((tls_model("initial-exec")));
static uint32_t chance = 1;

static int call_next(lock_function *function, const char *name, void *lock)
{
    if (*function == NULL) {
        void *symbol = dlsym(RTLD_NEXT, name);
        memcpy(function, &symbol, sizeof symbol);
    }
    return (*function)(lock);
}

static void offer_switch(void)
{
    chance = chance * 1664525u + 1013904223u;
    if ((chance >> 16) % LOCKS_PER_OFFER == 0) {
        syscall(SYS_inside_lock, &n_held);
    }
}

static int count(int error, int change)
{
    n_held += error == 0 && n_held + change >= 0 ? change : 0;
    return error;
}

int pthread_mutex_lock(pthread_mutex_t *mutex)
{
    static lock_function next;
    offer_switch();
    return count(call_next(&next, __func__, mutex), 1);
}

int pthread_mutex_trylock(pthread_mutex_t *mutex)
{
    static lock_function next;
    return count(call_next(&next, __func__, mutex), 1);
}

int pthread_mutex_unlock(pthread_mutex_t *mutex)
{
    static lock_function next;
    return count(call_next(&next, __func__, mutex), -1);
}

int pthread_rwlock_rdlock(pthread_rwlock_t *rwlock)
{
    static lock_function next;
    offer_switch();
    return count(call_next(&next, __func__, rwlock), 1);
}

int pthread_rwlock_wrlock(pthread_rwlock_t *rwlock)
{
    static lock_function next;
    offer_switch();
    return count(call_next(&next, __func__, rwlock), 1);
}

int pthread_rwlock_unlock(pthread_rwlock_t *rwlock)
{
    static lock_function next;
    return count(call_next(&next, __func__, rwlock), -1);
}

/* It would spin for ever, because the holder gets no turn. */
int pthread_spin_lock(pthread_spinlock_t *lock)
{
    while (pthread_spin_trylock(lock) != 0) {
        sched_yield();
    }
    return 0;
}

/* libstdc++ would ask the processor, by an instruction that cannot be trapped.
 */
unsigned draw_from_device(void) __asm__("_ZNSt13random_device9_M_getvalEv");

unsigned draw_from_device(void)
{
    unsigned number = 0;
    return getrandom(&number, sizeof number, 0) > 0 ? number : 0;
}
