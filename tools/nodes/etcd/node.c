/* The node's table. Each input is one call into the half in Go. */
#define _GNU_SOURCE /* dladdr(), memfd_create() */

#include "tools/nodes/etcd/node.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

/* --- the half in Go ------------------------------------------------------- */

/* This file is in the same folder as etcd.so. With EMBED_LIBRARY, it is a part
 * of the adapter, which can then be renamed or put beside another build. */
#define LIBRARY "etcd.so.go"

static struct {
    pid_t process; /* the one that has loaded it */
    void (*create)(struct etcd_adapter *node,
                   const struct sim_node_options *options,
                   const struct sim_image *image);
    void (*step)(struct etcd_adapter *node, const struct etcd_input *input);
    void (*destroy)(struct etcd_adapter *node);
} library;

static void fail(const char *path, const char *problem)
{
    fprintf(stderr, "etcd.so: cannot load %s: %s\n", path, problem);
    abort();
}

#ifdef EMBED_LIBRARY

__asm__(".pushsection .rodata\n"
        "library_begin: .incbin \"" LIBRARY "\"\n"
        "library_end:\n"
        ".popsection");
extern const char library_begin[] __attribute__((visibility("hidden")));
extern const char library_end[] __attribute__((visibility("hidden")));

/* Writes a path from which this process has not loaded the library yet. */
static void locate(char *path, size_t size)
{
    ssize_t length = library_end - library_begin;
    int file = memfd_create(LIBRARY, MFD_CLOEXEC);
    if (file < 0 || write(file, library_begin, (size_t)length) != length) {
        fail(LIBRARY, strerror(errno));
    }
    snprintf(path, size, "/proc/self/fd/%d", file);
}

#else

/* Copies the file into memory, so that the linker loads the library anew. */
static void copy(char *path, size_t size)
{
    char bytes[65536];
    ssize_t got = 0;
    int from = open(path, O_RDONLY | O_CLOEXEC);
    int to = memfd_create(LIBRARY, MFD_CLOEXEC);
    while (from >= 0 && to >= 0 &&
           (got = read(from, bytes, sizeof bytes)) > 0) {
        if (write(to, bytes, (size_t)got) != got) {
            got = -1;
            break;
        }
    }
    if (from < 0 || to < 0 || got < 0) {
        fail(path, strerror(errno));
    }
    close(from);
    snprintf(path, size, "/proc/self/fd/%d", to);
}

static void locate(char *path, size_t size)
{
    Dl_info self;
    if (dladdr((void *)&library, &self) != 0) {
        const char *slash = strrchr(self.dli_fname, '/');
        int length = slash == NULL ? 0 : (int)(slash + 1 - self.dli_fname);
        snprintf(path, size, "%.*s" LIBRARY, length, self.dli_fname);
    }
    if (library.process != 0) {
        copy(path, size);
    }
}

#endif

static void *find(void *handle, const char *path, const char *name)
{
    void *found = handle == NULL ? NULL : dlsym(handle, name);
    if (found == NULL) {
        fail(path, dlerror());
    }
    return found;
}

/* Go's runtime and its threads reserve up to so much, and use little of it. */
#define RESERVED_BYTES (UINT64_C(2) << 30)

/* Leaves the address space that --max-memory allows to the nodes. */
static void make_room_for_runtime(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY) {
        limit.rlim_cur = limit.rlim_max - limit.rlim_cur > RESERVED_BYTES
                             ? limit.rlim_cur + RESERVED_BYTES
                             : limit.rlim_max;
        setrlimit(RLIMIT_AS, &limit);
    }
}

static void load(void)
{
    char path[4096] = LIBRARY;
    locate(path, sizeof path);
    make_room_for_runtime();
    void *handle = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    *(void **)&library.create = find(handle, path, "EtcdCreate");
    *(void **)&library.step = find(handle, path, "EtcdStep");
    *(void **)&library.destroy = find(handle, path, "EtcdDestroy");
    library.process = getpid();
}

/* --- a node --------------------------------------------------------------- */

static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    struct etcd_adapter *self = (struct etcd_adapter *)calloc(1, sizeof *self);
    if (self == NULL) {
        return NULL;
    }
    if (library.process != getpid()) {
        load();
    }
    self->base.type = &raftsim_node_type;
    self->functions = options->state_machine;
    self->machine = self->functions->create();
    sim_answers_init(&self->answers, image, false);
    library.create(self, options, image);
    return &self->base;
}

static void destroy(struct sim_node *node)
{
    struct etcd_adapter *self = (struct etcd_adapter *)node;
    library.destroy(self);
    self->functions->destroy(self->machine);
    sim_answers_free(&self->answers);
    free(self);
}

static struct etcd_input flatten(const struct sim_input *input)
{
    struct etcd_input out = {.kind = input->kind, .now_us = input->now_us};
    switch (input->kind) {
    case SIM_INPUT_MESSAGE:
        out.peer = input->message.from;
        out.bytes = input->message.bytes;
        out.size = input->message.size;
        break;
    case SIM_INPUT_WRITTEN:
        out.write_id = input->written.write_id;
        break;
    case SIM_INPUT_PROPOSAL:
        out.tag = input->proposal.tag;
        out.bytes = input->proposal.data;
        out.size = input->proposal.size;
        break;
    case SIM_INPUT_CHANGE:
        out.tag = input->change.tag;
        out.members = input->change.members;
        out.joint = input->change.joint;
        break;
    case SIM_INPUT_TRANSFER:
        out.tag = input->transfer.tag;
        out.peer = input->transfer.to;
        break;
    case SIM_INPUT_READ:
        out.tag = input->read.tag;
        break;
    case SIM_INPUT_SNAPSHOT:
        out.index = input->snapshot.index;
        out.keep_from = input->snapshot.keep_from;
        out.bytes = input->snapshot.image;
        out.size = input->snapshot.size;
        break;
    case SIM_INPUT_START:
        out.index = input->start.commit_index;
        break;
    case SIM_INPUT_TIMER:
    case SIM_INPUT_SESSION:
    case SIM_INPUT_FAILED:
        break;
    }
    return out;
}

static enum sim_node_status step(struct sim_node *node,
                                 const struct sim_input *input,
                                 struct sim_outputs *outputs)
{
    struct etcd_adapter *self = (struct etcd_adapter *)node;
    struct etcd_input call = flatten(input);
    sim_answers_begin(&self->answers);
    library.step(self, &call);
    sim_answers_end(&self->answers, outputs);
    return SIM_NODE_OK;
}

static void inspect(const struct sim_node *node, struct sim_view *view)
{
    *view = ((const struct etcd_adapter *)node)->view;
}

static void members(const struct sim_node *node,
                    struct sim_configuration *configuration)
{
    *configuration = ((const struct etcd_adapter *)node)->members;
}

/* --- the table ------------------------------------------------------------ */

static const char *const differences[] = {
    "Members change when the entry that says so is applied.",
    "A leader counts its own entries for a majority before they are on its "
    "disk; its application hears of it when they are.",
    "Election time-outs are drawn between the shortest one and twice as long.",
    "A transfer is given up after an election time-out.",
    "A leader that is removed is stopped by its application, and hands its "
    "leadership to nobody.",
    "A snapshot is one message.",
    "With leases, all reads are by lease.",
    "It ignores max_entries_per_message unless that is 1, clock_drift, and "
    "before version 3.6 max_inflight_bytes.",
    NULL,
};

const struct sim_node_type raftsim_node_type = {
    .abi = SIM_NODE_ABI,
    .size = sizeof(struct sim_node_type),
    .name = "etcd",
    .features = SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_MEMBERS |
                SIM_FEATURE_TRANSFER | SIM_FEATURE_READS |
                SIM_FEATURE_APPLIES_DURABLE | SIM_FEATURE_PRE_VOTE |
                SIM_FEATURE_CHECK_QUORUM | SIM_FEATURE_LEASES |
                SIM_FEATURE_JOINT | SIM_FEATURE_BACK_PRESSURE,
    .assumes = SIM_ASSUMES_FIRST_ENTRY | SIM_ASSUMES_TICKS |
               SIM_ASSUMES_MEMBERS_AT_COMMIT | SIM_ASSUMES_LATE_MESSAGES |
               SIM_ASSUMES_HEARTBEATS_APART,
    .shows = SIM_SHOWS_ALL,
    .differences = differences,
    .create = create,
    .step = step,
    .inspect = inspect,
    .members = members,
    .destroy = destroy,
    .classify = etcd_classify,
    .bootstrap = etcd_bootstrap,
    .configuration = etcd_configuration,
    .snapshot_configuration = etcd_snapshot_configuration,
    .describe = etcd_describe,
};
