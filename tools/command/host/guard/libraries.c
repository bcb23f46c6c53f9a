/* dl_iterate_phdr() and RTLD_DEFAULT need this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/libraries.h"

#include <dlfcn.h>
#include <fnmatch.h>
#include <link.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/symbols/symbols.h"

/* A place that the dynamic linker has filled with a symbol's address. */
struct import {
    const char *name;
    void *slot;
    bool is_read_only;
};

struct library {
    const char *path;
    uintptr_t bias;
};

struct adapter {
    void *handle;
    struct library *libraries;
    size_t n_libraries, libraries_capacity;
    struct import *imports;
    size_t n_imports, imports_capacity;
};

/* A library is new to the process only once, so each adapter is kept. */
static struct {
    struct adapter *items;
    size_t count, capacity;
    struct adapter latest;
} adapters;

/* What the headers of a loaded file say. */
struct layout {
    uintptr_t bias;
    uintptr_t tags[DT_NUM];                    /* Of its dynamic section. */
    uintptr_t read_only_from, read_only_until; /* After its relocation. */
};

/* glibc adds the bias to the dynamic section, but not on each processor. */
static void *pointer_to(const struct layout *layout, uintptr_t address)
{
    /* NOLINTNEXTLINE(performance-no-int-to-ptr) */
    return (void *)(address < layout->bias ? layout->bias + address : address);
}

static struct layout layout_of(const struct dl_phdr_info *file)
{
    struct layout layout = {.bias = file->dlpi_addr};
    uintptr_t page_bytes = (uintptr_t)sysconf(_SC_PAGESIZE);
    for (size_t i = 0; i < file->dlpi_phnum; i++) {
        const ElfW(Phdr) *segment = &file->dlpi_phdr[i];
        uintptr_t start = layout.bias + segment->p_vaddr;
        if (segment->p_type == PT_GNU_RELRO) {
            layout.read_only_from = start;
            layout.read_only_until = (start + segment->p_memsz) & -page_bytes;
        } else if (segment->p_type == PT_DYNAMIC) {
            for (const ElfW(Dyn) *entry = pointer_to(&layout, start);
                 entry->d_tag != DT_NULL; entry++) {
                if (entry->d_tag < DT_NUM) {
                    layout.tags[entry->d_tag] = entry->d_un.d_ptr;
                }
            }
        }
    }
    return layout;
}

/* Both formats of a relocation, DT_REL and DT_RELA, begin alike. */
static void add_imports(const struct layout *layout, size_t table_tag,
                        size_t size_tag, uintptr_t format)
{
    struct adapter *adapter = &adapters.latest;
    const ElfW(Sym) *symbols = pointer_to(layout, layout->tags[DT_SYMTAB]);
    const char *names = pointer_to(layout, layout->tags[DT_STRTAB]);
    size_t step = format == DT_RELA ? sizeof(ElfW(Rela)) : sizeof(ElfW(Rel));
    for (size_t at = 0; at < layout->tags[size_tag]; at += step) {
        const ElfW(Rel) *row = pointer_to(layout, layout->tags[table_tag] + at);
        size_t index = row->r_info >> (sizeof row->r_info == 8 ? 32 : 8);
        uintptr_t slot = layout->bias + row->r_offset;
        if (index > 0 && symbols[index].st_shndx == SHN_UNDEF) {
            struct import import = {names + symbols[index].st_name,
                                    pointer_to(layout, slot),
                                    slot >= layout->read_only_from &&
                                        slot < layout->read_only_until};
            SIM_PUSH(adapter->imports, adapter->n_imports,
                     adapter->imports_capacity, import);
        }
    }
}

static int count_file(struct dl_phdr_info *file, size_t size, void *count)
{
    (void)file;
    (void)size;
    ++*(size_t *)count;
    return 0;
}

/* The files come in the order in which they were loaded. */
static int add_if_new(struct dl_phdr_info *file, size_t size, void *context)
{
    struct adapter *adapter = &adapters.latest;
    size_t *n_old = context;
    (void)size;
    if (*n_old > 0) {
        --*n_old;
    } else if (!symbols_is_runtime(file->dlpi_name)) {
        const struct layout layout = layout_of(file);
        SIM_PUSH(adapter->libraries, adapter->n_libraries,
                 adapter->libraries_capacity,
                 (struct library){file->dlpi_name, layout.bias});
        add_imports(&layout, DT_JMPREL, DT_PLTRELSZ, layout.tags[DT_PLTREL]);
        add_imports(&layout, DT_RELA, DT_RELASZ, DT_RELA);
        add_imports(&layout, DT_REL, DT_RELSZ, DT_REL);
    }
    return 0;
}

void *libraries_load(const char *path)
{
    size_t n_old = 0;
    dl_iterate_phdr(count_file, &n_old);
    void *handle = dlopen(path, RTLD_NOW | RTLD_LOCAL | RTLD_NODELETE);
    for (size_t i = 0; i < adapters.count; i++) {
        if (adapters.items[i].handle == handle) {
            adapters.latest = adapters.items[i];
            return handle;
        }
    }
    adapters.latest = (struct adapter){.handle = handle};
    dl_iterate_phdr(add_if_new, &n_old);
    SIM_PUSH(adapters.items, adapters.count, adapters.capacity,
             adapters.latest);
    return handle;
}

const char *libraries_path(size_t index, uintptr_t *bias)
{
    if (index >= adapters.latest.n_libraries) {
        return NULL;
    }
    *bias = adapters.latest.libraries[index].bias;
    return adapters.latest.libraries[index].path;
}

bool libraries_import(const char *pattern)
{
    for (size_t i = 0; i < adapters.latest.n_imports; i++) {
        if (fnmatch(pattern, adapters.latest.imports[i].name, 0) == 0) {
            return true;
        }
    }
    return false;
}

static void fill_slot(const struct import *import, library_function function)
{
    size_t page_bytes = (size_t)sysconf(_SC_PAGESIZE);
    char *page = (char *)import->slot - (uintptr_t)import->slot % page_bytes;
    if (!import->is_read_only) {
        memcpy(import->slot, &function, sizeof function);
    } else if (mprotect(page, page_bytes, PROT_READ | PROT_WRITE) == 0) {
        memcpy(import->slot, &function, sizeof function);
        mprotect(page, page_bytes, PROT_READ);
    }
}

void libraries_redirect(const char *name, library_function replacement)
{
    for (size_t i = 0; i < adapters.latest.n_imports; i++) {
        const struct import *import = &adapters.latest.imports[i];
        if (strcmp(import->name, name) != 0) {
            continue;
        }
        /* A slot may be a variable that a constructor has changed. */
        void *original = dlsym(RTLD_DEFAULT, name);
        if (memcmp(import->slot, &original, sizeof original) == 0) {
            fill_slot(import, replacement);
        }
    }
}
