/* Rejects an executable whose ELF symbols show a sanitizer that needs addresses
 * which the simulator keeps for itself. */
#include <elf.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/loader.h"

/* A larger symbol or string table is taken to be corrupt, and skipped. */
#define MAX_TABLE_BYTES ((size_t)1 << 30)

/* AddressSanitizer contains LeakSanitizer, and so comes first. */
static const struct {
    const char *symbol, *name;
} sanitizers[] = {
    {"__asan_init", "AddressSanitizer"},
    {"__tsan_init", "ThreadSanitizer"},
    {"__msan_init", "MemorySanitizer"},
    {"__lsan_init", "LeakSanitizer"},
};

#define N_SANITIZERS (sizeof sanitizers / sizeof *sanitizers)

/* Returns `size` bytes of the file, zero-padded, and a NUL; to be freed. */
static void *read_part(int file, uint64_t offset, size_t size)
{
    char *data = sim_calloc(size + 1, 1);
    if (pread(file, data, size, (off_t)offset) < 0) {
        data[0] = '\0';
    }
    return data;
}

/* Returns the lowest index in `sanitizers` whose symbol is in the table, or
 * N_SANITIZERS. Weak symbols only probe for a sanitizer, and are ignored. */
static size_t find_sanitizer(int file, const Elf64_Shdr *table,
                             const Elf64_Shdr *texts)
{
    size_t found = N_SANITIZERS;
    Elf64_Sym *symbols = read_part(file, table->sh_offset, table->sh_size);
    char *names = read_part(file, texts->sh_offset, texts->sh_size);
    for (size_t i = 0; i < table->sh_size / sizeof *symbols; i++) {
        const char *name = names + sim_min(symbols[i].st_name, texts->sh_size);
        for (size_t k = 0; name[0] == '_' && k < found; k++) {
            if (ELF64_ST_BIND(symbols[i].st_info) != STB_WEAK &&
                strcmp(name, sanitizers[k].symbol) == 0) {
                found = k;
            }
        }
    }
    free(symbols);
    free(names);
    return found;
}

void sanitizers_refuse(const char *path)
{
    size_t found = N_SANITIZERS;
    int file = open(path, O_RDONLY | O_CLOEXEC);
    Elf64_Ehdr *header = read_part(file, 0, sizeof *header);
    Elf64_Shdr *sections =
        read_part(file, header->e_shoff, header->e_shnum * sizeof *sections);
    for (const Elf64_Shdr *at = sections; at < sections + header->e_shnum;
         at++) {
        if ((at->sh_type == SHT_DYNSYM || at->sh_type == SHT_SYMTAB) &&
            at->sh_link < header->e_shnum && at->sh_size < MAX_TABLE_BYTES &&
            sections[at->sh_link].sh_size < MAX_TABLE_BYTES) {
            found = sim_min(found,
                            find_sanitizer(file, at, &sections[at->sh_link]));
        }
    }
    if (found < N_SANITIZERS) {
        kit_refuse("a program that is built with %s. Build it without that; "
                   "only -fsanitize=undefined works",
                   sanitizers[found].name);
    }
    free(sections);
    free(header);
    close(file);
}
