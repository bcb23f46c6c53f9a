#include "tools/nodes/native/linux/loader.h"

#include <elf.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/nodes/native/linux/files.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/threads.h"

#define MAX_SEGMENTS 32u

/* Linux reads this much of a script's first line, and lets this number of
 * scripts be each other's interpreters. */
#define SCRIPT_LINE_BYTES 256
#define MAX_SCRIPTS 5u

/* The arguments and variables get this much, whatever their size, so that no
 * address depends on them. */
#define ARGUMENTS_BYTES ((size_t)128 << 10)

struct image {
    int file;
    Elf64_Ehdr header;
    Elf64_Phdr segments[MAX_SEGMENTS];
    char interpreter[PATH_MAX]; /* or empty */
    uintptr_t base;
    bool is_go;
};

static struct image program;

/* --- reading -------------------------------------------------------------- */

/* Even a stripped program keeps the names of its sections. */
static bool has_section(const struct image *image, const char *name)
{
    const Elf64_Ehdr *header = &image->header;
    Elf64_Shdr table = {0};
    char names[PAGE_BYTES] = "";
    return header->e_shstrndx != SHN_UNDEF &&
           pread(image->file, &table, sizeof table,
                 (off_t)(header->e_shoff + header->e_shstrndx * sizeof table)) >
               0 &&
           pread(image->file, names, sim_min(table.sh_size, sizeof names),
                 (off_t)table.sh_offset) > 0 &&
           memmem(names, sizeof names, name, strlen(name) + 1) != NULL;
}

static void read_image(const char *path, struct image *image)
{
    Elf64_Ehdr *header = &image->header;
    *image = (struct image){.file = open(path, O_RDONLY | O_CLOEXEC)};
    if (image->file < 0 || pread(image->file, header, sizeof *header, 0) < 0) {
        kit_fail("%s: %s", path, strerror(errno));
    }
    if (memcmp(header->e_ident, ELFMAG, SELFMAG) != 0) {
        kit_fail(
            "%s is not a program in machine code. For a script, add a first "
            "line with #!, or begin the command with its interpreter.",
            path);
    }
    if (header->e_ident[EI_CLASS] != ELFCLASS64 ||
        header->e_machine != EM_X86_64) {
        kit_refuse("%s, which is for another processor than x86-64", path);
    }
    size_t size = header->e_phnum * sizeof *image->segments;
    if (header->e_phnum > MAX_SEGMENTS ||
        pread(image->file, image->segments, size, (off_t)header->e_phoff) !=
            (ssize_t)size) {
        kit_fail("%s is damaged", path);
    }
    for (size_t i = 0; i < header->e_phnum; i++) {
        const Elf64_Phdr *segment = &image->segments[i];
        if (segment->p_type == PT_INTERP &&
            pread(image->file, image->interpreter,
                  sim_min(segment->p_filesz, PATH_MAX - 1),
                  (off_t)segment->p_offset) <= 0) {
            kit_fail("%s is damaged", path);
        }
    }
}

/* Returns the file's first line, which the next call overwrites. */
static char *read_first_line(const char *path)
{
    static char line[SCRIPT_LINE_BYTES];
    int file = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t size = pread(file, line, sizeof line - 1, 0);
    close(file);
    line[size > 0 ? size : 0] = '\0';
    line[strcspn(line, "\n")] = '\0';
    return line;
}

static bool is_script(const char *path)
{
    return strncmp(read_first_line(path), "#!", 2) == 0;
}

bool loader_knows_format(const char *path)
{
    return is_script(path) ||
           strncmp(read_first_line(path), ELFMAG, SELFMAG) == 0;
}

char *loader_search(const char *name, bool takes_shims)
{
    const char *folders = getenv("PATH");
    while (folders != NULL && *folders != '\0') {
        struct stat status;
        int size = (int)strcspn(folders, ":");
        char *path = sim_format("%.*s/%s", size, folders, name);
        if (access(path, X_OK) == 0 && stat(path, &status) == 0 &&
            S_ISREG(status.st_mode) &&
            (takes_shims || strstr(path, "/shims/") == NULL ||
             !is_script(path))) {
            return path;
        }
        free(path);
        folders += size + (folders[size] == ':' ? 1 : 0);
    }
    return NULL;
}

static _Noreturn void fail_to_find(const char *name, const char *package)
{
    const char *shim = loader_search(name, true);
    if (shim != NULL) {
        kit_fail("%s is a shim of a version manager, which needs child "
                 "processes. Put the folder of the real %s on the PATH.",
                 shim, name);
    }
    if (package != NULL) {
        kit_fail("there is no program %s on the PATH. Install %s.", name,
                 package);
    }
    kit_fail("there is no program %s on the PATH. For one beside this file, "
             "write ./%s.",
             name, name);
}

char *loader_find(const char *name, const char *package)
{
    struct image image;
    char *found = strchr(name, '/') == NULL ? loader_search(name, false)
                                            : sim_strdup(name);
    if (found == NULL) {
        fail_to_find(name, package);
    }
    char *path = realpath(found, NULL);
    if (path == NULL) {
        kit_fail("%s: %s. A path counts from the folder of this file.", name,
                 strerror(errno));
    }
    if (!is_script(path)) {
        read_image(path, &image);
        close(image.file);
    }
    free(found);
    return path;
}

/* --- mapping -------------------------------------------------------------- */

static uintptr_t page_of(uintptr_t address)
{
    return address & ~(PAGE_BYTES - 1);
}

static uintptr_t page_after(uintptr_t address)
{
    return page_of(address + PAGE_BYTES - 1);
}

static void map(uintptr_t from, uintptr_t end, int protection, int file,
                uintptr_t offset)
{
    if (end > from &&
        (end > PROGRAM_END ||
         mmap(pointer_to(from), end - from, protection,
              MAP_PRIVATE | MAP_FIXED | (file < 0 ? MAP_ANONYMOUS : 0), file,
              (off_t)offset) == MAP_FAILED)) {
        kit_fail("the program cannot be loaded: %s", strerror(errno));
    }
}

static void map_segment(const struct image *image, const Elf64_Phdr *segment)
{
    int protection = ((segment->p_flags & PF_R) != 0 ? PROT_READ : 0) |
                     ((segment->p_flags & PF_W) != 0 ? PROT_WRITE : 0) |
                     ((segment->p_flags & PF_X) != 0 ? PROT_EXEC : 0);
    uintptr_t from = image->base + segment->p_vaddr;
    uintptr_t zeros = from + segment->p_filesz;
    uintptr_t end = page_after(from + segment->p_memsz);
    if (segment->p_filesz == 0) {
        map(page_of(from), end, protection, -1, 0);
        return;
    }
    map(page_of(from), zeros, protection, image->file,
        page_of(segment->p_offset));
    if (segment->p_memsz > segment->p_filesz &&
        (protection & PROT_WRITE) != 0) {
        memset(pointer_to(zeros), 0, page_after(zeros) - zeros);
    }
    map(page_after(zeros), end, protection, -1, 0);
}

static void load(const char *path, struct image *image)
{
    uintptr_t end = 0;
    read_image(path, image);
    image->is_go = has_section(image, ".noptrdata");
    const Elf64_Phdr *segments = image->segments;
    for (size_t i = 0; i < image->header.e_phnum; i++) {
        end = sim_max(end, segments[i].p_vaddr + segments[i].p_memsz);
    }
    image->base = image->header.e_type == ET_DYN ? memory_reserve(end) : 0;
    for (size_t i = 0; i < image->header.e_phnum; i++) {
        if (segments[i].p_type == PT_LOAD) {
            map_segment(image, &segments[i]);
        }
    }
    close(image->file);
}

static uintptr_t segments_of(const struct image *image)
{
    for (size_t i = 0; i < image->header.e_phnum; i++) {
        const Elf64_Phdr *segment = &image->segments[i];
        uintptr_t offset = image->header.e_phoff - segment->p_offset;
        if (segment->p_type == PT_LOAD && offset < segment->p_filesz) {
            return image->base + segment->p_vaddr + offset;
        }
    }
    return 0;
}

uintptr_t loader_code_offset(uintptr_t address)
{
    uintptr_t offset = address - program.base;
    for (size_t i = 0; i < program.header.e_phnum; i++) {
        const Elf64_Phdr *segment = &program.segments[i];
        if (segment->p_type == PT_LOAD && (segment->p_flags & PF_X) != 0 &&
            offset - segment->p_vaddr < segment->p_memsz) {
            return offset;
        }
    }
    return 0;
}

/* --- the first stack (System V ABI for x86-64, 3.4.1) --------------------- */

struct stack {
    uintptr_t *vector; /* it grows up to the texts, which grow down */
    char *texts;
};

static uintptr_t put_bytes(struct stack *stack, const void *bytes, size_t size)
{
    /* With very many arguments, the vector alone reaches beyond the texts. */
    if (stack->texts - (char *)stack->vector < (ptrdiff_t)(size + PAGE_BYTES)) {
        kit_fail("the command and its environment have over %zu KiB",
                 ARGUMENTS_BYTES >> 10);
    }
    stack->texts -= size;
    return (uintptr_t)memcpy(stack->texts, bytes, size);
}

static uintptr_t put_text(struct stack *stack, const char *text)
{
    return put_bytes(stack, text, strlen(text) + 1);
}

size_t loader_count(char *const *list)
{
    size_t count = 0;
    while (list != NULL && list[count] != NULL) {
        count++;
    }
    return count;
}

/* Some programs expect the texts in their order, as Linux lays them out. */
static void put_lists(struct stack *stack, char *const *arguments,
                      char *const *environment)
{
    size_t n_arguments = loader_count(arguments);
    size_t n_variables = loader_count(environment);
    *stack->vector++ = n_arguments;
    uintptr_t *first = stack->vector;
    stack->vector += n_arguments + n_variables + 2;
    for (size_t i = n_variables; i-- > 0;) {
        first[n_arguments + 1 + i] = put_text(stack, environment[i]);
    }
    for (size_t i = n_arguments; i-- > 0;) {
        first[i] = put_text(stack, arguments[i]);
    }
}

/* Without a vDSO, the C library reads its clocks by system calls. */
static _Noreturn void run_image(const char *path, char *const *arguments,
                                char *const *environment)
{
    static struct image interpreter;
    char random[16];
    load(path, &program);
    machine.is_go = program.is_go;
    machine.program_path = path;
    machine.arguments = arguments;
    interpreter.base = 0;
    const struct image *first = &program;
    if (program.interpreter[0] != '\0') {
        load(program.interpreter, &interpreter);
        first = &interpreter;
    }
    map(LOADER_STACK_END - PROCESS_STACK_BYTES, LOADER_STACK_END,
        PROT_READ | PROT_WRITE, -1, 0);
    char *area = pointer_to(LOADER_STACK_END - ARGUMENTS_BYTES);
    __asm__("" : "+r"(area)); /* the compiler knows of no object there */
    struct stack stack = {(void *)area,
                          area + ARGUMENTS_BYTES - sizeof(uintptr_t)};
    process_random_bytes(random, sizeof random);
    uintptr_t random_address = put_bytes(&stack, random, sizeof random);
    uintptr_t platform = put_text(&stack, "x86_64");
    uintptr_t name = put_text(&stack, arguments[0]);
    put_lists(&stack, arguments, environment);
    const uintptr_t facts[][2] = {
        {AT_PHDR, segments_of(&program)},
        {AT_PHENT, sizeof(Elf64_Phdr)},
        {AT_PHNUM, program.header.e_phnum},
        {AT_BASE, interpreter.base},
        {AT_ENTRY, program.base + program.header.e_entry},
        {AT_PAGESZ, PAGE_BYTES},
        {AT_CLKTCK, 100},
        {AT_HWCAP2, getauxval(AT_HWCAP2)},
        {AT_UID, PROCESS_USER},
        {AT_EUID, PROCESS_USER},
        {AT_GID, PROCESS_USER},
        {AT_EGID, PROCESS_USER},
        {AT_SECURE, 0},
        {AT_RANDOM, random_address},
        {AT_PLATFORM, platform},
        {AT_EXECFN, name},
        {machine.is_go ? AT_SYSINFO_EHDR : AT_NULL,
         machine.is_go ? vdso_make() : 0},
        {AT_NULL, 0},
    };
    memcpy(stack.vector, facts, sizeof facts);
    mcontext_t registers = {.fpregs = NULL};
    registers.gregs[REG_RSP] = (greg_t)(LOADER_STACK_END - ARGUMENTS_BYTES);
    uintptr_t entry = first->base + first->header.e_entry;
    registers.gregs[REG_RIP] = (greg_t)entry;
    threads_enter(&registers);
}

/* --- scripts (execve(2), "Interpreter scripts") --------------------------- */

/* Returns the command that a script's first `line` makes of its `arguments`.
 * All that follows the interpreter in that line is a single argument. */
static char **command_of_script(char *line, const char *name,
                                char *const *arguments)
{
    size_t count = loader_count(arguments);
    char **command = sim_calloc(count + 3, sizeof *command);
    char **next = command;
    for (char *end = line + strlen(line); end[-1] == ' ' || end[-1] == '\t';) {
        *--end = '\0';
    }

    char *rest = line + strspn(line + 2, " \t") + 2;
    *next++ = sim_strdup(strsep(&rest, " \t"));
    if (rest != NULL) {
        *next++ = sim_strdup(rest + strspn(rest, " \t"));
    }
    *next++ = sim_strdup(name);
    memcpy(next, arguments + 1, count * sizeof *command);
    return command;
}

void loader_run(const char *path, const char *name, char *const *arguments,
                char *const *environment)
{
    for (unsigned n_scripts = 0; is_script(path); n_scripts++) {
        /* A script may look for other files in its own folder. */
        if (strchr(name, '/') == NULL || path_is_below(name, PATH_FOLDER)) {
            name = path;
        }
        arguments = command_of_script(read_first_line(path), name, arguments);
        char *real = NULL;
        long error = n_scripts < MAX_SCRIPTS
                         ? paths_find_executable(arguments[0], &real)
                         : -ELOOP;
        if (error != 0) {
            kit_fail("%s: its interpreter \"%s\" cannot be run: %s", name,
                     arguments[0], strerror((int)-error));
        }
        path = real;
        name = arguments[0];
    }
    run_image(path, arguments, environment);
}
