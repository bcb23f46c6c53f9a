#include "tools/command/cli/github.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"

/* The runner shows nothing of a larger summary. All commands of a step add to
 * one file. */
#define MAX_SUMMARY_BYTES (1024L * 1024L)

static bool is_reading(void)
{
    const char *actions = getenv("GITHUB_ACTIONS");
    return actions != NULL && strcmp(actions, "true") == 0;
}

const char *github_summary_path(void)
{
    const char *path = getenv("GITHUB_STEP_SUMMARY");
    return path != NULL && path[0] != '\0' ? path : NULL;
}

void github_add_summary(const char *command, const char *text,
                        const char *details)
{
    const char *path = github_summary_path();
    FILE *file = fopen(path, "a");
    bool good = file != NULL;
    if (good) {
        char *part =
            sim_format("### raftsim %s\n\n```\n%s```\n", command, text);
        long used = fseek(file, 0, SEEK_END) == 0 ? ftell(file) : 0;
        long room = MAX_SUMMARY_BYTES - used - (long)strlen(part);
        if (room >= 0) {
            fprintf(file, "%s%s", part,
                    (long)strlen(details) <= room ? details : "");
        } else {
            complain("%s: the summary of this step is full; for the results of "
                     "this %s, see its output",
                     path, command);
        }
        free(part);
        good = ferror(file) == 0;
        good = fclose(file) == 0 && good;
    }
    if (!good) {
        complain("cannot add to the summary %s: %s", path, strerror(errno));
    }
}

/* Prints the text with the runner's escapes. In the properties of an
 * annotation, ":" and "," need them too. */
static void print_escaped(FILE *out, const char *text, bool property)
{
    for (; *text != '\0'; text++) {
        bool escaped = *text == '%' || *text == '\r' || *text == '\n' ||
                       (property && (*text == ':' || *text == ','));
        fprintf(out, escaped ? "%%%02X" : "%c", (unsigned)(unsigned char)*text);
    }
}

/* Prints the absolute path, because the runner takes any other as relative to
 * the top of the repository. */
static void print_path(FILE *out, const char *path)
{
    char *absolute = realpath(path, NULL);
    print_escaped(out, absolute != NULL ? absolute : path, true);
    free(absolute);
}

void github_annotate(const char *level, const char *path, uint64_t line,
                     const char *title, const char *problem,
                     const char *command, FILE *out)
{
    static uint32_t n_printed;
    if (!is_reading() || n_printed == GITHUB_MAX_ANNOTATIONS) {
        return;
    }
    n_printed++;
    fprintf(out, "::%s ", level);
    if (path != NULL) {
        fputs("file=", out);
        print_path(out, path);
        fputc(',', out);
    }
    if (path != NULL && line > 0) {
        fprintf(out, "line=%" PRIu64 ",", line);
    }
    fputs("title=", out);
    print_escaped(out, title, true);
    fputs("::", out);
    print_escaped(out, problem, false);
    fputs("%0A", out);
    print_escaped(out, command, false);
    fputc('\n', out);
}
