#include "tools/command/host/program/suspicion.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/configuration.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"

/* A wrong pattern of the leader has shown by the time of this many writes. */
#define PROVING_WRITES 8u

/* The operator asks for a change this often in five seconds. */
#define MAX_CHANGE_REQUESTS 500u

const char *const program__part_names[PROGRAM_PARTS] = {
    [PROGRAM_PROPOSALS] = "commands", [PROGRAM_WRITES] = "writes",
    [PROGRAM_APPENDS] = "appends",    [PROGRAM_DELETES] = "deletes",
    [PROGRAM_READS] = "reads",        [PROGRAM_MISSING] = "missing",
    [PROGRAM_LEADER] = "leader",      [PROGRAM_SNAPSHOTS] = "snapshots",
    [PROGRAM_TRANSFER] = "transfer",  [PROGRAM_ADD] = "add",
    [PROGRAM_REMOVE] = "remove",
};

/* Snapshots that a node shows count as working only once a whole smoke run has
 * had no suspicion. */
static bool has_worked_in_run(const struct program_node *node,
                              enum program_part part)
{
    const struct program *program = node->program;
    uint32_t done = program->traits.hides_role ? node->served->admin_done
                                               : program->history.admin_done;
    switch (part) {
    case PROGRAM_PROPOSALS:
        return node->applies->inferred + node->applies->listed > 0 ||
               node->served->writes > 0;
    case PROGRAM_WRITES:
        return node->served->writes > 0;
    case PROGRAM_APPENDS:
    case PROGRAM_DELETES:
        return node->n_ok_writes[part - PROGRAM_WRITES] > 0;
    case PROGRAM_READS:
        return node->served->values >=
               (program->smoke.tries_length
                    ? 1
                    : PROGRAM_PROVING_READS + program->smoke.n_ambiguous);
    case PROGRAM_MISSING:
        return node->served->empty_reads > 0;
    case PROGRAM_LEADER:
        return program->smoke.is_on &&
               sim_set_count(&node->served->leaders) == 1 &&
               node->served->writes >= PROVING_WRITES;
    case PROGRAM_SNAPSHOTS:
    case PROGRAM_TRANSFER:
    case PROGRAM_ADD:
    case PROGRAM_REMOVE:
        return (done >> (part - PROGRAM_SNAPSHOTS) & 1u) != 0;
    case PROGRAM_LATE_REPLIES:
    case PROGRAM_PARTS:
        break;
    }
    return false;
}

/* --- in a smoke run ------------------------------------------------------- */

bool program__is_smoke_run_of(const struct program *program,
                              enum program_part part)
{
    return program->smoke.is_on && program->smoke.part == part;
}

void program__note_smoke_pass(const struct program_node *node)
{
    struct program *program = node->program;
    program->smoke.has_passed |= program->smoke.is_on &&
                                 program->history.n_suspicions == 0 &&
                                 has_worked_in_run(node, program->smoke.part);
}

bool program_has_passed_smoke_run(const struct sim_node_type *type)
{
    return program__of(type)->smoke.has_passed;
}

/* --- suspicions ----------------------------------------------------------- */

void program_print_problem(const struct sim_node_type *type,
                           const char *problem)
{
    const struct program *program = program__of(type);
    const struct sim_text *errors = &program->load_stderr;
    if (errors->size > 0) {
        fprintf(stderr, "%s%s", errors->bytes,
                errors->bytes[errors->size - 1] == '\n' ? "" : "\n");
    }
    complain("--node '%s': %s", program->node_option, problem);
}

static void record(const struct program_node *node, enum program_part part,
                   const char *problem)
{
    struct program *program = node->program;
    struct program_history *history = &program->history;
    bool is_admin = (part >= PROGRAM_TRANSFER && part <= PROGRAM_REMOVE) ||
                    (part == PROGRAM_SNAPSHOTS && program->traits.hides_role);
    uint32_t n_nodes = program_smoke_nodes(
        &program->type, is_admin ? 0 : node->options.n_nodes);
    for (size_t i = 0; i < history->n_suspicions; i++) {
        const struct program_suspicion *old = &history->suspicions[i];
        if (old->part == part && old->n_nodes == n_nodes &&
            (old->problem != NULL || problem == NULL)) {
            return;
        }
    }
    history->suspicions =
        sim_realloc(history->suspicions, history->n_suspicions + 1,
                    sizeof *history->suspicions);
    history->suspicions[history->n_suspicions++] = (struct program_suspicion){
        part, n_nodes, is_admin, problem != NULL ? sim_strdup(problem) : NULL};
}

void program__suspect(struct program_node *node, enum program_part part,
                      const char *format, ...)
{
    struct sim_text problem = {0};
    va_list arguments;
    va_start(arguments, format);
    sim_text_add_list(&problem, format, arguments);
    va_end(arguments);
    if (node->served == NULL) { /* The start outside a run has no faults. */
        program__refuse_file(node, problem.bytes);
    } else if (!has_worked_in_run(node, part)) {
        record(node, part, problem.bytes);
    }
    free(problem.bytes);
}

void program__ask_smoke_run(const struct program_node *node,
                            enum program_part part)
{
    if (!node->program->smoke.is_on) {
        record(node, part, NULL);
    }
}

bool program_take_suspicion(const struct sim_node_type *type,
                            struct program_suspicion *suspicion)
{
    struct program_history *history = &program__of(type)->history;
    if (history->n_taken == history->n_suspicions) {
        return false;
    }
    *suspicion = history->suspicions[history->n_taken++];
    return true;
}

/* A file that shows a change as an ordinary entry would make a correct Raft
 * seem to count the wrong majority. So each first change is suspected. */
void program__suspect_change(struct program_node *node)
{
    if (node->program->shows_variables &&
        (!node->program->smoke.is_on ||
         ++node->n_changes_asked > MAX_CHANGE_REQUESTS)) {
        program__suspect(node, PROGRAM_REMOVE,
                         "the leader is asked again and again to remove a "
                         "follower, but no entry in its log shows a change of "
                         "the members. Pass the change on to the Raft, and "
                         "show the members of such an entry.");
    }
}

void program__take_suspicion(struct program_node *node, struct sim_json *json)
{
    const struct sim_json_value *value =
        fields_get(json, sim_json_top(json), "doubt");
    if (value == NULL) {
        return;
    }
    const struct sim_json_value *about = fields_get(json, value, "about");
    const struct sim_json_value *text = fields_get(json, value, "text");
    if (about == NULL || text == NULL || sim_json_string(text) == NULL) {
        sim_json_unfit(json, value, "a doubt",
                       "give the strings \"about\" and \"text\"");
        return;
    }
    size_t part =
        fields_choice(json, about, program__part_names, PROGRAM_LATE_REPLIES);
    if (json->n_problems == 0) {
        program__suspect(node, (enum program_part)part, "%s",
                         sim_json_string(text));
    }
}
