/* The help pages about the scenario format and its JSON Schema. */
#include <stdio.h>
#include <string.h>

#include "tools/command/cli/examples.h"
#include "tools/command/cli/schema/key_tables.h"
#include "tools/command/cli/schema/schema.h"
#include "tools/command/cli/schema/spellings.h"

static const struct help_line synopsis[] = {
    {"{", NULL},
    {"  \"$schema\": \"./schema/scenario.schema.json\",", NULL},
    {"  \"description\": \"The leader crashes; another takes over.\",", NULL},
    {"  \"nodes\": 3,", NULL},
    {"  \"duration\": \"5s\",", NULL},
    {"  \"faults\": [", NULL},
    {"    { \"at\": \"1s\", \"crash\": \"leader\", \"for\": \"2s\" }", NULL},
    {"  ],", NULL},
    {"  \"expect\": { \"commits_at_least\": 100 }", NULL},
    {"}", NULL},
    {NULL, NULL},
};

static const struct help_line description[] = {
    {NULL,
     "A scenario is one JSON object. No key is required. "
     "Below, each key ends with its kind of value and its default, in "
     "brackets. Unknown keys, duplicate keys, wrong types and impossible "
     "values are errors; 'raftsim check FILE' reports them together. JSON "
     "has no comments: write \"comment\": \"text\" in any object."},
    {NULL, NULL},
};

static const struct help_line editor_completion[] = {
    {NULL,
     "\"$schema\" is for editors: with it they complete keys, show their "
     "meaning and mark mistakes. raftsim itself ignores it. It is the path of "
     "the JSON Schema, relative to the scenario file, or a URL. Write a copy "
     "of the schema beside your scenarios, and name it in them:"},
    {"raftsim help schema > scenario.schema.json", NULL},
    {"\"$schema\": \"./scenario.schema.json\"", NULL},
    {NULL, "The schema is also installed with the example scenarios, in "
           "schema/scenario.schema.json; 'raftsim --help' says where."},
    {NULL, NULL},
};

static const struct help_line value_syntax[] = {
    {"duration", "`\"150ms\"` or `\"1.5s\"`, in us, ms, s, m or h; exact to "
                 "the microsecond. A space may stand before any unit."},
    {"[min, max]", "A range: `[\"1ms\", \"5ms\"]` or `\"1ms..5ms\"`."},
    {"chance", "`\"2.5%\"`, `\"300ppm\"`, or a number from 0 to 1."},
    {"size",
     "A number of bytes, or `\"64KiB\"`, in B, KB, MB, GB, KiB, MiB or GiB."},
    {"bandwidth", "A size per second: `\"10MB/s\"`."},
    {"frequency", "From `\"0.001/s\"` to `\"1000000/s\"`."},
    {"duration with a sign", "A duration, or one with `-` before it."},
    {"clock rate", "From `\"-90%\"` to `\"900%\"`; also in ppm."},
    {"one_of",
     "`{\"one_of\": [3, 5, 7]}` lets each seed draw one of the values. It "
     "replaces a single value or a distribution anywhere under a top-level key "
     "that takes it. With `\"drawn\": 1` beside it, every seed uses the "
     "second, and with `[0, 2]` the first or the third. It cannot choose which "
     "nodes `members` lists, and cannot be used in message rules."},
    {NULL, NULL},
};

static const struct help_section sections[] = {
    {"SYNOPSIS", synopsis},
    {NULL, NULL},
};

static const struct help_section prose_sections[] = {
    {"DESCRIPTION", description},
    {"COMPLETION IN EDITORS", editor_completion},
};

static const struct table {
    const char *name; /* Name for `raftsim help --table scenario NAME`. */
    const char *path; /* Dotted path of the key to list; "" for the top. */
    enum key_listing listing; /* Which of its keys or words are listed. */
    const char *heading;      /* The table's title in the help page. */
    const char *introduction; /* Text above the table, or NULL. */
} tables[] = {
    {"distributions", "network.delay", KEYS_OUTLINE, "DISTRIBUTIONS",
     "A duration, which is always the same; a range, which is short for "
     "\"uniform\"; or an object with one of these shapes."},
    {"nodes", "faults.crash", KEYS_WORDS, "NODES",
     "A node is its number, from 1, or a word that selects a single node. "
     "Where a key takes nodes, write a number, any of these words, or a list "
     "of them."},
    {"top", "", KEYS_OUTLINE, "TOP-LEVEL KEYS", NULL},
    {"raft", "raft", KEYS_ALL, "RAFT", NULL},
    {"members", "members", KEYS_ALL, "MEMBERS", NULL},
    {"memberships", "members.as", KEYS_WORDS, "KINDS OF MEMBERS", NULL},
    {"snapshots", "snapshots", KEYS_ALL, "SNAPSHOTS", NULL},
    {"network", "network", KEYS_ALL, "NETWORK", NULL},
    {"disk", "disk", KEYS_ALL, "DISK", NULL},
    {"unfinished", "disk.unfinished_writes", KEYS_WORDS,
     "WHAT SURVIVES OF UNFINISHED WRITES", NULL},
    {"host", "host", KEYS_ALL, "HOST", NULL},
    {"clocks", "clocks", KEYS_ALL, "CLOCKS", NULL},
    {"initial", "initial", KEYS_ALL, "INITIAL", NULL},
    {"workload", "workload", KEYS_ALL, "WORKLOAD", NULL},
    {"faults", "faults", KEYS_ALL, "FAULTS",
     "A script: a list of faults. Each has one action and one moment: "
     "\"at\", \"after\", \"when\", or \"when\" with \"after\"."},
    {"events", "faults.when", KEYS_EVENTS, "EVENTS",
     "An event is an object with one of these keys, each shown with an "
     "example."},
    {"messages", "faults.when.sent", KEYS_WORDS, "KINDS OF MESSAGES", NULL},
    {"machine-actions", "faults", KEYS_MACHINE_ACTIONS,
     "ACTIONS ON NODES, DISKS AND CLOCKS",
     "Each action is shown with an example. An action that lasts ends after "
     "\"for\", or when something heals it."},
    {"network-actions", "faults", KEYS_NETWORK_ACTIONS,
     "ACTIONS ON THE NETWORK", NULL},
    {"member-actions", "faults", KEYS_MEMBER_ACTIONS,
     "ACTIONS ON MEMBERS AND LEADERS",
     "An operator asks the leader until the last change is in its log. A newer "
     "request replaces an older one."},
    {"client-actions", "faults", KEYS_CLIENT_ACTIONS, "ACTIONS OF CLIENTS",
     NULL},
    {"nemeses", "nemeses", KEYS_ALL, "NEMESES",
     "A nemesis is a random, recurring fault. Each has one action, and "
     "\"every\" or \"when\"."},
    {"expect", "expect", KEYS_ALL, "EXPECT",
     "'raftsim help properties' lists the properties, and 'raftsim help rules' "
     "the rules."},
    {"other_rafts", "other_rafts", KEYS_ALL, "OTHER_RAFTS", NULL},
    {"needs_timing", "needs_timing", KEYS_ALL, "NEEDS_TIMING", NULL},
};

#define N_TABLES (sizeof tables / sizeof *tables)

static void print_prose_and_tables(const struct help_format *format, FILE *out)
{
    for (size_t i = 0; i < sizeof prose_sections / sizeof *prose_sections;
         i++) {
        format->heading(prose_sections[i].heading, out);
        format->lines(prose_sections[i].lines, out);
    }
    format->heading("VALUES", out);
    key_rows_print(value_syntax, NULL, format, out);
    for (size_t i = 0; i < N_TABLES; i++) {
        const struct table *table = &tables[i];
        format->heading(table->heading, out);
        key_table_print(table->path, table->listing, table->introduction,
                        format, out);
    }
    format->heading("OTHER SPELLINGS", out);
    spellings_print(format, out);
}

static bool print_table(const char *name, FILE *out)
{
    if (strcmp(name, "spellings") == 0) {
        spellings_print(NULL, out);
        return true;
    }
    static const char *const examples[] = {
        [EXAMPLES_ALL] = "examples",
        [EXAMPLES_COMMON_FAULTS] = "common-faults",
        [EXAMPLES_COMMON_KEYS] = "common-keys",
    };
    for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
        if (strcmp(name, examples[i]) == 0) {
            examples_print_table((enum example_table)i, out);
            return true;
        }
    }
    if (strcmp(name, "values") == 0) {
        key_rows_print(value_syntax, "value | written as", NULL, out);
        return true;
    }
    for (size_t i = 0; i < N_TABLES; i++) {
        if (strcmp(name, tables[i].name) == 0) {
            key_table_print(tables[i].path, tables[i].listing, NULL, NULL, out);
            return true;
        }
    }
    fputs("raftsim: name one of the tables of 'scenario': values", stderr);
    for (size_t i = 0; i < N_TABLES; i++) {
        fprintf(stderr, " %s", tables[i].name);
    }
    fputs(" examples common-faults common-keys spellings\n", stderr);
    return false;
}

const struct help_page help_scenario = {
    .name = "scenario",
    .man_section = '5',
    .purpose = "the format of scenario files",
    .sections = sections,
    .more = print_prose_and_tables,
    .table = print_table,
};

const struct help_page help_schema = {
    .name = "schema",
    .purpose = "the JSON Schema of scenario files, for editors and programs",
    .verbatim = schema_print,
};
