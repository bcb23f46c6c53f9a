/* Lists the expectations of each time window, with what was measured. */
#include "sim/expect/listing.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/expect/expect.h"
#include "sim/expect/internal.h"
#include "sim/node.h"
#include "sim/node/traits.h"
#include "sim/scenario/scenario.h"

void sim_expectations_add(struct sim_expectations *list, const char *pointer,
                          const char *title, enum sim_expectation_result result,
                          const char *format, ...)
{
    struct sim_text text = {0};
    va_list arguments;
    va_start(arguments, format);
    sim_text_add_list(&text, format, arguments);
    va_end(arguments);
    const struct sim_expectation item = {
        sim_phrase("%s", pointer), sim_phrase("%s", title), result, text.bytes};
    SIM_PUSH(list->items, list->count, list->capacity, item);
}

size_t sim_expectations_count(const struct sim_expectations *list,
                              enum sim_expectation_result result)
{
    size_t count = 0;
    for (size_t i = 0; i < list->count; i++) {
        count += list->items[i].result == result;
    }
    return count;
}

void sim_expectations_clear(struct sim_expectations *list)
{
    for (size_t i = 0; i < list->count; i++) {
        free(list->items[i].text);
    }
    free(list->items);
    *list = (struct sim_expectations){.items = NULL};
}

/* --- the keys of a window ------------------------------------------------- */

struct listing {
    const struct sim_expect_tracker *tracker;
    const struct window_state *state;
    struct sim_expectations *list;
};

enum need { NEEDS_CLIENTS, NEEDS_WAITS, NEEDS_STATE };

/* Returns why the window's keys of this kind were not checked, or NULL. */
static const char *why_unchecked(const struct listing *listing, enum need need)
{
    if (need == NEEDS_STATE && listing->tracker->hides_state) {
        return "a " SIM_OPAQUE_NOUN " hides its state";
    }
    if (!listing->state->is_checked) {
        return "the run ended before its window did";
    }
    return need == NEEDS_WAITS && listing->state->n_waits == 0
               ? "no client waited in that time"
               : NULL;
}

/* Adds the key with what was `measured`, or with the text of its miss. */
static void add_key(const struct listing *listing, enum need need,
                    const char *key, const char *limit, const char *measured)
{
    const struct sim_expect_tracker *tracker = listing->tracker;
    struct sim_phrase pointer =
        sim_phrase("%s/%s", listing->state->pointer, key);
    struct sim_phrase title =
        sim_phrase("%.*s %s", (int)strcspn(key, "/"), key, limit);
    for (uint32_t i = 0; i < tracker->n_missed; i++) {
        const struct sim_expect_miss *miss = &tracker->missed[i].miss;
        if (strcmp(miss->pointer, pointer.text) == 0) {
            sim_expectations_add(listing->list, pointer.text, title.text,
                                 SIM_EXPECTATION_MISSED, "%s", miss->text);
            return;
        }
    }

    const char *reason = why_unchecked(listing, need);
    if (reason == NULL && tracker->n_missed == SIM_EXPECT_MAX_MISSES) {
        reason = "too many others were missed";
    }
    sim_expectations_add(listing->list, pointer.text, title.text,
                         reason != NULL ? SIM_EXPECTATION_NOT_CHECKED
                                        : SIM_EXPECTATION_MET,
                         "%s", reason != NULL ? reason : measured);
}

/* Returns "from 2s to 4s". */
static struct sim_phrase span_of(const struct window_state *state)
{
    return sim_phrase("from %s to %s",
                      sim_duration(state->window->from_us).text,
                      sim_duration(state->end_us).text);
}

static void add_count(const struct listing *listing, const struct count *count,
                      enum need need)
{
    const struct window_state *state = listing->state;
    uint64_t before = expect__count(&state->start, count->field);
    uint64_t after = expect__count(&state->end, count->field);
    struct sim_phrase measured =
        sim_phrase("%s %s",
                   sim_count(after > before ? after - before : 0,
                             expect__key_text(count->what).text)
                       .text,
                   span_of(state).text);
    if (count->at_least > 0) {
        add_key(listing, need, sim_phrase("%ss_at_least", count->what).text,
                sim_phrase("%" PRIu64, count->at_least).text, measured.text);
    }
    if (count->at_most != SIM_UNLIMITED) {
        add_key(listing, need, sim_phrase("%ss_at_most", count->what).text,
                sim_phrase("%" PRIu64, count->at_most).text, measured.text);
    }
}

static void add_answered_within(const struct listing *listing)
{
    const struct window_state *state = listing->state;
    if (state->wait_window == 0) {
        return;
    }
    struct sim_phrase measured = sim_phrase(
        "the longest of %s %s took %s", sim_count(state->n_waits, "wait").text,
        span_of(state).text, sim_duration(state->longest_wait_us).text);
    add_key(listing, NEEDS_WAITS, "answered_within",
            sim_duration(state->answers->within_us).text, measured.text);
}

static void add_elections(const struct listing *listing)
{
    const struct window_state *state = listing->state;
    const struct sim_expect_window *window = state->window;
    struct sim_quantity from = sim_duration(window->from_us);
    if (window->terms_at_most != SIM_UNLIMITED) {
        add_key(listing, NEEDS_STATE, "terms_at_most",
                sim_phrase("%" PRIu64, window->terms_at_most).text,
                sim_phrase("the term rose by %" PRIu64 " %s",
                           state->end.highest_term - state->start.highest_term,
                           span_of(state).text)
                    .text);
    }
    if (window->has_leader_within) {
        struct sim_phrase measured =
            state->start.leader != SIM_NONE
                ? sim_phrase("node %u already led at %s", state->start.leader,
                             from.text)
                : sim_phrase("node %u led %s after %s", state->first_leader,
                             sim_duration(state->leader_after_us).text,
                             from.text);
        add_key(listing, NEEDS_STATE, "leader_within",
                sim_duration(window->leader_within_us).text, measured.text);
    }
    if (sim_expect_new_leader_us(window) > 0) {
        add_key(listing, NEEDS_STATE, "new_leader_within",
                sim_duration(sim_expect_new_leader_us(window)).text,
                sim_phrase("node %u was elected %s after %s", state->elected,
                           sim_duration(state->elected_after_us).text,
                           from.text)
                    .text);
    }
}

static void add_final_state(const struct listing *listing)
{
    const struct sim_expect_window *window = listing->state->window;
    struct sim_phrase measured =
        sim_phrase("true at %s", sim_duration(listing->state->end_us).text);
    if (window->has_leader) {
        add_key(listing, NEEDS_STATE, "leader",
                window->leader == SIM_NONE
                    ? "none"
                    : sim_phrase("%u", window->leader).text,
                measured.text);
    }
    if (window->has_voters) {
        char voters[SIM_CONFIGURATION_TEXT_SIZE];
        sim_configuration_describe(
            &(struct sim_configuration){.voters = window->voters}, voters);
        add_key(listing, NEEDS_STATE, "voters", voters, measured.text);
    }
    for (uint32_t i = 0; i < window->n_logs; i++) {
        add_key(listing, NEEDS_STATE, sim_phrase("log/%u", i).text,
                sim_phrase("of node %u", window->logs[i].node).text,
                measured.text);
    }
}

void sim_expect_list(const struct sim_expect_tracker *tracker,
                     struct sim_expectations *list)
{
    for (uint32_t i = 0; i < tracker->count; i++) {
        const struct listing listing = {tracker, &tracker->windows[i], list};
        const struct counts counts = expect__counts_of(listing.state);
        for (size_t k = 0; k < EXPECT_COUNTS; k++) {
            add_count(&listing, &counts.items[k],
                      k < EXPECT_COUNTS_OF_STATE ? NEEDS_STATE : NEEDS_CLIENTS);
        }
        add_answered_within(&listing);
        add_elections(&listing);
        add_final_state(&listing);
    }
}
