/* The form of a handler of a system call, and the table of all handlers. */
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

/* Returns the result of a system call, or minus the number of an error. */
typedef long (*call_function)(const union argument *a);

/* A row of a table of system calls. An empty one ends the table. */
struct call {
    int number;
    call_function function;
    long result; /* Result of a call without a function. */
};

/* HANDLER(call_read, int descriptor, void *data, size_t size) begins a static
 * function with these parameters, which returns what a call_function does. Each
 * parameter is an int, unsigned, long, size_t or pointer. HANDLER_0(name) has
 * none. CALL(SYS_read, call_read) is the handler's row in a table. */
#define HANDLER(name, ...)                                                     \
    static long name(__VA_ARGS__);                                             \
    static long name##_from_registers(const union argument *a)                 \
    {                                                                          \
        return name(SEVENTH(__VA_ARGS__, TAKE_6, TAKE_5, TAKE_4, TAKE_3,       \
                            TAKE_2, TAKE_1, 0)(a, __VA_ARGS__));               \
    }                                                                          \
    static long name(__VA_ARGS__)

#define HANDLER_0(name)                                                        \
    static long name(void);                                                    \
    static long name##_from_registers(const union argument *a)                 \
    {                                                                          \
        (void)a;                                                               \
        return name();                                                         \
    }                                                                          \
    static long name(void)

/* clang-format off */
#define CALL(number, name) {number, name##_from_registers, 0}

/* The row of a call that has no effect, and always returns the same. */
#define RETURNS(number, result) {number, NULL, result}

/* TAKE_1 picks the member of a register that has the parameter's type. */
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

/* Each file that handles calls has such a table, and trap.c registers it. */
extern const struct call aio_calls[], clock_calls[], counters_calls[],
    descriptors_calls[], files_calls[], memory_calls[], paths_calls[],
    polling_calls[], process_calls[], signals_calls[], socket_messages_calls[],
    socket_options_calls[], sockets_calls[], thread_calls[];

void syscalls_register(const struct call *table);

/* Carries out a system call, as if the current thread had made it. */
long syscalls_call(int number, const union argument *a);

const char *syscalls_name(int number);

/* From now on, code below PROGRAM_END reaches only the kit. (trap.c) */
void trap_begin(void);

#endif
