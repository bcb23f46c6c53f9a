/* The state of the tracker that checks a scenario's expectations (expect.h).
 * Each is a JSON key of a time window, and a miss is one that was not met. A
 * sample holds the run's counts, leader and logs at one instant. expect.c opens
 * and closes the windows, and the other files have a section below. */
#ifndef SIM_EXPECT_INTERNAL_H
#define SIM_EXPECT_INTERNAL_H

#include "sim/base/timetable.h"
#include "sim/checks/expect/expect.h"

/* What would make a miss come true late. The tracker watches for it until then
 * or until the run is over, so only runs with a miss pay for it. */
enum late_kind {
    LATE_NOT,        /* It is not watched any further. */
    LATE_COUNT,      /* A count, such as of commits, is reached. */
    LATE_LEADER,     /* `node` leads, or with SIM_NONE no node does. */
    LATE_ANY_LEADER, /* Some node leads. */
    LATE_VOTERS,     /* The voters are those of the window. */
    LATE_LOG,        /* A node gets the expected log `window->logs[log]`. */
};

struct late {
    enum late_kind kind;
    const struct sim_expect_window *window; /* The one that was missed. */
    const char *count_name; /* LATE_COUNT: such as "write_error". */
    size_t count_offset;    /* The count's offset in a sample. */
    uint64_t target;        /* The count at the window's start + `min_rise`. */
    uint64_t min_rise;      /* The expected rise of the count in the window. */
    uint32_t node, log;    /* For LATE_LEADER and for LATE_LOG, respectively. */
    uint64_t led_until_us; /* End of the leadership of `node`, or 0. */
    uint64_t due_us;       /* When it had to be true. */
    bool came;             /* It came true later, at `came_us`. */
    uint64_t came_us;
    uint32_t leader; /* The leader at `came_us`, or SIM_NONE. */
    bool healed;     /* It came after all faults had ended. */
    bool after_end;  /* It came after the scenario's duration. */
};

/* Whether a window has not begun, has begun, or is over. */
enum phase { AHEAD, OPEN, CLOSED };

struct window_state {
    const struct sim_expect_window *window;
    /* The limits on clients' waits in this window, or NULL. */
    const struct sim_expect_answers *answers;
    char pointer[32]; /* Its JSON Pointer, such as "/expect/during/1". */
    enum phase phase;
    struct sim_expect_sample start; /* The counts at its start. */
    bool had_leader;           /* There has been a leader since it began. */
    uint64_t leader_after_us;  /* From its start until `first_leader` led. */
    uint32_t first_leader;     /* The first leader, if it began without one. */
    bool awaits_election;      /* "new_leader_within" awaits an election. */
    uint64_t elected_after_us; /* From its start until `elected` won. */
    uint32_t elected;          /* The first leader elected within it. */
    uint64_t led_until_us;     /* When the expected leader last led, or 0. */
    uint32_t wait_window;      /* Its id in `clients`, for waits; or 0. */

    /* The rest is set when it closes. `end` keeps only its counts. */
    struct sim_expect_sample end;
    struct sim_set
        end_voters; /* Those of `end.members`, unless that is NULL. */
    bool ends_joint;
    uint64_t end_us;
    uint64_t n_waits, longest_wait_us; /* Only with `wait_window`. */
    bool cuts_wait;  /* A client may have waited longer than that. */
    bool is_checked; /* Its time had come, and its misses count. */
};

/* A miss, and what is needed to complete its text. */
struct missed {
    struct sim_expect_miss miss;
    struct late late;     /* How it may still come true. */
    uint32_t wait_window; /* Its window's id in `clients`, for waits; or 0. */
};

struct sim_expect_tracker {
    const struct sim_expect *expect;
    const struct sim_log_tree *tree; /* All log entries of the run. */
    struct sim_clients *clients;
    struct window_state *windows;  /* The whole run precedes /expect/during. */
    uint32_t count;                /* The number of `windows`. */
    struct sim_timetable by_start; /* The windows, by their start times. */
    struct sim_timetable_cursor cursor; /* The open windows. */
    uint64_t opens_us;                  /* When the next window begins. */
    uint64_t next_us;                   /* When a window next begins or ends. */
    /* The number of first leaders and elections that open windows await. */
    uint32_t n_awaiting;
    struct missed missed[SIM_EXPECT_MAX_MISSES];
    uint32_t n_missed;
    /* The number of misses that may still come true; at most `n_missed`. */
    uint32_t n_watched;
    uint64_t seen_us;         /* The time of the last sample. */
    uint32_t leader;          /* The leader in that sample. */
    bool hides_state;         /* Nodes hide leaders, terms, logs and members. */
    bool ended;               /* The scenario's duration is over. */
    uint64_t ended_us;        /* When it was over. */
    uint32_t n_missed_by_end; /* Misses noted before `ended_us`. */
    bool healed;              /* All faults were ended at `ended_us`. */
    uint64_t followed_us;     /* The clients were active until then. */
    bool is_cut_short;        /* An expected violation ended the run early. */
};

/* --- checks.c: the check of each key -------------------------------------- */

/* Notes a miss of `key`, such as "/leader_within", with a printf-style text.
 * `symptom` says what to explain; it gets the window's start, and also its end
 * if `time.until_us` is 0. `late` is NULL unless it may come true later. */
void expect__note(struct sim_expect_tracker *tracker,
                  const struct window_state *state, const char *key,
                  struct sim_symptom symptom, const struct late *late,
                  const char *format, ...)
    __attribute__((format(printf, 6, 7)));

/* Inclusive bounds on how much one counter of the sample grows in a window. */
struct count {
    const char *what; /* its name in keys: "write_error" */
    uint64_t at_least, at_most;
    size_t field; /* its offset in struct sim_expect_sample */
    enum sim_symptom_kind too_few, too_many; /* what a miss is reported as */
};

#define EXPECT_COUNTS 9u

/* So many of the first counts need the nodes' inner state. */
#define EXPECT_COUNTS_OF_STATE 4u

struct counts {
    struct count items[EXPECT_COUNTS];
};

struct counts expect__counts_of(const struct window_state *state);

/* Checks a window against the state at its end, `end_us`. */
void expect__check(struct sim_expect_tracker *tracker,
                   struct window_state *state, uint64_t end_us,
                   const struct sim_expect_sample *sample);

/* Returns a count's name as text: "write error" for "write_error". */
struct sim_phrase expect__key_text(const char *name);

/* --- responses.c: the keys about clients' responses ----------------------- */

/* Returns whether the window limits waits and has no end of its own. It then
 * follows each wait to its answer, and is checked when the run is over. */
static inline bool expect__follows_waits(const struct window_state *state)
{
    return state->wait_window != 0 && state->window->until_us == SIM_UNLIMITED;
}

/* Checks those windows, and sets `cuts_wait` in all. */
void expect__finish_waits(struct sim_expect_tracker *tracker);

/* Checks "answered_within", and notes a miss if a client waited too long. */
void expect__check_answered_within(struct sim_expect_tracker *tracker,
                                   struct window_state *state, uint64_t end_us);

/* Appends the description of the wait to the text of such a miss. */
void expect__add_wait(struct missed *missed);

/* --- late.c: misses that come true later ---------------------------------- */

/* Returns the count at the byte offset `field` of the sample. */
uint64_t expect__count(const struct sim_expect_sample *sample, size_t field);

/* Returns whether the voters by the leader's log are those of the window. */
bool expect__voters_fit(const struct sim_expect_window *window,
                        const struct sim_expect_sample *sample);

/* Returns whether the miss has come true in this state. */
bool expect__is_true(const struct late *late, const struct sim_log_tree *tree,
                     const struct sim_expect_sample *sample);

/* Appends to `text` when the miss came true, if it did: "; node 3 became leader
 * at 2.31 s, 0.31 s too late". */
void expect__add_lateness(const struct late *late, char *text, size_t size);

#endif
