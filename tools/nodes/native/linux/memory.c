#include "tools/nodes/native/linux/memory.h"

#include <assert.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "tools/nodes/native/linux/buffers.h"
#include "tools/nodes/native/linux/files.h"
#include "tools/nodes/native/linux/kernel.h"

/* The program may choose addresses below this one. The kit takes its from here
 * on, and takes one again only when they have run out. */
#define FIRST_ADDRESS ((uintptr_t)1 << 40)

/* Linux serves MAP_32BIT from this address up to twice as much. */
#define FIRST_LOW_ADDRESS ((uintptr_t)1 << 30)

/* The machine has less memory than this, so an allocation of it fails. */
#define TOO_MANY_BYTES ((size_t)1 << 40)

#define HEAP_BYTES ((size_t)16 << 30)
#define READ_BYTES ((size_t)1 << 20)

/* No simulated file is larger. */
#define COPY_BYTES ((size_t)256 << 20)

/* A file that is or was mapped. */
struct copy {
    long inode;
    int number;    /* a descriptor of raftsim's for it */
    int memory;    /* a real descriptor, which the program's maps are of */
    char *data;    /* the kit's own map of that */
    char *written; /* as the file is; NULL while no map can change it */
    size_t size;
};

/* A shared map of such a file. */
struct map {
    uintptr_t from, end;
    size_t copy;
    bool may_write; /* It was mapped with O_RDWR. */
};

struct range {
    uintptr_t from, end;
};

static struct {
    struct range unused;      /* The addresses that the kit takes next. */
    uintptr_t heap, heap_end; /* of brk() */
    struct copy *copies;
    size_t n_copies, copies_capacity;
    struct map *maps;
    size_t n_maps, maps_capacity;
    bool has_stored; /* This write-back has written a page. */
    bool has_shared; /* The program has made a shared map of any kind. */
} memory = {.unused = {FIRST_ADDRESS, PROGRAM_END}};

static size_t in_pages(size_t size)
{
    return (size + PAGE_BYTES - 1) & ~(PAGE_BYTES - 1);
}

/* A line of the real /proc/self/maps. */
struct mapping {
    uintptr_t from, end;
    bool is_writable, is_shared;
};

/* Reads the program's next mapping. Returns false after its last one. */
static bool read_mapping(FILE *maps, struct mapping *mapping)
{
    char line[64];
    char *rest = NULL;
    if (fscanf(maps, " %63[^\n]%*[^\n]", line) != 1) {
        return false;
    }
    mapping->from = strtoul(line, &rest, 16);
    mapping->end = strtoul(rest + 1, &rest, 16);
    mapping->is_writable = rest[2] == 'w';
    mapping->is_shared = rest[4] == 's';
    return mapping->from < PROGRAM_END;
}

/* Returns the largest part of the range in which nothing is mapped. */
static struct range find_largest_gap(uintptr_t from, uintptr_t end)
{
    struct range largest = {0, 0};
    FILE *maps = fopen("/proc/self/maps", "re");
    assert(maps != NULL);
    for (struct mapping next; from < end; from = sim_max(from, next.end)) {
        if (!read_mapping(maps, &next)) {
            next.from = next.end = end;
        }
        uintptr_t gap_end = sim_min(next.from, end);
        if (gap_end > from + (largest.end - largest.from)) {
            largest = (struct range){from, gap_end};
        }
    }
    fclose(maps);
    return largest;
}

uintptr_t memory_reserve(size_t size)
{
    struct range *unused = &memory.unused;
    if (size >= unused->end - unused->from) {
        /* The heap's addresses are taken, although most are not mapped. */
        *unused = find_largest_gap(
            sim_max(FIRST_ADDRESS, memory.heap + HEAP_BYTES), PROGRAM_END);
    }
    if (size >= unused->end - unused->from) {
        kit_refuse("a program that maps more than 41 TiB, as with a sanitizer");
    }
    uintptr_t address = unused->from;
    unused->from += in_pages(size);
    return address;
}

/* A page that was never touched is not resident, and most pages are such. */
static void hash_range(struct sim_hash *hash, uintptr_t from, uintptr_t end)
{
    size_t n_pages = (end - from) / PAGE_BYTES;
    unsigned char *pages = sim_calloc(n_pages, 1);
    int error = mincore(pointer_to(from), end - from, pages);
    for (size_t i = 0; i < n_pages; i++) {
        if (error != 0 || (pages[i] & 1) != 0) {
            sim_hash_bytes(hash, pointer_to(from + i * PAGE_BYTES), PAGE_BYTES);
        }
    }
    free(pages);
}

uint64_t memory_hash(void)
{
    struct sim_hash hash = {0};
    FILE *maps = fopen("/proc/self/maps", "re");
    assert(maps != NULL);
    for (struct mapping at; read_mapping(maps, &at);) {
        if (at.is_writable) {
            hash_range(&hash, at.from, at.end);
        }
    }
    fclose(maps);
    return sim_hash_value(&hash);
}

/* A read of a page that is not resident would fill a hole of its file. */
static bool unshare_range(char *data, size_t size)
{
    unsigned char *pages = sim_calloc(size / PAGE_BYTES, 1);
    char *copy = mmap(NULL, size, PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    bool is_good = copy != MAP_FAILED && mincore(data, size, pages) == 0;
    for (size_t at = 0; is_good && at < size; at += PAGE_BYTES) {
        if ((pages[at / PAGE_BYTES] & 1) != 0) {
            memcpy(copy + at, data + at, PAGE_BYTES);
        }
    }
    free(pages);
    return is_good && mremap(copy, size, size, MREMAP_MAYMOVE | MREMAP_FIXED,
                             data) != MAP_FAILED;
}

bool memory_unshare(void)
{
    FILE *maps = memory.has_shared ? fopen("/proc/self/maps", "re") : NULL;
    if (maps == NULL) {
        return !memory.has_shared;
    }
    bool is_good = true;
    for (struct mapping at; is_good && read_mapping(maps, &at);) {
        if (at.is_writable && at.is_shared) {
            is_good = unshare_range(pointer_to(at.from), at.end - at.from);
        }
    }
    fclose(maps);
    return is_good;
}

/* --- copies of files ------------------------------------------------------ */

static void store(struct copy *copy, size_t offset, const char *data,
                  size_t size)
{
    /* Pages that stay holes need not be compared. */
    for (size_t at = 0; at < size; at += PAGE_BYTES) {
        size_t part = sim_min(size - at, PAGE_BYTES);
        bool is_blank = offset + at >= copy->size && data[at] == 0 &&
                        memcmp(data + at, data + at + 1, part - 1) == 0;
        if (!is_blank) {
            memcpy(copy->data + offset + at, data + at, part);
        }
        if (!is_blank && copy->written != NULL) {
            memcpy(copy->written + offset + at, data + at, part);
        }
    }
    copy->size = sim_max(copy->size, offset + size);
}

static void read_copy(struct copy *copy, size_t offset, size_t size)
{
    size_t got = 1;
    for (size_t end = offset + size; offset < end && got > 0; offset += got) {
        got = 0;
        if (kernel_call("pread", "inn", copy->number,
                        (long)sim_min(end - offset, READ_BYTES),
                        (long)offset) > 0) {
            const char *data = kernel_next_data(&got);
            store(copy, offset, data, got);
        }
    }
}

static struct copy *copy_with(long inode)
{
    for (size_t i = 0; i < memory.n_copies; i++) {
        if (memory.copies[i].inode == inode) {
            return &memory.copies[i];
        }
    }
    return NULL;
}

static void *map_own(int flags, int file)
{
    void *data = mmap(NULL, COPY_BYTES, PROT_READ | PROT_WRITE,
                      flags | MAP_NORESERVE, file, 0);
    if (data == MAP_FAILED) {
        kit_fail("a file cannot be mapped: %s", strerror(errno));
    }
    return data;
}

static struct copy *copy_of(const struct description *file)
{
    long inode = files_inode(file);
    struct copy *copy = copy_with(inode);
    if (copy != NULL) {
        return copy;
    }
    memory.copies = sim_grow(memory.copies, &memory.copies_capacity,
                             memory.n_copies + 1, sizeof *memory.copies);
    copy = &memory.copies[memory.n_copies++];
    *copy =
        (struct copy){.inode = inode,
                      .number = (int)kernel_call("dup", "ii", file->number, -1),
                      .memory = memfd_create("map", MFD_CLOEXEC)};
    if (ftruncate(copy->memory, (off_t)PROGRAM_END) != 0) {
        kit_fail("a file cannot be mapped: %s", strerror(errno));
    }
    copy->data = map_own(MAP_SHARED, copy->memory);
    read_copy(copy, 0, COPY_BYTES);
    return copy;
}

/* Calls the function for each page of the copy that is not a hole. */
static void visit_pages(struct copy *copy,
                        void (*visit)(struct copy *copy, size_t at,
                                      size_t size))
{
    off_t from = lseek(copy->memory, 0, SEEK_DATA);
    while (from >= 0 && (size_t)from < copy->size) {
        off_t hole = lseek(copy->memory, from, SEEK_HOLE);
        size_t end = sim_min((size_t)hole, copy->size);
        for (size_t at = (size_t)from; at < end; at += PAGE_BYTES) {
            visit(copy, at, sim_min(end - at, PAGE_BYTES));
        }
        from = lseek(copy->memory, hole, SEEK_DATA);
    }
}

static void remember_page(struct copy *copy, size_t at, size_t size)
{
    memcpy(copy->written + at, copy->data + at, size);
}

static void write_page(struct copy *copy, size_t at, size_t size)
{
    if (memcmp(copy->written + at, copy->data + at, size) != 0) {
        remember_page(copy, at, size);
        kernel_call("store", "ibni", copy->number, copy->data + at, size,
                    (long)at, (int)memory.has_stored);
        memory.has_stored = true;
    }
}

/* Each step pays for this from now on, so it waits for a map that can write. */
static void allow_changes(const struct map *map, int protection)
{
    struct copy *copy = &memory.copies[map->copy];
    if (copy->written == NULL && map->may_write &&
        (protection & PROT_WRITE) != 0) {
        copy->written = map_own(MAP_PRIVATE | MAP_ANONYMOUS, -1);
        visit_pages(copy, remember_page);
    }
}

void memory_write_back(void)
{
    memory.has_stored = false;
    for (size_t i = 0; i < memory.n_maps; i++) {
        struct copy *copy = &memory.copies[memory.maps[i].copy];
        if (copy->written != NULL) {
            visit_pages(copy, write_page);
        }
    }
}

void memory_note_change(const struct description *file, long offset,
                        const void *data, size_t size)
{
    struct copy *copy =
        memory.n_copies > 0 ? copy_with(files_inode(file)) : NULL;
    if (copy == NULL) {
        return;
    }
    if (offset < 0) {
        offset =
            kernel_call("seek", "iii", file->number, 0, SEEK_CUR) - (long)size;
    }
    /* While a write waits for the disk, another one may overtake it. */
    if (size > 0 && (file->flags & O_DSYNC) != 0) {
        read_copy(copy, (size_t)offset, size);
        return;
    }
    if (size > 0) {
        store(copy, (size_t)offset, data, size);
        return;
    }
    if ((size_t)offset < copy->size) {
        fallocate(copy->memory, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE,
                  offset, (off_t)COPY_BYTES);
    }
    if ((size_t)offset < copy->size && copy->written != NULL) {
        memset(copy->written + offset, 0, copy->size - (size_t)offset);
    }
    copy->size = (size_t)offset;
}

void memory_unmap_all(void)
{
    memory_write_back();
    munmap(NULL, PROGRAM_END);
    memory.n_maps = 0;
    memory.heap = memory.heap_end = 0;
    memory.unused = (struct range){FIRST_ADDRESS, PROGRAM_END};
}

/* --- calls ---------------------------------------------------------------- */

SYSCALL(brk, uintptr_t wanted)
{
    if (memory.heap == 0) {
        memory.heap = memory.heap_end = memory_reserve(HEAP_BYTES);
    }
    uintptr_t old_top = in_pages(memory.heap_end);
    uintptr_t top = in_pages(wanted);
    if (wanted >= memory.heap && wanted - memory.heap <= HEAP_BYTES &&
        (top == old_top ||
         (top < old_top
              ? munmap(pointer_to(top), old_top - top) == 0
              : mmap(pointer_to(old_top), top - old_top, PROT_READ | PROT_WRITE,
                     MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1,
                     0) != MAP_FAILED))) {
        memory.heap_end = wanted;
    }
    return (long)memory.heap_end;
}

/* These are the arguments of mmap(), without the descriptor. */
struct map_request {
    uintptr_t address;
    size_t size;
    int protection, flags;
    long offset;
};

static long map_there(const struct map_request *request, int real,
                      uintptr_t address, int more_flags)
{
    return result_of(
        (long)mmap(pointer_to(address), request->size, request->protection,
                   request->flags | more_flags, real, request->offset));
}

static long map_real(const struct map_request *request, int real)
{
    uintptr_t wanted = request->address;
    size_t size = request->size;
    if ((request->flags & (MAP_FIXED | MAP_FIXED_NOREPLACE)) != 0) {
        bool is_kits = wanted >= PROGRAM_END || size > PROGRAM_END - wanted;
        if (is_kits && (request->flags & MAP_FIXED_NOREPLACE) == 0) {
            kit_refuse("a map at the address %p, as with a sanitizer",
                       pointer_to(wanted));
        }
        return is_kits ? -EEXIST : map_there(request, real, wanted, 0);
    }

    long address = -EEXIST;
    if (wanted != 0 && wanted < FIRST_ADDRESS &&
        size < FIRST_ADDRESS - wanted) {
        address = map_there(request, real, wanted, MAP_FIXED_NOREPLACE);
    }
    if (address >= 0) {
        return address;
    }

    if ((request->flags & MAP_32BIT) != 0) {
        struct range gap =
            find_largest_gap(FIRST_LOW_ADDRESS, 2 * FIRST_LOW_ADDRESS);
        return size <= gap.end - gap.from
                   ? map_there(request, real, gap.from, MAP_FIXED_NOREPLACE)
                   : -ENOMEM;
    }

    /* A fixed map of the program may lie among the addresses to come. */
    do {
        address =
            map_there(request, real, memory_reserve(size), MAP_FIXED_NOREPLACE);
    } while (address == -EEXIST);
    return address;
}

static long map_file(const struct map_request *request,
                     const struct description *file)
{
    assert(file->type == &file_type);
    bool is_shared = (request->flags & MAP_SHARED) != 0;
    int access = file->flags & O_ACCMODE;
    if (access == O_WRONLY ||
        (is_shared && (request->protection & PROT_WRITE) != 0 &&
         access != O_RDWR)) {
        return -EACCES;
    }
    if (is_shared && access == O_RDWR && (file->flags & O_DSYNC) != 0) {
        kit_refuse(
            "a shared map of a file that is open with O_SYNC or O_DSYNC");
    }
    struct copy *copy = copy_of(file);
    long address = map_real(request, copy->memory);
    if (address >= 0 && is_shared && access == O_RDWR &&
        copy->written == NULL) {
        kernel_call("dup", "ii", file->number, copy->number);
    }
    if (address >= 0 && is_shared) {
        memory.maps = sim_grow(memory.maps, &memory.maps_capacity,
                               memory.n_maps + 1, sizeof *memory.maps);
        memory.maps[memory.n_maps++] =
            (struct map){(uintptr_t)address, (uintptr_t)address + request->size,
                         (size_t)(copy - memory.copies), access == O_RDWR};
        allow_changes(&memory.maps[memory.n_maps - 1], request->protection);
    }
    return address;
}

SYSCALL(mmap, uintptr_t address, size_t size, int protection, int flags,
        int descriptor, long offset)
{
    /* The copy of a file has no end, so Linux would fill all of its map. */
    const struct map_request request = {address, size, protection,
                                        flags & ~(MAP_POPULATE | MAP_LOCKED),
                                        offset};
    bool allocates = (protection & PROT_WRITE) != 0 &&
                     (flags & (MAP_ANONYMOUS | MAP_NORESERVE)) == MAP_ANONYMOUS;
    if (size >= (allocates ? TOO_MANY_BYTES : LINUX_END)) {
        return -ENOMEM;
    }
    memory.has_shared = memory.has_shared || (flags & MAP_SHARED) != 0;
    if ((flags & MAP_ANONYMOUS) != 0) {
        return map_real(&request, -1);
    }
    const struct description *file = descriptors_get(descriptor);
    if (file == NULL) {
        return -EBADF;
    }
    if (file->type == &real_type) {
        return map_real(&request, file->number);
    }
    return file->type == &file_type ? map_file(&request, file) : -ENODEV;
}

static struct map *map_at(uintptr_t address)
{
    for (size_t i = 0; i < memory.n_maps; i++) {
        if (address >= memory.maps[i].from && address < memory.maps[i].end) {
            return &memory.maps[i];
        }
    }
    return NULL;
}

SYSCALL(mprotect, uintptr_t address, size_t size, int protection)
{
    long error = result_of(mprotect(pointer_to(address), size, protection));
    for (size_t i = 0; i < memory.n_maps && error == 0; i++) {
        const struct map *map = &memory.maps[i];
        if (address < map->end && map->from < address + size) {
            allow_changes(map, protection);
        }
    }
    return error;
}

SYSCALL(munmap, uintptr_t address, size_t size)
{
    struct map *map = map_at(address);
    if (address >= PROGRAM_END || size > PROGRAM_END - address) {
        return -EINVAL;
    }
    if (map != NULL && address == map->from && address + size >= map->end) {
        memory_write_back();
        *map = memory.maps[--memory.n_maps];
    }
    return result_of(munmap(pointer_to(address), size));
}

SYSCALL(mremap, void *from, size_t old_size, size_t size, int flags, void *to)
{
    struct map *map = map_at((uintptr_t)from);
    bool grows = in_pages(size) > in_pages(old_size);
    if (grows && ((flags & MREMAP_MAYMOVE) == 0 || size >= TOO_MANY_BYTES)) {
        return -ENOMEM;
    }
    if (grows && (flags & MREMAP_FIXED) == 0) {
        flags |= MREMAP_FIXED;
        to = pointer_to(memory_reserve(size));
    }
    long address = result_of((long)mremap(from, old_size, size, flags, to));
    if (address >= 0 && map != NULL) {
        map->from = (uintptr_t)address;
        map->end = map->from + size;
    }
    return address;
}

SYSCALL(msync, void *address, size_t size, int flags)
{
    const struct map *map = map_at((uintptr_t)address);
    /* The real call checks the alignment, the range and the flags. */
    long error = result_of(msync(address, size, flags));
    if (error != 0 || map == NULL || (flags & MS_SYNC) == 0) {
        return error;
    }
    int number = memory.copies[map->copy].number;
    memory_write_back();
    return kernel_call("fsync", "i", number);
}

/* Which pages are in memory is up to the real machine. */
SYSCALL(mincore, void *address, size_t size, unsigned char *pages)
{
    long result = result_of(mincore(address, size, pages));
    if (result == 0 && size > 0) {
        memset(pages, 1, in_pages(size) / PAGE_BYTES);
    }
    return result;
}
