#include "tools/symbols/symbols.h"

#include <link.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/table.h"
#include "tools/symbols/internal.h"

/* The search for the loaded file that has an address. */
struct file_search {
    uintptr_t address;
    const char *path; /* NULL until it is found; "" for the program. */
    uintptr_t bias;   /* An address in memory minus that in the file. */
};

static const char *name_of(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash != NULL ? slash + 1 : path;
}

/* A compiler may be installed anywhere, so only the name tells. */
static bool is_runtime_library(const char *path)
{
    static const char *const names[] = {
        "libc.so",    "libm.so",     "libpthread.so", "libpthread-2.",
        "libgcc_s",   "libstdc++",   "libc++.so",     "libc++abi.so",
        "libasan.so", "libubsan.so", "libclang_rt.",  "ld-linux",
        "linux-vdso"};
    const char *name = name_of(path);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (strncmp(name, names[i], strlen(names[i])) == 0) {
            return strstr(name, ".so") != NULL;
        }
    }
    return false;
}

bool symbols_is_of_system(const char *path)
{
    static const char *const beginnings[] = {"/lib/", "/lib32/", "/lib64/",
                                             "linux-vdso."};
    static const char *const parts[] = {"/usr/lib/",
                                        "/usr/lib64/",
                                        "/usr/include/",
                                        "/include/c++/",
                                        "/lib/gcc/",
                                        "/libatomic/",
                                        "/libatomic.so",
                                        "/libgcc/",
                                        "/libgomp/",
                                        "/libgomp.so",
                                        "/libsanitizer/",
                                        "/libstdc++-v3/",
                                        "/rustc/",
                                        "/rust/deps/",
                                        "/usr/src/rustc",
                                        "/library/core/",
                                        "/library/std/",
                                        "/library/alloc/",
                                        "/usr/share/go-",
                                        "/usr/local/go/",
                                        "/raftsim/native.h",
                                        "/sim/answers.h",
                                        "/sim/configuration.h",
                                        "/sim/node.h",
                                        "/include/raftsim/",
                                        "/native/native.h",
                                        "/sim/library.h",
                                        "/sim/library_calls.h",
                                        "/sim/library_internal.h",
                                        "/sim/library_members.h"};
    for (size_t i = 0; i < sizeof beginnings / sizeof *beginnings; i++) {
        if (strncmp(path, beginnings[i], strlen(beginnings[i])) == 0) {
            return true;
        }
    }
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        if (strstr(path, parts[i]) != NULL) {
            return true;
        }
    }
    return is_runtime_library(path);
}

bool symbols_is_runtime(const char *path)
{
    return is_runtime_library(path) || strcmp(name_of(path), "raftsim") == 0;
}

static struct source_frames look_up(const char *path, uint64_t address)
{
    struct frame_list list = symbols__read(path, address);
    if (list.count == 0) {
        SIM_PUSH(list.items, list.count, list.capacity,
                 (struct source_frame){.function = ""});
    }
    for (size_t i = 0; i < list.count; i++) {
        struct source_frame *frame = &list.items[i];
        frame->object = sim_strdup(path);
        frame->has_source = frame->file != NULL;
        if (!frame->has_source) {
            frame->file = frame->object;
        }
        frame->is_of_system =
            symbols_is_of_system(path) || symbols_is_of_system(frame->file);
    }
    return (struct source_frames){list.items, list.count};
}

struct source_frames symbols_in_file(const char *path, uint64_t address)
{
    static struct sim_table cache;

    /* The key is padded, so that a leak checker sees the pointer after it. */
    size_t path_size = strlen(path);
    size_t key_words = 2 + path_size / sizeof address;
    uint32_t key_size = (uint32_t)(key_words * sizeof address);
    uint64_t *key = sim_calloc(key_words, sizeof *key);
    key[0] = address;
    memcpy(key + 1, path, path_size + 1);

    struct source_frames frames;
    const uint8_t *value = NULL;
    uint32_t size = 0;
    if (sim_table_get(&cache, (uint8_t *)key, key_size, &value, &size)) {
        memcpy(&frames, value, sizeof frames);
    } else {
        frames = look_up(path, address);
        sim_table_put(&cache, (uint8_t *)key, key_size, (uint8_t *)&frames,
                      sizeof frames);
    }
    free(key);
    return frames;
}

/* Returns 0 to get the next file. */
static int search_file(struct dl_phdr_info *file, size_t size, void *context)
{
    struct file_search *search = context;
    (void)size;
    for (size_t i = 0; i < file->dlpi_phnum; i++) {
        const ElfW(Phdr) *segment = &file->dlpi_phdr[i];
        uintptr_t start = file->dlpi_addr + segment->p_vaddr;
        if (segment->p_type == PT_LOAD && search->address >= start &&
            search->address - start < segment->p_memsz) {
            search->path = file->dlpi_name;
            search->bias = file->dlpi_addr;
            return 1;
        }
    }
    return 0;
}

struct source_frames symbols_in_process(uintptr_t address)
{
    struct file_search search = {address, .path = NULL};
    dl_iterate_phdr(search_file, &search);
    if (search.path == NULL) {
        return (struct source_frames){.count = 0};
    }
    return symbols_in_file(search.path[0] != '\0' ? search.path
                                                  : "/proc/self/exe",
                           address - search.bias);
}

struct source_frames symbols_in_library(uintptr_t address)
{
    struct file_search search = {address, .path = ""};
    dl_iterate_phdr(search_file, &search);
    if (search.path[0] == '\0' || symbols_is_runtime(search.path)) {
        return (struct source_frames){.count = 0};
    }
    return symbols_in_file(search.path, address - search.bias);
}

struct symbol_search {
    const char *name;
    struct symbol_addresses *list;
};

static int search_symbol(struct dl_phdr_info *file, size_t size, void *context)
{
    const struct symbol_search *search = context;
    struct symbol_addresses *list = search->list;
    const char *path = file->dlpi_name;
    (void)size;
    uint64_t address = path[0] != '\0' && !symbols_is_of_system(path)
                           ? symbols__address_of(path, search->name)
                           : 0;
    if (address != 0) {
        SIM_PUSH(list->items, list->count, list->capacity,
                 file->dlpi_addr + (uintptr_t)address);
    }
    return 0;
}

void symbols_find_in_libraries(const char *name, struct symbol_addresses *list)
{
    /* This also loads libdw, before the list of libraries is in use. */
    if (symbols_missing() == NULL) {
        dl_iterate_phdr(search_symbol, &(struct symbol_search){name, list});
    }
}
