#define _XOPEN_SOURCE 700

#include "tools/command/cli/github.h"

#include <errno.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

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

static void complain(void)
{
    fprintf(stderr, "raftsim: cannot add to the summary %s: %s\n",
            github_summary_path(), strerror(errno));
}

FILE *github_open_summary(void)
{
    const char *path = github_summary_path();
    FILE *file = path != NULL ? fopen(path, "a") : NULL;
    if (path != NULL && file == NULL) {
        complain();
    }
    return file;
}

void github_close_summary(FILE *file)
{
    bool has_error = ferror(file) != 0;
    if (fclose(file) != 0 || has_error) {
        complain();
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
