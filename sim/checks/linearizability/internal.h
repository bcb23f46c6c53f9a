/* One key's part of a history, and what the judge's files call of each other.
 *
 *   history.h          what is kept of a history, and cuts
 *   linearizability.c  the check, key by key
 *   key.c              its operations and values, in numbers of its own
 *   appends.c          what appending makes of these values
 *   order.c            an order without a search, and whether it holds
 *   known.c            a moment of it at which one state matters
 *   problem.c          what is to be ordered, made ready for the search
 *   search.c           the search for an order
 *   moves.c            where it stands, and the moves from there
 *   segment.c          a short part of a long history that fails by itself
 *   window.c           the smallest window of a failure
 *   sources.c          the writes that belong to it
 *   possible.c         what its last operation can have met
 *   words.c            the same for people
 */
#ifndef SIM_LINEARIZABILITY_INTERNAL_H
#define SIM_LINEARIZABILITY_INTERNAL_H

#include "sim/checks/linearizability/history.h"

/* Later than all events: the return of what has none. */
#define LINEAR_NEVER UINT64_MAX

/* No operation. */
#define LINEAR_NONE UINT32_MAX

/* Values are numbered within a key, from 0 without a gap. Those that no
 * operation asks about cannot be told apart: they share one number. */
#define LINEAR_UNSEEN 0u     /* all values that nobody asks about */
#define LINEAR_IMPOSSIBLE 1u /* a value that the key never has */
#define LINEAR_FIRST_VALUE 2u

/* What the value must be when an operation takes effect. */
enum linear_need {
    LINEAR_NEED_NOTHING,
    LINEAR_NEED_EQUAL, /* `needed` */
    LINEAR_NEED_OTHER, /* any but `needed`: a failed compare-and-set */
};

/* An operation of one key. Either it is certain, with a return: it took effect
 * between the two. Or it may have taken effect between the two, or, without a
 * return, any time after its invocation. */
struct linear_op {
    uint32_t id; /* in the history */
    uint32_t appended; /* what it puts behind the value, from 1; 0: nothing.
                          `given` is then LINEAR_UNSEEN and does not count */
    uint64_t invoked;
    uint64_t returned; /* LINEAR_NEVER: none; then it is not certain */
    bool certain;
    bool after_cut;     /* invoked after the cut */
    bool certain_later; /* over after the cut, but certain to take effect, and
                           all that was invoked before its return is known */
    bool is_tracked;    /* not certain, but what became of it must be told */
    bool changes; /* the value becomes `given`; else it is certain or tracked */
    enum linear_need need;
    uint32_t needed;
    uint32_t given;

    /* Set by linear__problem_new(): */
    uint32_t place; /* with a return: its place among the returns; without: the
                       place of the last return for which it can be of use, or
                       LINEAR_NONE if there is no last */
    uint32_t slot;  /* its number among those that are open with it, from its
                       invocation to the return at `place` */
    uint32_t next_retiring;
};

/* What a search starts from: any of some states. */
struct linear_starts {
    const struct linear_states *states;
    uint32_t *values; /* of each state, by their numbers here */
};

/* Up to where the states are to be found. */
struct linear_cut {
    uint64_t last; /* the cut before */
    uint64_t at;   /* LINEAR_NEVER: nowhere, all is to be ordered */
    uint64_t end;  /* what was invoked before has ended */
};

/* Appending something to `from` gives `to`. */
struct linear_step {
    uint32_t appended; /* its number, from 1 */
    uint32_t from, to; /* values */
};

/* What appending makes of a key's values. Told apart are those that somebody
 * asks about, and those that grow into one; all others are unseen. */
struct linear_appends {
    struct linear_step *steps; /* by what is appended, then by `from` */
    uint32_t n_steps;
    uint32_t *first_step; /* by what is appended; one more for the end */
    uint32_t n_appended;  /* numbers are up to here */
    uint64_t *known;      /* rising: the values of the history that have a
                             number, in `numbers` */
    uint32_t *numbers;
    uint32_t n_known;
    uint64_t *strings; /* rising: the values that are appended */
    uint32_t n_values;
};

/* All operations of a key that count. */
struct linear_key {
    struct linear_op *ops; /* by invocation */
    uint32_t n_ops;
    uint32_t n_values;    /* their numbers are below */
    uint64_t *values;     /* from LINEAR_FIRST_VALUE on, as in the history */
    uint64_t first_cut;   /* 0: the start of the history */
    uint64_t first_alone; /* what was invoked later met no change that is
                             forgotten, but for those that never returned */
    struct linear_appends *appends; /* NULL: nobody appends */
    struct linear_starts starts;
};

/* Operations to be put in order, and tables for the search. */
struct linear_problem {
    struct linear_op *ops; /* by invocation */
    uint32_t n_ops;
    uint32_t n_values;
    uint32_t *returns; /* the operations that have one, by return */
    uint32_t n_returns;
    uint32_t n_due; /* of these, that an order has to get past: all, or those up
                       to the cut */
    bool cuts;      /* all states are to be found in which an order can end */
    bool merges;    /* unseen values may be put one on top of the other at once:
                       nobody asks for any value but some */
    const struct linear_appends *appends; /* NULL: no operation appends */
    bool *grows; /* by value: it may come by appending; NULL: none */
    uint32_t *later_needers; /* by value: the operations after the cut that */
    uint32_t *later_givers;  /* loom and need it, and those that may give it */
    uint32_t n_slots;
    uint32_t *retiring; /* by return: the first of the operations without return
                           that retire there, the others follow by
                           `next_retiring` */
    /* The operations without return that give value v, by invocation, are
     * givers[first_giver[v]] up to givers[first_giver[v + 1]]. */
    uint32_t *first_giver;
    uint32_t *givers;
};

/* What a search found. */
struct linear_answer {
    enum sim_linearizability_verdict verdict;
    uint64_t work; /* situations */
};

/* A move that is no operation: the one that returns first did not happen. */
#define LINEAR_DID_NOT_HAPPEN LINEAR_NONE

/* Where a search stands: which operations have taken effect, and which value is
 * there. Those with a return that have not taken effect yet stand in a list of
 * their calls and returns, as Wing and Gong have it: the next to take effect is
 * one whose call comes before all returns in the list.
 *
 * That is told by the place of the first return in the list, the value, and one
 * bit for each operation that is open there: all that returned before have
 * taken effect, and what is invoked later has not. */
struct linear_stand {
    const struct linear_problem *problem;
    uint64_t *now; /* place and value, then a bit for each slot */
    size_t n_words;

    uint32_t *next;
    uint32_t *previous;
    uint32_t *trail; /* operations that took effect or did not happen, in that
                        order */
    uint32_t n_trail;

    /* By value: how many certain operations that need it, and operations that
     * may or must give it, are left. */
    uint32_t *needers;
    uint32_t *left_givers;
    uint32_t *ungiven; /* values that are needed, and that nothing gives */
    uint32_t n_ungiven;

    uint32_t *moves; /* a stack */
    size_t n_moves;
    size_t moves_capacity;
    uint32_t *wanted; /* values that would let an open operation take effect */
    uint32_t n_wanted;
    bool *is_wanted; /* by value */
};

/* What is to be expected from where a search stands. */
enum linear_outlook {
    LINEAR_DONE, /* all that is certain took effect */
    LINEAR_OPEN,
    LINEAR_DEAD, /* a certain operation can never take effect */
};

/* Takes what counts of `n` operations of one key, by invocation, which can
 * start in any of the states. With a cut those that are over only afterwards
 * need not have happened, those that were invoked only afterwards just tell
 * what will be needed, and a value is unseen only if nobody can see it at the
 * end. */
struct linear_key *
linear__key_new(const struct history_operation *const *operations, uint32_t n,
                const struct linear_states *states, struct linear_cut cut,
                const struct sim_history_contents *contents);
void linear__key_free(struct linear_key *key);

/* Of a key's operations; `asked` are the values that somebody asks about, and
 * `first` is there at the start. NULL if nobody appends. */
struct linear_appends *
linear__appends_new(const struct history_operation *const *operations,
                    uint32_t n, const uint64_t *asked, uint32_t n_asked,
                    uint64_t first,
                    const struct sim_history_contents *contents);
void linear__appends_free(struct linear_appends *appends);

/* The number of a value of the history, and of one that is appended. */
uint32_t linear__number(const struct linear_appends *appends, uint64_t value);
uint32_t linear__appended(const struct linear_appends *appends, uint64_t value);

/* The value after something was appended. */
uint32_t linear__append(const struct linear_appends *appends, uint32_t value,
                        uint32_t appended);

/* Finds out which value appending operations must have met: then they are like
 * a compare-and-set. With the value `first` at the start; LINEAR_NONE: any.
 * Returns whether others are left. */
bool linear__place_appends(const struct linear_appends *appends,
                           struct linear_op *ops, uint32_t n, uint32_t first);

/* Takes over `ops`, `n` operations by invocation, and drops those that cannot
 * make a difference. `appends`: NULL if none of them appends. `cut`: where it
 * is, or LINEAR_NEVER. */
struct linear_problem *linear__problem_new(struct linear_op *ops, uint32_t n,
                                           uint32_t n_values,
                                           const struct linear_appends *appends,
                                           uint64_t cut);
void linear__problem_free(struct linear_problem *problem);

/* Stands nowhere yet. */
struct linear_stand linear__stand_new(const struct linear_problem *problem);
void linear__stand_free(struct linear_stand *stand);

/* Stands at the start, when the value was `initial` and `n_done` operations,
 * rising in `done`, had taken effect. */
enum linear_outlook linear__start(struct linear_stand *stand, uint32_t initial,
                                  const uint32_t *done, uint32_t n_done);

/* Makes a move, and then lets everything happen that changes nothing. */
enum linear_outlook linear__move(struct linear_stand *stand, uint32_t move);

/* Goes back to where it stood when `n_trail` operations were on the trail and
 * its words were these. */
void linear__go_back(struct linear_stand *stand, uint32_t n_trail,
                     const uint64_t *words);

/* Puts the moves from here on the stack. There is no certain operation that
 * changes nothing and could take effect. */
void linear__add_moves(struct linear_stand *stand);

/* Searches for an order, from `*starts`, or from any value if it is NULL.
 * `max_work` 0: without limit. */
struct linear_answer linear__search(const struct linear_problem *problem,
                                    const struct linear_starts *starts,
                                    uint64_t max_work);

/* Searches for all orders of a problem with a cut. Unless it is undecided,
 * which it also is when there are more than `max_states`, adds to `*after` all
 * states in which they can end; values as in the history. */
struct linear_answer linear__search_all(const struct linear_problem *problem,
                                        const struct linear_key *key,
                                        uint64_t max_work, size_t max_states,
                                        struct linear_states *after);

/* What is kept of a key and counts, from its first cut on. `*n` becomes how many
 * operations that are. (linearizability.c) */
struct linear_key *linear__take_key(const struct sim_history *history,
                                    const struct history_key *kept,
                                    uint32_t *n);

/* A part of a key's history in which some operations are taken for certain and
 * all others may have happened or not. (window.c) */
struct linear_window {
    const struct linear_key *key;
    uint64_t max_work;  /* of one search; 0: without limit */
    uint64_t work_left; /* for all searches, with making them ready */
    uint64_t start;     /* what returned before is gone; 0: the key's start */
    uint64_t end;       /* what returns later need not have happened */
    bool *certain;      /* by operation */
    bool *is_available; /* by value: it is put whenever an operation needs it.
                           NULL: none is. Not owned */
    bool undecided;     /* a search reached a limit */
};

/* All of a key's history, with no operation certain. Its searches together do
 * about `max_work`; 0: without limit. */
struct linear_window linear__window_new(const struct linear_key *key,
                                        uint64_t max_work);

/* The window of a verdict, whose key this is. */
struct linear_window
linear__window_of(const struct linear_key *key,
                  const struct sim_linearizability *verdict, uint64_t max_work);
void linear__window_free(struct linear_window *window);

/* Whether it is certain that the window has no order. The more operations are
 * certain, and the earlier it starts, the more it has none. */
bool linear__window_fails(struct linear_window *window);

/* The same after making certain all that began and returned within it. */
bool linear__all_within_fail(struct linear_window *window);

/* All that is within the window has no order. Moves its end to the first return
 * at which that is known. */
void linear__find_end(struct linear_window *window);

/* Fills in the window of a key whose prefix up to the return `end` has no
 * order. */
void linear__narrow(const struct linear_key *key, uint64_t end,
                    uint64_t max_work, struct sim_linearizability *verdict);

/* Looks for a short segment of a key of which nothing is forgotten that has no
 * order, whatever came before it. If there is one, the window is set to the
 * first. Adds to `*work` what it did, about `max_work` at most. (segment.c) */
bool linear__find_segment(const struct sim_history *history,
                          struct linear_window *window, uint64_t max_work,
                          uint64_t *work);

#endif
