/* Prints the reference tables of the scenario format, for the man page and the
 * manual, from the key definitions in sim/scenario/keys.h. */
#ifndef TOOLS_KEY_TABLES_H
#define TOOLS_KEY_TABLES_H

#include "sim/scenario/keys.h"
#include "tools/command/cli/help.h"

enum key_listing {
    KEYS_OUTLINE,         /* The keys of an object, without nested keys. */
    KEYS_ALL,             /* The keys of an object, with nested keys. */
    KEYS_WORDS,           /* The fixed strings that a key accepts. */
    KEYS_EVENTS,          /* The events that can trigger a fault. */
    KEYS_MACHINE_ACTIONS, /* Fault actions on nodes, disks and clocks. */
    KEYS_NETWORK_ACTIONS, /* Fault actions on the network. */
    KEYS_MEMBER_ACTIONS,  /* Actions on the cluster's membership. */
    KEYS_CLIENT_ACTIONS,  /* Actions of clients. */
};

/* Prints the table for the key at `path`, such as "raft" ("faults.when" for
 * events, "faults" for actions), after `introduction`, which may be NULL. If
 * `format` is NULL, prints the table alone, as Markdown. */
void key_table_print(const char *path, enum key_listing listing,
                     const char *introduction, const struct help_format *format,
                     FILE *out);

/* Prints for a terminal what the key at `path` means, the words that it takes,
 * and the keys in it and beside it: with `is_brief`, only their names, and
 * their summaries if they have any. */
void key_print(const char *path, bool is_brief, FILE *out);

/* Prints rows whose texts are Markdown: as plain items, or if `format` is NULL,
 * as a Markdown table with these `columns`. */
void key_rows_print(const struct help_line *rows, const char *columns,
                    const struct help_format *format, FILE *out);

/* A named table of a help page. A NULL name ends a list of them. */
struct key_rows {
    const char *name;    /* Selects it in key_rows_print_one(). */
    const char *heading; /* Printed above it. */
    const char *columns; /* Header of its Markdown table: "key | value". */
    const struct help_line *rows;
};

/* Prints each table under its heading. */
void key_rows_print_all(const struct key_rows *tables,
                        const struct help_format *format, FILE *out);

/* Prints the table `name` as Markdown. If there is none, says which tables the
 * help page `page` has, and returns false. */
bool key_rows_print_one(const struct key_rows *tables, const char *page,
                        const char *name, FILE *out);

#endif
