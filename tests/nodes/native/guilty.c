/* A Raft of one node that breaks a rule after its first commits. The words of
 * its argument say which, and what makes the statement hard to find:
 *
 *   term, commit, truncate, append   the wrong change
 *   locks    the glue takes the lock under which the change is made
 *   before   the glue crashes during a computation before the change
 *   after    the glue crashes during a computation after the change
 *   blind    the glue crashes just before and after the change
 *   late     a long computation comes before the change
 *
 * Its state is a shared map, so a fork that wrote to it would change the run.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <raftsim/native.h>
#include <stdbool.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#define MAX_ENTRIES 8

static struct state {
    uint64_t term, vote, count, terms[MAX_ENTRIES + 1];
} *state;

static struct state *volatile shown;
static int role = RAFTSIM_FOLLOWER;
static uint64_t commit;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static const char *words;

static bool has(const char *word)
{
    return strstr(words, word) != NULL;
}

static void show(void *unused, uint64_t from, struct raftsim_view *view)
{
    (void)unused;
    if (has("locks")) {
        pthread_mutex_lock(&lock);
        pthread_mutex_unlock(&lock);
    }
    raftsim_state(view, role, shown->term, shown->vote, commit);
    for (; from <= shown->count; from++) {
        raftsim_entry(view, from, shown->terms[from], NULL, 0);
    }
}

/* If the program's argument has the word, the glue crashes meanwhile, and for
 * so long that a search by bisection has to meet that. */
static void compute(const char *word)
{
    int turns = has("late") ? 1000000 : has(word) ? 2000 : 100;
    shown = has(word) ? NULL : state;
    for (volatile int i = 0; i < turns; i++) {
    }
    shown = has("blind") ? NULL : state;
}

static void append(uint64_t term)
{
    state->terms[state->count + 1] = term;
    state->count++;
}

static void break_rule(void)
{
    if (has("term")) {
        state->term--;
    } else if (has("commit")) {
        commit--;
    } else if (has("truncate")) {
        state->count--;
    } else if (has("append")) {
        append(state->term); /* A restart drops it. */
    }
}

static void save(void)
{
    msync(state, sizeof *state, MS_SYNC);
    usleep(20000);
}

int main(int argc, char **argv)
{
    int file = open("state", O_RDWR | O_CREAT, 0600);
    if (argc != 2 || ftruncate(file, sizeof *state) != 0) {
        return 1;
    }
    sync();
    words = argv[1];
    shown = state =
        mmap(NULL, sizeof *state, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    raftsim_serve((struct raftsim_glue){NULL, show, NULL, NULL});
    /* The kit takes a use of the network for the end of the start. */
    struct sockaddr_in own = {.sin_family = AF_INET, .sin_port = htons(7001)};
    if (state == MAP_FAILED || bind(socket(AF_INET, SOCK_DGRAM, 0),
                                    (struct sockaddr *)&own, sizeof own) != 0) {
        return 1;
    }
    if (state->count > 0) {
        state->count--;
        pause();
    }

    while (state->term < 2) {
        usleep(150000);
        role = RAFTSIM_CANDIDATE;
        state->term++;
        state->vote = 1;
        save();
    }
    role = RAFTSIM_LEADER;
    while (commit < 2) {
        append(state->term);
        save();
        commit++;
    }
    append(state->term);
    save();

    pthread_mutex_lock(&lock);
    compute("before");
    break_rule();
    compute("after");
    shown = state;
    pthread_mutex_unlock(&lock);
    save();
    commit = state->count;
    for (;;) {
        pause();
    }
}
