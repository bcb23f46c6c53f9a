#include "tools/command/cli/file_kind.h"

#include <fnmatch.h>
#include <stdbool.h>
#include <string.h>

#include "sim/base/memory.h"

#define MAX_PATTERNS 3u

/* A file that is not JSON is recognized by this many of its first bytes. */
#define HEAD_SIZE 1024u

/* Longer keys and strings of JSON are cut off before they are compared. */
#define STRING_SIZE 32u

static const struct form {
    const char *name;
    const char *advice;
    /* A file that is not JSON begins with lines that match one of these. */
    const char *begins[MAX_PATTERNS];
} forms[] = {
    [FILE_OTHER] = {"a scenario", .advice = "; use 'raftsim run'"},
    [FILE_SWEEP_REPORT] = {"a report of 'raftsim sweep'",
                           .advice = "; use 'raftsim merge'"},
    [FILE_JUNIT] = {"a JUnit report",
                    "",
                    {"<[?]xml *\n<testsuites name=\"raftsim *"}},
    [FILE_TRACE] = {"a trace",
                    "",
                    {"# *, seed [0-9]*\n[[]*", "# *, seed [0-9]*\n# drew *",
                     /* The trace of a replay has no title. */
                     "[[] *.[0-9][0-9][0-9][0-9][0-9][0-9]] *"}},
    [FILE_SHRUNK] = {"a scenario that was shrunk",
                     .advice = "; use 'raftsim run'"},
    [FILE_HUNT] = {"a table of 'raftsim hunt'",
                   "",
                   {"# What the hunt found\n\n    raftsim hunt *"}},
    [FILE_COMPARISON] = {"a table of 'raftsim compare'",
                         "",
                         {"# Comparison\n\n    raftsim compare *",
                          "# Side by side\n\n    raftsim compare *"}},
    [FILE_FAILURE] = {"a saved failure", .advice = "; use 'raftsim replay'"},
    [FILE_RUNS] = {"the output of 'raftsim run --json'", .advice = ""},
    [FILE_VIEW] = {"a page of 'raftsim view'",
                   "; open it in a browser",
                   {"<!doctype html>\n<!-- raftsim view*"}},
    [FILE_VERDICT] = {"a report of 'raftsim test'",
                      .advice = "; use 'raftsim merge'"},
    [FILE_MEASURED] = {"a report of 'raftsim measure'",
                       .advice = "; use 'raftsim measure --beside'"},
    [FILE_MEASURED_CSV] = {"a table of 'raftsim measure'",
                           "",
                           {"scenario,node,*runs,failed,unrecovered,*"}},
    [FILE_MEASURED_PAGE] = {"a page of 'raftsim measure'",
                            "; open it in a browser",
                            {"<!doctype html>\n<!-- raftsim measure*"}},
    [FILE_VERDICT_PAGE] = {"a page of 'raftsim test'",
                           "; open it in a browser",
                           {"<!doctype html>\n<!-- raftsim test*"}},
    [FILE_LCOV] = {"an LCOV tracefile of 'raftsim test'", "", {"TN:raftsim"}},
    [FILE_NATIVE] = {"a server's file for the native kit",
                     .advice = "; use 'raftsim test --node FILE'"},
};

/* A file of JSON has the kind of the first row that its first object matches.
 * That object needs a string under `key` that matches `pattern`, and a member
 * named `other_key` if the row has one. */
static const struct signature {
    enum file_kind kind;
    const char *key, *pattern, *other_key;
} signatures[] = {
    {FILE_SWEEP_REPORT, "format", "raftsim sweep", NULL},
    {FILE_VERDICT, "format", "raftsim test", NULL},
    {FILE_MEASURED, "format", "raftsim measure", NULL},
    {FILE_HUNT, "format", "raftsim hunt", NULL},
    {FILE_FAILURE, "format", "raftsim failure *", NULL},
    /* These files were released without the member "format". */
    {FILE_RUNS, "scenario", "*", "verdict"},
    {FILE_TRACE, "record", "run", NULL},
    {FILE_TRACE, "tag", "trace", "event"},
    {FILE_SHRUNK, "description", "Shrunk from *", NULL},
    {FILE_SHRUNK, "description", "Not shrunk. From *", NULL},
    {FILE_SHRUNK, "description", "What is left of *", NULL},
    /* Users write this file. */
    {FILE_NATIVE, "command", "*", "addresses"},
    {FILE_NATIVE, "command", "*", "election_timeout_ms"},
};

#define N_SIGNATURES (sizeof signatures / sizeof *signatures)

/* Reads the rest of a string whose opening quote has been read. */
static void read_string(FILE *file, char value[STRING_SIZE])
{
    size_t size = 0;
    for (int byte = getc(file); byte != EOF && byte != '"'; byte = getc(file)) {
        byte = byte == '\\' ? getc(file) : byte;
        if (size + 1 < STRING_SIZE) {
            value[size++] = (char)byte;
        }
    }
    value[size] = '\0';
}

/* Reads the rest of an object whose brace has been read. It builds no tree and
 * checks no syntax, because the file may be large, damaged or cut off. */
static enum file_kind kind_of_object(FILE *file)
{
    bool has_key[N_SIGNATURES] = {false};
    bool has_other_key[N_SIGNATURES] = {false};
    char key[STRING_SIZE] = "";
    char value[STRING_SIZE] = "";
    bool is_value = false;
    int byte;
    for (size_t depth = 1; depth > 0 && (byte = getc(file)) != EOF;) {
        if (byte == '{' || byte == '[') {
            depth++;
        } else if (byte == '}' || byte == ']') {
            depth--;
        } else if (depth == 1 && (byte == ':' || byte == ',')) {
            is_value = byte == ':';
        } else if (byte == '"') {
            read_string(file, is_value ? value : key);
            for (size_t i = 0; i < N_SIGNATURES && depth == 1; i++) {
                const struct signature *signature = &signatures[i];
                has_key[i] |= is_value && strcmp(key, signature->key) == 0 &&
                              fnmatch(signature->pattern, value, 0) == 0;
                has_other_key[i] |= signature->other_key == NULL ||
                                    strcmp(key, signature->other_key) == 0;
            }
        }
    }
    for (size_t i = 0; i < N_SIGNATURES; i++) {
        if (has_key[i] && has_other_key[i]) {
            return signatures[i].kind;
        }
    }
    return FILE_OTHER;
}

/* Matches the pattern against as many lines of the head as it has. */
static bool begins_with(const char *head, const char *pattern)
{
    char lines[HEAD_SIZE + 1];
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

enum file_kind file_kind_read(FILE *file)
{
    char head[HEAD_SIZE + 1] = "";
    size_t size = 0;
    int byte;
    for (size_t at = 0; at < HEAD_SIZE && (byte = getc(file)) != EOF; at++) {
        if (byte == '{' && strspn(head, " \t\n") == size) {
            return kind_of_object(file);
        }
        /* Editors on Windows add carriage returns and a byte order mark. */
        if (byte != '\r' && (at > 2 || (char)byte != "\xef\xbb\xbf"[at])) {
            head[size++] = (char)byte;
        }
    }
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

enum file_kind file_kind_of(const char *text, size_t size)
{
    if (size == 0) {
        return FILE_OTHER; /* POSIX lets fmemopen() refuse an empty text. */
    }
    FILE *file = fmemopen((char *)text, size, "r");
    if (file == NULL) {
        sim_out_of_memory();
    }
    enum file_kind kind = file_kind_read(file);
    fclose(file);
    return kind;
}

const char *file_kind_name(enum file_kind kind)
{
    return forms[kind].name;
}

const char *file_kind_advice(enum file_kind kind)
{
    return forms[kind].advice;
}
