#include "tools/nodes/native/linux/syscalls.h"

#include <assert.h>

static const char *const names[N_SYSCALLS] = {
#include <tools/nodes/native/call_names.h> /* made by call-names */
};

static struct call {
    bool is_known;
    call_function function;
    long result;
} calls[N_SYSCALLS];

void syscalls_register(int number, call_function function, long result)
{
    assert(!calls[number].is_known);
    calls[number] = (struct call){true, function, result};
}

long syscalls_call(int number, const union argument *a)
{
    if (number < 0 || number >= N_SYSCALLS || !calls[number].is_known) {
        kit_refuse("the system call %s (%d)", syscalls_name(number), number);
    }
    const struct call *call = &calls[number];
    return call->function != NULL ? call->function(a) : call->result;
}

const char *syscalls_name(int number)
{
    return number >= 0 && number < N_SYSCALLS && names[number] != NULL
               ? names[number]
               : "of an unknown name";
}
