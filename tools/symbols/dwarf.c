/* Reads the frames of an address from DWARF. libdw's own look-ups are not used,
 * because they need .debug_aranges, which clang does not write, and they miss
 * functions that are described within other ones, such as lambdas. */
#include <dwarf.h>
#include <gelf.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/symbols/internal.h"
#include "tools/symbols/libdw.h"

/* Entries that are nested more deeply are ignored, which bounds recursion. */
#define MAX_DEPTH 256u

/* A function has one or more ranges of addresses. */
struct range {
    Dwarf_Addr start, end;
    Dwarf_Die function;
};

/* A compilation unit, with the ranges of all its functions. */
struct unit {
    Dwarf_Die entry;   /* It has the table of lines. */
    Dwarf_Die content; /* The same, or with -gsplit-dwarf the other file's. */
    struct range *ranges;
    size_t count, capacity;
    struct unit *next;
};

static const char *text_of(Dwarf_Die *entry, unsigned name)
{
    Dwarf_Attribute attribute;
    return libdw.dwarf_formstring(
        libdw.dwarf_attr_integrate(entry, name, &attribute));
}

static Dwarf_Word number_of(Dwarf_Die *entry, unsigned name)
{
    Dwarf_Attribute attribute;
    Dwarf_Word number = 0;
    libdw.dwarf_formudata(libdw.dwarf_attr_integrate(entry, name, &attribute),
                          &number);
    return number;
}

/* --- functions ------------------------------------------------------------ */

static void add_function(struct unit *unit, Dwarf_Die *function)
{
    struct range range = {.function = *function};
    Dwarf_Addr base = 0;
    ptrdiff_t next = 0;
    while ((next = libdw.dwarf_ranges(function, next, &base, &range.start,
                                      &range.end)) > 0) {
        /* The linker moves the functions that it discards to 0 or 1. */
        if (range.start > 1) {
            SIM_PUSH(unit->ranges, unit->count, unit->capacity, range);
        }
    }
}

/* NOLINTNEXTLINE(misc-no-recursion) */
static void add_functions(struct unit *unit, Dwarf_Die *parent, unsigned depth)
{
    Dwarf_Die entry;
    if (depth == MAX_DEPTH || libdw.dwarf_child(parent, &entry) != 0) {
        return;
    }
    do {
        if (libdw.dwarf_tag(&entry) == DW_TAG_subprogram) {
            add_function(unit, &entry);
        }
        add_functions(unit, &entry, depth + 1);
    } while (libdw.dwarf_siblingof(&entry, &entry) == 0);
}

/* Lists the functions of a unit when it is first used. */
static struct unit *unit_of(const Dwarf_Die *entry, const Dwarf_Die *split)
{
    static struct unit *units;
    for (struct unit *unit = units; unit != NULL; unit = unit->next) {
        if (unit->entry.addr == entry->addr) {
            return unit;
        }
    }

    struct unit *unit = sim_calloc(1, sizeof *unit);
    unit->entry = *entry;
    unit->content = split->addr != NULL ? *split : *entry;
    unit->next = units;
    units = unit;
    add_functions(unit, &unit->content, 0);
    return unit;
}

/* Returns the function that has the address and sets its unit, or is NULL. */
static Dwarf_Die *find_function(Dwarf *dwarf, Dwarf_Addr address,
                                struct unit **unit)
{
    Dwarf_CU *at = NULL;
    Dwarf_Die entry;
    Dwarf_Die split;
    while (libdw.dwarf_get_units(dwarf, at, &at, NULL, NULL, &entry, &split) ==
           0) {
        if (entry.addr == NULL || libdw.dwarf_haspc(&entry, address) != 1) {
            continue;
        }
        *unit = unit_of(&entry, &split);
        for (size_t i = 0; i < (*unit)->count; i++) {
            struct range *range = &(*unit)->ranges[i];
            if (range->start <= address && address < range->end) {
                return &range->function;
            }
        }
    }
    return NULL;
}

/* Finds the outermost call within `scope` that was inlined at the address. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static bool find_inlined(Dwarf_Die scope, Dwarf_Addr address, unsigned depth,
                         Dwarf_Die *call)
{
    Dwarf_Die entry;
    if (depth == MAX_DEPTH || libdw.dwarf_child(&scope, &entry) != 0) {
        return false;
    }
    do {
        int tag = libdw.dwarf_tag(&entry);
        if (tag == DW_TAG_inlined_subroutine &&
            libdw.dwarf_haspc(&entry, address) == 1) {
            *call = entry;
            return true;
        }
        if (tag == DW_TAG_lexical_block &&
            find_inlined(entry, address, depth + 1, call)) {
            return true;
        }
    } while (libdw.dwarf_siblingof(&entry, &entry) == 0);
    return false;
}

/* --- frames --------------------------------------------------------------- */

/* Returns whether the unit's functions may have mangled names. */
static bool may_mangle(struct unit *unit)
{
    Dwarf_Word language = number_of(&unit->content, DW_AT_language);
    return language != DW_LANG_C99 && language != DW_LANG_C11 &&
           language != DW_LANG_Go;
}

/* Only a mangled name has the function's class and namespace. gcc gives a local
 * function none in DWARF, but its `symbol` has one unless it was inlined. */
static const char *name_of(Dwarf_Die *function, const char *symbol)
{
    const char *mangled = text_of(function, DW_AT_linkage_name);
    if (mangled == NULL && symbol != NULL && strncmp(symbol, "_Z", 2) == 0) {
        mangled = symbol;
    }
    const char *name = mangled != NULL ? symbols__readable_name(mangled) : NULL;
    if (name == NULL) {
        name = text_of(function, DW_AT_name);
    }
    /* Go begins a name with the whole path of its package. */
    const char *slash = name != NULL ? strrchr(name, '/') : NULL;
    if (slash != NULL && strchr(slash, '.') != NULL &&
        strchr(name, '[') == NULL) {
        name = slash + 1;
    }
    return name != NULL ? name : "";
}

static void add_inner_frame(struct frame_list *list, struct unit *unit,
                            const char *function, const char *file,
                            uint32_t line)
{
    struct source_frame frame = {.function = function};
    if (file != NULL) {
        frame.file = libdw_source_path(&unit->entry, file);
        frame.line = line;
    }
    SIM_INSERT(list->items, list->count, list->capacity, 0, frame);
}

static struct frame_list frames_in(struct unit *unit, Dwarf_Die function,
                                   const char *symbol, Dwarf_Addr address)
{
    struct frame_list list = {.count = 0};
    const char *name = name_of(&function, symbol);
    Dwarf_Files *files = NULL;
    libdw.dwarf_getsrcfiles(&unit->entry, &files, NULL);
    Dwarf_Addr entry = address;
    while (find_inlined(function, address, 0, &function)) {
        size_t file = (size_t)number_of(&function, DW_AT_call_file);
        add_inner_frame(&list, unit, name,
                        libdw.dwarf_filesrc(files, file, NULL, NULL),
                        (uint32_t)number_of(&function, DW_AT_call_line));
        list.items->entry_offset = (int64_t)(entry - address);
        name = name_of(&function, NULL);
        if (libdw.dwarf_entrypc(&function, &entry) != 0) {
            entry = address;
        }
    }

    Dwarf_Line *row = libdw.dwarf_getsrc_die(&unit->entry, address);
    int line = 0;
    libdw.dwarf_lineno(row, &line);
    add_inner_frame(&list, unit, name, libdw.dwarf_linesrc(row, NULL, NULL),
                    (uint32_t)line);
    list.items->entry_offset = (int64_t)(entry - address);
    return list;
}

struct frame_list symbols__read(const char *path, uint64_t address)
{
    struct frame_list list = {.count = 0};
    Dwfl_Module *module = libdw_module(path);
    if (module == NULL) {
        return list;
    }

    Dwarf_Addr bias = 0;
    Dwarf *dwarf = libdw.dwfl_module_getdwarf(module, &bias);
    struct unit *unit = NULL;
    Dwarf_Die *function =
        dwarf != NULL ? find_function(dwarf, address - bias, &unit) : NULL;
    /* That search reads the whole table of symbols. */
    bool needs_symbol =
        function == NULL ||
        (may_mangle(unit) && text_of(function, DW_AT_linkage_name) == NULL);
    const char *symbol =
        needs_symbol ? libdw.dwfl_module_addrname(module, address) : NULL;
    if (function != NULL) {
        return frames_in(unit, *function, symbol, address - bias);
    }

    if (symbol != NULL) {
        const char *name = symbols__readable_name(symbol);
        add_inner_frame(&list, NULL, name != NULL ? name : symbol, NULL, 0);
    }
    return list;
}

/* --- whole files ---------------------------------------------------------- */

uint64_t symbols__address_of(const char *path, const char *name)
{
    Dwfl_Module *module = libdw_module(path);
    int count = module != NULL ? libdw.dwfl_module_getsymtab(module) : 0;
    for (int i = 0; i < count; i++) {
        GElf_Sym symbol;
        const char *found = libdw.dwfl_module_getsym(module, i, &symbol, NULL);
        if (found != NULL && symbol.st_shndx != SHN_UNDEF &&
            strcmp(found, name) == 0) {
            return symbol.st_value;
        }
    }
    return 0;
}

static bool is_writable(Elf *file, GElf_Word section)
{
    GElf_Shdr header;
    return libdw.gelf_getshdr(libdw.elf_getscn(file, section), &header) !=
               NULL &&
           (header.sh_flags & SHF_WRITE) != 0;
}

struct symbol_variables symbols_variables(const char *path)
{
    struct symbol_variables list = {.count = 0};
    Dwfl_Module *module = libdw_module(path);
    if (module == NULL || symbols__address_of(path, "_cgo_topofstack") != 0) {
        return list;
    }
    int count = libdw.dwfl_module_getsymtab(module);
    for (int i = 0; i < count; i++) {
        GElf_Sym symbol;
        GElf_Addr address;
        GElf_Word section;
        Elf *file;
        const char *name = libdw.dwfl_module_getsym_info(
            module, i, &symbol, &address, &section, &file, NULL);
        if (name != NULL && GELF_ST_TYPE(symbol.st_info) == STT_OBJECT &&
            symbol.st_size > 0 && is_writable(file, section)) {
            SIM_PUSH(list.items, list.count, list.capacity,
                     (struct symbol_variable){symbols__variable_name(name),
                                              address, symbol.st_size});
        }
    }
    return list;
}

bool symbols_has_source(const char *path)
{
    Dwfl_Module *module = libdw_module(path);
    Dwarf_Addr bias = 0;
    return module != NULL && libdw.dwfl_module_getdwarf(module, &bias) != NULL;
}
