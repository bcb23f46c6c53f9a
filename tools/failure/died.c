#define _DEFAULT_SOURCE

#include "tools/failure/died.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include "tools/cli/input.h"
#include "tools/cli/terminal.h"
#include "tools/failure/replay.h"
#include "tools/load/node.h"
#include "tools/load/program.h"
#include "tools/process/pool.h"
#include "tools/report/report_json.h"
#include "tools/run/death.h"

bool died_is_one(const struct artifact *artifact)
{
    return strcmp(artifact->failure.what, "died") == 0;
}

/* A number that Linux tells of this process; 0 if it does not. */
static long status_of(const char *key)
{
    char line[256];
    long number = 0;
    FILE *status = fopen("/proc/self/status", "r");
    if (status == NULL) {
        return 0;
    }
    while (fgets(line, sizeof line, status) != NULL) {
        if (strncmp(line, key, strlen(key)) == 0) {
            number = strtol(line + strlen(key), NULL, 10);
        }
    }
    fclose(status);
    return number;
}

/* Threads that an adapter started when it was loaded do not survive a fork. */
bool died_is_possible(const struct runner_options *options)
{
    return !node_is_builtin(options->node) &&
           !program_is_type(options->simulation.node_type) &&
           getenv(POOL_WORKER_VARIABLE) == NULL &&
           status_of("TracerPid:") == 0 && status_of("Threads:") <= 1;
}

void *died_share(size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) {
        fputs("raftsim: out of memory\n", stderr);
        exit(EXIT_BROKEN);
    }
    return memory;
}

void died_unshare(void *memory, size_t size)
{
    munmap(memory, size);
}

/* --- the process ---------------------------------------------------------- */

/* In the new process. A node that calls exit() gets no further, so that a byte
 * in the pipe tells that the work is done. */
static void work_apart(struct died_work *work, struct sim_whereabouts *place,
                       int done)
{
#ifdef __linux__
    prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
    death_note_in(place);
    enum exit_code code = work->go(work);
    if ((fflush(NULL) != 0 || ferror(stdout) != 0) && code < EXIT_BAD_INPUT) {
        fputs("raftsim: cannot write standard output\n", stderr);
        code = EXIT_BAD_INPUT;
    }
    ssize_t written = write(done, "", 1);
    _exit(written == 1 ? (int)code : (int)EXIT_BROKEN);
}

/* True if the work was done. A signal may have come to this process alone. */
static bool wait_for(pid_t child, int done, int *status)
{
    struct pollfd end = {.fd = done, .events = POLLIN};
    bool passed_on = false;
    char byte;
    while (poll(&end, 1, 50) <= 0) {
        if (runner_is_interrupted() && !passed_on) {
            passed_on = kill(child, SIGTERM) == 0;
        }
    }
    ssize_t size = read(done, &byte, 1);
    while (waitpid(child, status, 0) < 0 && errno == EINTR) {
    }
    return size == 1;
}

/* These signals are not the node's doing: this process ends by them as well. */
static void share_fate(int status)
{
    int number = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
    if (number == SIGPIPE || number == SIGINT || number == SIGTERM ||
        number == SIGHUP) {
        signal(number, SIG_DFL);
        raise(number);
    }
}

/* As a sweep tells it of its workers. */
static struct pool_end end_of(int status)
{
    if (!WIFSIGNALED(status)) {
        return (struct pool_end){.kind = POOL_EXITED,
                                 .code = WEXITSTATUS(status)};
    }
    return (struct pool_end){
        .kind = WTERMSIG(status) == SIGXCPU ? POOL_CPU_LIMIT : POOL_KILLED,
        .code = WTERMSIG(status)};
}

bool died_run(struct died_work *work, enum exit_code *code, struct death *death)
{
    int pipes[2];
    int status = 0;
    fflush(NULL);
    if (pipe(pipes) != 0) {
        *code =
            work->go(work); /* no more files: without a process of its own */
        return true;
    }
    struct sim_whereabouts *place = died_share(sizeof *place);
    runner_catch_interrupt();
    pid_t child = fork();
    if (child == 0) {
        work_apart(work, place, pipes[1]);
    }
    close(pipes[1]);
    bool done = child < 0 || wait_for(child, pipes[0], &status);
    close(pipes[0]);
    death->at = *place;
    died_unshare(place, sizeof *place);
    if (child < 0) {
        *code = work->go(work); /* the same */
        return true;
    }
    *code =
        WIFEXITED(status) ? (enum exit_code)WEXITSTATUS(status) : EXIT_BROKEN;
    if (!done) {
        struct pool_end end = end_of(status);
        share_fate(status);
        failure_of_death(&death->failure, &end);
    }
    return done;
}

/* --- what is told --------------------------------------------------------- */

const char *died_words(const struct death *death, char words[DIED_WORDS_SIZE])
{
    const struct sim_whereabouts *at = &death->at;
    char who[32] = "the node";
    char when[80] = "";
    if (at->step > 0 && at->node != SIM_NONE) {
        snprintf(who, sizeof who, "node %" PRIu32, at->node);
    }
    if (at->step > 0) {
        snprintf(when, sizeof when,
                 " in step %" PRIu64 " at %" PRIu64 ".%06" PRIu64 " s",
                 at->step, at->time_us / 1000000u, at->time_us % 1000000u);
    }
    snprintf(words, DIED_WORDS_SIZE, "%s ended its process%s: %s", who, when,
             death->failure.kind);
    return words;
}

void died_print(const struct artifact *artifact, const struct failure *failure,
                FILE *out)
{
    terminal_print(out, TERMINAL_TITLE, input_name(artifact->file));
    fprintf(out, ", seed %" PRIu64 "\n", artifact->seed);
    if (died_is_one(artifact) && artifact->last_steps[0] != '\0') {
        fprintf(
            out,
            "\n  The last steps before the node ended its process, as saved "
            "with the failure:\n\n%s",
            artifact->last_steps);
    }
    fprintf(out, "\n  The node ended its process%s: %s\n",
            died_is_one(artifact) ? " again" : "", failure->kind);
    if (artifact->text[0] != '\0') {
        fputs("  When the failure was saved:\n", out);
        terminal_wrap(out, artifact->text, 4, terminal_width(out));
    }
}

/* What the lines of all commands have; `key` is that of the path. */
static cJSON *begin_line(const char *key, const char *path, uint64_t seed,
                         const struct failure *failure, uint64_t steps,
                         const char *last_steps)
{
    char text[32];
    cJSON *object = cJSON_CreateObject();
    snprintf(text, sizeof text, "%" PRIu64, seed);
    cJSON_AddStringToObject(object, key, path);
    cJSON_AddStringToObject(object, "seed", text);
    cJSON_AddStringToObject(object, "verdict", "died");
    cJSON_AddStringToObject(object, "problem", failure->kind);
    add_number(object, "steps", steps);
    report_json_add_lines(object, "last_steps", last_steps);
    cJSON *item = cJSON_AddObjectToObject(object, "failure");
    cJSON_AddStringToObject(item, "what", failure->what);
    cJSON_AddStringToObject(item, "kind", failure->kind);
    return object;
}

static void end_line(cJSON *object, const char *repeat, FILE *out)
{
    cJSON_AddStringToObject(object, "repeat", repeat);
    char *line = cJSON_PrintUnformatted(object);
    fprintf(out, "%s\n", line != NULL ? line : "{}");
    cJSON_free(line);
    cJSON_Delete(object);
}

void died_print_json(const struct artifact *artifact,
                     const struct failure *failure, bool is_replay,
                     const char *path, const char *repeat, FILE *out)
{
    bool same = failure_equal(failure, &artifact->failure);
    cJSON *object =
        begin_line(is_replay ? "scenario" : "file", path, artifact->seed,
                   failure, artifact->steps, artifact->last_steps);
    if (is_replay) {
        add_number(object, "exit_code", EXIT_BROKEN);
        cJSON *item = cJSON_AddObjectToObject(object, "replay");
        cJSON_AddStringToObject(item, "end",
                                replay_word(same ? REPLAY_SAME : REPLAY_OTHER));
    }
    end_line(object, repeat, out);
}

void died_print_run_json(const char *path, uint64_t seed,
                         const struct death *death, const char *repeat,
                         FILE *out)
{
    cJSON *object =
        begin_line("scenario", path, seed, &death->failure, death->at.step, "");
    add_number(object, "exit_code", EXIT_BROKEN);
    end_line(object, repeat, out);
}
