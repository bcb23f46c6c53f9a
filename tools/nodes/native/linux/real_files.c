/* Decides which real files (the host's own) the program under test sees, and
 * makes up synthetic ones that describe the machine, as in /proc and /sys. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/addresses.h"
#include "tools/nodes/native/linux/files.h"
#include "tools/nodes/native/linux/inside.h"
#include "tools/nodes/native/linux/loader.h"
#include "tools/nodes/native/linux/process.h"

#define PROCESSOR_LIST "0-1\n" /* the simulated CPUs, as /sys lists them */
_Static_assert(PROCESSORS == 2, "the texts name two processors");

#define REAL_DEVICE 2 /* the st_dev of all real and synthetic files */

/* The host's files whose status the program has seen. The inode number that it
 * gets is the position in this list. */
static struct {
    struct identity {
        dev_t device;
        ino_t inode;
    } *items;
    size_t count, capacity;
} known;

static const char *const paths_and_texts[][2] = {
    {"/etc/nsswitch.conf", "hosts: files\npasswd: files\ngroup: files\n"},
    {"/etc/passwd", "raft:x:1000:1000::/cwd:/bin/sh\n"},
    {"/etc/group", "raft:x:1000:\n"},
    {"/proc/cpuinfo", "processor\t: 0\n\nprocessor\t: 1\n\n"},
    {"/proc/loadavg", "0.00 0.00 0.00 1/100 1\n"},
    {"/proc/meminfo", "MemTotal: 4194304 kB\nMemFree: 2097152 kB\n"
                      "MemAvailable: 2097152 kB\n"},
    {"/proc/self/statm", "1000 1000 0 0 0 0 0\n"},
    {"/proc/sys/net/core/somaxconn", "4096\n"},
    {"/sys/devices/system/cpu/online", PROCESSOR_LIST},
    {"/sys/devices/system/cpu/possible", PROCESSOR_LIST},
    {"/sys/devices/system/cpu/present", PROCESSOR_LIST},
};

/* Appends a new random UUID, from which servers take their identity. */
static void put_uuid(struct sim_text *text)
{
    uint16_t parts[8];
    process_random_bytes(parts, sizeof parts);
    sim_text_add(text, "%04x%04x-%04x-4%03x-%04x-%04x%04x%04x\n", parts[0],
                 parts[1], parts[2], parts[3] & 0xfffu,
                 (parts[4] & 0x3fffu) | 0x8000u, parts[5], parts[6], parts[7]);
}

bool synthetic_file_text(const char *path, struct sim_text *text)
{
    for (size_t i = 0; i < sizeof paths_and_texts / sizeof *paths_and_texts;
         i++) {
        if (strcmp(path, paths_and_texts[i][0]) == 0) {
            sim_text_put(text, paths_and_texts[i][1]);
        }
    }
    if (strcmp(path, "/etc/hosts") == 0) {
        addresses_put_hosts(text);
    } else if (strcmp(path, "/proc/sys/kernel/hostname") == 0) {
        sim_text_add(text, "%s\n", addresses_own_name());
    } else if (strcmp(path, "/proc/sys/kernel/random/uuid") == 0) {
        put_uuid(text);
    } else if (strcmp(path, "/proc/uptime") == 0) {
        sim_text_add(text, "%" PRIu64 ".00 0.00\n", machine.now_ns / NS_PER_S);
    } else if (strcmp(path, "/proc/self/maps") == 0) {
        /* The C library finds the first thread's stack there. */
        sim_text_add(
            text, "%" PRIxPTR "-%" PRIxPTR " rw-p 00000000 00:00 0 [stack]\n",
            LOADER_STACK_END - PROCESS_STACK_BYTES, LOADER_STACK_END);
    }
    return text->size > 0;
}

bool path_is_below(const char *path, const char *folder)
{
    size_t size = strlen(folder);
    return strncmp(path, folder, size) == 0 &&
           (path[size] == '\0' || path[size] == '/');
}

static ino_t inode_of(const struct stat *status)
{
    for (size_t i = 0; i < known.count; i++) {
        if (known.items[i].device == status->st_dev &&
            known.items[i].inode == status->st_ino) {
            return i + 1;
        }
    }
    SIM_PUSH(known.items, known.count, known.capacity,
             (struct identity){status->st_dev, status->st_ino});
    return known.count;
}

void paths_hide_host(struct stat *status)
{
    *status = (struct stat){.st_dev = REAL_DEVICE,
                            .st_ino = inode_of(status),
                            .st_mode = status->st_mode,
                            .st_nlink = sim_min(status->st_nlink, 1),
                            .st_uid = PROCESS_USER,
                            .st_gid = PROCESS_USER,
                            .st_size = status->st_size,
                            .st_blksize = PAGE_BYTES,
                            .st_blocks = (status->st_size + 511) / 512,
                            .st_atim = status->st_mtim,
                            .st_mtim = status->st_mtim,
                            .st_ctim = status->st_mtim};
}

bool paths_leads_to_host(const char *path)
{
    char *target = realpath(path, NULL);
    bool does = target != NULL && (path_is_below(target, "/proc") ||
                                   path_is_below(target, "/sys"));
    free(target);
    return does;
}

char *paths_real(const char *path)
{
    static const char *const hidden[] = {
        "/proc",
        "/sys",
        "/dev",
        "/run",
        "/var/run",
        "/etc/gai.conf",
        "/etc/host.conf",
        "/etc/hostname",
        "/etc/localtime",
        "/etc/timezone",
        "/etc/resolv.conf",
        "/etc/ld.so.preload",
    };
    if (strcmp(path, INSIDE_PATH) == 0) {
        return sim_strdup(machine.inside_path);
    }
    if (strcmp(path, "/proc/self/exe") == 0) {
        return sim_strdup(machine.program_path);
    }
    if (strncmp(path, PATH_FOLDER "/", sizeof PATH_FOLDER) == 0) {
        return loader_search(path + sizeof PATH_FOLDER, false);
    }
    for (size_t i = 0; i < sizeof hidden / sizeof *hidden; i++) {
        if (path_is_below(path, hidden[i])) {
            return NULL;
        }
    }
    return path_is_below(path, FIRST_FOLDER)
               ? sim_format(".%s", path + strlen(FIRST_FOLDER))
               : sim_strdup(path);
}
