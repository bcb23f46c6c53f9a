/* Before each segment runs (see preview.h), its end is previewed. If the state
 * will have changed, bisection finds the instructions that do that. */
#include "tools/nodes/native/glue/changes.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/nodes/native/common/input.h"
#include "tools/nodes/native/debug/tracing.h"
#include "tools/nodes/native/glue/glue.h"
#include "tools/nodes/native/glue/preview.h"

/* A long segment often goes on with saving the log. So only its beginning is
 * listed, and this many times more as long as the change is not in that. */
#define FIRST_TRAPS 4096u
#define GROWTH_OF_TRAPS 4u

enum kind { VOTE, TERM, ROLE, SNAPSHOT, TRUNCATE, APPEND, COMMIT, KINDS };

static const struct {
    const char *name;
    /* Each of its values is reported. Any other kind is only done or not done,
     * because it may take many turns of a loop. */
    bool is_variable;
} kinds[KINDS] = {
    [VOTE] = {"vote", true},          [TERM] = {"term", true},
    [ROLE] = {"role", true},          [SNAPSHOT] = {"snapshot", false},
    [TRUNCATE] = {"truncate", false}, [APPEND] = {"append", false},
    [COMMIT] = {"commit", false},
};

/* The state at one position of a segment. */
struct sample {
    size_t position;
    bool is_readable;
    uint64_t values[KINDS]; /* 0 for a kind that is not wanted. */
};

static struct {
    bool is_wanted[KINDS];
    bool has_before;
    struct preview before, after; /* The states around this segment. */
    uint64_t index;               /* The first at which their logs differ. */
    ucontext_t *start;            /* The segment's registers. */
    struct sample *samples;       /* In the order of their positions. */
    size_t n_samples, capacity;
} changes;

/* --- states --------------------------------------------------------------- */

static void copy_state(struct preview *to, const struct preview *from)
{
    memcpy(to, from,
           offsetof(struct preview, terms) +
               from->n_entries * sizeof *from->terms);
}

/* Returns 0 if the log does not have the index. */
static uint64_t term_at(const struct preview *state, uint64_t index)
{
    uint64_t offset = index - state->snapshot - 1;
    return offset < state->n_entries ? state->terms[offset] : 0;
}

static uint64_t first_difference(const struct preview *a,
                                 const struct preview *b)
{
    uint64_t index = sim_max(a->snapshot, b->snapshot) + 1;
    while (term_at(a, index) != 0 && term_at(a, index) == term_at(b, index)) {
        index++;
    }
    return index;
}

/* `state` is NULL if it could not be read. */
static struct sample sample_of(const struct preview *state, size_t position)
{
    if (state == NULL) {
        return (struct sample){position, .is_readable = false};
    }

    const struct preview *before = &changes.before;
    const struct preview *after = &changes.after;
    uint64_t old_term = term_at(before, changes.index);
    uint64_t new_term = term_at(after, changes.index);
    uint64_t term = term_at(state, changes.index);
    struct sample sample = {
        position, .is_readable = true,
        .values = {
            [VOTE] = state->vote,
            [TERM] = state->term,
            [ROLE] = state->role,
            [SNAPSHOT] = state->snapshot != before->snapshot &&
                         state->snapshot == after->snapshot,
            [TRUNCATE] = old_term != 0 && term != old_term,
            [APPEND] = new_term != 0 && term == new_term,
            [COMMIT] = state->commit != before->commit &&
                       state->commit == after->commit,
        }};
    for (enum kind kind = 0; kind < KINDS; kind++) {
        sample.values[kind] = changes.is_wanted[kind] ? sample.values[kind] : 0;
    }
    return sample;
}

static bool differ(const struct sample *a, const struct sample *b)
{
    return a->is_readable != b->is_readable ||
           memcmp(a->values, b->values, sizeof a->values) != 0;
}

/* --- bisection ------------------------------------------------------------ */

static void add_sample(size_t position)
{
    size_t at = 0;
    while (at < changes.n_samples && changes.samples[at].position < position) {
        at++;
    }
    if (at == changes.n_samples || changes.samples[at].position != position) {
        SIM_INSERT(changes.samples, changes.n_samples, changes.capacity, at,
                   sample_of(preview_state(changes.start, position), position));
    }
}

/* Adds samples until those that differ are only one instruction apart. */
static void bisect(void)
{
    for (size_t at = 0; at + 1 < changes.n_samples;) {
        const struct sample *low = &changes.samples[at];
        const struct sample *high = low + 1;
        if (differ(low, high) && high->position > low->position + 1) {
            add_sample((low->position + high->position) / 2);
        } else {
            at++;
        }
    }
}

/* In a new term, a node may clear its vote and cast the same one again, or step
 * down and rise again. Only a sample in between shows that. */
static void sample_after_new_term(size_t length)
{
    size_t at = 0;
    while (at < changes.n_samples &&
           changes.samples[at].values[TERM] != changes.after.term) {
        at++;
    }
    size_t from =
        at < changes.n_samples ? changes.samples[at].position : length;
    for (size_t distance = 1; from + distance < length; distance *= 2) {
        add_sample(from + distance);
    }
}

static void sample_segment(const struct sample *last)
{
    size_t length = 0;
    add_sample(0);
    for (size_t n_traps = FIRST_TRAPS;
         n_traps <= PREVIEW_MAX_TRAPS &&
         differ(&changes.samples[changes.n_samples - 1], last);
         n_traps *= GROWTH_OF_TRAPS) {
        size_t longer = preview_measure(changes.start, n_traps);
        if (longer <= length) {
            break;
        }
        length = longer;
        add_sample(length - 1);
    }

    bisect();
    if (changes.is_wanted[TERM] && changes.after.term != changes.before.term) {
        sample_after_new_term(length);
        bisect();
    }
}

/* --- reports -------------------------------------------------------------- */

/* Returns the stack of the statement that runs from one position to the other,
 * or an empty one if it is not the same one at both ends. */
static struct call_stack statement_between(size_t from, size_t to)
{
    struct call_stack stack = preview_stack(changes.start, to - 1);
    if (from == to - 1) {
        return stack;
    }

    struct call_stack earlier = preview_stack(changes.start, from);
    struct locations first = stacks_locate(&earlier);
    struct locations last = stacks_locate(&stack);
    bool is_same = first.count == last.count;
    for (size_t i = 0; is_same && i < first.count; i++) {
        is_same = first.items[i].line == last.items[i].line &&
                  strcmp(first.items[i].file, last.items[i].file) == 0;
    }
    return is_same ? stack : (struct call_stack){.count = 0};
}

static uint64_t reported_value(const struct sample *sample, enum kind kind)
{
    return kinds[kind].is_variable ? sample->values[kind]
           : kind == SNAPSHOT      ? changes.after.snapshot
           : kind == COMMIT        ? changes.after.commit
                                   : changes.index;
}

/* A sample at PREVIEW_END is outside of the instructions that were listed. */
static void report_between(const struct sample *from, const struct sample *to)
{
    struct call_stack stack = {.count = 0};
    if (differ(from, to) && from->position != PREVIEW_END &&
        to->position != PREVIEW_END) {
        stack = statement_between(from->position, to->position);
    }
    for (enum kind kind = 0; kind < KINDS; kind++) {
        if (to->values[kind] != from->values[kind] &&
            (kinds[kind].is_variable || to->values[kind] != 0)) {
            tracing_note_change(kinds[kind].name, reported_value(to, kind),
                                &stack);
        }
    }
}

static void report_changes(void)
{
    changes.index = first_difference(&changes.before, &changes.after);
    struct sample known = sample_of(&changes.before, PREVIEW_END);
    struct sample last = sample_of(&changes.after, PREVIEW_END);
    changes.n_samples = 0;
    if (changes.start != NULL && differ(&known, &last)) {
        sample_segment(&last);
    }

    for (size_t i = 0; i < changes.n_samples; i++) {
        if (changes.samples[i].is_readable) {
            report_between(&known, &changes.samples[i]);
            known = changes.samples[i];
        }
    }
    report_between(&known, &last);
}

/* Reports how the segment `start`, or else unknown code, leads to the state. */
static void move_to(const struct preview *state, ucontext_t *start)
{
    if (state == NULL) {
        return;
    }
    copy_state(&changes.after, state);
    changes.start = start;
    if (changes.has_before) {
        report_changes();
    }
    copy_state(&changes.before, &changes.after);
    changes.has_before = true;
}

/* --- steps ---------------------------------------------------------------- */

/* The glue's thread cannot answer while it is stopped, and a handler of a
 * signal returns to the kit without a system call. */
static void watch_segment(ucontext_t *start)
{
    if (current != glue_thread() && current->n_handlers == 0) {
        move_to(preview_state(start, PREVIEW_END), start);
    }
}

static bool is_listed(const cJSON *list, const char *name)
{
    const cJSON *item = list->child;
    while (item != NULL && strcmp(item->valuestring, name) != 0) {
        item = item->next;
    }
    return item != NULL;
}

void changes_begin_step(const cJSON *input)
{
    const cJSON *list = input_member(input, "changes");
    if (list == NULL || machine.is_go || glue_thread() == NULL ||
        !stacks_have_source()) {
        changes.has_before = false;
        return;
    }

    for (enum kind kind = 0; kind < KINDS; kind++) {
        changes.is_wanted[kind] = is_listed(list, kinds[kind].name);
    }
    changes.is_wanted[TERM] |=
        changes.is_wanted[VOTE] || changes.is_wanted[ROLE];
    hooks.enter_program = watch_segment;
    preview_begin_step();
    if (!changes.has_before) {
        move_to(preview_now(), NULL);
    }
}

void changes_end_step(void)
{
    if (hooks.enter_program != NULL) {
        move_to(preview_now(), NULL);
        hooks.enter_program = NULL;
    }
}
