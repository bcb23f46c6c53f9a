/* main() of the native kit, which runs a Linux server (the program) as a node
 * of raftsim. It reads FILE.json, and forks for each node start. */
#include <cjson/cJSON.h>
#include <libgen.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/nodes/native/client/forming.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/top.h"

#define HAS_FSGSBASE 2u /* bit of AT_HWCAP2: user code may set FS */

/* --- the real host -------------------------------------------------------- */

/* Disables core dumps, and re-executes with a lower stack limit if needed: a
 * huge one would put the kit's libraries among the program's addresses. */
static void set_resource_limits(char **argv)
{
    struct rlimit stack;
    getrlimit(RLIMIT_STACK, &stack);
    if (stack.rlim_cur > PROCESS_STACK_BYTES) {
        stack.rlim_cur = PROCESS_STACK_BYTES;
        setrlimit(RLIMIT_STACK, &stack);
        execv("/proc/self/exe", argv);
    }
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
}

static void find_preload_and_check_cpu(void)
{
    char *self = realpath("/proc/self/exe", NULL);
    char *path = sim_format("%s/inside.so", self != NULL ? dirname(self) : ".");
    machine.inside_path = realpath(path, NULL); /* as in stack traces */
    if (machine.inside_path == NULL || access(machine.inside_path, R_OK) != 0) {
        kit_fail("%s: %s", path, strerror(errno));
    }
    free(path);
    if ((getauxval(AT_HWCAP2) & HAS_FSGSBASE) == 0) {
        kit_fail("the native kit needs Linux 5.9 or later, and a processor "
                 "with FSGSBASE");
    }
    free(self);
}

/* --- incarnations --------------------------------------------------------- */

/* Returns the folder of disks saved after all nodes joined, or NULL if none. */
static char *formed_cluster_disks(void)
{
    if (!settings.form.is_given || source.formed_into != NULL) {
        return NULL;
    }
    char *all = sim_format("%s %s", declaration_fingerprint(), source.text);
    char *disks = forming_disks(all);
    free(all);
    return disks;
}

/* Forks. Returns true in the child, and false in the parent once the child has
 * ended with `*status`. */
static bool fork_and_wait(int *status)
{
    pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
    } else if (child < 0 || waitpid(child, status, 0) < 0) {
        kit_fail("a node cannot be started: %s", strerror(errno));
    }
    return child == 0;
}

/* Runs the node in a child process, from raftsim's input `start` to its stop,
 * which sets the shared `*was_stopped`. An earlier exit ends this process. */
static void run_incarnation(const cJSON *start, bool *was_stopped)
{
    int status = 0;
    machine.node = (uint32_t)input_number(start, "node");
    machine.nodes = (uint32_t)input_number(start, "nodes");
    char *disks = formed_cluster_disks();
    if (settings.setup.others != NULL && disks == NULL &&
        machine.node <= machine.nodes && input_number(start, "life") == 1 &&
        fork_and_wait(&status)) {
        step_run_setup(start);
    }
    if (status != 0) { /* The child has said why. */
        _exit(2);
    }
    *was_stopped = false;
    if (fork_and_wait(&status)) {
        step_run_incarnation(start, disks);
        *was_stopped = true;
        _exit(0);
    }
    if (WIFSIGNALED(status)) {
        signal(WTERMSIG(status), SIG_DFL);
        raise(WTERMSIG(status));
    }
    if (!*was_stopped) {
        _exit(WEXITSTATUS(status));
    }
    free(disks);
}

int main(int argc, char **argv)
{
    if (argc == 3 && strcmp(argv[1], "--check") == 0) {
        check_settings(argv[2]);
        return 0;
    }
    if (argc != 2) {
        fputs("raftsim starts this program for --node FILE.json\n", stderr);
        return 2;
    }
    set_resource_limits(argv);
    cJSON *input = cJSON_Parse(pipe_receive());
    find_preload_and_check_cpu();
    settings_read(argv[1]);
    bool *was_stopped = mmap(NULL, sizeof *was_stopped, PROT_READ | PROT_WRITE,
                             MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (was_stopped == MAP_FAILED) {
        kit_fail("the native kit has no memory: %s", strerror(errno));
    }
    for (;; input = cJSON_Parse(pipe_receive())) {
        bool starts =
            strcmp(or_default(input_text(input, "input"), ""), "start") == 0;
        if (starts && input_member(input, "life") == NULL) {
            declaration_put(output_object());
        } else if (starts) {
            run_incarnation(input, was_stopped);
        }
        output_send();
        cJSON_Delete(input);
    }
}
