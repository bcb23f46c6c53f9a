/* memfd_create() needs this. */
#define _GNU_SOURCE

#include "tools/command/workers/process/crash_record.h"

#include <assert.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/configuration.h"

/* It has the descriptor of a worker's record. */
#define VARIABLE "RAFTSIM_CRASH_RECORD"

#define SEALS (F_SEAL_SHRINK | F_SEAL_GROW)

static struct crash_record *own;

/* Maps a file, or private memory for -1, in place of `old` unless that is NULL.
 */
static struct crash_record *map(struct crash_record *old, int descriptor)
{
    int flags = descriptor >= 0 ? MAP_SHARED : MAP_PRIVATE | MAP_ANONYMOUS;
    void *memory = mmap(old, sizeof *old, PROT_READ | PROT_WRITE,
                        old != NULL ? flags | MAP_FIXED : flags, descriptor, 0);
    if (memory == MAP_FAILED) {
        sim_out_of_memory();
    }
    return memory;
}

struct crash_file crash_file_new(void)
{
    int low = memfd_create("raftsim", MFD_CLOEXEC | MFD_ALLOW_SEALING);
    if (low < 0) {
        return (struct crash_file){NULL, -1};
    }
    int descriptor = -1;
    if (ftruncate(low, sizeof(struct crash_record)) == 0 &&
        fcntl(low, F_ADD_SEALS, SEALS) == 0) {
        descriptor = fcntl(low, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    }
    close(low);
    return (struct crash_file){descriptor >= 0 ? map(NULL, descriptor) : NULL,
                               descriptor};
}

void crash_file_free(struct crash_file *file)
{
    if (file->record != NULL) {
        munmap(file->record, sizeof *file->record);
        if (file->descriptor >= 0) {
            close(file->descriptor);
        }
    }
    *file = (struct crash_file){NULL, -1};
}

void crash_file_adopt(const struct crash_file *file)
{
    if (file == NULL || file->record == NULL) {
        unsetenv(VARIABLE);
        return;
    }
    fcntl(file->descriptor, F_SETFD, 0);
    setenv(VARIABLE, sim_phrase("%d", file->descriptor).text, 1);
    if (own != NULL) {
        map(own, file->descriptor);
    }
}

/* Returns the descriptor that the parent has passed, or -1. A script between
 * the two may have given its number to another file. */
static int inherited_descriptor(void)
{
    const char *number = getenv(VARIABLE);
    int descriptor = number != NULL ? (int)strtol(number, NULL, 10) : -1;
    struct stat file;
    bool is_record = descriptor >= 0 && fstat(descriptor, &file) == 0 &&
                     file.st_size == sizeof(struct crash_record) &&
                     fcntl(descriptor, F_GET_SEALS) >= SEALS;
    return is_record ? descriptor : -1;
}

/* A fork must not write into the record of the process that it came from. */
static void detach(void)
{
    map(own, -1);
}

struct crash_record *crash_record_own(void)
{
    if (own == NULL) {
        own = map(NULL, inherited_descriptor());
        pthread_atfork(NULL, NULL, detach);
    }
    return own;
}

void crash_record_repair(struct crash_record *record)
{
    record->shared[CRASH_SITE_SIZE - 1] = '\0';
    record->leak_site[CRASH_SITE_SIZE - 1] = '\0';
    if (record->call.node > SIM_MAX_NODES) {
        record->call.node = SIM_NONE;
    }

    struct crash_stack *stack = &record->stack;
    stack->count = (uint32_t)sim_min(stack->count, CRASH_MAX_FRAMES);
    for (size_t i = 0; i < stack->count; i++) {
        stack->frames[i].object %= CRASH_MAX_OBJECTS;
        record->objects[stack->frames[i].object][CRASH_PATH_SIZE - 1] = '\0';
    }

    for (size_t i = 0; i < crash_record_n_lines(record); i++) {
        record->lines[i].text[CRASH_LINE_SIZE - 1] = '\0';
    }
}

size_t crash_record_n_lines(const struct crash_record *record)
{
    return (size_t)sim_min(record->n_lines, CRASH_MAX_LINES);
}

const struct crash_line *crash_record_line(const struct crash_record *record,
                                           size_t index)
{
    size_t count = crash_record_n_lines(record);
    assert(index < count);
    return &record->lines[(record->n_lines - count + index) % CRASH_MAX_LINES];
}
