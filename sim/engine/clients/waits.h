/* Measures how long clients wait for an answer.
 *
 * A client of the random workload or of the scenario's script waits from the
 * moment it asks for something until it has an answer, whatever it takes to get
 * one: pauses, other servers, retries. An operation that it gives up has no
 * answer; if it asks for the next one at once, it has gone on waiting.
 * A window is a time span in which waits are measured. `watched` is a window's
 * number from sim_clients_watch(), or 0 for the whole run. */
#ifndef SIM_WAITS_H
#define SIM_WAITS_H

#include "sim/configuration.h"
#include "sim/scenario/parsed.h"

/* The kinds of request: each enum sim_operation, and opening a session. */
#define SIM_WAITS_FOR_SESSION SIM_OPERATION_COUNT
#define SIM_WAITS_FOR_COUNT (SIM_OPERATION_COUNT + 1)

/* How long answers took. All fields are 0 if there were no answers. */
struct sim_latency {
    uint64_t count;             /* the number of answers */
    uint64_t median_us, p99_us; /* less than 1/128 too high */
    uint64_t longest_us;        /* exact */
};

/* Why a client waited, as far as the simulator can tell: the condition that
 * held for most of its wait. */
enum sim_wait_reason {
    SIM_WAIT_NO_ANSWER,      /* a healthy server did not answer */
    SIM_WAIT_NO_LEADER,      /* there was no leader */
    SIM_WAIT_DOWN,           /* the server was down */
    SIM_WAIT_PAUSED,         /* it was paused */
    SIM_WAIT_CLIENTS_CUT,    /* it was cut off from clients */
    SIM_WAIT_LEADER_CUT_OFF, /* the server led, cut off from a majority */
    SIM_WAIT_CUT_OFF,        /* a follower, cut off from the leader */
    SIM_WAIT_DISK,           /* disks that it needed were slow, or failed */
    SIM_WAIT_LINKS,          /* links that it needed were slow, or lossy */
    SIM_WAIT_BACKLOG,        /* others' commands were before it */
    SIM_WAIT_NOT_MEMBER,     /* the server was not a member of the cluster */
    SIM_WAIT_NO_MAJORITY,    /* no majority of the voters worked and was
                                connected */
    /* a majority worked, but clients could not reach it */
    SIM_WAIT_OUT_OF_REACH,
    SIM_WAIT_SESSION_CLOSED, /* the cluster had closed the client's session */
    SIM_WAIT_REASON_COUNT
};

enum sim_wait_end {
    SIM_WAIT_GOES_ON,   /* the client still waits */
    SIM_WAIT_ANSWERED,  /* it got its answer */
    SIM_WAIT_GIVEN_UP,  /* it abandoned the operation */
    SIM_WAIT_FORGOTTEN, /* its session was closed: the outcome is unknown */
};

/* Returns a static name such as "no_leader". */
const char *sim_wait_reason_name(enum sim_wait_reason reason);

#define SIM_WAIT_KEY_SIZE 24u /* the size of `sim_wait.key`, with its NUL */

/* The highest limit on a server's pending reads that a report mentions. */
#define SIM_FEW_READS 64u

/* One client's wait. */
struct sim_wait {
    uint64_t waited_us;         /* the part within the window; 0: no wait */
    uint64_t from_us, until_us; /* when the wait began and ended */
    uint32_t client;
    enum sim_wait_end end;
    uint32_t given_up;           /* operations abandoned during the wait */
    uint32_t asks_for;           /* the kind of its last request */
    char key[SIM_WAIT_KEY_SIZE]; /* its key, cut if it is long; "": none */

    /* The server of its longest attempt, and that attempt's start and end. */
    uint32_t node;
    uint64_t asked_us, left_us;

    /* A sim_wait_judge sets the rest. "DISK:" marks a field that applies only
     * if `reason` is SIM_WAIT_DISK, and so on. */
    enum sim_wait_reason reason;
    uint64_t leaderless_us; /* the time without a leader */
    /* LEADER_CUT_OFF: when that leadership or the wait ended */
    uint64_t led_until_us;
    uint64_t entries_before; /* BACKLOG: entries uncommitted at its end */
    /* The nodes to blame. DISK: those with bad disks; LINKS: the ends of the
     * bad links (empty: clients' links); NO_MAJORITY: the voters that did not
     * work. */
    struct sim_set nodes;
    bool split; /* NO_MAJORITY: enough voters worked, but were partitioned */
    bool down, paused, hung; /* NO_MAJORITY: one of `nodes` was down, was
                                paused, or had a hung disk */
    uint32_t max_sessions;   /* SESSION_CLOSED: the cluster's limit */
    /* the clients' timeout, if the longest attempt lasted so long; else 0 */
    uint64_t timeout_us;
    /* NO_ANSWER, to a read: a server's limit on pending reads if low; else 0 */
    uint32_t max_reads;
    /* DISK, LINKS: the longest time that the scenario's settings give a disk
     * write or a message; 0 if an injected fault was the reason */
    uint64_t takes_us;
    uint64_t bandwidth; /* NO_ANSWER, BACKLOG: bytes a second that links carry
                           by the scenario's settings; 0: unlimited */
    bool lossy; /* NO_ANSWER, BACKLOG: the scenario's network loses messages */
};

/* Returns a static name such as "set" or "session". */
const char *sim_waits_for_name(uint32_t asks_for);

/* The size of the buffer for a description of waits. */
#define SIM_WAIT_TEXT_SIZE 400u

/* Writes "client 2 waited 0.500000 s to set k3, from 2.000000 s to 2.500000 s:
 * node 1 was down", without a full stop. Returns `text`. */
const char *sim_wait_describe(const struct sim_wait *wait,
                              char text[SIM_WAIT_TEXT_SIZE]);

/* A callback that sets `reason` and the later fields of a wait. */
struct sim_wait_judge {
    void (*judge)(struct sim_wait_judge *self, struct sim_wait *wait);
};

struct sim_clients;

/* Makes the clients ask `judge` about each wait that is the longest so far. It
 * outlives them. */
void sim_clients_judge_waits(struct sim_clients *clients,
                             struct sim_wait_judge *judge);

/* The end of a request of a client of the workload or of the script. */
struct sim_request_end {
    uint64_t since_us; /* the time of its first attempt */
    uint64_t asked_us; /* the earliest time of the answered attempt */
    bool is_session;   /* it asked to open a session */
    bool is_answered;
};

/* A callback for each such end. Embed it in a struct to add context. */
struct sim_request_watcher {
    void (*note)(struct sim_request_watcher *self,
                 const struct sim_request_end *end);
};

void sim_clients_watch_requests(struct sim_clients *clients,
                                struct sim_request_watcher *watcher);

/* Reports the open requests to the watcher as unanswered, and then no more. */
void sim_clients_unwatch_requests(struct sim_clients *clients);

/* Stops measuring waits and returns true, unless a window has been added. */
bool sim_clients_ignore_waits(struct sim_clients *clients);

/* Adds the window from `from_us` until `until_us`, and returns its number. A
 * wait is late if more than `limit_us` of it lies in the window. Call it before
 * the clients do anything. */
uint32_t sim_clients_watch(struct sim_clients *clients, uint64_t from_us,
                           uint64_t until_us, uint64_t limit_us);

/* Counts of the operations that clients waited for in a time window. */
struct sim_wait_counts {
    uint64_t all;
    uint64_t late; /* those that exceeded the limit or got no answer */
    /* the late ones by reason; all 0 without a judge */
    uint64_t late_by[SIM_WAIT_REASON_COUNT];
};

/* Returns the counts of the window `watched`, with waits open at `now_us`. */
struct sim_wait_counts
sim_clients_count_waits(const struct sim_clients *clients, uint32_t watched,
                        uint64_t now_us);

/* Returns the longest wait in a window so far, even if its client still waits
 * at `now_us`. The clients own it. */
const struct sim_wait *sim_clients_longest_wait(struct sim_clients *clients,
                                                uint32_t watched,
                                                uint64_t now_us);

/* Returns the longest wait in the window `watched` that got no answer. */
const struct sim_wait *
sim_clients_longest_given_up(const struct sim_clients *clients,
                             uint32_t watched);

/* Returns how long answers took, from a request's first attempt on. `kind` is
 * an enum sim_operation or SIM_WAITS_FOR_SESSION. */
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

#endif
