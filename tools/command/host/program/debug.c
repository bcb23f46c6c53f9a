/* Supports `replay --debug`. A node's process is not in the terminal's
 * foreground, so raftsim relays the I/O of its debugger, or starts gdb. */
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/internal.h"

/* The step's time limit while debugging, in seconds: two weeks. */
#define DEBUG_TIMEOUT_S (14u * 24 * 3600)

#define PROMPT_REQUEST_PREFIX "[\"debugger\""
#define GDB_REQUEST_PREFIX "[\"gdb\""

/* The process group of the stopped node, or 0, for the signal handler. */
static volatile sig_atomic_t stopped_group;

/* Ends the node too, because what the user has typed may never return. */
static void kill_node_and_exit(int number)
{
    (void)number;
    if (stopped_group > 0) {
        kill(-stopped_group, SIGKILL);
    }
    _exit(EXIT_INTERRUPTED);
}

static void quit_at_signals(const struct program_node *node)
{
    stopped_group = node->child.process.pid;
    signal(SIGINT, kill_node_and_exit);
    signal(SIGTERM, kill_node_and_exit);
    signal(SIGHUP, kill_node_and_exit);
}

/* gdb shows its prompt again only once the process has ended. */
void program__end_debug(struct program_node *node)
{
    struct program_breakpoint *breakpoint = program_settings.breakpoint;
    if (node->is_debugged) {
        stopped_group = 0;
    }
    if (node->is_debugged && breakpoint != NULL && breakpoint->gdb.pid != 0) {
        program_child_end(&node->child);
        while (!child_wait(&breakpoint->gdb, CHILD_TURN_US)) {
        }
        child_finish(&breakpoint->gdb, CHILD_STOPPED);
        fclose(breakpoint->script);
        signal(SIGINT, kill_node_and_exit);
    }
}

void program__put_debug(struct program_node *node)
{
    struct program_breakpoint *breakpoint = program_settings.breakpoint;
    if (breakpoint == NULL || breakpoint->is_sent ||
        breakpoint->steps_made + 1 < breakpoint->step) {
        return;
    }
    breakpoint->is_sent = true;
    node->is_debugged = true;
    node->child.timeout_s = DEBUG_TIMEOUT_S;
    sim_json_open_object(&node->line, "debug");
    if (breakpoint->function != NULL) {
        sim_json_put_text(&node->line, "function", breakpoint->function);
        sim_json_put_number(&node->line, "line", breakpoint->line);
    }
    sim_json_close_object(&node->line);
}

static void announce_breakpoint(const struct program_node *node)
{
    struct program_breakpoint *breakpoint = program_settings.breakpoint;
    if (breakpoint->stopped_in != breakpoint->steps_made + 1) {
        breakpoint->stopped_in = breakpoint->steps_made + 1;
        printf("Node %u is stopped in step %" PRIu64 ".\n", node->options.id,
               breakpoint->stopped_in);
    }
}

/* Gives the terminal to gdb, and replies with the id of its process. */
static void start_gdb(struct program_node *node, const char *line)
{
    struct child *gdb = &program_settings.breakpoint->gdb;
    cJSON *list = cJSON_Parse(line);
    const char *script = cJSON_GetStringValue(cJSON_GetArrayItem(list, 1));
    FILE *file = tmpfile(); /* gdb cannot read commands from a pipe. */
    bool is_written = file != NULL && script != NULL &&
                      fputs(script, file) >= 0 && fflush(file) == 0;
    struct strvec command_line = {0};
    strvec_add(&command_line, "gdb");
    strvec_add(&command_line, "--quiet");
    strvec_add(&command_line, "--command=/proc/%d/fd/%d", getpid(),
               is_written ? fileno(file) : -1);
    announce_breakpoint(node);
    fflush(NULL);
    if (!is_written ||
        !child_start(gdb, &(struct child_options){
                              .argv = (char *const *)command_line.items,
                              .on_path = true,
                              .memory_bytes = CHILD_ALL_MEMORY})) {
        node->program->refusal = (struct program_refusal){
            .is_refused = true,
            .reason = sim_strdup("--debug needs gdb for this node, but it "
                                 "cannot be started; install it")};
        gdb->pid = 0;
        if (file != NULL) {
            fclose(file);
        }
        strvec_free(&command_line);
        cJSON_Delete(list);
        return;
    }
    quit_at_signals(node);
    signal(SIGINT, SIG_IGN); /* Ctrl-C is for gdb. */
    program_settings.breakpoint->script = file;
    strvec_free(&command_line);
    cJSON_Delete(list);
    sim_json_rewind(&node->line);
    sim_json_open_list(&node->line, NULL);
    sim_json_put_number(&node->line, NULL, (uint64_t)gdb->pid);
    sim_json_close_list(&node->line);
    sim_json_end_line(&node->line);
}

/* Prints the text, and returns the line that is typed, to be freed, or NULL. */
static char *prompt(const struct program_node *node, const char *text)
{
    char *typed = NULL;
    size_t capacity = 0;
    announce_breakpoint(node);
    fputs(text, stdout);
    fflush(stdout);
    if (getline(&typed, &capacity, stdin) < 0) {
        putchar('\n');
        free(typed);
        return NULL;
    }
    return typed;
}

bool program__serve_debugger(struct program_node *node, const char *line)
{
    if (strncmp(line, GDB_REQUEST_PREFIX, strlen(GDB_REQUEST_PREFIX)) == 0) {
        start_gdb(node, line);
        return true;
    }
    if (strncmp(line, PROMPT_REQUEST_PREFIX, strlen(PROMPT_REQUEST_PREFIX)) !=
        0) {
        return false;
    }
    quit_at_signals(node);
    cJSON *list = cJSON_Parse(line);
    const char *text = cJSON_GetStringValue(cJSON_GetArrayItem(list, 1));
    char *typed = text != NULL ? prompt(node, text) : NULL;
    cJSON_Delete(list);
    if (typed == NULL) {
        fflush(NULL);
        kill_node_and_exit(0);
    }
    sim_json_rewind(&node->line);
    sim_json_open_list(&node->line, NULL);
    sim_json_put_text(&node->line, NULL, typed);
    sim_json_close_list(&node->line);
    sim_json_end_line(&node->line);
    free(typed);
    return true;
}
