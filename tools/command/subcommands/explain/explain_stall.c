#include "tools/command/subcommands/explain/explain_stall.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/screenful.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/wording.h"

#define INDENT 4u

/* Each node's last printed lines, without --all. */
#define PRINTED_LINES 2u

typedef void printer(const struct explained_stall *stall, FILE *out);

static void print_rule(const struct explained_stall *stall, FILE *out)
{
    if (stall->rule != NULL) {
        wording_print(stall->rule, INDENT, out);
    }
}

static void print_source(const struct explained_stall *stall, FILE *out)
{
    const struct diagnosis *diagnosis = stall->diagnosis;
    /* Beside a broken rule, the line of a mere symptom only distracts. */
    if (stall->all || diagnosis->rule == NULL ||
        !diagnosis_is_symptom(&diagnosis->statement)) {
        diagnosis_print_statement(diagnosis, out);
    }
    diagnosis_print_shared(diagnosis, out);
}

static void print_threads(const struct explained_stall *stall, FILE *out)
{
    diagnosis_print_threads(stall->diagnosis, stall->all, out);
}

static void print_printed(const struct explained_stall *stall, FILE *out)
{
    diagnosis_print_printed(stall->diagnosis,
                            stall->all ? SIZE_MAX : PRINTED_LINES, out);
}

/* Prints a section unless it is empty, on at most one screen without --all. */
static void print_section(const struct explained_stall *stall,
                          const char *title, printer *print, FILE *out)
{
    struct output_capture capture;
    output_capture_begin(&capture);
    print(stall, capture.file);
    char *text = output_capture_end(&capture);
    unsigned width = terminal_width(out);
    size_t size = stall->all ? strlen(text)
                             : screenful_prefix(text, width, SCREENFUL_ROWS);
    if (text[0] != '\0') {
        fputs("\n  ", out);
        terminal_print(out, TERMINAL_TITLE, title);
        fprintf(out, "\n%.*s", (int)size, text);
    }
    if (text[size] != '\0') {
        fprintf(
            out, "  --all shows %s that did not fit.\n",
            sim_count(screenful_rows(text + size, width), "more line").text);
    }
    free(text);
}

void explain_print_stall(const struct explained_stall *stall, FILE *out)
{
    print_section(stall, "The rule that was broken", print_rule, out);
    print_section(stall, "In the source", print_source, out);
    print_section(stall, "The threads at the end", print_threads, out);
    for (size_t part = 0; part < SIM_TABLES_PART_COUNT; part++) {
        wording_print_table(&stall->tables->parts[part], out);
    }
    print_section(stall, "The last lines", print_printed, out);
}
