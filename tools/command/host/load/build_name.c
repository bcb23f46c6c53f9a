#include "tools/command/host/load/build_name.h"

#include <elf.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <link.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/self.h"
#include "tools/command/host/program/launch.h"
#include "tools/command/host/program/program.h"

/* Loaded files that belong to the machine, and not to the Raft. */
static const char *const system_folders[] = {"/lib/", "/lib64/", "/usr/lib/",
                                             "/usr/lib64/"};
static const char *const system_names[] = {
    "ld-linux*",     "lib[cmz].so*",     "libcjson.so*",     "libgcc_s.so*",
    "libstdc++.so*", "libc++*.so*",      "lib[alt]san.so*",  "libubsan.so*",
    "libclang_rt.*", "sitecustomize.py", "usercustomize.py",
};

static bool matches(const char *pattern, const char *path)
{
    return fnmatch(pattern, path, 0) == 0;
}

static bool is_of_system(const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    bool is = matches("*-packages/_*", path);
    for (size_t i = 0; i < sizeof system_folders / sizeof *system_folders;
         i++) {
        is |=
            strncmp(path, system_folders[i], strlen(system_folders[i])) == 0 &&
            matches("*.so*", name);
    }
    for (size_t i = 0; i < sizeof system_names / sizeof *system_names; i++) {
        is |= matches(system_names[i], name);
    }
    return is;
}

/* --- the hash of a file --------------------------------------------------- */

/* Adds the sections that are loaded, without the build id and the information
 * for debuggers, which name the compiler's folder. Returns false if the bytes
 * are not an ELF file with sections. */
static bool add_machine_code(struct sim_hash *hash, const uint8_t *bytes,
                             size_t size)
{
    ElfW(Ehdr) header;
    ElfW(Shdr) section;
    if (size < sizeof header || memcmp(bytes, ELFMAG, SELFMAG) != 0) {
        return false;
    }
    memcpy(&header, bytes, sizeof header);
    if (header.e_shnum == 0 || header.e_shoff > size ||
        header.e_shnum > (size - header.e_shoff) / sizeof section) {
        return false;
    }

    for (size_t i = 0; i < header.e_shnum; i++) {
        memcpy(&section, bytes + header.e_shoff + i * sizeof section,
               sizeof section);
        if ((section.sh_flags & SHF_ALLOC) != 0 &&
            section.sh_type != SHT_NOTE && section.sh_type != SHT_NOBITS &&
            section.sh_offset <= size &&
            section.sh_size <= size - section.sh_offset) {
            sim_hash_bytes(hash, bytes + section.sh_offset, section.sh_size);
        }
    }
    return true;
}

/* Closes the file. Returns 0 if that is -1, is empty or cannot be read. */
static uint64_t hash_opened(int file)
{
    struct sim_hash hash = {0};
    struct stat status;
    if (file < 0) {
        return 0;
    }
    size_t size = fstat(file, &status) == 0 ? (size_t)status.st_size : 0;
    void *bytes = mmap(NULL, size, PROT_READ, MAP_PRIVATE, file, 0);
    close(file);
    if (bytes == MAP_FAILED) {
        return 0;
    }

    if (!add_machine_code(&hash, bytes, size)) {
        sim_hash_bytes(&hash, bytes, size);
    }
    munmap(bytes, size);
    return sim_hash_value(&hash);
}

static uint64_t hash_file(const char *path)
{
    return hash_opened(open(path, O_RDONLY | O_CLOEXEC));
}

/* A program in Go has paths in its code, so its kit leaves a digest of the
 * sources beside it. */
static uint64_t hash_code(const char *path)
{
    char *digest = sim_format("%s.sources", path);
    uint64_t hash = hash_file(digest);
    free(digest);
    return hash != 0 ? hash : hash_file(path);
}

/* --- the Raft's own files ------------------------------------------------- */

static void add_file(struct strvec *files, const char *path)
{
    struct stat status;
    char *real = realpath(path, NULL);
    if (real != NULL && stat(real, &status) == 0 && S_ISREG(status.st_mode) &&
        !strvec_has(files, real)) {
        strvec_add(files, "%s", real);
    }
    free(real);
}

/* Adds the files that a command names, except as the value of a long option.
 * An interpreter, such as /usr/bin/ruby or the link .venv/bin/python, is left
 * out. */
static void add_files_of_command(struct strvec *files, const char *command)
{
    char *words = sim_strdup(command);
    char *rest = NULL;
    const char *program = strtok_r(words, " '\"", &rest);
    const char *before = "";
    for (const char *word; (word = strtok_r(NULL, " '\"", &rest)) != NULL;
         before = word) {
        if (!matches("--*", before) || matches("*=*", before)) {
            add_file(files, word);
        }
    }

    struct stat status;
    bool is_local = program != NULL && matches("[!/]*/*", program) &&
                    lstat(program, &status) == 0 && S_ISREG(status.st_mode);
    if (program != NULL && (is_local || files->count == 0)) {
        char *path = self_path(program);
        add_file(files, path);
        free(path);
    }
    free(words);
}

static bool is_beside_any(const char *path, const struct strvec *named)
{
    for (size_t i = 0; i < named->count; i++) {
        const char *file = named->items[i];
        if (strncmp(path, file, (size_t)(strrchr(file, '/') - file) + 1) == 0) {
            return true;
        }
    }
    return false;
}

static struct strvec own_files(const char *word, enum launch_kind kind,
                               const struct strvec *loaded)
{
    struct strvec named = {0};
    if (kind == LAUNCH_COMMAND) {
        add_files_of_command(&named, word);
    } else if (kind != LAUNCH_KIT && kind != LAUNCH_NONE) {
        add_file(&named, word);
    }

    /* Most of the machine code of a script's process is its interpreter's. */
    bool is_compiled = kind == LAUNCH_NONE || kind == LAUNCH_NATIVE;
    struct strvec files = {0};
    strvec_add_all(&files, &named);
    for (size_t i = 0; i < loaded->count; i++) {
        const char *path = loaded->items[i];
        char *digest = sim_format("%s.sources", path);
        if (!is_of_system(path) &&
            (is_compiled || matches("*.py", path) ||
             access(digest, F_OK) == 0 || is_beside_any(path, &named))) {
            add_file(&files, path);
        }
        free(digest);
    }
    strvec_free(&named);
    return files;
}

/* --- the name ------------------------------------------------------------- */

/* The built-in Raft and the shipped adapters are those of raftsim's revision.
 */
static uint64_t name_of_raftsim(void)
{
    char *revision = self_revision();
    uint64_t name = revision[0] == '\0' || matches("*-dirty", revision)
                        ? hash_opened(self_open())
                        : sim_hash_of(revision, strlen(revision));
    free(revision);
    return name;
}

uint64_t build_name(const char *word, const struct sim_node_type *type,
                    const struct strvec *loaded)
{
    const char *binary = program_declared(type).binary;
    struct strvec files = own_files(
        word, program_is_type(type) ? launch_kind_of(word) : LAUNCH_NONE,
        loaded);
    /* A sum does not depend on the order of the paths. */
    uint64_t name = binary != NULL ? sim_hash_of(binary, strlen(binary)) : 0;
    for (size_t i = 0; i < files.count; i++) {
        name += hash_code(files.items[i]);
    }
    strvec_free(&files);
    return name != 0 ? name : name_of_raftsim();
}
