/* Defines and dispatches the handlers of simulated system calls. */
#ifndef NATIVE_SYSCALLS_H
#define NATIVE_SYSCALLS_H

#include <sys/syscall.h>

#include "tools/nodes/native/linux/kit.h"

/* An argument is a register, and the narrow members are its lower half. */
union argument {
    long number;
    size_t size;
    int integer;
    unsigned flags;
    void *pointer;
    const char *text;
};

/* Handles a system call with the arguments `a`. Returns a result or -errno. */
typedef long (*call_function)(const union argument *a);

/* SYSCALL(read, int descriptor, void *data, size_t size) begins the static
 * function call_read(), which handles SYS_read and returns what a call_function
 * does. Each parameter is an int, unsigned, long, size_t or pointer.
 * SYSCALL_0(name) has none. */
#define SYSCALL(name, ...)                                                     \
    static long call_##name(__VA_ARGS__);                                      \
    static long name##_from_registers(const union argument *a)                 \
    {                                                                          \
        return call_##name(SEVENTH(__VA_ARGS__, TAKE_6, TAKE_5, TAKE_4,        \
                                   TAKE_3, TAKE_2, TAKE_1,                     \
                                   0)(a, __VA_ARGS__));                        \
    }                                                                          \
    REGISTER(SYS_##name, name##_from_registers, 0);                            \
    static long call_##name(__VA_ARGS__)

#define SYSCALL_0(name)                                                        \
    static long call_##name(void);                                             \
    static long name##_from_registers(const union argument *a)                 \
    {                                                                          \
        (void)a;                                                               \
        return call_##name();                                                  \
    }                                                                          \
    REGISTER(SYS_##name, name##_from_registers, 0);                            \
    static long call_##name(void)

/* Lets the handler of `other`, in the same file, handle this call too. */
#define SYSCALL_ALIAS(name, other)                                             \
    REGISTER(SYS_##name, other##_from_registers, 0)

/* Defines a call that has no effect, and always returns the same. */
#define SYSCALL_RETURNS(name, result) REGISTER(SYS_##name, NULL, result)

/* Registers a handler before main(). The last line takes the semicolon. */
#define REGISTER(number, function, result)                                     \
    __attribute__((constructor)) static void register_##number(void)           \
    {                                                                          \
        syscalls_register(number, function, result);                           \
    }                                                                          \
    _Static_assert((number) < N_SYSCALLS, "the number is too high")

#define N_SYSCALLS 512 /* above the highest number of a system call */

/* clang-format off */
/* TAKE_n expands to the first n registers of `a`, each as the member that has
 * its parameter's type. SEVENTH picks the TAKE_n by the parameter count. */
#define TAKE_1(a, parameter)                                                   \
    _Generic((void (*)(parameter))0,                                           \
             void (*)(int): (a)->integer,                                      \
             void (*)(unsigned): (a)->flags,                                   \
             void (*)(long): (a)->number,                                      \
             void (*)(size_t): (a)->size,                                      \
             default: (a)->pointer)
/* clang-format on */
#define TAKE_2(a, first, ...) TAKE_1(a, first), TAKE_1((a) + 1, __VA_ARGS__)
#define TAKE_3(a, first, ...) TAKE_1(a, first), TAKE_2((a) + 1, __VA_ARGS__)
#define TAKE_4(a, first, ...) TAKE_1(a, first), TAKE_3((a) + 1, __VA_ARGS__)
#define TAKE_5(a, first, ...) TAKE_1(a, first), TAKE_4((a) + 1, __VA_ARGS__)
#define TAKE_6(a, first, ...) TAKE_1(a, first), TAKE_5((a) + 1, __VA_ARGS__)
#define SEVENTH(a, b, c, d, e, f, seventh, ...) seventh

/* Sets a call's handler. If `function` is NULL, the call returns `result`. */
void syscalls_register(int number, call_function function, long result);

/* Carries out a system call, as if the current thread had made it. */
long syscalls_call(int number, const union argument *a);

const char *syscalls_name(int number); /* such as "read" for SYS_read */

/* Starts to intercept the system calls of the program under test. (trap.c) */
void trap_begin(void);

#endif
