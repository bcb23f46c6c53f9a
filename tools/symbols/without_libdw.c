/* A build without libdw reads no file, and says what is missing. */
#include "tools/symbols/internal.h"
#include "tools/symbols/unwind.h"

const char *symbols_missing(void)
{
    return "raftsim was built without libdw; install libdw-dev and build again";
}

struct frame_list symbols__read(const char *path, uint64_t address)
{
    (void)path;
    (void)address;
    return (struct frame_list){.count = 0};
}

uint64_t symbols__address_of(const char *path, const char *name)
{
    (void)path;
    (void)name;
    return 0;
}

struct symbol_variables symbols_variables(const char *path)
{
    (void)path;
    return (struct symbol_variables){.count = 0};
}

bool symbols_has_source(const char *path)
{
    (void)path;
    return false;
}

/* NOLINTNEXTLINE(readability-non-const-parameter) */
size_t symbols_unwind(struct unwinder *unwinder, uintptr_t *addresses,
                      size_t room)
{
    (void)unwinder;
    (void)addresses;
    (void)room;
    return 0;
}
