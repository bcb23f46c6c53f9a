#include "tools/command/subcommands/explain/explain_stall.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/screenful.h"
#include "tools/command/cli/terminal.h"

#define INDENT 4u
#define HANGING_INDENT 6u /* Of the further rows of a sentence. */

/* Each node's last printed lines, without --all. */
#define PRINTED_LINES 2u

enum section {
    VIOLATION,
    RULE,
    SOURCE,
    THREADS,
    STATE,
    ACTIVITY,
    EXCHANGE,
    STEPS,
    PRINTED,
    N_SECTIONS
};

static const char *title_of(enum section section)
{
    const char *const titles[N_SECTIONS] = {
        [RULE] = "The rule that was broken",
        [SOURCE] = "In the source",
        [THREADS] = "The threads at the end",
        [STATE] = sim_stall_part_title(SIM_STALL_STATE),
        [ACTIVITY] = sim_stall_part_title(SIM_STALL_ACTIVITY),
        [EXCHANGE] = sim_stall_part_title(SIM_STALL_EXCHANGE),
        [STEPS] = sim_stall_part_title(SIM_STALL_STEPS),
        [PRINTED] = "The last lines",
    };
    return titles[section];
}

/* Prints the lines of a part, except the empty ones. A table is not wrapped. */
static void print_part(const struct explained_stall *stall,
                       enum sim_stall_part part, unsigned width, FILE *out)
{
    const struct sim_text *text = &stall->report->parts[part];
    char *lines = sim_format("%s", text->size > 0 ? text->bytes : "");
    char *rest = NULL;
    for (char *line = strtok_r(lines, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        if (part == SIM_STALL_STATE) {
            fprintf(out, "%s\n", line);
        } else {
            fprintf(out, "%*s", (int)INDENT, "");
            terminal_hang(out, TERMINAL_PLAIN, line, HANGING_INDENT, width);
        }
    }
    free(lines);
}

static void print_section(const struct explained_stall *stall,
                          enum section section, unsigned width, FILE *out)
{
    const struct diagnosis *diagnosis = stall->diagnosis;
    switch (section) {
    case VIOLATION:
        terminal_wrap(out, stall->violation, INDENT, width);
        print_part(stall, SIM_STALL_CONDITIONS, width, out);
        break;
    case RULE:
        if (stall->rule != NULL) {
            terminal_wrap(out, stall->rule, INDENT, width);
        }
        break;
    case SOURCE:
        /* Beside a broken rule, the line of a mere symptom only distracts. */
        if (stall->all || diagnosis->rule == NULL ||
            !diagnosis_is_symptom(&diagnosis->statement)) {
            diagnosis_print_statement(diagnosis, out);
        }
        diagnosis_print_shared(diagnosis, out);
        break;
    case THREADS:
        diagnosis_print_threads(diagnosis, stall->all, out);
        break;
    case STATE:
        print_part(stall, SIM_STALL_STATE, width, out);
        break;
    case ACTIVITY:
        print_part(stall, SIM_STALL_ACTIVITY, width, out);
        break;
    case EXCHANGE:
        print_part(stall, SIM_STALL_EXCHANGE, width, out);
        break;
    case STEPS:
        print_part(stall, SIM_STALL_STEPS, width, out);
        break;
    case PRINTED:
        diagnosis_print_printed(diagnosis,
                                stall->all ? SIZE_MAX : PRINTED_LINES, out);
        break;
    case N_SECTIONS:
        break;
    }
}

/* Returns the rows of all sections, if each title takes `title_rows`. */
static unsigned count_rows(const unsigned rows[N_SECTIONS], unsigned title_rows)
{
    unsigned total = 0;
    for (enum section section = 0; section < N_SECTIONS; section++) {
        bool has_title = rows[section] > 0 && title_of(section) != NULL;
        total += rows[section] + (has_title ? title_rows : 0);
    }
    return total;
}

/* Returns the rows of the text's whole sentences that fit in `max_rows`. */
static unsigned whole_rows(const char *text, unsigned width, unsigned max_rows)
{
    while (max_rows > 0 &&
           strspn(text + screenful_prefix(text, width, max_rows), " ") ==
               HANGING_INDENT) {
        max_rows--;
    }
    return max_rows;
}

/* Returns the section that loses its last row next. The nodes' own lines and
 * the past go first, unless little else is shown. Then the longest one follows.
 */
static enum section least_needed(const unsigned rows[N_SECTIONS])
{
    if (rows[PRINTED] > 0 && rows[STATE] > 0) {
        return PRINTED;
    }
    if (rows[STEPS] > 0 && rows[EXCHANGE] > 0) {
        return STEPS;
    }

    enum section longest = VIOLATION;
    for (enum section section = 0; section < N_SECTIONS; section++) {
        longest = rows[section] >= rows[longest] ? section : longest;
    }
    return longest;
}

/* Lowers `rows` until they fit in `max_rows`. Returns how many it took. */
static unsigned shorten(char *const texts[N_SECTIONS],
                        unsigned rows[N_SECTIONS], unsigned width,
                        unsigned max_rows)
{
    unsigned taken = 0;
    /* If anything is left out, one more row says so. */
    while (count_rows(rows, 1) + (taken > 0) > max_rows) {
        enum section section = least_needed(rows);
        if (rows[section] == 0) {
            break;
        }
        bool has_sentences =
            section == VIOLATION || (section >= ACTIVITY && section <= STEPS);
        unsigned left =
            has_sentences ? whole_rows(texts[section], width, rows[section] - 1)
                          : rows[section] - 1;
        taken += rows[section] - left;
        rows[section] = left;
    }
    return taken;
}

void explain_print_stall(const struct explained_stall *stall, unsigned max_rows,
                         FILE *out)
{
    unsigned width = terminal_width(out);
    char *texts[N_SECTIONS];
    unsigned rows[N_SECTIONS];
    for (enum section section = 0; section < N_SECTIONS; section++) {
        struct output_capture capture;
        output_capture_begin(&capture);
        print_section(stall, section, width, capture.file);
        texts[section] = output_capture_end(&capture);
        rows[section] = screenful_rows(texts[section], width);
    }

    bool is_spacious = stall->all || count_rows(rows, 2) <= max_rows;
    unsigned n_left_out =
        stall->all ? 0 : shorten(texts, rows, width, max_rows);
    for (enum section section = 0; section < N_SECTIONS; section++) {
        if (rows[section] > 0 && title_of(section) != NULL) {
            fputs(is_spacious ? "\n  " : "  ", out);
            terminal_print(out, TERMINAL_TITLE, title_of(section));
            fputc('\n', out);
        }
        fwrite(texts[section], 1,
               screenful_prefix(texts[section], width, rows[section]), out);
        free(texts[section]);
    }
    if (n_left_out > 0) {
        fprintf(out, "  --all shows %s that did not fit.\n",
                sim_count(n_left_out, "more line").text);
    }
}
