/* A statement is named only if reruns have shown that the effect is absent
 * without it, and present with it. */
#include "tools/command/triage/stepper/origin.h"

#include <stdlib.h>
#include <string.h>

#include "tools/command/triage/stepper/owners.h"

/* A library's state may be inconsistent for so many statements. Reruns may fail
 * there, or see an effect by accident, such as the old vote in a new term. */
#define UNSETTLED_STATEMENTS 8u

/* Merged code is short: it ends a branch, or calls a small function. */
#define MERGED_STATEMENTS 12u

/* The statements of one call of the library. `end` is the one after them. */
struct entry {
    const struct statement *first, *end;
};

/* Moves to the adapter's next call of the library, or from all zero to the
 * first one. Returns false after the last. */
static bool next_entry(const struct origin_search *search, struct entry *entry)
{
    const struct statements *all = &search->statements;
    if (all->count == 0) {
        return false;
    }

    const struct statement *last = &all->items[all->count - 1];
    const struct statement *at = entry->end != NULL ? entry->end : all->items;
    while (at < last && at->stack.count == 0) {
        at++;
    }
    entry->first = at;
    while (at < last && at->stack.count > 0 &&
           at->entry.start == entry->first->entry.start) {
        at++;
    }
    entry->end = at;
    return entry->first < entry->end;
}

static enum rerun_result try_at(struct origin_search *search,
                                struct rerun rerun, size_t stop)
{
    rerun.stop = stop;
    return checkpoint_try(search->recorded, &rerun);
}

/* Returns whether a RERUN_RETURN sees the effect if it skips nothing. */
static bool has_effect(struct origin_search *search, struct rerun rerun)
{
    rerun.resume = 0;
    return search->statements.count > 0 &&
           try_at(search, rerun, 0) == RERUN_PRESENT;
}

/* --- bisection ------------------------------------------------------------ */

/* Tries the statements within the range, from its middle outwards, until one
 * has a result, and makes that a bound. Returns false if none has. */
static bool narrow(struct origin_search *search, struct rerun rerun,
                   struct entry *range)
{
    size_t size = (size_t)(range->end - range->first);
    for (size_t i = 1; i < size && i <= (size_t)2 * UNSETTLED_STATEMENTS; i++) {
        const struct statement *middle = range->first + size / 2;
        const struct statement *at =
            i % 2 == 0 ? middle + i / 2 : middle - i / 2;
        enum rerun_result result = try_at(search, rerun, at->start);
        if (result != RERUN_FAILED) {
            *(result == RERUN_ABSENT ? &range->first : &range->end) = at;
            return true;
        }
    }
    return false;
}

/* Returns a statement soon after `from` at which the effect is gone again. */
static const struct statement *find_relapse(struct origin_search *search,
                                            struct rerun rerun,
                                            const struct statement *from,
                                            const struct statement *end)
{
    for (size_t i = 1; i <= UNSETTLED_STATEMENTS && from + i < end; i++) {
        if (try_at(search, rerun, from[i].start) == RERUN_ABSENT) {
            return from + i;
        }
    }
    return NULL;
}

/* The effect is absent before the entry, and present after it. Returns the
 * statement that makes the difference, or NULL. */
static const struct statement *bisect(struct origin_search *search,
                                      struct rerun rerun, struct entry entry)
{
    struct entry range;
    do {
        range = entry;
        while (narrow(search, rerun, &range)) {
        }
        entry.first = find_relapse(search, rerun, range.end, entry.end);
    } while (entry.first != NULL);
    return (size_t)(range.end - range.first) <= UNSETTLED_STATEMENTS
               ? range.end - 1
               : NULL;
}

/* Finds the statement in the first call of the library after which the rerun
 * sees the effect. */
static const struct statement *find_first(struct origin_search *search,
                                          struct rerun rerun)
{
    for (struct entry entry = {0}; next_entry(search, &entry);) {
        if (try_at(search, rerun, entry.end->start) == RERUN_PRESENT) {
            return try_at(search, rerun, entry.first->start) == RERUN_ABSENT
                       ? bisect(search, rerun, entry)
                       : NULL;
        }
    }
    return NULL;
}

/* --- the kinds of library ------------------------------------------------- */

/* Finds where the effect gets into the library's state: into a variable that
 * inspect() reads, or into a queue that the adapter collects. */
static const struct statement *find_in_state(struct origin_search *search,
                                             const struct effect *effect,
                                             enum rerun_kind kind)
{
    const struct rerun rerun = {kind, *effect,
                                .finishes_writes = kind != RERUN_INSPECT};
    return find_first(search, rerun);
}

/* Sets the rerun up to return from the entry. Returns the result of doing so at
 * once. */
static enum rerun_result try_without(struct origin_search *search,
                                     struct rerun *rerun, struct entry entry)
{
    rerun->resume = entry.first->entry.end;
    return rerun->resume > 0 ? try_at(search, *rerun, entry.first->start)
                             : RERUN_PRESENT;
}

/* Finds the callback after which the library might as well return. */
static const struct statement *find_callback(struct origin_search *search,
                                             struct rerun rerun)
{
    const struct statement *found = NULL;
    for (struct entry entry = {0}; next_entry(search, &entry);) {
        const struct statement *at = entry.first;
        while (at < entry.end && !at->calls_back) {
            at++;
        }
        if (at < entry.end &&
            try_without(search, &rerun, entry) == RERUN_ABSENT) {
            at = bisect(search, rerun, entry);
            found = at != NULL && at->calls_back ? at : found;
        }
    }
    return found;
}

/* Finds the last callback that the effect needs. This also works if the library
 * cannot return early, because it is inlined or has to construct a result. */
static const struct statement *
find_needed_callback(struct origin_search *search, struct rerun rerun)
{
    for (size_t i = search->statements.count; i-- > 0;) {
        const struct statement *at = &search->statements.items[i];
        rerun.resume = at->callback.end;
        if (rerun.resume > 0 &&
            try_at(search, rerun, at->callback.start) == RERUN_ABSENT) {
            return at;
        }
    }
    return NULL;
}

/* Finds where the library completes a reply that it returns to the adapter, or
 * makes a change that the adapter hides for a while. If the effect needs
 * several calls, one of them may only decode or encode a message. */
static const struct statement *find_result(struct origin_search *search,
                                           struct rerun rerun)
{
    struct entry needed = {0};
    for (struct entry entry = {0}; next_entry(search, &entry);) {
        if (try_without(search, &rerun, entry) != RERUN_PRESENT) {
            if (needed.first != NULL) {
                return NULL;
            }
            needed = entry;
        }
    }
    if (needed.first == NULL) {
        return NULL;
    }

    /* A library with an outbox fills it long before it hands it over. */
    const struct rerun peek = {RERUN_PEEK, .effect = rerun.effect};
    if (rerun.effect.change.kind == SIM_STATE_CHANGE_SEND &&
        has_effect(search, rerun) &&
        try_at(search, peek, needed.end->start) == RERUN_PRESENT) {
        return try_at(search, peek, needed.first->start) == RERUN_ABSENT
                   ? bisect(search, peek, needed)
                   : NULL;
    }
    return try_without(search, &rerun, needed) == RERUN_ABSENT
               ? bisect(search, rerun, needed)
               : NULL;
}

/* Go cannot be called from a signal handler, so it can only return early. The
 * first call that the effect needs has made it, and later ones collect it. */
static const struct statement *find_in_go(struct origin_search *search,
                                          struct rerun rerun)
{
    rerun.restores_stack = true;
    for (struct entry entry = {0}; next_entry(search, &entry);) {
        enum rerun_result result = try_without(search, &rerun, entry);
        if (result != RERUN_PRESENT) {
            return result == RERUN_ABSENT ? bisect(search, rerun, entry) : NULL;
        }
    }
    return NULL;
}

static bool is_go(const struct origin_search *search)
{
    struct entry entry = {0};
    return next_entry(search, &entry) &&
           owner_is_go(entry.first->stack.frames[0]);
}

/* Searches the step from which the effect comes, in the surest way first. With
 * `is_delayed`, the effect shows only when the disk has finished its writes. */
static const struct statement *find_cause(struct origin_search *search,
                                          const struct effect *effect,
                                          bool is_delayed)
{
    const struct rerun returning = {RERUN_RETURN, *effect,
                                    .finishes_writes = is_delayed};
    enum sim_state_change_kind kind = effect->change.kind;
    if (!has_effect(search, returning)) {
        return NULL;
    }
    if (is_go(search)) {
        return find_in_go(search, returning);
    }

    const struct statement *found =
        find_in_state(search, effect, RERUN_INSPECT);
    /* For an entry that is applied, this would find where it is committed. */
    bool may_collect = kind != SIM_STATE_CHANGE_APPLY;
    if (found == NULL && may_collect) {
        found = find_in_state(search, effect, RERUN_COLLECT_BY_WRITTEN);
    }
    if (found == NULL) {
        found = find_callback(search, returning);
    }
    if (found == NULL && may_collect) {
        found = find_in_state(search, effect, RERUN_COLLECT_BY_TIMER);
    }
    if (found == NULL && may_collect &&
        (is_delayed || kind == SIM_STATE_CHANGE_SEND)) {
        found = find_result(search, returning);
    }
    return found != NULL ? found : find_needed_callback(search, returning);
}

/* Searches a step that has the effect because a write has finished. Only a
 * library that does not wait for its disk acts then. */
static const struct statement *find_reaction(struct origin_search *search,
                                             const struct effect *effect)
{
    if (search->statements.is_undivided || is_go(search)) {
        return NULL;
    }
    const struct statement *found =
        find_in_state(search, effect, RERUN_INSPECT);
    if (found == NULL && effect->change.kind == SIM_STATE_CHANGE_SEND) {
        found = find_in_state(search, effect, RERUN_COLLECT_BY_WRITTEN);
    }
    return found != NULL
               ? found
               : find_callback(search,
                               (struct rerun){RERUN_RETURN, .effect = *effect});
}

/* --- a callback that calls the library again ------------------------------ */

/* Returns whether the call of the library that has `outer` runs code of a file
 * that is in the stack. Other files may only be helpers of the adapter, such as
 * its store or its codec. */
static bool shares_file(const struct statements *all,
                        const struct statement *outer,
                        const struct library_stack *stack)
{
    for (size_t i = 0; i < all->count; i++) {
        const struct statement *at = &all->items[i];
        if (at->stack.count == 0 || at->entry.start != outer->entry.start) {
            continue;
        }
        for (size_t k = 0; k < stack->count; k++) {
            if (strcmp(stack->frames[k]->file, at->stack.frames[0]->file) ==
                0) {
                return true;
            }
        }
    }
    return false;
}

/* Searches the statements within the callbacks of `outer`. A message or a write
 * counts only where the library hands it to the adapter, because a callback may
 * also use the library just to encode or to queue it. */
static const struct statement *find_nested(struct origin_search *nested,
                                           const struct statement *outer,
                                           struct rerun returning)
{
    const struct statement *found =
        find_in_state(nested, &returning.effect, RERUN_INSPECT);
    returning.resume =
        outer->entry.end > 0 ? outer->entry.end : outer->callback.end;
    if (found != NULL || returning.resume == 0) {
        return found;
    }
    found = find_first(nested, returning);
    return found != NULL && found->calls_back ? found : NULL;
}

/* --- steps ---------------------------------------------------------------- */

static void record(struct origin_search *search, struct checkpoint *checkpoint)
{
    if (search->recorded != checkpoint) {
        search->recorded = checkpoint;
        try_at(search, (struct rerun){.kind = RERUN_RECORD}, 0);
        free(search->statements.items);
        search->statements = statements_of(&checkpoint->memory->instructions);
    }
}

/* Returns whether the effect only waits for the disk before this step. */
static bool is_pending(struct checkpoint *checkpoint,
                       const struct effect *effect)
{
    const struct rerun rerun = {RERUN_OMIT, *effect, .finishes_writes = true};
    return checkpoint_try(checkpoint, &rerun) == RERUN_PRESENT;
}

/* --- what a statement relied on ------------------------------------------- */

static bool is_in(const struct statement *statement, size_t depth,
                  const struct source_frame *frame)
{
    return depth < statement->stack.count &&
           strcmp(statement->stack.frames[depth]->function, frame->function) ==
               0;
}

/* A stack that is full may have lost the frame. */
static bool may_be_within(const struct statement *statement,
                          const struct source_frame *frame)
{
    size_t depth = 0;
    while (depth < statement->stack.count && !is_in(statement, depth, frame)) {
        depth++;
    }
    return depth < statement->stack.count || depth == MAX_LIBRARY_FRAMES;
}

/* Returns whether the line is a condition that compares nothing, so that a
 * function which it calls is a predicate. */
static bool asks_predicate(const struct source_frame *frame)
{
    char *line = owner_line_of(frame);
    const char *start = line + strspn(line, "} ");
    bool is_condition =
        strncmp(start, "if ", 3) == 0 || strncmp(start, "if(", 3) == 0 ||
        strncmp(start, "else if", 7) == 0 || strncmp(start, "&&", 2) == 0 ||
        strncmp(start, "||", 2) == 0;
    bool compares = strstr(line, "==") != NULL || strstr(line, "!=") != NULL ||
                    strstr(line, " <") != NULL || strstr(line, " >") != NULL;
    free(line);
    return is_condition && !compares;
}

/* In C, a function's last statement is its closing brace. */
static const struct statement *return_before(const struct statement *last)
{
    char *line = owner_line_of(last->stack.frames[0]);
    bool is_brace = line[0] == '}';
    free(line);
    return is_brace && is_in(last - 1, 0, last->stack.frames[0]) ? last - 1
                                                                 : last;
}

/* Returns the last statement before `at` that returns to a condition in the
 * frame's function, or NULL. */
static const struct statement *find_decision(const struct origin_search *search,
                                             const struct statement *at,
                                             const struct source_frame *frame)
{
    for (; at > search->statements.items + 1 && may_be_within(at - 1, frame);
         at--) {
        const struct statement *before = at - 1;
        if (is_in(at, 0, frame) && !is_in(before, 0, frame) &&
            is_in(before, 1, frame) &&
            asks_predicate(before->stack.frames[1])) {
            return return_before(before);
        }
    }
    return NULL;
}

/* A statement is often in a small function that sends or sets something, and
 * leaves the decision to its caller. */
static struct library_stack decision_of(const struct origin_search *search,
                                        const struct statement *statement)
{
    const struct library_stack *stack = &statement->stack;
    for (size_t depth = 0; depth < stack->count && depth < 2; depth++) {
        const struct statement *found =
            find_decision(search, statement, stack->frames[depth]);
        if (found != NULL) {
            return found->stack;
        }
    }
    return (struct library_stack){.count = 0};
}

/* --- the result ----------------------------------------------------------- */

static struct origin origin_at(const struct origin_search *search,
                               const struct statement *statement)
{
    /* A bisection that was cut short may have ended beside the statement. */
    if (statement == NULL || checkpoint_is_exhausted(search->recorded)) {
        return (struct origin){.step = 0};
    }

    const struct statement *known = statement;
    while (known->is_merged && known > search->statements.items &&
           (size_t)(statement - known) < MERGED_STATEMENTS) {
        known--;
    }
    if (known->is_merged || known->stack.count == 0) {
        known = statement;
    }
    const struct instructions *ran = &search->recorded->memory->instructions;
    return (struct origin){known->stack,
                           search->recorded->step,
                           statement->calls_back,
                           known != statement,
                           decision_of(search, known),
                           .address = ran->items[known->start].address,
                           .passes =
                               checkpoint_count_passes(ran, known->start)};
}

/* Frees the statements unless they are those of the outermost calls. */
static void free_if_nested(struct origin_search *search)
{
    if (search->statements.nesting > 0) {
        origin_search_free(search);
    }
}

/* Returns the origin at the innermost statement within `at` that has the
 * effect, or else at `at`. `is_delayed` is as for find_cause(). */
static struct origin innermost_origin(const struct origin_search *search,
                                      const struct statement *at,
                                      const struct effect *effect,
                                      bool is_delayed)
{
    const struct rerun returning = {RERUN_RETURN, *effect,
                                    .finishes_writes = is_delayed};
    const struct origin outermost = origin_at(search, at);
    if (outermost.stack.count == 0 || is_go(search)) {
        return outermost;
    }

    struct origin origin = outermost;
    struct origin_search level = *search;
    while (at != NULL && at->reenters) {
        struct origin_search nested = level;
        nested.statements = statements_within(
            &search->recorded->memory->instructions, &level.statements, at);
        const struct statement *found = find_nested(&nested, at, returning);
        bool is_library =
            found != NULL && shares_file(&level.statements, at, &found->stack);
        at = is_library ? found : NULL;
        free_if_nested(&level);
        level = nested;

        const struct origin inner = origin_at(&level, at);
        if (inner.stack.count > 0) {
            origin = inner;
            origin.outer = outermost.stack;
        }
    }
    free_if_nested(&level);
    return origin;
}

struct origin origin_of(struct origin_search *search,
                        const struct effect *effect)
{
    struct checkpoint *at = &search->checkpoints[search->count - 1];
    record(search, at);
    if (!is_pending(at, effect)) {
        return innermost_origin(search, find_cause(search, effect, false),
                                effect, false);
    }

    const struct statement *found = find_reaction(search, effect);
    /* In earlier steps, the log may end elsewhere for other reasons. */
    struct effect delayed = *effect;
    delayed.shows &= ~(uint32_t)SIM_SHOWS_LAST;
    while (found == NULL && at > search->checkpoints) {
        if (!is_pending(--at, &delayed)) {
            record(search, at);
            return innermost_origin(search, find_cause(search, &delayed, true),
                                    &delayed, true);
        }
    }
    return innermost_origin(search, found, effect, false);
}

struct origin origin_of_line(struct origin_search *search, const char *function,
                             uint64_t line)
{
    record(search, &search->checkpoints[search->count - 1]);
    for (size_t i = search->statements.count; function != NULL && i-- > 0;) {
        const struct statement *at = &search->statements.items[i];
        if (is_in(at, 0, &(struct source_frame){.function = function}) &&
            at->stack.frames[0]->line == line) {
            return origin_at(search, at);
        }
    }

    const struct statement *found = NULL;
    size_t longest = 0;
    for (struct entry entry = {0}; next_entry(search, &entry);) {
        size_t length = (size_t)(entry.end - entry.first);
        if (length > longest) {
            longest = length;
            /* A function's first statement only sets up its arguments. */
            found = length > 1 ? entry.first + 1 : entry.first;
        }
    }
    return origin_at(search, found);
}

void origin_search_free(struct origin_search *search)
{
    free(search->statements.items);
}
