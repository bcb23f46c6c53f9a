/* The reference tables of the scenario format, made from the rows of
 * sim/scenario/keys.h: for the man page and tools/manual/format.md.
 */
#ifndef TOOLS_KEY_TABLES_H
#define TOOLS_KEY_TABLES_H

#include "sim/scenario/keys.h"
#include "tools/command/cli/help.h"

enum key_listing {
    KEYS_OUTLINE, /* the keys of an object, without those below them */
    KEYS_ALL,     /* with them */
    KEYS_WORDS,   /* the words that a key can have */
    KEYS_EVENTS,
    KEYS_MACHINE_ACTIONS,
    KEYS_NETWORK_ACTIONS,
    KEYS_MEMBER_ACTIONS,
    KEYS_CLIENT_ACTIONS,
};

/* Prints what is at `path` (see sim_key_find()), after a paragraph unless that
 * is NULL. If `format` is NULL, prints the table alone, as Markdown. */
void key_table_print(const char *path, enum key_listing listing,
                     const char *introduction, const struct help_format *format,
                     FILE *out);

/* Prints rows whose texts are Markdown: as plain items, or if `format` is NULL,
 * as a Markdown table with these `columns`. */
void key_rows_print(const struct help_line *rows, const char *columns,
                    const struct help_format *format, FILE *out);

/* Such rows as a table of a page. A list of these ends with a NULL name. */
struct key_rows {
    const char *name, *heading, *columns;
    const struct help_line *rows;
};

/* Prints each table under its heading. */
void key_rows_print_all(const struct key_rows *tables,
                        const struct help_format *format, FILE *out);

/* Prints a table as Markdown. If none has that name, says which tables the page
 * has, and returns false. */
bool key_rows_print_one(const struct key_rows *tables, const char *page,
                        const char *name, FILE *out);

#endif
