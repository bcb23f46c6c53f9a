/* Decides whether an oddity is a mistake in the user's file.
 *
 * A kit can only guess that: a leader that logs no command may have been given
 * them in the wrong form, or may have good reasons to refuse. So the file gets
 * a trial, which is a run without faults in a process of its own. It is blamed
 * only if it does not work there either. The trial depends on nothing but the
 * file and the size of the cluster, so a replay comes to the same decision. */
#define _POSIX_C_SOURCE 200809L

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/cli/command.h"
#include "tools/load/program_internal.h"

/* The process of a trial has the word for what is in doubt in this variable. */
#define TRIAL_VARIABLE "RAFTSIM_TRIAL"

/* A trial ends with this code as soon as the part that is in doubt works. */
#define EXIT_HAS_WORKED 77

/* A server that fails only in a smaller cluster has a defect. */
#define LEAST_TRIAL_NODES 3u

/* A read that uses the wrong key, or returns a refusal as a value, still works
 * now and then. */
#define PROVING_READS 16u

static const char *const part_names[PROGRAM_PARTS] = {
    [PROGRAM_PROPOSALS] = "commands",
    [PROGRAM_WRITES] = "writes",
    [PROGRAM_READS] = "reads",
    [PROGRAM_SNAPSHOTS] = "snapshots",
};

/* Snapshots count as working only once a whole trial has had no doubt. */
static bool has_worked_in_run(const struct program_node *node,
                              enum program_part part)
{
    switch (part) {
    case PROGRAM_PROPOSALS:
        return node->applies->inferred + node->applies->listed > 0 ||
               node->served->writes > 0;
    case PROGRAM_WRITES:
        return node->served->writes > 0;
    case PROGRAM_READS:
        return node->served->values >= PROVING_READS;
    case PROGRAM_SNAPSHOTS:
    case PROGRAM_PARTS:
        break;
    }
    return false;
}

bool program__is_trial(void)
{
    return getenv(TRIAL_VARIABLE) != NULL;
}

void program__end_trial_if_proved(struct program_node *node)
{
    for (enum program_part part = 0;
         node->program->is_on_trial && node->served != NULL &&
         part < PROGRAM_PARTS;
         part++) {
        const char *name = getenv(TRIAL_VARIABLE);
        if (name != NULL && strcmp(name, part_names[part]) == 0 &&
            has_worked_in_run(node, part)) {
            program_child_end(&node->child);
            _exit(EXIT_HAS_WORKED);
        }
    }
}

/* Returns the exit code of the trial, which prints only the mistake that it
 * finds. */
static int run_trial(const struct program *program, enum program_part part,
                     uint32_t n_nodes)
{
    struct arguments words = {0};
    struct child trial;
    arguments_add(&words, "/proc/self/exe");
    arguments_add(&words, "run");
    arguments_add(&words, "test/trial");
    arguments_add(&words, "--portable");
    arguments_add(&words, "--no-checks");
    arguments_add(&words, "--quiet");
    arguments_add(&words, "--set=nodes=%u", (unsigned)n_nodes);
    arguments_add(&words, "--node=%s", program->word);
    setenv(TRIAL_VARIABLE, part_names[part], 1);
    bool starts = child_start(
        &trial, &(struct child_options){.argv = (char *const *)words.argv,
                                        .in = CHILD_NOWHERE,
                                        .out = CHILD_NOWHERE,
                                        .own_group = true});
    unsetenv(TRIAL_VARIABLE);
    while (starts && !child_wait(&trial, CHILD_TURN_US)) {
    }
    child_finish(&trial, CHILD_STOPPED);
    arguments_free(&words);
    return trial.end.kind == CHILD_EXITED ? trial.end.code : EXIT_BROKEN;
}

void program__doubt(struct program_node *node, enum program_part part,
                    const char *problem)
{
    struct program *program = node->program;
    uint32_t n_nodes = node->options.n_nodes;
    n_nodes = n_nodes > LEAST_TRIAL_NODES ? n_nodes : LEAST_TRIAL_NODES;
    bool is_in_run = node->served != NULL;
    if (sim_set_has(&program->proved_sizes[part], n_nodes) ||
        (is_in_run && has_worked_in_run(node, part))) {
        return;
    }
    int code = is_in_run && !program->is_on_trial
                   ? run_trial(program, part, n_nodes)
                   : -1;
    if (code == EXIT_HAS_WORKED ||
        (part == PROGRAM_SNAPSHOTS && code >= 0 && code != EXIT_BAD_INPUT)) {
        sim_set_add(&program->proved_sizes[part], n_nodes);
        return;
    }
    if (code != EXIT_BAD_INPUT) {
        program__print_problem(program, problem);
    }
    program_child_abandon(&node->child);
}

void program__take_doubt(struct program_node *node, struct sim_json *json)
{
    const struct sim_json_value *doubt =
        program__member(json, sim_json_top(json), "doubt");
    if (doubt == NULL) {
        return;
    }
    const struct sim_json_value *about = program__member(json, doubt, "about");
    const struct sim_json_value *text = program__member(json, doubt, "text");
    if (about == NULL || text == NULL || sim_json_string(text) == NULL) {
        sim_json_unfit(json, doubt, "a doubt",
                       "give the strings \"about\" and \"text\"");
        return;
    }
    size_t part = program__word(json, about, part_names, PROGRAM_PARTS);
    if (json->n_problems == 0) {
        program__doubt(node, (enum program_part)part, sim_json_string(text));
    }
}
