#include "tools/nodes/native/linux/syscalls.h"

#define N_CALLS 512

static const char *const names[N_CALLS] = {
#include <tools/nodes/native/call_names.h> /* made by call-names */
};

static const struct call *calls[N_CALLS];

void syscalls_register(const struct call *table)
{
    for (; table->function != NULL || table->number != 0; table++) {
        assert(table->number < N_CALLS);
        assert(calls[table->number] == NULL);
        calls[table->number] = table;
    }
}

long syscalls_call(int number, const union argument *a)
{
    if (number < 0 || number >= N_CALLS || calls[number] == NULL) {
        kit_refuse("the system call %s (%d)", syscalls_name(number), number);
    }
    const struct call *call = calls[number];
    return call->function != NULL ? call->function(a) : call->result;
}

const char *syscalls_name(int number)
{
    return number >= 0 && number < N_CALLS && names[number] != NULL
               ? names[number]
               : "of an unknown name";
}
