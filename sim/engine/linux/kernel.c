/* Starts, steps and stops the simulated kernels, and keeps their time of
 * day. */
#include <assert.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/utf8.h"
#include "sim/engine/linux/internal.h"

/* A run starts at this time of day. Each machine is ahead by about a
 * second more than the last, because Rafts seed their timeouts with it. */
#define EPOCH_US UINT64_C(1700000000000000)
#define SKEW_US UINT64_C(1000000)

/* A start cannot skip more than a day. */
#define MAX_SKIP_US INT64_C(86400000000)

void kernel__add_number(struct kernel_numbers *numbers, int64_t number)
{
    SIM_PUSH(numbers->items, numbers->count, numbers->capacity, number);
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

/* --- the state of a machine ----------------------------------------------- */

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
    kernel->defers_sends = on != 0;
    return 0;
}

uint64_t sim_kernel_day_offset_us(const struct sim_kernel *kernel)
{
    return kernel->day_offset_us + (uint64_t)kernel->moved_us;
}

void sim_kernel_set_day_shift(struct sim_kernel *kernel, int64_t moved_us)
{
    int64_t most_us = (int64_t)EPOCH_US / 2;
    moved_us = moved_us > -most_us ? moved_us : -most_us;
    kernel->moved_us = moved_us < most_us ? moved_us : most_us;
}

bool sim_kernel_had_disk_error(const struct sim_kernel *kernel)
{
    return kernel->n_disk_errors > 0;
}

uint64_t sim_kernel_disk_errors(const struct sim_kernel *kernel)
{
    return kernel->n_disk_errors;
}

bool sim_kernel_has_power(const struct sim_kernel *kernel)
{
    return kernel->has_power;
}

/* --- incarnations and steps ----------------------------------------------- */

void sim_kernel_begin_step(struct sim_kernel *kernel)
{
    assert(kernel->incarnation > 0);
    sim_fs_confirm(kernel->fs);
    kernel->is_in_step = true;
    kernel->step++;
    kernel->step_us = kernel__now_us(kernel->all);
}

void sim_kernel_start(struct sim_kernel *kernel, uint64_t seed)
{
    kernel->prng = sim_prng_stream(seed, SIM_STREAM_NODE, kernel->node, 1);
    if (kernel->incarnation++ == 0) {
        kernel->salt = sim_prng_next(&kernel->prng);
        kernel->day_offset_us = EPOCH_US + kernel->node * SKEW_US +
                                sim_prng_below(&kernel->prng, SKEW_US / 2);
    }
    if (kernel->fs == NULL || kernel->all->world.has_scratch_files) {
        files__format(kernel);
    }
    kernel->day_offset_us += kernel->skipped_us;
    kernel->skipped_us = kernel->segment_size = 0;
    kernel->has_power = kernel->is_starting = true;
    sim_kernel_begin_step(kernel);
}

bool sim_kernel_end_step(struct sim_kernel *kernel, bool is_seen)
{
    if (is_seen || (kernel->is_starting && kernel->incarnation == 1)) {
        sim_fs_confirm(kernel->fs);
    }
    kernel->is_starting = kernel->is_in_step = false;
    return packets__flush(kernel, false);
}

/* Closes all descriptors, and forgets all pending events. */
static void end_process(struct sim_kernel *kernel)
{
    for (size_t i = 0; i < kernel->n_files; i++) {
        kernel__close_descriptor(kernel, i);
    }
    for (size_t i = kernel->n_done; i < kernel->n_syncs; i++) {
        sim_fs_release(kernel->syncs[i].inode);
    }
    packets__drop_outgoing(kernel);
    kernel->n_files = kernel->n_syncs = kernel->n_done = 0;
    kernel->ready.count = 0;
    kernel->n_disk_errors = 0;
}

void kernel__make_printable(char *text)
{
    for (char *at = text; *at != '\0'; at++) {
        if ((uint8_t)*at < ' ' || *at == 0x7f) {
            *at = '?';
        }
    }
    sim_utf8_clean(text);
}

void kernel__report(const struct sim_kernel *kernel, char *text)
{
    const struct sim_kernel_world *world = &kernel->all->world;
    kernel__make_printable(text);
    world->report(world->context, kernel->node, text);
    free(text);
}

static void report(const struct sim_kernel *kernel, const char *before,
                   struct sim_text *text)
{
    if (text->size > 0 && !kernel->all->is_alone) {
        kernel__report(kernel, sim_format("%s%s", before, text->bytes));
    }
    text->size = 0;
}

static void note_unsynced_folder(const struct sim_kernel *kernel)
{
    const struct sim_inode *folder = sim_fs_unsynced_folder(kernel->fs);
    if (folder != NULL && kernel->all->unsynced_folder.size == 0) {
        sim_fs_add_path(&kernel->all->unsynced_folder, folder);
    }
}

const char *sim_kernels_unsynced_folder(const struct sim_kernels *kernels)
{
    const struct sim_text *path = &kernels->unsynced_folder;
    return path->size > 0 ? path->bytes : "";
}

void sim_kernel_stop(struct sim_kernel *kernel, bool lost_power,
                     enum sim_unfinished unfinished, struct sim_prng *prng)
{
    assert(kernel->incarnation > 0);
    struct sim_text text = {0};
    bool is_undone = kernel->is_in_step;
    if (is_undone || (unfinished != SIM_UNFINISHED_KEPT &&
                      kernel->step_us == kernel__now_us(kernel->all))) {
        is_undone = sim_fs_undo(kernel->fs, is_undone ? NULL : prng, &text) ||
                    is_undone;
        report(kernel, "the crash came ", &text);
    }
    if (is_undone) {
        kernel__add_number(&kernel->undone_steps, kernel->step);
    }
    kernel->step++;
    if (is_undone || lost_power || kernel->defers_sends) {
        packets__abandon(kernel, lost_power);
    }
    kernel->defers_sends = false;
    end_process(kernel);
    if (lost_power) {
        kernel->has_power = false;
        note_unsynced_folder(kernel);
        sim_fs_lose_power(kernel->fs, unfinished, prng, &text);
        report(kernel, "the power failure loses what was not synced: ", &text);
    }
    packets__flush(kernel, false);
    sim_fs_restart(kernel->fs);
    free(text.bytes);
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
        free(kernel->damage_read);
        free(kernel->syncs);
        free(kernel->ready.items);
        free(kernel->due_ends.items);
        free(kernel->undone_steps.items);
        free(kernel->values);
    }
    for (size_t i = 0; i < kernels->n_ends; i += 2) {
        free(kernels->ends[i]->bytes);
        free(kernels->ends[i + 1]->bytes);
        free(kernels->ends[i]);
    }
    free(kernels->ends);
    free(kernels->buffer);
    free(kernels->unsynced_folder.bytes);
    free(kernels->of);
    free(kernels);
}
