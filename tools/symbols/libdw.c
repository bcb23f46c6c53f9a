#include "tools/symbols/libdw.h"

#include <dlfcn.h>
#include <dwarf.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/table.h"
#include "sim/base/text.h"
#include "tools/symbols/symbols.h"

#define SERVERS_VARIABLE "DEBUGINFOD_URLS"

struct open_file {
    char *path;
    Dwfl *session;
    Dwfl_Module *module; /* NULL if the file cannot be read. */
    struct open_file *next;
};

struct libdw libdw;

bool libdw_load(void)
{
    static const struct {
        const char *name;
        void *pointer;
    } functions[] = {
#define FUNCTION(name) {#name, &libdw.name},
#include "tools/symbols/libdw.def"
#undef FUNCTION
    };
    static bool has_tried;
    static bool is_loaded;
    if (has_tried) {
        return is_loaded;
    }

    void *library = dlopen("libdw.so.1", RTLD_NOW);
    has_tried = true;
    is_loaded = library != NULL;
    for (size_t i = 0; is_loaded && i < sizeof functions / sizeof *functions;
         i++) {
        void *symbol = dlsym(library, functions[i].name);
        memcpy(functions[i].pointer, &symbol, sizeof symbol);
        is_loaded = symbol != NULL;
    }
    return is_loaded;
}

const char *symbols_missing(void)
{
    return libdw_load() ? NULL : "libdw is missing; install libdw1";
}

/* Opens the separate debug information that a user's file links to. That of the
 * system is large, and only some machines have it. */
static int find_debuginfo(Dwfl_Module *module, void **context, const char *name,
                          Dwarf_Addr base, const char *path, const char *link,
                          GElf_Word checksum, char **found)
{
    if (link == NULL || path == NULL || symbols_is_of_system(path)) {
        return -1;
    }

    /* The search would end by asking these servers. */
    const char *setting = getenv(SERVERS_VARIABLE);
    char *servers = setting != NULL ? sim_strdup(setting) : NULL;
    unsetenv(SERVERS_VARIABLE);
    int file = libdw.dwfl_standard_find_debuginfo(module, context, name, base,
                                                  path, link, checksum, found);
    if (servers != NULL) {
        setenv(SERVERS_VARIABLE, servers, 1);
        free(servers);
    }
    return file;
}

Dwfl *libdw_begin(void)
{
    static const Dwfl_Callbacks callbacks = {.find_debuginfo = find_debuginfo};
    return libdw_load() ? libdw.dwfl_begin(&callbacks) : NULL;
}

static Dwfl_Module *open_module(Dwfl *session, const char *path)
{
    int file = session != NULL ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (file < 0) {
        return NULL;
    }
    Dwfl_Module *module =
        libdw.dwfl_report_elf(session, path, path, file, 0, true);
    libdw.dwfl_report_end(session, NULL, NULL);
    if (module == NULL) {
        close(file);
    }
    return module;
}

Dwfl_Module *libdw_module(const char *path)
{
    static struct open_file *files;
    for (const struct open_file *at = files; at != NULL; at = at->next) {
        if (strcmp(at->path, path) == 0) {
            return at->module;
        }
    }

    Dwfl *session = libdw_begin();
    struct open_file *file = sim_calloc(1, sizeof *file);
    *file = (struct open_file){sim_strdup(path), session,
                               open_module(session, path), files};
    files = file;
    return file->module;
}

/* Returns the real path, or else a copy, to be freed. Thousands of instructions
 * share a few sources, and each part of a path costs a system call. */
static char *resolve(const char *path)
{
    static struct sim_table cache;
    const uint8_t *key = (const uint8_t *)path;
    uint32_t key_size = (uint32_t)strlen(path) + 1;
    const uint8_t *known = NULL;
    uint32_t size = 0;
    if (sim_table_get(&cache, key, key_size, &known, &size)) {
        return sim_strdup((const char *)known);
    }

    char *real = realpath(path, NULL);
    real = real != NULL ? real : sim_strdup(path);
    sim_table_put(&cache, key, key_size, (uint8_t *)real,
                  (uint32_t)strlen(real) + 1);
    return real;
}

char *libdw_source_path(Dwarf_Die *unit, const char *name)
{
    Dwarf_Attribute attribute;
    const char *folder = libdw.dwarf_formstring(
        libdw.dwarf_attr_integrate(unit, DW_AT_comp_dir, &attribute));
    char *path = name[0] != '/' && folder != NULL
                     ? sim_format("%s/%s", folder, name)
                     : sim_strdup(name);
    char *real = resolve(path);
    free(path);
    return real;
}
