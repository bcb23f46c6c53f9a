/* Shows a Raft in C or C++ to raftsim's native kit: see native.md in the
 * manual.
 *
 * Define a function that shows the state, and call raftsim_serve() once. This
 * header is all that it takes; link with -pthread. Outside raftsim,
 * raftsim_serve() does nothing, so the program stays the one that you ship. */
#ifndef RAFTSIM_NATIVE_H
#define RAFTSIM_NATIVE_H

#include <inttypes.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum raftsim_role {
    RAFTSIM_FOLLOWER,
    RAFTSIM_PRE_CANDIDATE,
    RAFTSIM_CANDIDATE,
    RAFTSIM_LEADER
};

/* Where the state goes. It is valid during one call of `show`. */
struct raftsim_view {
    FILE *out;
};

struct raftsim_glue {
    void *raft; /* is passed to each function */

    /* Calls raftsim_state(), then raftsim_snapshot() if there is one, and then
     * raftsim_entry() for each entry from the index `from` on, which may be far
     * beyond the log. Until the Raft has recovered its state, it calls nothing.
     *
     * It must change nothing, not even the offset of a file.
     * No other thread runs meanwhile, so it needs no lock. If it takes one, the
     * node's messages wait as long as it does, which can hide a defect. */
    void (*show)(void *raft, uint64_t from, struct raftsim_view *view);

    /* Makes the leader append a command, a word of letters and digits that it
     * may wrap. Each call has its own thread, and may block. The word is valid
     * until it returns. With a "client" in the settings, this may be NULL. */
    void (*propose)(void *raft, const char *command);

    /* Takes a snapshot, in a thread of its own. It may be NULL. */
    void (*compact)(void *raft);
};

/* The term is 0 before the first election. The vote is a node from 1 on, or 0.
 * Indexes count from 1, so `commit` is 0 if nothing is committed (Figure 2). */
static inline void raftsim_state(struct raftsim_view *view, int role,
                                 uint64_t term, uint64_t vote, uint64_t commit)
{
    static const char *const roles[] = {"follower", "pre-candidate",
                                        "candidate", "leader", "unknown"};
    fprintf(view->out, "%s %" PRIu64 " %" PRIu64 " %" PRIu64 "\n",
            roles[role >= 0 && role <= RAFTSIM_LEADER ? role : 4], term, vote,
            commit);
}

/* The last entry that the snapshot covers (Figure 13); index 0 if none. */
static inline void raftsim_snapshot(struct raftsim_view *view, uint64_t index,
                                    uint64_t term)
{
    fprintf(view->out, "snapshot %" PRIu64 " %" PRIu64 "\n", index, term);
}

/* The command is looked for in the entry's bytes, which may be NULL if there
 * are none. An entry without one counts as the Raft's own, such as a no-op. */
static inline void raftsim_entry(struct raftsim_view *view, uint64_t index,
                                 uint64_t term, const void *bytes, size_t size)
{
    const char *text = (const char *)bytes;
    fprintf(view->out, "%" PRIu64 " %" PRIu64 " ", index, term);
    for (size_t at = 0; at + 3 < size; at++) {
        size_t end = at + 3;
        if (text[at] != 'c' || text[at + 1] != 'm' || text[at + 2] != 'd') {
            continue;
        }
        while (end < size && ((text[end] >= '0' && text[end] <= '9') ||
                              (text[end] >= 'a' && text[end] <= 'f'))) {
            end++;
        }
        if (end < size && text[end] == 'x') {
            fwrite(text + at, 1, end + 1 - at, view->out);
            break;
        }
    }
    fputc('\n', view->out);
}

/* The rest of this file up to raftsim_serve() is not for callers. */

struct raftsim__work {
    struct raftsim_glue glue;
    char line[512];
};

static inline int raftsim__start(void *(*function)(void *),
                                 const struct raftsim__work *work)
{
    pthread_t thread;
    void *copy = malloc(sizeof *work);
    if (copy == NULL || pthread_create(&thread, NULL, function,
                                       memcpy(copy, work, sizeof *work)) != 0) {
        free(copy);
        return -1;
    }
    return pthread_detach(thread);
}

static inline void *raftsim__carry_out(void *argument)
{
    struct raftsim__work *work = (struct raftsim__work *)argument;
    work->line[strcspn(work->line, "\n")] = '\0';
    if (strncmp(work->line, "propose ", 8) == 0 && work->glue.propose != NULL) {
        work->glue.propose(work->glue.raft, work->line + 8);
    } else if (strcmp(work->line, "compact") == 0 &&
               work->glue.compact != NULL) {
        work->glue.compact(work->glue.raft);
    }
    free(work);
    return NULL;
}

static inline void *raftsim__listen(void *argument)
{
    struct raftsim__work *work = (struct raftsim__work *)argument;
    struct sockaddr_in kit;
    memset(&kit, 0, sizeof kit);
    kit.sin_family = AF_INET;
    kit.sin_port = htons(1);
    kit.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    int stream = socket(AF_INET, SOCK_STREAM, 0);
    FILE *in = connect(stream, (struct sockaddr *)(void *)&kit, sizeof kit) == 0
                   ? fdopen(stream, "r")
                   : NULL;
    struct raftsim_view view = {in != NULL ? fdopen(dup(stream), "w") : NULL};
    while (view.out != NULL &&
           fgets(work->line, sizeof work->line, in) != NULL) {
        if (strncmp(work->line, "state ", 6) == 0) {
            work->glue.show(work->glue.raft, strtoull(work->line + 6, NULL, 10),
                            &view);
            fputs(".\n", view.out);
            fflush(view.out);
        } else {
            raftsim__start(raftsim__carry_out, work);
        }
    }
    free(work);
    return NULL;
}

/* Under raftsim, starts a thread that serves the kit for as long as the process
 * lives. Returns 0, or -1 if no thread can be started. */
static inline int raftsim_serve(struct raftsim_glue glue)
{
    struct raftsim__work work = {glue, ""};
    return getenv("RAFTSIM_NODE") != NULL
               ? raftsim__start(raftsim__listen, &work)
               : 0;
}

#endif
