/* Keeps a simulated kernel's descriptor table, hands out poll() events and the
 * results of finished syncs, and implements close, dup, read and write. */
#include <assert.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/engine/linux/internal.h"

#define MAX_DESCRIPTORS (1 << 20)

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
    kernel__update_events(file, true);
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

void kernel__close_descriptor(struct sim_kernel *kernel, size_t descriptor)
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

struct sim_census sim_kernel_census(const struct sim_kernel *kernel)
{
    struct sim_census census = {0};
    for (size_t i = 0; i < kernel->n_files; i++) {
        const struct open_file *file = kernel->files[i];
        census.all += file != NULL;
        if (file != NULL && file->inode != NULL) {
            census.files++;
            census.file = file->inode->label;
        } else if (file != NULL && file->end != NULL && !file->end->is_local) {
            const struct stream_end *end = file->end;
            bool has_ended = end->state == END_GONE || end->peer->has_ended;
            census.ended += has_ended;
            census.live += !has_ended;
            census.peer_node = end->peer->node;
            census.peer_port = end->peer->port;
        } else if (file != NULL && file->dialed_port != 0) {
            census.ended++;
            census.peer_node = file->dialed_node;
            census.peer_port = file->dialed_port;
        }
    }
    return census;
}

/* --- pending events ------------------------------------------------------- */

static void mark_ready(struct sim_kernel *kernel, int64_t descriptor)
{
    for (size_t i = 0; i < kernel->ready.count; i++) {
        if (kernel->ready.items[i] == descriptor) {
            return;
        }
    }
    kernel__add_number(&kernel->ready, descriptor);
}

void kernel__update_events(struct open_file *file, bool is_new)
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
        mark_ready(kernel, file->descriptor);
        return;
    }
    for (size_t i = 0; i < kernel->n_files; i++) {
        if (kernel->files[i] == file) {
            mark_ready(kernel, (int64_t)i);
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

bool sim_kernel_next_synced(struct sim_kernel *kernel, int64_t *ticket,
                            int64_t *result)
{
    assert(kernel->n_done <= kernel->n_syncs);
    if (kernel->n_done == 0) {
        return false;
    }
    *ticket = kernel->syncs[0].ticket;
    *result = kernel->syncs[0].result;
    kernel->n_done--;
    SIM_REMOVE(kernel->syncs, kernel->n_syncs, 0, 1);
    return true;
}

bool sim_kernel_has_events(const struct sim_kernel *kernel)
{
    return kernel->ready.count > 0 || kernel->n_done > 0;
}

/* --- calls ---------------------------------------------------------------- */

int64_t kernel__close(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    int64_t descriptor = arguments[0].number;
    kernel__close_descriptor(kernel, (size_t)descriptor);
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
        kernel__close_descriptor(kernel, (size_t)wanted);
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
    if (file->kind >= OPEN_STREAM) {
        return sockets__write(file, data, 0, 0);
    }
    kernel->last_written = arguments[0].number;
    return files__write(file, data);
}
