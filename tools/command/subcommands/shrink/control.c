#include "tools/command/subcommands/shrink/control.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/command/cli/adapters.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/launch.h"
#include "tools/command/triage/shrink/oracle.h"

/* This limits a control's processor time. */
#define CPU_LIMIT_US UINT64_C(18000000)

static bool is_node(const char *word)
{
    enum launch_kind kind = launch_kind_of(word);
    if (node_is_builtin(word) || (kind != LAUNCH_NONE && kind != LAUNCH_FILE)) {
        return true;
    }
    if (strchr(word, '/') != NULL) {
        const char *ending = strrchr(word, '.');
        return ending != NULL && strcmp(ending, ".so") == 0;
    }
    char *adapter = adapters_find(word);
    free(adapter);
    return adapter != NULL;
}

static enum control_result result_of(const struct child_end *end)
{
    if (end->kind == CHILD_STOPPED) {
        return CONTROL_STOPPED;
    }
    if (end->kind == CHILD_NOT_STARTED) {
        return CONTROL_UNUSABLE;
    }
    if (end->kind != CHILD_EXITED || end->code == EXIT_UNEXPECTED ||
        end->code == EXIT_BROKEN) {
        return CONTROL_FAILS;
    }
    return end->code == EXIT_AS_EXPECTED ? CONTROL_PASSES : CONTROL_UNUSABLE;
}

/* Runs the control. Its standard error is shown only to say why nothing ran. */
static enum control_result run_once(const struct oracle *oracle,
                                    char *const *argv, FILE *input,
                                    bool shows_errors)
{
    const struct child_options options = {.argv = argv,
                                          .on_path = true,
                                          .input = input,
                                          .out = CHILD_NOWHERE,
                                          .err = shows_errors ? CHILD_SHARED
                                                              : CHILD_NOWHERE,
                                          .own_group = true,
                                          .cpu_us = CPU_LIMIT_US};
    struct child child;
    lseek(fileno(input), 0, SEEK_SET);
    oracle_run_child(oracle, &child, &options);
    if (child.end.kind == CHILD_NOT_STARTED && shows_errors) {
        complain("cannot run %s: %s", argv[0], strerror(child.end.code));
    }
    return result_of(&child.end);
}

enum control_result control_run(const char *control, const char *program,
                                const cJSON *scenario, uint64_t first_seed,
                                uint64_t last_seed, const struct oracle *oracle)
{
    struct sim_phrase seeds =
        sim_phrase("%" PRIu64 "..%" PRIu64, first_seed, last_seed);
    char *self = is_node(control) ? self_path(program) : NULL;
    const char *argv[] = {
        self != NULL ? self : control,  "run",   "--seeds", seeds.text, "-",
        self != NULL ? "--node" : NULL, control, NULL};
    enum control_result result = CONTROL_UNUSABLE;
    char *text = json_print(scenario);
    FILE *input = tmpfile(); /* It has no name, so nothing is left behind. */
    if (input == NULL || fputs(text, input) < 0 || fflush(input) != 0) {
        complain("cannot write a temporary file: %s", strerror(errno));
    } else {
        /* If it did not run, a second run shows why. */
        for (int i = 0; i < 2 && result == CONTROL_UNUSABLE; i++) {
            result = run_once(oracle, (char *const *)argv, input, i > 0);
        }
    }
    if (input != NULL) {
        fclose(input);
    }
    free(text);
    free(self);
    return result;
}
