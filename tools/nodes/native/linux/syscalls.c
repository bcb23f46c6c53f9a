#include "tools/nodes/native/linux/syscalls.h"

#define N_CALLS 512

static const char *const names[N_CALLS] = {
#include <tools/nodes/native/call_names.h> /* made by call-names */
};

static call_function functions[N_CALLS];

void syscalls_register(const struct call *table)
{
    for (; table->function != NULL; table++) {
        assert(table->number < N_CALLS);
        assert(functions[table->number] == NULL);
        functions[table->number] = table->function;
    }
}

long syscalls_call(int number, const union argument *a)
{
    if (number < 0 || number >= N_CALLS || functions[number] == NULL) {
        kit_refuse("the system call %s (%d)", syscalls_name(number), number);
    }
    return functions[number](a);
}

const char *syscalls_name(int number)
{
    return number >= 0 && number < N_CALLS && names[number] != NULL
               ? names[number]
               : "of an unknown name";
}
