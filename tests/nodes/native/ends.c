/* ends HOW: a test server, not a Raft, that crashes, exits or hangs as HOW
 * says (see the end of this file). Node 1 stores the clients' values. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define MAX_KEYS 256

static const char *how;
static char *volatile nothing;
static pthread_mutex_t first = PTHREAD_MUTEX_INITIALIZER;
static pthread_mutex_t second = PTHREAD_MUTEX_INITIALIZER;

static bool is(const char *word)
{
    return strcmp(how, word) == 0;
}

static void *lock_both(void *unused)
{
    pthread_mutex_lock(&second);
    usleep(2000);
    pthread_mutex_lock(&first); /* the other thread's wait */
    return unused;
}

static void deadlock(void)
{
    pthread_t other;
    pthread_mutex_lock(&first);
    pthread_create(&other, NULL, lock_both, NULL);
    usleep(100000);
    pthread_mutex_lock(&second); /* the main thread's wait */
}

static void log_fault(int signal)
{
    _exit(signal);
}

static void end(void)
{
    if (is("handler")) {
        signal(SIGSEGV, log_fault);
    }
    if (is("null") || is("handler")) {
        *nothing = 1; /* the store */
    } else if (is("library")) {
        puts(nothing); /* the call */
    } else if (is("abort")) {
        abort();
    } else if (is("panic")) {
        fputs("panic: no log\n", stderr);
        exit(1);
    } else if (is("always") ||
               (is("once") && open("once", O_CREAT | O_EXCL, 0600) >= 0)) {
        fputs("cannot join\n", stderr);
        exit(1);
    }
    for (bool waits = is("spin"); waits && nothing == NULL;) {
    }
    for (volatile unsigned long laps = is("loop"); laps > 0;) {
        laps++;
    }
}

static void answer(int client)
{
    static char keys[MAX_KEYS][64];
    static char values[MAX_KEYS][512];
    char line[600];
    char key[64];
    for (ssize_t size; (size = read(client, line, sizeof line - 1)) > 0;) {
        size_t i = 0;
        line[size] = '\0';
        if (sscanf(line, "%63s", key) != 1) {
            break;
        }
        while (keys[i][0] != '\0' && strcmp(keys[i], key) != 0) {
            i++;
        }
        memcpy(keys[i], key, sizeof key);
        bool writes = sscanf(line, "%*s %511s", values[i]) == 1;
        dprintf(client, "%s\n", writes ? "done" : values[i]);
    }
    close(client);
}

static void *serve(void *client)
{
    answer(*(int *)client);
    free(client);
    return NULL;
}

int main(int argc, char **argv)
{
    const char *node = getenv("RAFTSIM_NODE");
    if (argc != 2 || node == NULL) {
        return 2;
    }
    const struct sockaddr_in own = {
        .sin_family = AF_INET,
        .sin_port = htons((uint16_t)(7000 + node[0] - '0'))};
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    if (bind(listener, (const struct sockaddr *)&own, sizeof own) != 0) {
        return 2;
    }
    how = argv[1];
    fprintf(stderr, "node %s is up\n", node);
    usleep(10000);
    if (node[0] == '2') {
        end();
    }
    if (node[0] == '1' && is("deadlock")) {
        deadlock();
    }
    while (node[0] != '1' || listen(listener, 64) != 0) {
        sleep(1); /* NOLINT(clang-analyzer-unix.*): deadlock() does not end. */
    }
    for (pthread_t thread;; pthread_detach(thread)) {
        int *client = malloc(sizeof *client);
        *client = accept(listener, NULL, NULL);
        pthread_create(&thread, NULL, serve, client);
    }
}

/* The values of HOW. Each but the last says what node 2 does after 10 ms.
 * raftsim is expected to report how the node has ended, and at which line.
 *
 *   null      it stores through a null pointer
 *   handler   the same, but its handler of SIGSEGV exits with code 11
 *   library   it passes a null pointer to puts(); the call is to be blamed
 *   abort     it calls abort()
 *   panic     it prints a panic and exits with code 1, which is a crash even if
 *             the settings say to restart after that code
 *   once      it exits with code 1 unless it has done so before; with such
 *             settings, the run passes
 *   always    it exits with code 1 at each start, which no restart mends
 *   loop      it loops for ever without a system call
 *   spin      it waits for ever for a flag, in a loop that changes nothing
 *   deadlock  two threads of node 1 each wait for the other's lock
 */
