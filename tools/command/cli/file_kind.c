#include "tools/command/cli/file_kind.h"

#include <fnmatch.h>
#include <stdbool.h>
#include <string.h>

#define MAX_PATTERNS 6u

static const struct form {
    const char *name;
    const char *use;
    const char *begins[MAX_PATTERNS]; /* its first lines, as for fnmatch() */
} forms[] = {
    [FILE_OTHER] = {"a scenario", "; use 'raftsim run'", {NULL}},
    [FILE_REPORT] = {"a report of 'raftsim sweep'",
                     "; use 'raftsim merge'",
                     {"{\"format\":\"raftsim sweep\"*"}},
    [FILE_JUNIT] = {"a JUnit report",
                    "",
                    {"<[?]xml *\n<testsuites name=\"raftsim *"}},
    [FILE_TRACE] = {"a trace",
                    "",
                    {"# *, seed [0-9]*\n[[]*", "# *, seed [0-9]*\n# drew *",
                     "{\"record\":\"run\",*",
                     "{\"level\":\"debug\",*\"tag\":\"trace\",*",
                     "{\"tag\":\"trace\",*",
                     /* a replay's trace */
                     "[[] *.[0-9][0-9][0-9][0-9][0-9][0-9]] *"}},
    [FILE_SHRUNK] = {"a scenario that was shrunk",
                     "; use 'raftsim run'",
                     {"{\n  \"description\": \"Shrunk from *",
                      "{\n  \"description\": \"Not shrunk. From *",
                      "{\n  \"description\": \"What is left of *"}},
    [FILE_HUNT] = {"a table of 'raftsim hunt'",
                   "",
                   {"# What the hunt found\n\n    raftsim hunt *",
                    "{\"format\":\"raftsim hunt\"*"}},
    [FILE_COMPARISON] = {"a table of 'raftsim compare'",
                         "",
                         {"# Comparison\n\n    raftsim compare *",
                          "# Side by side\n\n    raftsim compare *"}},
    [FILE_FAILURE] = {"a saved failure",
                      "; use 'raftsim replay'",
                      {"{\n  \"format\": \"raftsim failure *",
                       "{\"format\":\"raftsim failure *",
                       "{\"format\": \"raftsim failure *"}},
    [FILE_RUNS] = {"the output of 'raftsim run --json'",
                   "",
                   {"{\"scenario\":\"*\"verdict\":*"}},
    [FILE_VIEW] = {"a page of 'raftsim view'",
                   "; open it in a browser",
                   {"<!doctype html>\n<!-- raftsim view*"}},
    [FILE_VERDICT] = {"a report of 'raftsim test'",
                      "; use 'raftsim merge'",
                      {"{\"format\":\"raftsim test\"*",
                       "{\"format\": \"raftsim test\"*",
                       "{\n*\"format\": \"raftsim test\"*"}},
    [FILE_MEASURED] = {"a report of 'raftsim measure'",
                       "; use 'raftsim measure --beside'",
                       {"{\"format\":\"raftsim measure\"*"}},
    [FILE_MEASURED_CSV] = {"a table of 'raftsim measure'",
                           "",
                           {"scenario,node,*runs,failed,unrecovered,*"}},
    [FILE_MEASURED_PAGE] = {"a page of 'raftsim measure'",
                            "; open it in a browser",
                            {"<!doctype html>\n<!-- raftsim measure*"}},
};

/* Matches the pattern against as many lines of the head as it has. */
static bool begins_with(const char *head, const char *pattern)
{
    char lines[FILE_KIND_BYTES + 1];
    size_t size = 0;
    for (const char *at = pattern; at != NULL; at = strchr(at + 1, '\n')) {
        size += size > 0 ? 1 : 0;
        size += strcspn(head + size, "\n");
        if (head[size] == '\0') {
            break;
        }
    }
    memcpy(lines, head, size);
    lines[size] = '\0';
    return fnmatch(pattern, lines, 0) == 0;
}

enum file_kind file_kind_of(const char *text, size_t size)
{
    char head[FILE_KIND_BYTES + 1];
    size_t end = 0;
    size = size < FILE_KIND_BYTES ? size : FILE_KIND_BYTES;
    for (size_t i = 0; i < size; i++) {
        /* Editors on Windows add these and a byte order mark. */
        if (text[i] != '\r' && (i > 2 || text[i] != "\xef\xbb\xbf"[i])) {
            head[end++] = text[i];
        }
    }
    head[end] = '\0';
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        for (size_t k = 0; k < MAX_PATTERNS && forms[i].begins[k] != NULL;
             k++) {
            if (begins_with(head, forms[i].begins[k])) {
                return (enum file_kind)i;
            }
        }
    }
    return FILE_OTHER;
}

const char *file_kind_name(enum file_kind kind)
{
    return forms[kind].name;
}

const char *file_kind_use(enum file_kind kind)
{
    return forms[kind].use;
}
