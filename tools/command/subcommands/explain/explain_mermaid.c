#include "tools/command/subcommands/explain/explain_mermaid.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/configuration.h"

/* A note is broken at the first space from this column on. A note over all
 * nodes is wider than one at a single node. */
#define COLUMNS_OF_ONE 36u
#define COLUMNS_OF_ALL 72u

/* Prints a character, or its number if it would be taken for markup. */
static void print_character(char character, FILE *out)
{
    if ((unsigned char)character < 0x20 || character == 0x7f) {
        fputc('?', out);
    } else if (strchr("#;<>&%`\\", character) != NULL) {
        fprintf(out, "#%d;", character);
    } else {
        fputc(character, out);
    }
}

static void print_note(const char *text, size_t columns, FILE *out)
{
    size_t column = 0;
    for (; *text != '\0'; text++) {
        if (*text == ' ' && column >= columns) {
            fputs("<br/>", out);
            column = 0;
        } else {
            print_character(*text, out);
            column++;
        }
    }
    fputc('\n', out);
}

/* --- participants --------------------------------------------------------- */

static struct sim_set nodes_of(const struct sim_why_story *narrative)
{
    struct sim_set nodes = {{0}};
    for (size_t i = 0; narrative != NULL && i < narrative->n_lines; i++) {
        const struct sim_why_line *line = &narrative->lines[i];
        if (line->node != SIM_NONE) {
            sim_set_add(&nodes, line->node);
        }
        if (line->from != SIM_NONE) {
            sim_set_add(&nodes, line->from);
        }
    }
    if (sim_set_is_empty(&nodes)) {
        sim_set_add(&nodes, 1);
    }
    return nodes;
}

/* Prints the beginning of a note over all nodes: "Note over n1,n5: ". */
static void print_over_all(const struct sim_set *nodes, FILE *out)
{
    uint32_t first = sim_set_next(nodes, SIM_NONE);
    uint32_t last = first;
    SIM_SET_FOR_EACH (node, nodes) {
        last = node;
    }
    fprintf(out, "    Note over n%" PRIu32, first);
    if (last != first) {
        fprintf(out, ",n%" PRIu32, last);
    }
    fputs(": ", out);
}

/* --- the diagram ---------------------------------------------------------- */

static void print_line(const struct sim_why_line *line,
                       const struct sim_set *nodes, FILE *out)
{
    char text[SIM_WHY_LINE_SIZE + 64];
    snprintf(text, sizeof text, "%s: %s", sim_seconds(line->time_us).text,
             line->text);
    if (line->breach) {
        fputs("    rect rgba(255, 0, 0, 0.15)\n", out);
    }
    if (line->node == SIM_NONE) {
        print_over_all(nodes, out);
    } else {
        if (line->from != SIM_NONE && line->message == NULL) {
            fprintf(out, "    n%" PRIu32 "->>n%" PRIu32 ": %s\n", line->from,
                    line->node, line->input);
        }
        fprintf(out, "    Note over n%" PRIu32 ": ", line->node);
    }
    print_note(text, line->node == SIM_NONE ? COLUMNS_OF_ALL : COLUMNS_OF_ONE,
               out);
    if (line->breach) {
        fputs("    end\n", out);
    }
}

void explain_print_mermaid(const char *message, const char *implementation,
                           const struct sim_why_story *narrative, FILE *out)
{
    struct sim_set nodes = nodes_of(narrative);
    fputs("sequenceDiagram\n", out);
    SIM_SET_FOR_EACH (node, &nodes) {
        fprintf(out, "    participant n%" PRIu32 " as node %" PRIu32 "\n", node,
                node);
    }
    print_over_all(&nodes, out);
    print_note(implementation, COLUMNS_OF_ALL, out);
    for (size_t i = 0; narrative != NULL && i < narrative->n_lines; i++) {
        print_line(&narrative->lines[i], &nodes, out);
    }
    print_over_all(&nodes, out);
    print_note(message[0] != '\0' ? message : "The run went as expected.",
               COLUMNS_OF_ALL, out);
}
