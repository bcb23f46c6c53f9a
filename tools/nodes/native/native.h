/* Exposes the state of a Raft in C or C++ to raftsim's native kit (native.md in
 * the manual).
 *
 * Define the callbacks of struct raftsim_glue, and call raftsim_serve() once.
 * Link with -pthread. Outside raftsim, raftsim_serve() does nothing, so the
 * program stays the one that you ship.
 *
 * If no "client" of the settings (JSON) speaks the server's protocol, define a
 * write and a read, and call raftsim_serve_clients() once, with or without
 * raftsim_serve(). */
#ifndef RAFTSIM_NATIVE_H
#define RAFTSIM_NATIVE_H

#include <errno.h>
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

/* The output of `show`, which is valid during one call of it. */
struct raftsim_view {
    FILE *out; /* The connection to the kit. */
};

/* The callbacks by which the kit reads and drives one node's Raft. */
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

    /* Makes the leader append a command, which the entry may embed in other
     * bytes: "cmd", hex digits and "x", of any length unless the settings have
     * "max_command_length". It is valid until the call returns. Each call has
     * its own thread, and may block. With a "client", this may be NULL. */
    void (*propose)(void *raft, const char *command);

    /* Takes a snapshot, in a thread of its own. It may be NULL. */
    void (*compact)(void *raft);
};

/* Reports the state of Figure 2 of the Raft paper. `role` is a raftsim_role,
 * `vote` a node from 1 on or else 0, and `term` and `commit` start at 0. */
static inline void raftsim_state(struct raftsim_view *view, int role,
                                 uint64_t term, uint64_t vote, uint64_t commit)
{
    static const char *const roles[] = {"follower", "pre-candidate",
                                        "candidate", "leader", "unknown"};
    fprintf(view->out, "%s %" PRIu64 " %" PRIu64 " %" PRIu64 "\n",
            roles[role >= 0 && role <= RAFTSIM_LEADER ? role : 4], term, vote,
            commit);
}

/* Reports the last entry in the snapshot (Figure 13); index 0 if none. */
static inline void raftsim_snapshot(struct raftsim_view *view, uint64_t index,
                                    uint64_t term)
{
    fprintf(view->out, "snapshot %" PRIu64 " %" PRIu64 "\n", index, term);
}

/* Tests for a lowercase hex digit, without a branch, for speed. */
static inline int raftsim__is_hex(unsigned byte)
{
    return (byte - '0' < 10u) | (byte - 'a' < 6u);
}

/* Reports a log entry. raftsim's command is searched for in `bytes` (NULL if
 * empty). An entry without one counts as the Raft's own, such as a no-op. */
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
        while (end < size && raftsim__is_hex((unsigned char)text[end])) {
            end++;
        }
        /* The kit also gets a command without its 'x', which was cut short. */
        fwrite(text + at, 1, end - at, view->out);
        if (end < size && text[end] == 'x') {
            fputc('x', view->out);
            break;
        }
        fputc(' ', view->out);
    }
    fputc('\n', view->out);
}

/* A configuration. Each set has the bit 1u << node for each of its nodes. */
struct raftsim_members {
    uint32_t voters, learners;
    uint32_t old_voters; /* the outgoing voters in joint consensus, or 0 */
};

/* Callbacks for the settings' "features", passed to raftsim_serve_with().
 * Each is called on the leader, in its own thread, and may block or refuse.
 * With the feature "requests_at_any_node", other nodes get them too, and
 * refuse. */
struct raftsim_orders {
    /* Makes one change towards `wanted`. Without the feature "joint", at most
     * one voter differs. The call is repeated until the log has these members,
     * so the Raft has to refuse a change that is too early. */
    void (*change)(void *raft, struct raftsim_members wanted);

    /* Transfers the leadership to another voter, or to any if `to` is 0. */
    void (*transfer)(void *raft, int to);
};

/* Prints a set of nodes as " 1,2,4", or " -" if it is empty. */
static inline void raftsim__put_nodes(FILE *out, uint32_t set)
{
    const char *before = " ";
    for (unsigned node = 0; node < 32; node++) {
        if ((set >> node & 1u) != 0) {
            fprintf(out, "%s%u", before, node);
            before = ",";
        }
    }
    fputs(set == 0 ? " -" : "", out);
}

/* In place of raftsim_entry(), this shows an entry with a configuration. */
static inline void raftsim_members_entry(struct raftsim_view *view,
                                         uint64_t index, uint64_t term,
                                         struct raftsim_members members)
{
    fprintf(view->out, "%" PRIu64 " %" PRIu64 " @members", index, term);
    raftsim__put_nodes(view->out, members.voters);
    raftsim__put_nodes(view->out, members.learners);
    raftsim__put_nodes(view->out, members.old_voters);
    fputc('\n', view->out);
}

/* Shows an entry that adds `node` as a voter, or removes it if `adds` is 0. */
static inline void raftsim_change_entry(struct raftsim_view *view,
                                        uint64_t index, uint64_t term, int node,
                                        int adds)
{
    fprintf(view->out, "%" PRIu64 " %" PRIu64 " @%s %d\n", index, term,
            adds != 0 ? "add" : "remove", node);
}

enum raftsim_outcome {
    RAFTSIM_UNKNOWN, /* A write may still take effect. */
    RAFTSIM_OK,
    RAFTSIM_REFUSED /* A write certainly has no effect. */
};

/* The result of `read`, which is valid during one call of it. */
struct raftsim_reply {
    char *line; /* "ok VALUE" and a newline, or NULL if the key is absent. */
};

/* Callbacks for the client protocol "glue". Each acts as a client's request to
 * this node would, waits for the answer, and returns a raftsim_outcome. Each
 * call has its own thread, and its strings are valid until it returns. */
struct raftsim_service {
    void *server; /* is passed to each function */

    /* Sets the key. `value` is letters and digits, which it may embed. */
    int (*write)(void *server, const char *key, const char *value);

    /* Passes the key's value to raftsim_value(), unless the key is absent. */
    int (*read)(void *server, const char *key, struct raftsim_reply *reply);
};

/* Optional callbacks that change a key. Each returns as `write` does, and is
 * called if the settings have "append": {} or "delete": {} in "client". */
struct raftsim_changes {
    /* Adds the value to the end of what the key has, if anything. */
    int (*append)(void *server, const char *key, const char *value);
    int (*remove)(void *server, const char *key);
};

/* Reports the bytes that a read found. Size 0 means that the key is absent. */
static inline void raftsim_value(struct raftsim_reply *reply, const void *bytes,
                                 size_t size)
{
    const char *text = (const char *)bytes;
    free(reply->line);
    reply->line = NULL;
    if (size == 0) {
        return;
    }
    reply->line = (char *)malloc(size + sizeof "ok \n");
    if (reply->line == NULL) {
        abort();
    }
    memcpy(reply->line, "ok ", sizeof "ok ");
    for (size_t at = 0; at < size; at++) {
        reply->line[3 + at] = text[at];
        if (text[at] < ' ' || text[at] > '~') {
            reply->line[3 + at] = '?';
        }
    }
    memcpy(reply->line + 3 + size, "\n", sizeof "\n");
}

/* The rest of this file up to raftsim_serve_with() is not for callers. A
 * raftsim__work is a thread's argument: the callbacks, and what to handle. */

struct raftsim__work {
    struct raftsim_glue glue;
    char *line; /* The request, which the handling thread frees. */
    struct raftsim_service service;
    struct raftsim_changes changes;
    int stream; /* The listening socket, or one client's socket. */
    struct raftsim_orders orders;
};

/* Runs `function` in a new thread, with a copy of `work`. Returns 0 or -1. */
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
    pthread_detach(thread);
    return 0;
}

/* Parses a set of nodes, " 1,2,4" or " -", and advances `*at`. */
static inline uint32_t raftsim__read_nodes(char **at)
{
    uint32_t set = 0;
    do {
        set |= 1u << (strtoul(*at + 1, at, 10) & 31);
    } while (**at == ',');
    *at += **at == '-' ? 1 : 0;
    return set & ~1u;
}

/* A thread that passes one request of the kit to its callback. */
static inline void *raftsim__carry_out(void *argument)
{
    struct raftsim__work *work = (struct raftsim__work *)argument;
    if (strncmp(work->line, "propose ", 8) == 0 && work->glue.propose != NULL) {
        work->glue.propose(work->glue.raft, work->line + 8);
    } else if (strcmp(work->line, "compact") == 0 &&
               work->glue.compact != NULL) {
        work->glue.compact(work->glue.raft);
    } else if (strncmp(work->line, "change ", 7) == 0 &&
               work->orders.change != NULL) {
        struct raftsim_members wanted = {0, 0, 0};
        char *at = work->line + 6;
        wanted.voters = raftsim__read_nodes(&at);
        wanted.learners = raftsim__read_nodes(&at);
        work->orders.change(work->glue.raft, wanted);
    } else if (strncmp(work->line, "transfer ", 9) == 0 &&
               work->orders.transfer != NULL) {
        work->orders.transfer(work->glue.raft,
                              (int)strtol(work->line + 9, NULL, 10));
    }
    free(work->line);
    free(work);
    return NULL;
}

/* Returns a line without its newline, to be freed, or NULL at the end. */
static inline char *raftsim__read_line(FILE *in)
{
    char *line = NULL;
    for (size_t size = 0, room = 512;; room *= 2) {
        char *longer = (char *)realloc(line, room);
        if (longer == NULL ||
            fgets(longer + size, (int)(room - size), in) == NULL) {
            free(longer != NULL ? longer : line);
            return NULL;
        }
        line = longer;
        size += strcspn(line + size, "\n");
        if (line[size] == '\n') {
            line[size] = '\0';
            return line;
        }
    }
}

/* Returns a loopback address. Port 1 is the kit's, and 2 is for clients. */
static inline struct sockaddr_in raftsim__address(uint16_t port)
{
    struct sockaddr_in address;
    memset(&address, 0, sizeof address);
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return address;
}

/* A thread that connects to the kit, and handles the kit's requests. */
static inline void *raftsim__listen(void *argument)
{
    struct raftsim__work *work = (struct raftsim__work *)argument;
    struct sockaddr_in kit = raftsim__address(1);
    int stream = socket(AF_INET, SOCK_STREAM, 0);
    FILE *in = connect(stream, (struct sockaddr *)(void *)&kit, sizeof kit) == 0
                   ? fdopen(stream, "r")
                   : NULL;
    struct raftsim_view view = {in != NULL ? fdopen(dup(stream), "w") : NULL};
    while (view.out != NULL && (work->line = raftsim__read_line(in)) != NULL) {
        if (strncmp(work->line, "state ", 6) == 0) {
            work->glue.show(work->glue.raft, strtoull(work->line + 6, NULL, 10),
                            &view);
            fputs(".\n", view.out);
            fflush(view.out);
            free(work->line);
        } else if (raftsim__start(raftsim__carry_out, work) != 0) {
            free(work->line);
        }
    }
    free(work);
    return NULL;
}

/* Carries out a client's request `line`, and returns the reply's line. */
static inline const char *raftsim__call(const struct raftsim__work *work,
                                        char *line, struct raftsim_reply *reply)
{
    const struct raftsim_service *service = &work->service;
    int outcome = RAFTSIM_UNKNOWN;
    const char *ok = "ok\n";
    char *last = strrchr(line, ' ');
    if (strncmp(line, "write ", 6) == 0 && last > line + 6) {
        *last = '\0';
        outcome = service->write(service->server, line + 6, last + 1);
    } else if (strncmp(line, "append ", 7) == 0 && last > line + 7 &&
               work->changes.append != NULL) {
        *last = '\0';
        outcome = work->changes.append(service->server, line + 7, last + 1);
    } else if (strncmp(line, "delete ", 7) == 0 &&
               work->changes.remove != NULL) {
        outcome = work->changes.remove(service->server, line + 7);
    } else if (strncmp(line, "read ", 5) == 0) {
        outcome = service->read(service->server, line + 5, reply);
        ok = reply->line != NULL ? reply->line : "missing\n";
    }
    if (outcome == RAFTSIM_OK) {
        return ok;
    }
    return outcome == RAFTSIM_REFUSED ? "refused\n" : "unknown\n";
}

/* A thread that answers the one request on a client's socket. */
static inline void *raftsim__answer(void *argument)
{
    struct raftsim__work *work = (struct raftsim__work *)argument;
    struct raftsim_reply reply = {NULL};
    FILE *in = fdopen(work->stream, "r");
    char *line = in != NULL ? raftsim__read_line(in) : NULL;
    if (line != NULL) {
        const char *answer = raftsim__call(work, line, &reply);
        send(work->stream, answer, strlen(answer), MSG_NOSIGNAL);
    }
    if (in != NULL) {
        fclose(in);
    }
    free(reply.line);
    free(line);
    free(work);
    return NULL;
}

/* A thread that accepts clients, and starts raftsim__answer() for each. */
static inline void *raftsim__accept(void *argument)
{
    struct raftsim__work *work = (struct raftsim__work *)argument;
    int listener = work->stream;
    while ((work->stream = accept(listener, NULL, NULL)) >= 0 ||
           errno != EBADF) {
        if (work->stream >= 0 && raftsim__start(raftsim__answer, work) != 0) {
            close(work->stream);
        }
    }
    free(work);
    return NULL;
}

/* Under raftsim, starts a thread that serves the kit for as long as the process
 * lives. Returns 0, or -1 if no thread can be started. */
static inline int raftsim_serve_with(struct raftsim_glue glue,
                                     struct raftsim_orders orders)
{
    struct raftsim__work work;
    memset(&work, 0, sizeof work);
    work.glue = glue;
    work.orders = orders;
    return getenv("RAFTSIM_NODE") != NULL
               ? raftsim__start(raftsim__listen, &work)
               : 0;
}

/* Calls raftsim_serve_with() without membership changes and transfers. */
static inline int raftsim_serve(struct raftsim_glue glue)
{
    struct raftsim_orders none = {NULL, NULL};
    return raftsim_serve_with(glue, none);
}

/* Under raftsim, starts a thread that serves simulated clients. Call it when
 * the server is ready for them. Returns 0, or -1 if it cannot listen. */
static inline int raftsim_serve_clients_with(struct raftsim_service service,
                                             struct raftsim_changes changes)
{
    struct raftsim__work work;
    struct sockaddr_in own = raftsim__address(2);
    memset(&work, 0, sizeof work);
    work.service = service;
    work.changes = changes;
    if (getenv("RAFTSIM_NODE") == NULL) {
        return 0;
    }
    work.stream = socket(AF_INET, SOCK_STREAM, 0);
    if (bind(work.stream, (struct sockaddr *)(void *)&own, sizeof own) != 0 ||
        listen(work.stream, SOMAXCONN) != 0) {
        return -1;
    }
    return raftsim__start(raftsim__accept, &work);
}

/* Calls raftsim_serve_clients_with() without `append` and `remove`. */
static inline int raftsim_serve_clients(struct raftsim_service service)
{
    struct raftsim_changes none = {NULL, NULL};
    return raftsim_serve_clients_with(service, none);
}

#endif
