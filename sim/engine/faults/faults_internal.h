/* The state of the fault scheduler (faults.h), and the calls between its files.
 * The script is the scenario's list of steps, each of which applies one action.
 * The operator (operator.h) carries out the actions that request other members
 * or another leader. */
#ifndef SIM_FAULTS_INTERNAL_H
#define SIM_FAULTS_INTERNAL_H

#include "sim/engine/faults/faults.h"
#include "sim/engine/faults/trigger.h"

enum faults_step_state {
    STEP_ABOVE,        /* waits for earlier steps of the script */
    STEP_AWAITS_EVENT, /* waits for the event in its "when" */
    STEP_TIMED,        /* waits for its time to come */
    STEP_DUE,          /* its time has come; waits for a node to match */
    STEP_REQUESTED,    /* the operator works on its request */
    STEP_REFUSED,      /* the operator has given it up */
    STEP_HAPPENED      /* its action is carried out */
};

struct faults_step {
    enum faults_step_state state;
    struct sim_prng prng;  /* makes its random choices */
    uint64_t request;      /* STEP_REQUESTED: the request's number */
    uint32_t trigger_node; /* the node that its event happened to */
    uint64_t since_us;     /* STEP_AWAITS_EVENT: when that began */
    uint64_t missed_us;    /* when its event last came too early, or NEVER */
    uint32_t past;         /* the index of its event in sim_faults.past */
    const char *idle;      /* STEP_HAPPENED: why it changed nothing, or NULL */
    uint64_t n_steps;      /* for sim_trigger_fires() */
};

struct faults_nemesis {
    uint64_t n_steps; /* for sim_trigger_fires() */
    struct sim_prng prng;
    uint64_t acted_us; /* when it last acted on an event, or NEVER */
    bool met;          /* its "when" event happened while it was active */
    bool struck;       /* one of its actions changed something */
    const char *idle;  /* why its last action changed nothing, or NULL */
};

/* A list of numbers of steps, ascending. */
struct faults_steps {
    uint32_t *steps;
    uint32_t count;
    size_t capacity;
};

/* One occurrence of an event. It is kept until a later one has as high a
 * `reach`, which is the log index or term that the event reached, or 0. */
struct faults_occurrence {
    uint64_t reach, at_us; /* `at_us`: when it happened */
};

/* The history of one event, to report that it came too early for a step. */
struct faults_past {
    struct sim_trigger trigger;            /* the event */
    struct faults_occurrence *occurrences; /* oldest first; `reach` falls */
    size_t count, capacity;
};

#define NEVER UINT64_MAX

#define FAULTS_EVENT_KINDS (SIM_EVENT_STEPPED + 1u)

/* Room for why a step did not happen: an event, two times, and some words. */
#define REASON_SIZE (SIM_TRIGGER_TEXT_SIZE + 240u)

struct sim_faults {
    struct sim_cluster *cluster;
    struct sim_injector *injector;
    struct sim_operator *op;
    struct sim_fault_context *context; /* has the events that have happened */
    struct sim_reach reach;         /* the targets of the request being made */
    struct faults_step *steps;      /* by index in the script */
    struct faults_nemesis *nemeses; /* by index in the scenario */
    uint32_t *listeners; /* the nemeses that are enabled and wait for events */
    uint32_t n_listeners;
    uint32_t first_open;           /* the first step that has not happened */
    struct faults_steps due;       /* steps that wait for their targets */
    struct faults_steps requested; /* steps that the operator works on */
    uint32_t awaited[FAULTS_EVENT_KINDS]; /* steps awaiting each event kind */
    struct faults_past *past; /* the history of each event that steps await */
    uint32_t n_past;
    size_t past_capacity;
    uint32_t nemeses_to_come; /* how many nemeses may still act */
    bool awaits_progress;     /* A nemesis waits for the event "progress". */
    bool nemeses_ended;       /* "heal": "all" has ended them */
    bool over;                /* the scenario's duration is over */
    uint64_t n_effective; /* actions that changed something, except clients' */
    uint64_t n_disruptions; /* how many actions did harm, such as a crash */
    const char *idle;       /* why the latest action changed nothing, or NULL */
    char reason[REASON_SIZE]; /* the text of sim_faults_reason() */
};

static inline const struct sim_fault *
faults__step(const struct sim_faults *faults, uint32_t i)
{
    return &faults->cluster->scenario->faults[i];
}

/* Passes a request to the operator, which never stops retrying it if it is
 * `persistent`. Returns its number, or 0 without a target. The target "it"
 * means `trigger_node`, here and in faults__act(). */
uint64_t faults__request(struct sim_faults *faults,
                         const struct sim_action *action, struct sim_prng *prng,
                         uint32_t trigger_node, bool persistent);

/* Applies the action for `*duration_us` (NULL: until healed). Returns whether
 * its targets existed; if so, it sets `faults->idle`. */
bool faults__act(struct sim_faults *faults, const struct sim_action *action,
                 struct sim_prng *prng, uint32_t trigger_node,
                 const uint64_t *duration_us);

/* Finds the nemeses that wait for events. Call it before any event is noted. */
void faults__find_listeners(struct sim_faults *faults);

/* Queues the first action of each nemesis. */
void faults__begin_nemeses(struct sim_faults *faults, uint64_t seed);
void faults__end_nemeses(struct sim_faults *faults); /* None acts again. */

/* Returns the kinds of events that nemeses wait for, each as 1 << kind. */
uint32_t faults__awaited_by_nemeses(const struct sim_faults *faults);

/* Triggers the nemeses that await one of the first `count` context->events. */
void faults__nemeses_look(struct sim_faults *faults, size_t count);

/* Returns whether the step waits for an event, or will when those above it have
 * happened. */
bool faults__awaits_event(const struct sim_faults *faults, uint32_t i);

/* --- missed.c ------------------------------------------------------------- */

/* Creates `faults->past`. Call it before any step leaves STEP_ABOVE. */
void faults__begin_past(struct sim_faults *faults);
/* Records in `faults->past` that the event has happened now. */
void faults__note_past(struct sim_faults *faults,
                       const struct sim_trigger_event *event);
void faults__end_past(struct sim_faults *faults); /* Frees `past`. */

/* Returns when the step's event last came while steps above it had not
 * happened, or NEVER. */
uint64_t faults__missed_us(const struct sim_faults *faults, uint32_t i);

/* --- reason.c ------------------------------------------------------------- */

/* Returns in words what the action needs and the nodes lack, or NULL. */
const char *faults__inability(const struct sim_faults *faults,
                              const struct sim_action *action);

#endif
