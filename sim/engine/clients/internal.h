/* The state of the simulated clients (clients.h), and the calls between their
 * files. A client belongs to the random workload or to the scenario's script,
 * or it is the probe. The history records operations for the linearizability
 * check. Each `action` receives what the caller has to do next. An attempt is
 * one sending of a request. Keys and values are given by number. A silence is a
 * time in which the workload asks nothing. A step is one item of the script. A
 * client's number is its index in `sim_clients.items`. */
#ifndef SIM_CLIENTS_INTERNAL_H
#define SIM_CLIENTS_INTERNAL_H

#include <stdint.h>

#include "sim/base/intern.h"
#include "sim/base/text.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/script.h"
#include "sim/engine/clients/waits.h"

/* Stands for the writer of a value that no client wrote. */
#define NO_WRITER SIM_INTERN_NO_NOTE

/* The `name` of the client that reads the keys back after the run. */
#define READER UINT32_MAX

/* The size of a random appended value (a "part" of the key's whole value). */
#define PART_BYTES 8u

enum client_phase {
    CLIENT_RESTING, /* until the next command begins at `wake_at_us` */
    CLIENT_ASKING,  /* it waits for an answer until `wake_at_us` */
    CLIENT_PAUSING, /* it retries the request at `wake_at_us` */
    CLIENT_FINISHED,
};

enum client_kind { CLIENT_OF_WORKLOAD, CLIENT_PROBE, CLIENT_OF_SCRIPT };

/* What a client of the script asks for once it has its session. */
struct client_next {
    bool waits; /* the request below has yet to be sent */
    enum sim_operation operation;
    char *key, *value; /* owned; no value: NULL */
};

/* The request of a script's step; all zero if the step has none. */
struct client_step {
    uint64_t timeout_at_us; /* the end of the client's first timeout */
    uint64_t heard_us;      /* the time of the first answer, or SIM_NEVER */
    struct sim_script_result result;
    uint32_t client;
    /* Once it is sent: that client's numbers for it. A retry at a service is a
     * new command. */
    uint32_t first_attempt, last_attempt;
    uint64_t first_command, last_command;
};

/* An attempt that a service has not answered yet. */
struct client_call {
    uint32_t attempt;   /* its number at the client */
    uint32_t operation; /* SIM_NO_OPERATION if no history is kept */
    uint64_t key;
    uint64_t asked_us;          /* when it was sent */
    bool is_write, writes_once; /* `writes_once`: no other write has its key */
};

/* The callbacks that give the history the bytes of values. */
struct client_contents {
    struct sim_history_contents base;
    const struct sim_intern *values;
};

/* How long a client has had no answer. */
struct client_wait {
    bool waits;        /* it is waiting now */
    uint64_t since_us; /* when the wait began */
    uint32_t given_up; /* operations abandoned since `since_us` */
    uint64_t ended_us; /* when its last operation ended */
    uint64_t asked_us; /* when it last asked a server */
    struct {
        uint32_t node;
        uint64_t from_us, until_us;
    } longest; /* its longest wait for a single server */
};

struct client {
    enum client_kind kind;
    uint32_t name; /* The script's number for it, READER, or 0. */
    uint32_t step; /* The step of the script that it works for. */
    struct client_next next;
    enum client_phase phase;
    uint64_t wake_at_us; /* SIM_NEVER when finished */
    struct sim_prng prng;

    /* The latest command, or the session that is to be opened for the next. */
    enum sim_request_kind request_kind; /* Command, session or read. */
    enum sim_operation op_kind; /* Such as a set; unused for a session. */
    struct sim_history_request recorded; /* In the history's form. */
    uint32_t operation;  /* its id in the history; SIM_NO_OPERATION if it has
                            none, has ended, or is in `calls` */
    uint64_t n_commands; /* the count of its commands so far */
    uint64_t session;    /* 0: none */
    uint64_t sequence;   /* its latest command's number in the session, or 0 */
    uint8_t *data;       /* the encoded command, in `capacity` bytes of room */
    size_t capacity;
    uint32_t size;             /* the bytes in `data` */
    bool has_random_value;     /* the script did not choose what it writes */
    struct client_call *calls; /* by rising attempt */
    size_t n_calls, calls_capacity;
    /* By key, the value last seen or written: a compare-and-set expects it. */
    struct sim_table seen;

    /* A "lasting" write is not hidden by a later set, so its loss shows. It is
     * an append, or a set or delete of a single-use key, such as "c2n7". */
    enum sim_write_way write_way; /* The latest: set, append or delete. */
    bool writes_once; /* The latest command sets a single-use key. */
    /* The service failed the last attempt quickly, so the retry uses the same
     * single-use key. Otherwise each retry gets a new one. */
    bool may_reuse_key;
    uint32_t n_new_keys; /* The single-use keys made so far: the 7 above. */
    uint64_t *own_keys;  /* Those acknowledged, to read and delete later. */
    size_t n_own_keys, own_keys_capacity;
    size_t n_deleted; /* The index in `own_keys` of the next to delete. */
    size_t read_key;  /* The index in `own_keys` of its last read. */

    /* Its pace. */
    uint64_t due_us;        /* when the next command may begin */
    uint64_t give_up_at_us; /* when it abandons the command, or SIM_NEVER */
    uint64_t since_us;      /* when it first asked for the latest command */
    struct client_wait wait;
    uint64_t timeout_us; /* how long it waits for each answer */
    uint64_t pause_us;   /* the length of the next pause */

    /* Its attempts. */
    uint32_t node;          /* the server that it asked last, or will ask */
    uint32_t usual_node;    /* `node` again after a read at a random server */
    uint32_t attempt;       /* the latest attempt, counted over all commands */
    uint32_t first_attempt; /* the latest command's first attempt */
    /* It has followed a leader hint since its last pause. It follows only one,
     * because two servers may name each other. */
    bool hinted;
    bool asks_once;         /* A probe that neither retries nor times out. */
    bool was_refused;       /* That probe's last request was refused. */
    bool is_sent_once;      /* The script's request is not retried. */
    bool key_may_be_absent; /* The key being read back may have no value. */
    bool reads_again;       /* READER got an outdated value, and will retry. */
};

/* The workload's clients come first, then the probe, then the script's. */
struct sim_clients {
    uint64_t seed;                   /* the run's seed */
    struct sim_recording *recording; /* NULL: none */
    struct sim_workload workload;
    struct sim_distribution gap;  /* The time between a client's commands. */
    struct sim_prng silence_prng; /* Draws when silences begin and end. */
    uint64_t busy_until_us;       /* Start of the next silence, or SIM_NEVER. */
    uint64_t silent_until_us; /* End of that silence, or of the one before. */
    uint32_t n_nodes;
    bool have_sessions; /* The workload's clients use sessions. */
    bool have_reads;    /* They can read without a log entry. */
    bool service_writes, service_reads;    /* These go to the service. */
    bool service_appends, service_deletes; /* The service offers these. */
    bool has_lasting; /* Some writes are lasting: see struct client. */
    struct sim_lasting lasting; /* How often each kind of them is drawn. */
    uint64_t max_responses; /* Answers after which the workload stops, or 0. */
    uint64_t n_appends;     /* Appends that the workload has begun. */
    struct client_contents contents; /* Lets `history` read `values`. */
    bool has_stale_reads;            /* The service may return old values. */
    bool has_lost_write;   /* READER gave up on seeing an acknowledged write. */
    uint64_t stale_for_us; /* How long READER retries for a new value. */
    uint64_t total_weight; /* Sum of the weights of the operations. */
    struct client *items;  /* The `count` clients. */
    size_t capacity;
    uint32_t count;
    uint32_t outstanding; /* Clients that wait for a response. */
    struct sim_clients_counters counters;
    /* when each kind of request was last answered, or 0 */
    uint64_t answered_us[SIM_REQUEST_READ_LEASE + 1];

    struct client_waits *waits;          /* Statistics of the waiting times. */
    struct sim_request_watcher *watcher; /* Notified as requests end; or NULL */
    struct sim_outcomes *outcomes;       /* Gets each attempt; or NULL */
    struct client_step *steps;           /* Answer times, by step of script. */
    size_t n_steps, steps_capacity;

    struct sim_history *history; /* NULL: none is kept */
    struct sim_intern *keys;     /* Gives each key a number. */
    struct sim_intern *values;   /* Likewise, with each one's first writer. */
    /* To save memory, a sweep frees the `values` that nothing refers to. It
     * runs only if the history has discarded operations since the last one. */
    size_t values_limit;    /* The least count of `values` for a sweep. */
    uint64_t n_forgettings; /* The history's discards as of the last sweep. */
    bool dropped_values;    /* A sweep has run. */
    uint8_t *value;         /* Buffer for a random value. */
};

/* --- clients.c: from one command to the next ------------------------------ */

/* Initializes the client with this number, which has nothing to do yet. */
void clients__init(const struct sim_clients *clients, uint32_t number,
                   enum client_kind kind);

/* Sets `action` to do nothing for the client with this number. */
void clients__no_action(const struct sim_clients *clients, uint32_t number,
                        struct sim_client_action *action);

/* Ends a client that has nothing more to do. */
void clients__finish(struct sim_clients *clients, struct client *client,
                     struct sim_client_action *action);

/* --- script.c: what the script asks for ----------------------------------- */

/* Handles the completion of a script's request, or of its session's opening. */
void clients__script_done(struct sim_clients *clients, struct client *client,
                          const struct sim_reply *reply, uint64_t now_us,
                          struct sim_client_action *action);

/* Notes the time of the first answer for the client's step of the script. */
void clients__script_heard(struct sim_clients *clients,
                           const struct client *client, uint64_t now_us);

/* Notes for the client's step that it has just sent an attempt. */
void clients__script_asked(struct sim_clients *clients,
                           const struct client *client);

/* Notes an answer that a client of the script gets, however late it is. */
void clients__script_answered(struct sim_clients *clients, uint64_t now_us,
                              const struct sim_reply *reply);

/* --- attempts.c: when a server is asked, and which ------------------------ */

uint32_t clients__number_of(const struct sim_clients *clients,
                            const struct client *client);

/* Whether the client waits for an answer, or will ask again. */
bool clients__is_open(const struct client *client);

/* Puts the client into `phase`, and wakes it at `until_us` at the latest. */
void clients__enter(struct sim_clients *clients, struct client *client,
                    enum client_phase phase, uint64_t until_us,
                    struct sim_client_action *action);

/* Returns the end of the workload's current silence, which is not after
 * `now_us` if there is none. `now_us` must not decrease from call to call. */
uint64_t clients__silent_until(struct sim_clients *clients, uint64_t now_us);

/* Sends the first attempt of a new request to the client's server. */
void clients__ask_first(struct sim_clients *clients, struct client *client,
                        uint64_t now_us, struct sim_client_action *action);

/* Sends another attempt of the current request to the client's server. */
void clients__ask_again(struct sim_clients *clients, struct client *client,
                        uint64_t now_us, struct sim_client_action *action);

/* Pauses the client, with exponential backoff, before it retries at `node`. */
void clients__pause_before(struct sim_clients *clients, struct client *client,
                           uint32_t node, uint64_t now_us,
                           struct sim_client_action *action);

/* Retries after a refusal by a non-leader, which names `leader` or SIM_NONE. */
void clients__refused(struct sim_clients *clients, struct client *client,
                      uint32_t leader, uint64_t now_us,
                      struct sim_client_action *action);

/* Tells the watcher, which must exist, that the client's request, if any, ends.
 * `asked_us` is when the answered attempt began, or SIM_NEVER. */
void clients__report_end(const struct sim_clients *clients,
                         const struct client *client, uint64_t asked_us);

/* Returns the server after `node`, in a circle. */
uint32_t clients__next_node(const struct sim_clients *clients, uint32_t node);

/* --- service.c: the calls of a service ------------------------------------ */

/* Makes a retry at a service a new operation, as each attempt may apply. */
void clients__renew_call(struct sim_clients *clients, struct client *client,
                         uint64_t now_us, struct sim_client_action *action);

/* Adds the attempt just sent to the client's `calls`, if a service gets it. */
void clients__open_call(const struct sim_clients *clients,
                        struct client *client, uint64_t now_us);

/* --- lasting.c: writes that no later write hides -------------------------- */

/* Draws whether the next write (or read, unless `writes`) goes to a key of
 * lasting writes. If so, sets `*key` and `write_way`, and returns true. */
bool clients__draw_lasting(struct sim_clients *clients, struct client *client,
                           bool writes, struct sim_phrase *key);

/* Returns a new single-use key, and sets the client's `writes_once`. */
struct sim_phrase clients__new_key(const struct sim_clients *clients,
                                   struct client *client);

/* Adds a key from clients__new_key() to `own_keys` after a successful write. */
void clients__keep_key(struct client *client, uint64_t key);

/* --- misread.c: appends in the value of a read ---------------------------- */

/* Returns how often the appended value `part` occurs in the value `list`. */
uint32_t clients__count_part(const struct sim_clients *clients, uint64_t list,
                             uint64_t part);

/* --- text.c: keys, values and operations as text -------------------------- */

/* Takes the last set or appended value off the `*size` bytes of a read's value,
 * and reduces `*size`. Returns its number, or 0 if no client wrote it. */
uint64_t clients__pop_last_part(const struct sim_clients *clients,
                                const uint8_t *bytes, uint32_t *size);

/* --- stale.c: reads that may be stale ------------------------------------- */

/* Returns whether the linearizability check skips the read `operation`, which
 * got `value` from a service with stale reads. It does if the key may ever have
 * had that value, unless READER still misses a write after `stale_for_us`. */
bool clients__exempt_read(struct sim_clients *clients, struct client *client,
                          uint32_t operation, uint64_t value);

/* Puts skipped reads back into that check if only the operation `write`, which
 * the service has now refused, could explain their value. */
void clients__revoke_exemptions(struct sim_clients *clients, uint32_t write);

/* --- waits.c: how long clients wait --------------------------------------- */

struct client_waits *clients__waits_new(uint32_t n_nodes);
void clients__waits_free(struct client_waits *waits);

/* Starts to measure the client's wait for a new request. */
void clients__wait_begins(struct sim_clients *clients, struct client *client,
                          uint64_t now_us);

/* Records the client's wait for the server that it asked last. `silent` means
 * that the server did not answer. */
void clients__server_done(struct sim_clients *clients, struct client *client,
                          uint64_t now_us, bool silent);

/* Ends the client's wait for its latest command, if it is waiting. */
void clients__wait_ends(struct sim_clients *clients, struct client *client,
                        uint64_t now_us, enum sim_wait_end end);

/* --- commands.c: commands and their results ------------------------------- */

/* Draws and begins a workload client's next command, and sets its `due_us`. */
void clients__draw(struct sim_clients *clients, uint32_t client,
                   uint64_t now_us);

/* Draws the time until the client's next command, in microseconds. */
uint64_t clients__draw_gap(const struct sim_clients *clients,
                           struct client *client);

/* Encodes a set, append or delete (by `write_way`) in the client's `data`, and
 * adds it to the history unless the client is the probe. Sends nothing. */
void clients__begin_write(struct sim_clients *clients, uint32_t client,
                          uint64_t now_us, const char *key,
                          const uint8_t *value, uint32_t value_size);

/* Does the same for any operation, such as a read or a compare-and-set. `value`
 * is the text to write, or NULL for a random one; reads ignore it. */
void clients__begin(struct sim_clients *clients, uint32_t client,
                    uint64_t now_us, enum sim_operation operation,
                    const char *key, const char *value);

/* Gives up the client's latest command, in the history and for the watcher. */
void clients__abandon(struct sim_clients *clients, struct client *client);

/* Records the reply in the history, `action`, the counters and `seen`. */
void clients__conclude(struct sim_clients *clients, uint32_t client,
                       const struct sim_reply *reply, uint64_t now_us,
                       struct sim_client_action *action);

#endif
