/* A Raft of one node, whose state is a mapped file. It never syncs, so it
 * survives a kill and not a loss of power. Environment variables:
 *
 *   CUTS=N     it keeps the first N characters of a command
 *   HIDES=N    it reports a command of over N characters as empty
 *
 * It prints the length of its first command. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <raftsim/native.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#define PAGE_BYTES 4096
#define MAX_ENTRIES 200

/* The commit's delay. A kill can split only a step that commits nothing. */
#define COMMIT_US 10000

/* The mapped file. `gap` puts the count in an earlier page than any entry. */
static struct {
    uint64_t term, count;
    char gap[PAGE_BYTES];
    struct entry {
        uint64_t term;
        char command[PAGE_BYTES / 2];
    } log[MAX_ENTRIES + 1];
} *state;

static int role = RAFTSIM_FOLLOWER;
static uint64_t commit;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static size_t limit(const char *name)
{
    const char *text = getenv(name);
    return text != NULL ? strtoul(text, NULL, 10)
                        : sizeof state->log->command - 1;
}

static void append(const char *command)
{
    pthread_mutex_lock(&lock);
    uint64_t index = state->count + 1;
    if (index <= MAX_ENTRIES) {
        state->log[index].term = state->term;
        snprintf(state->log[index].command, limit("CUTS") + 1, "%s", command);
        state->count = index;
        usleep(COMMIT_US);
        commit = index;
    }
    pthread_mutex_unlock(&lock);
}

static void show(void *unused, uint64_t from, struct raftsim_view *view)
{
    (void)unused;
    raftsim_state(view, role, state->term, state->term > 0 ? 1 : 0, commit);
    for (; from <= state->count; from++) {
        const struct entry *entry = &state->log[from];
        size_t size = strlen(entry->command);
        raftsim_entry(view, from, entry->term, entry->command,
                      size <= limit("HIDES") ? size : 0);
    }
}

static void propose(void *unused, const char *command)
{
    static bool has_printed;
    (void)unused;
    if (!has_printed) {
        has_printed = true;
        fprintf(stderr, "length %zu\n", strlen(command));
    }
    append(command);
}

int main(void)
{
    int file = open("state", O_RDWR | O_CREAT, 0600);
    if (ftruncate(file, sizeof *state) != 0) {
        return 1;
    }
    state =
        mmap(NULL, sizeof *state, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    raftsim_serve((struct raftsim_glue){NULL, show, propose, NULL});
    /* The kit takes a use of the network for the end of the start. */
    struct sockaddr_in own = {.sin_family = AF_INET, .sin_port = htons(7001)};
    if (state == MAP_FAILED || bind(socket(AF_INET, SOCK_DGRAM, 0),
                                    (struct sockaddr *)&own, sizeof own) != 0) {
        return 1;
    }
    usleep(150000);
    state->term++;
    role = RAFTSIM_LEADER;
    append("");
    for (;;) {
        pause();
    }
}
