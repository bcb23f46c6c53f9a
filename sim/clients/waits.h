/* Measures how long clients wait for an answer.
 *
 * A client of the workload or of the script waits from the moment it asks for
 * something until it has an answer, whatever it takes to get one: pauses, other
 * servers, retries. An operation that it gives up has no answer; if it asks for
 * the next one at once, it has gone on waiting.
 */
#ifndef SIM_WAITS_H
#define SIM_WAITS_H

#include "sim/configuration.h"
#include "sim/scenario/scenario.h"

#ifdef __cplusplus
extern "C" {
#endif

/* What a client waits for: an enum sim_operation, or a session. */
#define SIM_WAITS_FOR_SESSION SIM_OPERATION_COUNT
#define SIM_WAITS_FOR_COUNT (SIM_OPERATION_COUNT + 1)

/* How long answers took. All is 0 where there was none. */
struct sim_latency {
    uint64_t count;
    uint64_t median_us, p99_us; /* or less than 1/128 more than that */
    uint64_t longest_us;        /* exact */
};

/* Why a client waited, as far as the simulator can tell: the condition that
 * held for most of its wait. */
enum sim_wait_reason {
    SIM_WAIT_NO_ANSWER,   /* the server did not answer; nothing was done to it
                           */
    SIM_WAIT_NO_LEADER,   /* there was none */
    SIM_WAIT_DOWN,        /* the server was down */
    SIM_WAIT_PAUSED,      /* it was paused */
    SIM_WAIT_CLIENTS_CUT, /* it was cut off from clients */
    SIM_WAIT_LEADER_CUT_OFF, /* the server led, but was cut off from a majority
                              */
    SIM_WAIT_CUT_OFF,        /* it did not lead, and was cut off from the leader
                              */
    SIM_WAIT_DISK,           /* disks that it needed were slow, or failed */
    SIM_WAIT_LINKS,          /* links that it needed were slow, or lossy */
    SIM_WAIT_BACKLOG,        /* others' commands were before it */
    SIM_WAIT_NOT_MEMBER,     /* the server was not a member of the cluster */
    SIM_WAIT_NO_MAJORITY,    /* no majority of the voters worked and was
                                connected */
    SIM_WAIT_OUT_OF_REACH,   /* one did, but clients reached none of its nodes
                              */
    SIM_WAIT_SESSION_CLOSED, /* the cluster had closed the client's session */
    SIM_WAIT_REASON_COUNT
};

enum sim_wait_end {
    SIM_WAIT_GOES_ON,
    SIM_WAIT_ANSWERED,
    SIM_WAIT_GIVEN_UP,
    SIM_WAIT_FORGOTTEN, /* the server answered that what became of it will never
                           be known */
};

/* Returns a static name such as "no_leader". */
const char *sim_wait_reason_name(enum sim_wait_reason reason);

#define SIM_WAIT_KEY_SIZE 24u

/* A server that keeps more reads waiting than this seldom refuses one. */
#define SIM_FEW_READS 64u

/* One client's wait. */
struct sim_wait {
    uint64_t waited_us; /* within the time that was looked at; 0: no wait */
    uint64_t from_us, until_us;
    uint32_t client;
    enum sim_wait_end end;
    uint32_t given_up;           /* operations, in that time */
    uint32_t asks_for;           /* the last one: SIM_WAITS_FOR_... */
    char key[SIM_WAIT_KEY_SIZE]; /* its key, cut if it is long; "": none */

    /* The server that it waited for longest, in one go. */
    uint32_t node;
    uint64_t asked_us, left_us;

    /* The verdict of sim_wait_judge. */
    enum sim_wait_reason reason;
    uint64_t leaderless_us;  /* without a leader */
    uint64_t led_until_us;   /* LEADER_CUT_OFF: then it stepped down, or the
                                wait ended */
    uint64_t entries_before; /* BACKLOG: not committed when it ended */
    struct sim_set
        nodes;  /* DISK: their nodes; LINKS: their ends, or empty for those of
                   clients; NO_MAJORITY: the voters that did not work */
    bool split; /* NO_MAJORITY: the others would have been one */
    bool down, paused, hung; /* NO_MAJORITY: what was wrong with any of `nodes`;
                                `hung` is about its disk */
    uint32_t max_sessions;   /* SESSION_CLOSED: that the cluster keeps */
    uint64_t timeout_us; /* it turned away from that server only after so long,
                            as the scenario's clients do; 0: sooner */
    uint32_t max_reads;  /* NO_ANSWER, to a read: that a server keeps waiting,
                            if they are few; else 0 */
    uint64_t takes_us;   /* DISK, LINKS: one write, or message, at most, by the
                            scenario's settings; 0: a fault was the reason */
    uint64_t bandwidth;  /* NO_ANSWER, BACKLOG: bytes a second that links carry
                            by the scenario's settings; 0: unlimited */
    bool lossy;          /* the same: its network loses messages */
};

/* Returns a static name such as "set" or "session". */
const char *sim_waits_for_name(uint32_t asks_for);

/* Long enough for a wait in words. */
#define SIM_WAIT_TEXT_SIZE 400u

/* Writes "client 2 waited 0.500000 s to set k3, from 2.000000 s to 2.500000 s:
 * node 1 was down", without a full stop. Returns `text`. */
const char *sim_wait_describe(const struct sim_wait *wait,
                              char text[SIM_WAIT_TEXT_SIZE]);

/* Finds the reason of a wait that has just ended, or still goes on: fills in
 * the last fields. */
struct sim_wait_judge {
    void (*judge)(struct sim_wait_judge *self, struct sim_wait *wait);
};

struct sim_clients;

/* Makes the clients ask `judge` about each wait that is the longest so far. It
 * outlives them. */
void sim_clients_judge_waits(struct sim_clients *clients,
                             struct sim_wait_judge *judge);

/* A client other than the probe has stopped waiting for something. */
struct sim_request_end {
    uint64_t since_us; /* its first attempt */
    uint64_t asked_us; /* the attempt that was answered is no older */
    bool is_session;   /* it is not an operation */
    bool is_answered;
};

/* Is told of each end, even where waits are ignored. Embed it to add
 * context. */
struct sim_request_watcher {
    void (*note)(struct sim_request_watcher *self,
                 const struct sim_request_end *end);
};

void sim_clients_watch_requests(struct sim_clients *clients,
                                struct sim_request_watcher *watcher);

/* Reports the open requests to the watcher as unanswered, and then no more. */
void sim_clients_unwatch_requests(struct sim_clients *clients);

/* Stops noting waits, unless a window is watched. Returns whether it
 * stopped. */
bool sim_clients_ignore_waits(struct sim_clients *clients);

/* Also measures waits from `from_us` until `until_us`, and compares them with
 * `limit_us`. Call it before the clients do anything. Time outside the window
 * is not part of a wait. Returns the number of the window; 0 is the whole
 * run. */
uint32_t sim_clients_watch(struct sim_clients *clients, uint64_t from_us,
                           uint64_t until_us, uint64_t limit_us);

/* Operations that clients waited for in this time. */
struct sim_wait_counts {
    uint64_t all;
    uint64_t late; /* for longer than the limit, or never answered */
    uint64_t late_by[SIM_WAIT_REASON_COUNT]; /* those, by the judge's reason;
                                                all 0 without a judge */
};

/* Writes "12 because there was no leader, 3 because disks were slow or failed",
 * the most frequent reason first. Returns `text`. */
const char *sim_wait_describe_late(const struct sim_wait_counts *counts,
                                   char text[SIM_WAIT_TEXT_SIZE]);

/* Returns the counts of a window, with the clients that still wait at
 * `now_us`. */
struct sim_wait_counts
sim_clients_count_waits(const struct sim_clients *clients, uint32_t watched,
                        uint64_t now_us);

/* Returns the longest wait in a window so far, even if its client still waits
 * at `now_us`. The clients own it. */
const struct sim_wait *sim_clients_longest_wait(struct sim_clients *clients,
                                                uint32_t watched,
                                                uint64_t now_us);

/* Returns the longest wait that ended without an answer. */
const struct sim_wait *
sim_clients_longest_given_up(const struct sim_clients *clients,
                             uint32_t watched);

/* Returns how many commands got no answer because their sessions were
 * closed. */
uint64_t sim_clients_expired(const struct sim_clients *clients);

/* Returns how long answers of this kind (SIM_WAITS_FOR_...) took, from the
 * first request on. */
struct sim_latency sim_clients_latency(const struct sim_clients *clients,
                                       uint32_t kind);

/* Returns the longest time until `now_us` in which clients waited for answers
 * of this kind, and none got one. */
uint64_t sim_clients_longest_without(const struct sim_clients *clients,
                                     uint32_t kind, uint64_t now_us);

/* Returns how long clients waited each time that they asked this node: for its
 * answer or refusal, or until they turned to another node, which `*silent`
 * counts. */
struct sim_latency
sim_clients_latency_of_node(const struct sim_clients *clients, uint32_t node,
                            uint64_t *silent);

#ifdef __cplusplus
}
#endif

#endif
