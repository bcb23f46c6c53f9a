/* Dispatches the system calls of a simulated kernel. A call returns a number or
 * a negated errno, and may "give" further values to its caller. */
#include <assert.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/linux/internal.h"

static void give_value(struct sim_kernel *kernel, struct sim_call_value value)
{
    SIM_PUSH(kernel->values, kernel->n_values, kernel->values_capacity, value);
}

void kernel__give_number(struct sim_kernel *kernel, int64_t number)
{
    give_value(kernel, (struct sim_call_value){.number = number});
}

void kernel__give_bytes(struct sim_kernel *kernel, const void *bytes,
                        size_t size)
{
    assert(bytes != NULL || size == 0);
    give_value(kernel, (struct sim_call_value){.bytes = size > 0 ? bytes : "",
                                               .size = size});
}

static const struct sim_call_type types[] = {
#define CALL(name, arguments, types, function, help) {name, types, function},
#include "sim/engine/linux/calls.def"
#undef CALL
};

const struct sim_call_type *sim_call_type_at(size_t position)
{
    return position < sizeof types / sizeof *types ? &types[position] : NULL;
}

const struct sim_call_type *sim_call_type_named(const char *name, size_t size)
{
    const struct sim_call_type *type;
    for (size_t i = 0; (type = sim_call_type_at(i)) != NULL; i++) {
        if (size > 0 && type->name[0] == name[0] &&
            strlen(type->name) == size && memcmp(type->name, name, size) == 0) {
            break;
        }
    }
    return type;
}

/* Returns a negated errno, or 0 if `file` suits the argument's type `code`: 'd'
 * is any descriptor, 'f' one that can seek, and 'k' a socket. */
static int64_t check_descriptor(const struct open_file *file, char code)
{
    if (code != 'd' && code != 'f' && code != 'k') {
        return 0;
    }
    if (file == NULL) {
        return -LINUX_EBADF;
    }
    if (code == 'f' && file->kind >= OPEN_STREAM) {
        return -LINUX_ESPIPE;
    }
    bool is_socket = file->kind == OPEN_STREAM || file->kind == OPEN_DATAGRAMS;
    return code == 'k' && !is_socket ? -LINUX_ENOTSOCK : 0;
}

struct sim_call_result sim_kernel_call(struct sim_kernel *kernel,
                                       const struct sim_call_type *type,
                                       const struct sim_call_value *arguments,
                                       uint64_t now_us)
{
    assert(kernel->has_power);
    assert(strlen(type->arguments) <= SIM_CALL_MAX_ARGUMENTS);
    int64_t first = type->arguments[0] == '\0' ? -1 : arguments[0].number;
    int64_t result =
        check_descriptor(kernel__file(kernel, first), type->arguments[0]);
    kernel->n_values = 0;
    kernel->call_us =
        now_us + sim_kernel_day_offset_us(kernel) + kernel->skipped_us;
    if (result == 0) {
        result = type->make(kernel, arguments);
        packets__flush(kernel, true);
        kernel__update_events(kernel__file(kernel, first), false);
    }
    /* Only a pending sync gives a value with an error: its ticket. */
    assert(result >= 0 || result == -LINUX_EINPROGRESS ||
           kernel->n_values == 0);
    return (struct sim_call_result){result, kernel->values, kernel->n_values};
}
