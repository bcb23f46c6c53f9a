/* The inside of what is expected, shared by its files:
 *
 *   expect.c        when stretches begin and end
 *   judge.c  what a stretch did not keep
 *   answers.c  the same of clients' answers
 *   late.c   what was missed, and came true later
 */
#ifndef SIM_EXPECT_INTERNAL_H
#define SIM_EXPECT_INTERNAL_H

#include "sim/base/text.h"
#include "sim/base/timetable.h"
#include "sim/expect/expect.h"

/* How something that was missed may still come true. It is held against the run
 * until it does or the run is over: only runs that missed something pay. */
enum late_kind {
    LATE_NOT,    /* it cannot come later, or a later time says nothing */
    LATE_COUNT,  /* so many commits, elections, ... */
    LATE_LEADER, /* `node` leads; SIM_NONE: nobody does */
    LATE_ANY_LEADER,
    LATE_VOTERS, /* of the window */
    LATE_LOG,    /* number `log` of the window */
};

struct late {
    enum late_kind kind;
    const struct sim_expect_window *window;
    const char *what; /* COUNT: of what, as keys have it: "write_error"; */
    size_t field;     /* its offset in struct sim_expect_sample, */
    uint64_t needs;   /* what it has to reach, */
    uint64_t number;  /* and how many that is within the stretch */
    uint32_t node, log;
    uint64_t led_until_us; /* LEADER: it did, until then; 0: it did not */
    uint64_t due_us;       /* when it was expected */
    bool came;
    uint64_t came_us;
    uint32_t leader; /* then; or SIM_NONE */
    bool healed;     /* when the run was over and all faults had ended */
    bool after_end;  /* the scenario's, without any fault */
};

enum phase { AHEAD, OPEN, CLOSED };

/* A stretch of time and what was seen of it. */
struct stretch {
    const struct sim_expect_window *window;
    const struct sim_expect_answers *answers; /* NULL: it expects none */
    char pointer[32]; /* "/expect" or "/expect/during/1" */
    enum phase phase;
    struct sim_expect_sample start; /* its numbers; the rest may be gone */
    bool had_leader;
    uint64_t leader_after_us; /* its start, the first leader's time since */
    uint32_t first_leader;
    bool awaits_election; /* "new_leader_within", and none was elected yet; */
    uint64_t elected_after_us; /* or the time from its start until one was, */
    uint32_t elected;          /* and who */
    uint64_t led_until_us; /* the last time that the leader expected at the end
                              lost that role; 0: it did not */
    uint32_t watched;      /* its number for sim_clients_longest_wait(); 0: it
                              expects nothing of waits */
};

/* An expectation that was not met. */
struct missed {
    struct sim_expect_miss miss;
    struct late late;
    uint32_t watched; /* that of its stretch */
};

struct sim_expect_tracker {
    const struct sim_expect *expect;
    const struct sim_log_tree *tree;
    struct sim_clients *clients;
    struct stretch *stretches; /* the whole run, then /expect/during */
    uint32_t count;
    struct sim_timetable by_start;
    struct sim_timetable_cursor cursor; /* lists those that are open */
    uint64_t opens_us;                  /* the next of the others */
    uint64_t next_us;
    uint32_t leaderless; /* open stretches that have seen no leader yet */
    uint32_t n_awaiting; /* open stretches that await an election */
    struct missed missed[SIM_EXPECT_MAX_MISSES];
    uint32_t n_missed;
    uint32_t n_awaited; /* of them, those that may still come true */
    uint64_t seen_us;   /* the last call: its time, */
    uint32_t leader;    /* and its leader */
    bool ended;         /* the scenario's duration is over: */
    uint64_t ended_us;
    uint32_t n_before; /* missed before that */
    bool healed;       /* faults were ended then */
};

/* --- judge.c ------------------------------------------------------- */

/* Notes what `stretch` did not keep; `key` goes after its pointer. The question
 * is about its whole time, unless it has an end. `late`: how it may still come
 * true; NULL: it cannot. */
void expect__note(struct sim_expect_tracker *tracker,
                  const struct stretch *stretch, const char *key,
                  struct sim_question question, const struct late *late,
                  const char *format, ...)
    __attribute__((format(printf, 6, 7)));

/* Judges a stretch by the state at its end, at `end_us`. */
void expect__judge(struct sim_expect_tracker *tracker,
                   const struct stretch *stretch, uint64_t end_us,
                   const struct sim_expect_sample *sample);

/* A key's name as words: "write error". */
struct sim_words expect__in_words(const char *name);

/* --- answers.c ----------------------------------------------------- */

/* 0: any number will do. */
uint64_t expect__answers_at_least(const struct stretch *stretch);

/* Notes the longest wait if it was too long. */
void expect__judge_answered_within(struct sim_expect_tracker *tracker,
                                   const struct stretch *stretch,
                                   uint64_t end_us);

/* Completes the text of such a note, once the wait is over or the run is. */
void expect__tell_wait(struct missed *missed);

/* --- late.c -------------------------------------------------------- */

/* A count of the sample, by its offset. */
uint64_t expect__count(const struct sim_expect_sample *sample, size_t field);

/* Whether the log of the node begins as it should; `tree` has all logs. */
bool expect__log_fits(const struct sim_log_tree *tree,
                      const struct sim_expect_log *log, const sim_tip *tips);

/* Whether the voters by the leader's log are those of the window. */
bool expect__voters_fit(const struct sim_expect_window *window,
                        const struct sim_expect_sample *sample);

/* Whether it is true of this state. */
bool expect__is_true(const struct late *late, const struct sim_log_tree *tree,
                     const struct sim_expect_sample *sample);

/* "2.31 s" */
struct sim_words expect__seconds(uint64_t time_us);

/* Appends when it came to a text of so many bytes: "; node 3 became leader at
 * 2.31 s, 0.31 s too late". Nothing if it did not come. */
void expect__tell(const struct late *late, char *text, size_t size);

#endif
