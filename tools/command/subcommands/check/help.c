/* The page 'raftsim help check', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL, "Reads each FILE ('-' is standard input, a folder stands for the "
           "*.json files in it) and prints 'FILE: ok', or "
           "every problem in it, one a line, in the format of compilers:"},
    {"FILE:LINE:COLUMN: /pointer/into/the/file: what was expected", NULL},
    {NULL, "After 'ok', it may add remarks: nemeses that can never strike, and "
           "partitions that put each node into a group of its own."},
    {NULL, "A FILE may also be a server's file for the native kit. Its "
           "placeholders, addresses and command lines are checked too. If this "
           "machine lacks one of its programs or cannot run it, the file is "
           "still valid, and gets the remark cannot_run_here."},
    {NULL, "Nothing is run. See 'raftsim help format' and 'raftsim help "
           "native' for the formats."},
    {NULL, NULL},
};

static const struct help_line json_output[] = {
    {NULL, "With --json, each FILE gives one object:"},
    {"{\"scenario\": \"a.json\", \"valid\": false, \"problems\": [", NULL},
    {"  {\"line\": 3, \"column\": 12, \"pointer\": \"/nodes\",", NULL},
    {"   \"message\": \"expected ...\"}]}", NULL},
    {"scenario", "the path as given; \"-\" is standard input"},
    {"valid", "whether the file is valid"},
    {"problems", "every problem found; empty if the file is valid"},
    {"  line, column", "position in the file, from 1, in characters; 0 if the "
                       "file cannot be read"},
    {"  pointer", "JSON Pointer (RFC 6901) to the value; \"\" is the whole "
                  "file"},
    {"  message", "what is wrong, in words that may change"},
    {"remarks", "remarks about a valid file, with the same fields, and an "
                "\"id\" that does not change"},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Every file is valid."},
    {"2", "A file is invalid or cannot be read, or wrong usage."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Check all scenarios of a folder:"},
    {"raftsim check scenarios", NULL},
    {NULL, "Check one, and print its problems as JSON:"},
    {"raftsim check --json leader-crash", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"set", "change a key of the scenario, such as nodes=3"},
    {"json", "print a line of JSON for each file"},
    {NULL, NULL},
};

const struct help_section check_page[] = {
    {"DESCRIPTION", description}, {help_usual_options, common_options},
    {"JSON OUTPUT", json_output}, {"EXIT STATUS", exit_status},
    {"EXAMPLES", examples},       {NULL, NULL},
};
