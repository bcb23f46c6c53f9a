/* Builds a vDSO, by which the program under test reads the simulated clock
 * without a system call. Go reads it at almost every switch of goroutines. */
#include <elf.h>
#include <stddef.h>
#include <string.h>
#include <sys/mman.h>

#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/loader.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/threads.h"

#define STRING_TABLE "\0__vdso_clock_gettime" /* ELF names of the symbols */

/* One in this many readings makes the system call, to notice a busy loop. */
#define READINGS_PER_CALL 256u

typedef int (*clock_function)(int clock, struct timespec *time);

/* This is the smallest shared object in which a loader finds one symbol. */
struct vdso {
    Elf64_Ehdr header;
    Elf64_Phdr segments[2];
    Elf64_Dyn tags[5]; /* The dynamic section. */
    Elf64_Verdef version;
    Elf64_Sym symbols[2];
    uint32_t hash[5]; /* The ELF hash table of the symbols. */
    char names[sizeof STRING_TABLE];
    unsigned char code[8]; /* Code that makes the system call. */
};

static clock_function clock_syscall; /* points to the vDSO's `code` */

/* Implements clock_gettime(). It is on the program's stack, so cannot yield. */
static int read_clock(int clock, struct timespec *time)
{
    if (time == NULL || ++current->polls % READINGS_PER_CALL == 0) {
        return clock_syscall(clock, time);
    }
    *time = clock_read_no_switch(clock);
    return 0;
}

uintptr_t vdso_make(void)
{
    uintptr_t base = memory_reserve(PAGE_BYTES);
    struct vdso *vdso =
        mmap(pointer_to(base), PAGE_BYTES, PROT_READ | PROT_WRITE | PROT_EXEC,
             MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
    if (vdso == MAP_FAILED) {
        kit_fail("the program cannot be loaded: %s", strerror(errno));
    }
    *vdso = (struct vdso){
        .header = {.e_phoff = offsetof(struct vdso, segments),
                   .e_phentsize = sizeof(Elf64_Phdr),
                   .e_phnum = 2},
        .segments = {{.p_type = PT_LOAD, .p_memsz = PAGE_BYTES},
                     {.p_type = PT_DYNAMIC,
                      .p_offset = offsetof(struct vdso, tags),
                      .p_vaddr = offsetof(struct vdso, tags)}},
        .tags = {{DT_STRTAB, {offsetof(struct vdso, names)}},
                 {DT_SYMTAB, {offsetof(struct vdso, symbols)}},
                 {DT_VERDEF, {offsetof(struct vdso, version)}},
                 {DT_HASH, {offsetof(struct vdso, hash)}}},
        .version = {.vd_flags = VER_FLG_BASE},
        .symbols[1] = {.st_name = 1,
                       .st_info = ELF64_ST_INFO(STB_GLOBAL, STT_FUNC),
                       .st_shndx = 1,
                       .st_value = (uintptr_t)read_clock - base},
        .hash = {1, 2, 1, 0, 0}, /* The only bucket has the symbol 1. */
        .names = STRING_TABLE,
        .code = {0xb8, SYS_clock_gettime, 0, 0, 0, 0x0f, 0x05, 0xc3},
    };
    const unsigned char *code = vdso->code;
    memcpy(&clock_syscall, &code, sizeof clock_syscall);
    return base;
}
