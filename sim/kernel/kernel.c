#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/utf8.h"
#include "sim/kernel/internal.h"

#define MAX_DESCRIPTORS (1 << 20)

/* The time of day at the start of a run. Each machine is ahead by about a
 * second more than the last, because Rafts seed their timeouts with it. */
#define EPOCH_US UINT64_C(1700000000000000)
#define SKEW_US UINT64_C(1000000)

/* A start cannot skip more than a day. */
#define MAX_SKIP_US INT64_C(86400000000)

void kernel__add_number(struct kernel_numbers *numbers, int64_t number)
{
    numbers->items = sim_grow(numbers->items, &numbers->capacity,
                              numbers->count + 1, sizeof *numbers->items);
    numbers->items[numbers->count++] = number;
}

uint64_t kernel__now_us(const struct sim_kernels *all)
{
    return all->is_alone ? 0 : all->world.now_us(all->world.context);
}

uint8_t *kernel__buffer(struct sim_kernels *all, size_t size)
{
    all->buffer = sim_grow(all->buffer, &all->buffer_capacity, size + 1, 1);
    return all->buffer;
}

/* --- descriptors ---------------------------------------------------------- */

struct open_file *kernel__file(const struct sim_kernel *kernel,
                               int64_t descriptor)
{
    return descriptor >= 0 && (uint64_t)descriptor < kernel->n_files
               ? kernel->files[descriptor]
               : NULL;
}

struct open_file *kernel__new_file(struct sim_kernel *kernel,
                                   enum open_kind kind)
{
    struct open_file *file = sim_calloc(1, sizeof *file);
    file->kind = kind;
    file->kernel = kernel;
    return file;
}

void kernel__free_file(struct open_file *file)
{
    assert(file->n_descriptors == 0);
    if (file->kind >= OPEN_STREAM) {
        sockets__close(file);
    }
    for (size_t i = 0; i < file->kernel->n_syncs; i++) {
        struct kernel_sync *sync = &file->kernel->syncs[i];
        sync->file = sync->file == file ? NULL : sync->file;
    }
    sim_fs_release(file->inode);
    free(file);
}

static int64_t put_descriptor(struct open_file *file, size_t descriptor)
{
    assert(kernel__file(file->kernel, (int64_t)descriptor) == NULL);
    struct sim_kernel *kernel = file->kernel;
    kernel->files = sim_grow(kernel->files, &kernel->files_capacity,
                             descriptor + 1, sizeof(struct open_file *));
    while (kernel->n_files <= descriptor) {
        kernel->files[kernel->n_files++] = NULL;
    }
    kernel->files[descriptor] = file;
    if (file->n_descriptors++ == 0) {
        file->descriptor = (int64_t)descriptor;
    }
    kernel__notice(file, true);
    return (int64_t)descriptor;
}

int64_t kernel__add_descriptor(struct open_file *file)
{
    struct sim_kernel *kernel = file->kernel;
    while (kernel__file(kernel, (int64_t)kernel->first_free) != NULL) {
        kernel->first_free++;
    }
    return put_descriptor(file, kernel->first_free);
}

static void close_descriptor(struct sim_kernel *kernel, size_t descriptor)
{
    assert(descriptor < kernel->n_files);
    struct open_file *file = kernel->files[descriptor];
    kernel->files[descriptor] = NULL;
    if (descriptor < kernel->first_free) {
        kernel->first_free = descriptor;
    }
    assert(file == NULL || file->n_descriptors > 0);
    if (file != NULL && --file->n_descriptors == 0) {
        kernel__free_file(file);
    }
}

/* --- news ----------------------------------------------------------------- */

static void add_ready(struct sim_kernel *kernel, int64_t descriptor)
{
    for (size_t i = 0; i < kernel->ready.count; i++) {
        if (kernel->ready.items[i] == descriptor) {
            return;
        }
    }
    kernel__add_number(&kernel->ready, descriptor);
}

void kernel__notice(struct open_file *file, bool is_new)
{
    if (file == NULL || file->kind < OPEN_STREAM || file->n_descriptors == 0) {
        return;
    }
    struct sim_kernel *kernel = file->kernel;
    int64_t events = sockets__events(file);
    if (events == file->events && !is_new) {
        return;
    }
    file->events = events;
    if (file->n_descriptors == 1 &&
        kernel__file(kernel, file->descriptor) == file) {
        add_ready(kernel, file->descriptor);
        return;
    }
    for (size_t i = 0; i < kernel->n_files; i++) {
        if (kernel->files[i] == file) {
            add_ready(kernel, (int64_t)i);
        }
    }
}

bool sim_kernel_next_ready(struct sim_kernel *kernel, int64_t *descriptor,
                           int64_t *events)
{
    while (kernel->ready.count > 0) {
        *descriptor = kernel->ready.items[--kernel->ready.count];
        const struct open_file *file = kernel__file(kernel, *descriptor);
        if (file != NULL && file->kind >= OPEN_STREAM) {
            *events = file->events;
            return true;
        }
    }
    return false;
}

bool sim_kernel_next_done(struct sim_kernel *kernel, int64_t *ticket,
                          int64_t *result)
{
    assert(kernel->n_done <= kernel->n_syncs);
    if (kernel->n_done == 0) {
        return false;
    }
    *ticket = kernel->syncs[0].ticket;
    *result = kernel->syncs[0].result;
    kernel->n_done--;
    memmove(kernel->syncs, kernel->syncs + 1,
            --kernel->n_syncs * sizeof *kernel->syncs);
    return true;
}

bool sim_kernel_has_news(const struct sim_kernel *kernel)
{
    return kernel->ready.count > 0 || kernel->n_done > 0;
}

/* --- calls ---------------------------------------------------------------- */

static void give(struct sim_kernel *kernel, struct sim_call_value value)
{
    kernel->values = sim_grow(kernel->values, &kernel->values_capacity,
                              kernel->n_values + 1, sizeof *kernel->values);
    kernel->values[kernel->n_values++] = value;
}

void kernel__give_number(struct sim_kernel *kernel, int64_t number)
{
    give(kernel, (struct sim_call_value){.number = number});
}

void kernel__give_bytes(struct sim_kernel *kernel, const void *bytes,
                        size_t size)
{
    assert(bytes != NULL || size == 0);
    give(kernel,
         (struct sim_call_value){.bytes = size > 0 ? bytes : "", .size = size});
}

int64_t kernel__close(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    int64_t descriptor = arguments[0].number;
    close_descriptor(kernel, (size_t)descriptor);
    return 0;
}

int64_t kernel__dup(struct sim_kernel *kernel,
                    const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t wanted = arguments[1].number;
    if (wanted < -1 || wanted >= MAX_DESCRIPTORS) {
        return -LINUX_EBADF;
    }
    if (wanted == -1) {
        return kernel__add_descriptor(file);
    }
    if (kernel__file(kernel, wanted) == file) {
        return wanted;
    }
    if (kernel__file(kernel, wanted) != NULL) {
        close_descriptor(kernel, (size_t)wanted);
    }
    return put_descriptor(file, (size_t)wanted);
}

int64_t kernel__read(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t size = arguments[1].number;
    return file->kind >= OPEN_STREAM ? sockets__read(file, size, false)
                                     : files__read(file, size);
}

int64_t kernel__write(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    const struct sim_call_value *data = &arguments[1];
    return file->kind >= OPEN_STREAM ? sockets__write(file, data, 0, 0)
                                     : files__write(file, data);
}

int64_t kernel__skip(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    int64_t skipped_us = arguments[0].number;
    if (skipped_us < 0 || skipped_us > MAX_SKIP_US) {
        return -LINUX_EINVAL;
    }
    kernel->skipped_us += (uint64_t)skipped_us;
    return 0;
}

int64_t kernel__hold(struct sim_kernel *kernel,
                     const struct sim_call_value *arguments)
{
    int64_t on = arguments[0].number;
    kernel->holds_back = on != 0;
    return 0;
}

static const struct sim_call_type types[] = {
#define CALL(name, arguments, types, function, help) {name, types, function},
#include "sim/kernel/calls.def"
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

/* Returns the error if the first argument is not the descriptor that it should
 * be, or else 0. */
static int64_t check_descriptor(const struct open_file *file, char letter)
{
    if (letter != 'd' && letter != 'f' && letter != 'k') {
        return 0;
    }
    if (file == NULL) {
        return -LINUX_EBADF;
    }
    if (letter == 'f' && file->kind >= OPEN_STREAM) {
        return -LINUX_ESPIPE;
    }
    bool is_socket = file->kind == OPEN_STREAM || file->kind == OPEN_DATAGRAMS;
    return letter == 'k' && !is_socket ? -LINUX_ENOTSOCK : 0;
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
    kernel->call_us = now_us + sim_kernel_day_us(kernel) + kernel->skipped_us;
    if (result == 0) {
        result = type->make(kernel, arguments);
        packets__flush(kernel, true);
        kernel__notice(kernel__file(kernel, first), false);
    }
    /* The only error with a value is the one that gives a ticket. */
    assert(result >= 0 || result == -LINUX_EINPROGRESS ||
           kernel->n_values == 0);
    return (struct sim_call_result){result, kernel->values, kernel->n_values};
}

uint64_t sim_kernel_day_us(const struct sim_kernel *kernel)
{
    return kernel->day_us + (uint64_t)kernel->moved_us;
}

void sim_kernel_move_day(struct sim_kernel *kernel, int64_t moved_us)
{
    int64_t most_us = (int64_t)EPOCH_US / 2;
    kernel->moved_us = moved_us < -most_us  ? -most_us
                       : moved_us > most_us ? most_us
                                            : moved_us;
}

bool sim_kernel_has_failed(const struct sim_kernel *kernel)
{
    return kernel->has_failed;
}

bool sim_kernel_has_power(const struct sim_kernel *kernel)
{
    return kernel->has_power;
}

/* --- lives and steps ------------------------------------------------------ */

void sim_kernel_begin_step(struct sim_kernel *kernel)
{
    assert(kernel->life > 0);
    sim_fs_settle(kernel->fs);
    kernel->is_in_step = true;
    kernel->step++;
    kernel->step_us = kernel__now_us(kernel->all);
}

void sim_kernel_start(struct sim_kernel *kernel, uint64_t seed)
{
    kernel->prng = sim_prng_stream(seed, SIM_STREAM_NODE, kernel->node, 1);
    if (kernel->life++ == 0) {
        kernel->salt = sim_prng_next(&kernel->prng);
        kernel->day_us = EPOCH_US + kernel->node * SKEW_US +
                         sim_prng_below(&kernel->prng, SKEW_US / 2);
    }
    if (kernel->fs == NULL || kernel->all->world.has_scratch_files) {
        files__format(kernel);
    }
    kernel->day_us += kernel->skipped_us;
    kernel->skipped_us = kernel->segment_size = 0;
    kernel->has_power = kernel->is_starting = true;
    sim_kernel_begin_step(kernel);
}

bool sim_kernel_end_step(struct sim_kernel *kernel, bool is_seen)
{
    if (is_seen || (kernel->is_starting && kernel->life == 1)) {
        sim_fs_settle(kernel->fs);
    }
    kernel->is_starting = kernel->is_in_step = false;
    return packets__flush(kernel, false);
}

/* Closes all descriptors, and forgets all news. */
static void end_process(struct sim_kernel *kernel)
{
    for (size_t i = 0; i < kernel->n_files; i++) {
        close_descriptor(kernel, i);
    }
    for (size_t i = kernel->n_done; i < kernel->n_syncs; i++) {
        sim_fs_release(kernel->syncs[i].inode);
    }
    packets__drop_leaving(kernel);
    kernel->n_files = kernel->n_syncs = kernel->n_done = 0;
    kernel->ready.count = 0;
    kernel->has_failed = false;
}

void kernel__report(const struct sim_kernel *kernel, char *words)
{
    const struct sim_kernel_world *world = &kernel->all->world;
    for (char *at = words; *at != '\0'; at++) {
        if ((uint8_t)*at < ' ' || *at == 0x7f) {
            *at = '?';
        }
    }
    sim_utf8_clean(words);
    world->report(world->context, kernel->node, words);
    free(words);
}

static void report(const struct sim_kernel *kernel, const char *before,
                   struct sim_text *words)
{
    if (words->size > 0 && !kernel->all->is_alone) {
        kernel__report(kernel, sim_format("%s%s", before, words->bytes));
    }
    words->size = 0;
}

void sim_kernel_stop(struct sim_kernel *kernel, bool lost_power,
                     enum sim_unfinished unfinished, struct sim_prng *prng)
{
    assert(kernel->life > 0);
    struct sim_text words = {0};
    bool is_void = kernel->is_in_step;
    if (is_void || (unfinished != SIM_UNFINISHED_KEPT &&
                    kernel->step_us == kernel__now_us(kernel->all))) {
        is_void = sim_fs_take_back(kernel->fs, is_void ? NULL : prng, &words) ||
                  is_void;
        report(kernel, "the crash came ", &words);
    }
    if (is_void) {
        kernel__add_number(&kernel->void_steps, kernel->step);
    }
    kernel->step++;
    if (is_void || lost_power || kernel->holds_back) {
        packets__abandon(kernel, lost_power);
    }
    kernel->holds_back = false;
    end_process(kernel);
    if (lost_power) {
        kernel->has_power = false;
        sim_fs_lose_power(kernel->fs, unfinished, prng, &words);
        report(kernel, "the power failure loses what was not synced: ", &words);
    }
    packets__flush(kernel, false);
    sim_fs_restart(kernel->fs);
    free(words.bytes);
}

/* --- all of them ---------------------------------------------------------- */

struct sim_kernels *sim_kernels_new(uint32_t n,
                                    const struct sim_kernel_world *world)
{
    struct sim_kernels *all = sim_calloc(1, sizeof *all);
    all->is_alone = world == NULL;
    if (world != NULL) {
        all->world = *world;
    }
    all->n = n;
    all->of = sim_calloc((size_t)n + 1, sizeof *all->of);
    for (uint32_t node = 1; node <= n; node++) {
        all->of[node] = (struct sim_kernel){.all = all, .node = node};
    }
    return all;
}

struct sim_kernel *sim_kernel_of(struct sim_kernels *kernels, uint32_t node)
{
    assert(node >= 1);
    assert(node <= kernels->n);
    return &kernels->of[node];
}

void sim_kernels_free(struct sim_kernels *kernels)
{
    if (kernels == NULL) {
        return;
    }
    for (uint32_t node = 1; node <= kernels->n; node++) {
        struct sim_kernel *kernel = &kernels->of[node];
        end_process(kernel);
        sim_fs_free(kernel->fs);
        free(kernel->files);
        free(kernel->syncs);
        free(kernel->ready.items);
        free(kernel->owing.items);
        free(kernel->void_steps.items);
        free(kernel->values);
    }
    for (size_t i = 0; i < kernels->n_ends; i += 2) {
        free(kernels->ends[i]->bytes);
        free(kernels->ends[i + 1]->bytes);
        free(kernels->ends[i]);
    }
    free(kernels->ends);
    free(kernels->buffer);
    free(kernels->of);
    free(kernels);
}
