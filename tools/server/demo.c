/* Implements `raftkv demo`, which runs three servers as child processes. */
#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/server/call.h"
#include "tools/server/command.h"
#include "tools/server/folder.h"

#define N_SERVERS 3

static const char *const addresses[N_SERVERS] = {
    "127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"};

static const char guide[] = /* printed once all run; each %s is the folder */
    "\n"
    "Three servers run. In another terminal:\n"
    "\n"
    "  redis-cli -p 7002 set x 1      any server takes any command\n"
    "  raftkv status                  who leads, and each server's process\n"
    "  kill -9 PROCESS                end one; the others go on\n"
    "  raftkv serve %s/1     start server 1 again\n"
    "\n"
    "Ctrl-C ends them. Their data stay in %s/.\n\n";

/* Starts server i + 1 in the folder `path`, and returns its process id. */
static pid_t start_server(const char *path, int i, const sigset_t *signals)
{
    const char *how = i > 0 ? "--join" : folder_is_used(path) ? NULL : "--new";
    const char *whom = i > 0 ? addresses[0] : NULL;
    pid_t child = fork();
    if (child == 0) {
        sigprocmask(SIG_UNBLOCK, signals, NULL);
        setpgid(0, 0); /* Ctrl-C is for the parent, which tells all */
        execl("/proc/self/exe", "raftkv", "serve", path, "--listen",
              addresses[i], how, whom, (char *)NULL);
        perror("raftkv: cannot start a server");
        _exit(1);
    }
    return child;
}

/* Waits until server i + 1 answers. Returns false if it ends, or on Ctrl-C. */
static bool await_reply(pid_t child, int i, const sigset_t *signals)
{
    const struct timespec pause = {.tv_nsec = 20000000};
    struct buffer reply = {0};
    bool runs = child > 0;
    bool replies = false;
    while (runs && !replies) {
        int number = sigtimedwait(signals, NULL, &pause);
        runs = number != SIGINT && number != SIGTERM &&
               waitpid(child, NULL, WNOHANG) == 0;
        replies =
            runs && call_server(addresses[i], CALL_ANY_USER, &reply, "GET x");
    }
    buffer_free(&reply);
    return replies;
}

/* Starts the servers, and returns false if one ends. New ones join one after
 * the other, so that they get the numbers of their folders. */
static bool start_all(const char *folder, pid_t *children,
                      const sigset_t *signals)
{
    bool all_run = true;
    for (int i = 0; i < N_SERVERS; i++) {
        char path[4200];
        snprintf(path, sizeof path, "%s/%d", folder, i + 1);
        bool joins = !folder_is_used(path);
        children[i] = start_server(path, i, signals);
        all_run = all_run && (!joins || await_reply(children[i], i, signals));
    }
    for (int i = 0; i < N_SERVERS; i++) {
        all_run = all_run && await_reply(children[i], i, signals);
    }
    return all_run;
}

static void stop_all(const pid_t *children)
{
    for (int i = 0; i < N_SERVERS; i++) {
        if (children[i] > 0) { /* To kill(), -1 means all processes. */
            kill(children[i], SIGTERM);
        }
    }
    while (wait(NULL) > 0) {
    }
}

/* Waits until the user interrupts, or all servers have ended. */
static void wait_for_end(const pid_t *children, const sigset_t *signals)
{
    int number = SIGCHLD;
    int running = N_SERVERS;
    while (number == SIGCHLD && running > 0) {
        sigwait(signals, &number);
        for (pid_t ended = waitpid(-1, NULL, WNOHANG); ended > 0;
             ended = waitpid(-1, NULL, WNOHANG)) {
            for (int i = 0; i < N_SERVERS; i++) {
                if (children[i] == ended) {
                    fprintf(stderr, "raftkv: server %d has ended\n", i + 1);
                }
            }
            running--;
        }
    }
}

int command_demo(int argc, char **argv)
{
    const char *folder = argc > 1 ? argv[1] : "raftkv-demo";
    pid_t children[N_SERVERS];
    sigset_t signals;
    if (argc > 2 || folder[0] == '-') {
        return usage_error("'demo' takes one folder", NULL);
    }
    mkdir(folder, 0700);
    sigemptyset(&signals);
    sigaddset(&signals, SIGINT);
    sigaddset(&signals, SIGTERM);
    sigaddset(&signals, SIGCHLD);
    sigprocmask(SIG_BLOCK, &signals, NULL);
    bool all_run = start_all(folder, children, &signals);
    if (all_run) {
        printf(guide, folder, folder);
        fflush(stdout);
        wait_for_end(children, &signals);
    }
    stop_all(children);
    return all_run ? 0 : 1;
}
