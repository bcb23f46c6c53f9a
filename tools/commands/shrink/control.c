#define _POSIX_C_SOURCE 200809L

#include "tools/commands/shrink/control.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/cli/adapters.h"
#include "tools/cli/command.h"
#include "tools/cli/self.h"
#include "tools/load/node.h"
#include "tools/load/program.h"

/* Between two looks at whether it is over. */
#define POLL_MS 50

/* No control takes longer, in seconds of a processor. */
#define CPU_LIMIT_S 20u

static bool is_node(const char *word)
{
    static const char end[] = ".so";
    size_t size = strlen(word);
    if (node_is_builtin(word) || program_is_command(word)) {
        return true;
    }
    if (strchr(word, '/') != NULL) {
        return size >= sizeof end &&
               strcmp(word + size - (sizeof end - 1), end) == 0;
    }
    char *adapter = adapters_find(word);
    free(adapter);
    return adapter != NULL;
}

struct control control_of(const char *word, const char *program)
{
    return is_node(word) ? (struct control){self_path(program), word}
                         : (struct control){sim_strdup(word), NULL};
}

const char *control_name(const struct control *control)
{
    return control->node != NULL ? control->node : control->command;
}

void control_clear(struct control *control)
{
    free(control->command);
    *control = (struct control){NULL, NULL};
}

/* --- a run ---------------------------------------------------------------- */

/* In the new process; does not return. Its standard error is shown only to say
 * why nothing was run. */
static void become(const struct control *control, int input, uint64_t first,
                   uint64_t last, bool shows_errors)
{
    char seeds[48];
    const char *argv[8] = {control->command, "run", "--seeds", seeds, "-"};
    struct rlimit limit = {CPU_LIMIT_S, RLIM_INFINITY};
    int nowhere = open("/dev/null", O_WRONLY);
    snprintf(seeds, sizeof seeds, "%" PRIu64 "..%" PRIu64, first, last);
    if (control->node != NULL) {
        argv[5] = "--node";
        argv[6] = control->node;
    }
    setpgid(0, 0);
    setrlimit(RLIMIT_CPU, &limit);
    dup2(input, STDIN_FILENO);
    dup2(nowhere, STDOUT_FILENO);
    if (!shows_errors) {
        dup2(nowhere, STDERR_FILENO);
    }
    execvp(argv[0], (char *const *)argv);
    if (shows_errors) {
        fprintf(stderr, "raftsim: cannot run %s: %s\n", argv[0],
                strerror(errno));
    }
    _exit(EXIT_BAD_INPUT);
}

static enum control_answer answer_of(int status)
{
    if (WIFEXITED(status) && WEXITSTATUS(status) == EXIT_AS_EXPECTED) {
        return CONTROL_PASSES;
    }
    bool was_run = WIFSIGNALED(status) ||
                   WEXITSTATUS(status) == EXIT_UNEXPECTED ||
                   WEXITSTATUS(status) == EXIT_BROKEN;
    return was_run ? CONTROL_FAILS : CONTROL_UNUSABLE;
}

/* The end of the pipe that the process inherits closes when it ends. */
static enum control_answer wait_for(pid_t pid, int fd,
                                    bool (*is_over)(const void *context),
                                    const void *context)
{
    struct pollfd polled = {.fd = fd, .events = POLLIN};
    int status = 0;
    bool ended = false;
    while (!ended && !is_over(context)) {
        ended = poll(&polled, 1, POLL_MS) > 0;
    }
    if (!ended) {
        kill(-pid, SIGKILL);
        kill(pid, SIGKILL); /* it may not be in a group of its own yet */
    }
    while (waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    return ended ? answer_of(status) : CONTROL_OVER;
}

static enum control_answer start(const struct control *control, int input,
                                 uint64_t first, uint64_t last,
                                 bool shows_errors,
                                 bool (*is_over)(const void *context),
                                 const void *context)
{
    int ends[2];
    fflush(stdout);
    fflush(stderr);
    pid_t pid = pipe(ends) == 0 ? fork() : -1;
    if (pid < 0) {
        fprintf(stderr, "raftsim: cannot start a process: %s\n",
                strerror(errno));
        return CONTROL_UNUSABLE;
    }
    if (pid == 0) {
        close(ends[0]);
        become(control, input, first, last, shows_errors);
    }
    close(ends[1]);
    enum control_answer answer = wait_for(pid, ends[0], is_over, context);
    close(ends[0]);
    return answer;
}

enum control_answer control_run(const struct control *control, const char *text,
                                uint64_t first, uint64_t last,
                                bool (*is_over)(const void *context),
                                const void *context)
{
    enum control_answer answer = CONTROL_UNUSABLE;
    FILE *input = tmpfile(); /* without a name: nothing is left behind */
    if (input == NULL || fputs(text, input) < 0 || fflush(input) != 0) {
        fprintf(stderr, "raftsim: cannot write a temporary file: %s\n",
                strerror(errno));
    } else {
        /* Once more to hear why, if it did not run. */
        for (int i = 0; i < 2 && answer == CONTROL_UNUSABLE; i++) {
            rewind(input);
            lseek(fileno(input), 0, SEEK_SET);
            answer = start(control, fileno(input), first, last, i > 0, is_over,
                           context);
        }
    }
    if (input != NULL) {
        fclose(input);
    }
    return answer;
}
