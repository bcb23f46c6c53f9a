/* Simulates io_submit(2) and its relatives for the program under test. A
 * request that waits for the disk gets a thread, and any other is carried out
 * when it is submitted. RWF_NOWAIT is not supported. */
#include <assert.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/aio_abi.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/uio.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/threads.h"

#define SYNC_FLAGS (RWF_DSYNC | RWF_SYNC)

struct context {            /* What io_setup() creates. */
    uintptr_t id;           /* 0 once the context is destroyed. */
    struct sim_text events; /* Completions, each a struct io_event. */
    size_t n_jobs;          /* Requests submitted and not yet complete. */
    struct context *next;
};

/* A job is a request that has been submitted. */
struct job {
    struct context *context;
    struct iocb request;
    uintptr_t address;           /* The program's copy of the request. */
    int descriptor;              /* Duplicate of the file's. */
    struct description *counter; /* The eventfd to signal, or NULL. */
    struct sim_text parts;       /* Copy of the request's iovecs. */
};

static struct context *contexts; /* List of all, even destroyed ones. */

static struct context *context_of(uintptr_t id)
{
    struct context *context = id != 0 ? contexts : NULL;
    while (context != NULL && context->id != id) {
        context = context->next;
    }
    return context;
}

/* The id is an empty page, so libaio finds no ring there and makes calls. */
SYSCALL(io_setup, unsigned n_events, aio_context_t *id)
{
    if (n_events == 0 || *id != 0) {
        return -EINVAL;
    }
    void *ring =
        mmap(pointer_to(memory_reserve(PAGE_BYTES)), PAGE_BYTES, PROT_READ,
             MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
    if (ring == MAP_FAILED) {
        return -ENOMEM;
    }
    struct context *context = sim_calloc(1, sizeof *context);
    *context = (struct context){.id = (uintptr_t)ring, .next = contexts};
    contexts = context;
    *id = context->id;
    return 0;
}

SYSCALL(io_destroy, size_t id)
{
    struct context *context = context_of(id);
    if (context == NULL) {
        return -EINVAL;
    }
    munmap(pointer_to(context->id), PAGE_BYTES);
    context->id = 0;
    threads_wake(WAITS_FOR_EVENT);
    while (context->n_jobs > 0) {
        threads_wait(WAITS_FOR_EVENT, NEVER);
    }
    bytes_free(&context->events);
    return 0;
}

static int syscall_of(const struct iocb *request)
{
    switch (request->aio_lio_opcode) {
    case IOCB_CMD_PREAD:
        return SYS_pread64;
    case IOCB_CMD_PWRITE:
        return SYS_pwrite64;
    case IOCB_CMD_PREADV:
        return SYS_preadv;
    case IOCB_CMD_PWRITEV:
        return SYS_pwritev;
    case IOCB_CMD_FSYNC:
    case IOCB_CMD_FDSYNC:
        return SYS_fsync;
    default:
        kit_refuse("the operation %u of io_submit()", request->aio_lio_opcode);
    }
}

static bool is_write(const struct iocb *request)
{
    return syscall_of(request) == SYS_pwrite64 ||
           syscall_of(request) == SYS_pwritev;
}

static void run_job(void *argument)
{
    static const uint64_t one = 1;
    struct job *job = argument;
    const struct iocb *request = &job->request;
    const union argument arguments[] = {{.number = job->descriptor},
                                        {.size = request->aio_buf},
                                        {.size = request->aio_nbytes},
                                        {.number = request->aio_offset}};
    long result = syscalls_call(syscall_of(request), arguments);
    long error = is_write(request) && result >= 0 &&
                         (request->aio_rw_flags & SYNC_FLAGS) != 0
                     ? syscalls_call(SYS_fsync, arguments)
                     : 0;
    const struct io_event event = {.data = request->aio_data,
                                   .obj = job->address,
                                   .res = error != 0 ? error : result};
    bytes_add(&job->context->events, &event, sizeof event);
    assert(job->context->n_jobs > 0);
    job->context->n_jobs--;
    threads_wake(WAITS_FOR_EVENT);
    if (job->counter != NULL) {
        description_write(job->counter, &one, sizeof one);
        description_release(job->counter);
    }
    descriptors_close(job->descriptor);
    bytes_free(&job->parts);
    free(job);
}

/* Copies the request, which the program may reuse, and starts its job. */
static long submit(struct context *context, const struct iocb *request)
{
    const struct description *file = descriptors_get((int)request->aio_fildes);
    bool signals = (request->aio_flags & IOCB_FLAG_RESFD) != 0;
    struct description *counter =
        signals ? descriptors_get((int)request->aio_resfd) : NULL;
    int call = syscall_of(request);
    if (file == NULL || (signals && counter == NULL)) {
        return -EBADF;
    }
    if ((request->aio_rw_flags & ~(SYNC_FLAGS | RWF_HIPRI)) != 0) {
        return -EOPNOTSUPP;
    }
    if ((call == SYS_preadv || call == SYS_pwritev) &&
        request->aio_nbytes > IOV_MAX) {
        return -EINVAL;
    }
    long descriptor = syscalls_call(
        SYS_fcntl, (union argument[]){{.number = request->aio_fildes},
                                      {.number = F_DUPFD},
                                      {.number = PROCESS_MAX_DESCRIPTORS / 2}});
    if (descriptor < 0) {
        return -EAGAIN;
    }
    struct job *job = sim_calloc(1, sizeof *job);
    *job = (struct job){context,         *request, (uintptr_t)request,
                        (int)descriptor, counter,  .parts = {0}};
    if (call == SYS_preadv || call == SYS_pwritev) {
        bytes_add(&job->parts, pointer_to(request->aio_buf),
                  request->aio_nbytes * sizeof(struct iovec));
        job->request.aio_buf = (uintptr_t)job->parts.bytes;
    }
    if (counter != NULL) {
        counter->n_references++;
    }
    context->n_jobs++;
    if (call == SYS_fsync ||
        (is_write(request) && ((request->aio_rw_flags & SYNC_FLAGS) != 0 ||
                               (file->flags & O_DSYNC) != 0))) {
        threads_start(run_job, job);
    } else {
        run_job(job);
    }
    return 0;
}

SYSCALL(io_submit, size_t id, long n_requests,
        const struct iocb *const *requests)
{
    struct context *context = context_of(id);
    long error = context == NULL || n_requests < 0 ? -EINVAL : 0;
    long count = 0;
    while (error == 0 && count < n_requests &&
           (error = submit(context, requests[count])) == 0) {
        count++;
    }
    return count > 0 ? count : error;
}

SYSCALL(io_getevents, size_t id, long least, long most, struct io_event *events,
        const struct timespec *timeout)
{
    const size_t each = sizeof(struct io_event);
    struct context *context = context_of(id);
    uint64_t until_ns = clock_after_ns(timeout);
    if (context == NULL || least < 0 || least > most) {
        return -EINVAL;
    }
    while (context->id != 0 && context->events.size / each < (size_t)least &&
           threads_wait(WAITS_FOR_EVENT, until_ns)) {
    }
    size_t count = sim_min(context->events.size / each, (size_t)most);
    if (count == 0) {
        threads_poll();
        return context->id != 0 ? threads_signalled_or(0, false) : -EINVAL;
    }
    memcpy(events, context->events.bytes, count * each);
    bytes_drop(&context->events, count * each);
    return (long)count;
}
