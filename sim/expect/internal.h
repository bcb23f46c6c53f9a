/* The tracker's state, shared by its files:
 *
 *   expect.c   when windows begin and end
 *   checks.c   the check of each key
 *   answers.c  the keys about clients' answers
 *   late.c     misses that came true later
 */
#ifndef SIM_EXPECT_INTERNAL_H
#define SIM_EXPECT_INTERNAL_H

#include "sim/base/text.h"
#include "sim/base/timetable.h"
#include "sim/expect/expect.h"

/* How a miss may still come true. It is compared with the run until it does or
 * the run is over, so only runs with a miss pay for it. */
enum late_kind {
    LATE_NOT,    /* it cannot come later, or a later time says nothing */
    LATE_COUNT,  /* a number of commits, elections, ... */
    LATE_LEADER, /* `node` leads; SIM_NONE: no node does */
    LATE_ANY_LEADER,
    LATE_VOTERS, /* the voters are those of the window */
    LATE_LOG,    /* number `log` of the window */
};

struct late {
    enum late_kind kind;
    const struct sim_expect_window *window;
    const char *what; /* COUNT: its name in keys: "write_error" */
    size_t field;     /* its offset in struct sim_expect_sample */
    uint64_t needs;   /* the value that it has to reach */
    uint64_t number;  /* the increase within the window */
    uint32_t node, log;
    uint64_t led_until_us; /* LEADER: when it last led; 0: never */
    uint64_t due_us;       /* when it was expected */
    bool came;
    uint64_t came_us;
    uint32_t leader; /* the leader then, or SIM_NONE */
    bool healed;     /* it came after all faults had ended */
    bool after_end;  /* it came after the scenario's duration */
};

enum phase { AHEAD, OPEN, CLOSED };

/* What was seen of one time window. */
struct window_state {
    const struct sim_expect_window *window;
    const struct sim_expect_answers *answers; /* NULL: it expects none */
    char pointer[32]; /* "/expect" or "/expect/during/1" */
    enum phase phase;
    struct sim_expect_sample start; /* only its numbers stay valid */
    bool had_leader;
    uint64_t leader_after_us; /* from its start to the first leader */
    uint32_t first_leader;
    bool awaits_election;      /* "new_leader_within" is still open */
    uint64_t elected_after_us; /* from its start to that election */
    uint32_t elected;          /* the winner */
    uint64_t led_until_us; /* when the expected leader last lost that role; 0:
                              never */
    uint32_t watched;      /* its number for sim_clients_longest_wait(); 0: it
                              expects nothing of waits */
};

/* A miss, with what is needed to complete its text. */
struct missed {
    struct sim_expect_miss miss;
    struct late late;
    uint32_t watched; /* as in its window */
};

struct sim_expect_tracker {
    const struct sim_expect *expect;
    const struct sim_log_tree *tree;
    struct sim_clients *clients;
    struct window_state *windows; /* the whole run, then /expect/during */
    uint32_t count;
    struct sim_timetable by_start;
    struct sim_timetable_cursor cursor; /* lists those that are open */
    uint64_t opens_us;                  /* when the next one opens */
    uint64_t next_us;
    /* Open windows wait for so many first leaders and elections together. */
    uint32_t n_awaiting;
    struct missed missed[SIM_EXPECT_MAX_MISSES];
    uint32_t n_missed;
    uint32_t n_awaited; /* the misses that may still come true */
    uint64_t seen_us;   /* the time of the last call */
    uint32_t leader;    /* the leader then */
    bool hides_state;   /* see sim_expect_hide_state() */
    bool ended;         /* the scenario's duration is over */
    uint64_t ended_us;
    uint32_t n_before; /* the misses before that */
    bool healed;       /* faults were ended then */
};

/* --- checks.c ------------------------------------------------------------- */

/* Notes a miss of the window; `key` is appended to its pointer. The question is
 * about the whole window, unless it has an end. `late` says how the miss may
 * still come true, and is NULL if it cannot. */
void expect__note(struct sim_expect_tracker *tracker,
                  const struct window_state *state, const char *key,
                  struct sim_question question, const struct late *late,
                  const char *format, ...)
    __attribute__((format(printf, 6, 7)));

/* Checks a window against the state at its end, `end_us`. */
void expect__check(struct sim_expect_tracker *tracker,
                   const struct window_state *state, uint64_t end_us,
                   const struct sim_expect_sample *sample);

/* Returns a key's name as words: "write error". */
struct sim_words expect__in_words(const char *name);

/* --- answers.c ----------------------------------------------------- */

/* Notes the longest wait if it was too long. */
void expect__check_answered_within(struct sim_expect_tracker *tracker,
                                   const struct window_state *state,
                                   uint64_t end_us);

/* Completes the text of such a note, once the wait is over or the run is. */
void expect__add_wait(struct missed *missed);

/* --- late.c -------------------------------------------------------- */

/* Returns the count at this offset of the sample. */
uint64_t expect__count(const struct sim_expect_sample *sample, size_t field);

/* Returns whether the voters by the leader's log are those of the window. */
bool expect__voters_fit(const struct sim_expect_window *window,
                        const struct sim_expect_sample *sample);

/* Returns whether the miss has come true in this state. */
bool expect__is_true(const struct late *late, const struct sim_log_tree *tree,
                     const struct sim_expect_sample *sample);

/* Returns the time without trailing zeros: "2.31 s". */
struct sim_words expect__seconds(uint64_t time_us);

/* Appends to `text` when the miss came true, if it did: "; node 3 became leader
 * at 2.31 s, 0.31 s too late". */
void expect__add_lateness(const struct late *late, char *text, size_t size);

#endif
