/* The toy Raft's adapter with a table of TABLE_SIZE bytes, as a release had it.
 * The page after that table cannot be read. */
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#define raftsim_node_type whole_table
#include "tests/nodes/tick_node.c" /* NOLINT(bugprone-suspicious-include) */

#ifndef TABLE_SIZE
#define TABLE_SIZE 120 /* That of the first release. */
#endif

/* This is a multiple of every usual size of a page. */
#define PAGE_BYTES 65536

#define TEXT(number) #number
#define TEXT_OF(macro) TEXT(macro)

_Alignas(PAGE_BYTES) static char pages[2][PAGE_BYTES] __attribute__((used));

__asm__(".globl raftsim_node_type\n"
        ".set raftsim_node_type, pages + " TEXT_OF(PAGE_BYTES - TABLE_SIZE));

/* LeakSanitizer reads all static memory when the process ends. */
static void unprotect_page(void)
{
    mprotect(pages[1], PAGE_BYTES, PROT_READ);
}

__attribute__((constructor)) static void place_table(void)
{
    struct sim_node_type table = whole_table;
    table.size = TABLE_SIZE;
    memcpy(pages[0] + PAGE_BYTES - TABLE_SIZE, &table, TABLE_SIZE);
    if (mprotect(pages[1], PAGE_BYTES, PROT_NONE) != 0) {
        abort();
    }
    atexit(unprotect_page);
}
