/* Lists the expectations of each time window, with what was measured. */
#include "sim/checks/expect/listing.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/expect/expect.h"
#include "sim/checks/expect/internal.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/waits.h"
#include "sim/engine/node/traits.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/stall/stall.h"
#include "sim/node.h"
#include "sim/scenario/parsed.h"

struct sim_expectation *sim_expectations_add(struct sim_expectations *list,
                                             const char *pointer,
                                             const char *title,
                                             enum sim_expectation_result result,
                                             const char *format, ...)
{
    struct sim_text text = {0};
    va_list arguments;
    va_start(arguments, format);
    sim_text_add_list(&text, format, arguments);
    va_end(arguments);
    struct sim_expectation item = {
        .pointer = sim_phrase("%s", pointer),
        .title = sim_phrase("%s", title),
        .result = result,
        .text = text.bytes,
        .name = sim_phrase("%.*s", (int)strcspn(title, " "), title)};
    if (result == SIM_EXPECTATION_NOT_CHECKED) {
        sim_expectation_set_note(&item, text.bytes);
    }
    SIM_PUSH(list->items, list->count, list->capacity, item);
    return &list->items[list->count - 1];
}

void sim_expectation_set_note(struct sim_expectation *item, const char *text)
{
    free(item->note);
    item->note = sim_strdup(text);
}

static bool begins_with(const char *text, const char *beginning)
{
    return strncmp(text, beginning, strlen(beginning)) == 0;
}

bool sim_is_expectation(const char *pointer)
{
    return begins_with(pointer, "/expect/") ||
           (begins_with(pointer, "/faults/") &&
            begins_with(strrchr(pointer, '/'), "/expect_"));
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
        free(list->items[i].note);
    }
    free(list->items);
    *list = (struct sim_expectations){.items = NULL};
}

/* --- the keys of a window ------------------------------------------------- */

/* A longer list of expected terms is cut, so that its row fits on a line. */
#define MAX_TERMS_SIZE 24u

struct listing {
    const struct sim_expect_tracker *tracker;
    const struct window_state *state;
    struct sim_expectations *list;
};

enum need { NEEDS_CLIENTS, NEEDS_WAITS, NEEDS_STATE };

/* Returns why the window's keys of this kind were not checked, or NULL. An
 * expected violation does not keep a key from being met that `is_reached`. */
static const char *why_unchecked(const struct listing *listing, enum need need,
                                 bool is_reached)
{
    if (need == NEEDS_STATE && listing->tracker->hides_state) {
        return "a " SIM_OPAQUE_NOUN " hides its state";
    }
    if (!listing->state->is_checked &&
        !(is_reached && listing->tracker->is_cut_short)) {
        return "the run ended before its window did";
    }
    return need == NEEDS_WAITS && listing->state->n_waits == 0
               ? "no client waited in that time"
               : NULL;
}

/* What is listed of one key of a window. */
struct key {
    struct sim_phrase name; /* The rest of its pointer: "leader", "log/0". */
    enum need need;
    bool is_reached;                   /* No later event can make it miss. */
    struct sim_phrase argument;        /* It follows the key in the title. */
    struct sim_phrase if_met;          /* Its text, unless it was missed. */
    struct sim_phrase limit, measured; /* The cells of its row. */
};

/* Returns the key's miss, unless a longer run might have met it; or NULL. */
static const struct missed *find_miss(const struct listing *listing,
                                      const char *name)
{
    const struct sim_expect_tracker *tracker = listing->tracker;
    struct sim_phrase pointer =
        sim_phrase("%s/%s", listing->state->pointer, name);
    for (uint32_t i = 0; i < tracker->n_missed; i++) {
        const struct missed *missed = &tracker->missed[i];
        if (strcmp(missed->miss.pointer, pointer.text) == 0 &&
            !missed->miss.is_cut_short) {
            return missed;
        }
    }
    return NULL;
}

/* What a scenario needs before a count can rise at all. */
static const char *const conditions[] = {
    [SIM_SYMPTOM_FEW_READS] = "reads through the log do not count",
    [SIM_SYMPTOM_FEW_SNAPSHOTS] =
        "a node makes a snapshot only for \"snapshots\" or \"compact\"",
    [SIM_SYMPTOM_FEW_INSTALLS] =
        "a leader sends a snapshot only for entries that it has dropped",
    [SIM_SYMPTOM_FEW_WRITE_ERRORS] =
        "writes fail only by \"fsync_errors\" or by a fault of a disk",
    [SIM_SYMPTOM_FEW_TORN_RECORDS] = ("only a crash during a write tears a "
                                      "record, which the next start finds"),
    [SIM_SYMPTOM_FEW_REFUSED_STARTS] =
        "a node refuses to start only from a corrupted disk",
};

/* Notes when the miss came true after all, or else what it depends on. */
static void note_miss(struct sim_expectation *item, const struct missed *missed)
{
    char lateness[sizeof missed->miss.text] = "";
    const struct sim_symptom *symptom = &missed->miss.symptom;
    size_t kind = symptom->kind;
    if (symptom->wait != NULL) {
        item->missed_us = symptom->wait->from_us;
    } else if (symptom->time.until_us != SIM_UNLIMITED) {
        item->missed_us = symptom->time.until_us;
    }

    expect__add_lateness(&missed->late, lateness, sizeof lateness);
    if (lateness[0] != '\0') {
        sim_expectation_set_note(item, lateness + strlen("; "));
    } else if (kind < sizeof conditions / sizeof *conditions &&
               conditions[kind] != NULL) {
        sim_expectation_set_note(item, conditions[kind]);
    }
}

static struct sim_expectation *add_key(const struct listing *listing,
                                       const struct key *key)
{
    const struct sim_expect_tracker *tracker = listing->tracker;
    const struct window_state *state = listing->state;
    const char *name = key->name.text;
    const struct missed *missed = find_miss(listing, name);
    const char *reason = why_unchecked(listing, key->need, key->is_reached);
    if (reason == NULL && tracker->n_missed == SIM_EXPECT_MAX_MISSES) {
        reason = "too many others were missed";
    }

    enum sim_expectation_result result = SIM_EXPECTATION_MET;
    const char *text = key->if_met.text;
    if (missed != NULL) {
        result = SIM_EXPECTATION_MISSED;
        text = missed->miss.text;
    } else if (reason != NULL) {
        result = SIM_EXPECTATION_NOT_CHECKED;
        text = reason;
    }

    struct sim_expectation *item = sim_expectations_add(
        listing->list, sim_phrase("%s/%s", state->pointer, name).text,
        sim_phrase("%.*s %s", (int)strcspn(name, "/"), name, key->argument.text)
            .text,
        result, "%s", text);
    item->limit = key->limit;
    item->measured = key->measured;
    if (state != tracker->windows) {
        item->window = (struct sim_interval){state->window->from_us,
                                             state->window->until_us};
    }
    if (missed != NULL) {
        note_miss(item, missed);
    }
    return item;
}

static struct sim_phrase cell(struct sim_quantity quantity)
{
    return sim_phrase("%s", quantity.text);
}

static struct key key_of_count(struct sim_phrase name, enum need need,
                               uint64_t limit, uint64_t count)
{
    return (struct key){.name = name,
                        .need = need,
                        .argument = sim_phrase("%" PRIu64, limit),
                        .limit = cell(sim_with_commas(limit)),
                        .measured = cell(sim_with_commas(count))};
}

/* `took_us` is SIM_NEVER if what the key waits for has not come. */
static struct key key_of_deadline(const char *name, enum need need,
                                  uint64_t limit_us, uint64_t took_us)
{
    return (struct key){
        .name = sim_phrase("%s", name),
        .need = need,
        .is_reached = need != NEEDS_WAITS && took_us <= limit_us,
        .argument = cell(sim_duration(limit_us)),
        .limit = cell(sim_span(limit_us)),
        .measured = took_us == SIM_NEVER
                        ? sim_phrase("none")
                        : cell(sim_span_beside(took_us, limit_us))};
}

/* Returns "from 2.000 s to 4.000 s". */
static struct sim_phrase span_of(const struct window_state *state)
{
    return sim_phrase("from %s to %s", sim_time(state->window->from_us).text,
                      sim_time(state->end_us).text);
}

static void add_count(const struct listing *listing, const struct count *count,
                      enum need need)
{
    const struct window_state *state = listing->state;
    uint64_t before = expect__count(&state->start, count->field);
    uint64_t after = expect__count(&state->end, count->field);
    uint64_t rise = after > before ? after - before : 0;
    struct sim_phrase if_met = sim_phrase(
        "%s %s", sim_count(rise, expect__key_text(count->what).text).text,
        span_of(state).text);
    if (count->at_least > 0) {
        struct key key = key_of_count(sim_phrase("%ss_at_least", count->what),
                                      need, count->at_least, rise);
        key.is_reached = rise >= count->at_least;
        key.if_met = if_met;
        add_key(listing, &key);
    }
    if (count->at_most != SIM_UNLIMITED) {
        struct key key = key_of_count(sim_phrase("%ss_at_most", count->what),
                                      need, count->at_most, rise);
        key.if_met = if_met;
        add_key(listing, &key);
    }
}

static void note_late_answers(struct sim_expectation *item,
                              const struct sim_symptom *symptom,
                              uint64_t limit_us)
{
    const struct sim_wait *wait = symptom->wait;
    bool is_too_long = wait->waited_us > limit_us;
    item->measured = is_too_long
                         ? cell(sim_span_beside(wait->waited_us, limit_us))
                         : sim_phrase("no answer");
    free(item->note);
    item->note =
        sim_format("%s of %s operations %s late. %s began at %s",
                   sim_with_commas(symptom->waits.late).text,
                   sim_with_commas(symptom->waits.all).text,
                   symptom->waits.late == 1 ? "was" : "were",
                   is_too_long ? "The slowest" : "One that was never answered",
                   sim_time(wait->from_us).text);
}

static void add_answered_within(const struct listing *listing)
{
    const struct window_state *state = listing->state;
    if (state->wait_window == 0) {
        return;
    }
    uint64_t limit_us = state->answers->within_us;
    struct key key = key_of_deadline("answered_within", NEEDS_WAITS, limit_us,
                                     state->longest_wait_us);
    key.if_met =
        sim_phrase("the longest of %s %s took %s%s",
                   sim_count(state->n_waits, "wait").text, span_of(state).text,
                   state->cuts_wait ? "at least " : "",
                   sim_span(state->longest_wait_us).text);
    struct sim_expectation *item = add_key(listing, &key);
    const struct missed *missed = find_miss(listing, key.name.text);
    if (missed != NULL) {
        note_late_answers(item, &missed->miss.symptom, limit_us);
    }
    bool shows_time = missed == NULL || state->longest_wait_us > limit_us;
    if (state->cuts_wait && shows_time) {
        item->measured = sim_phrase("at least %s", item->measured.text);
    }
}

static void add_terms(const struct listing *listing)
{
    const struct window_state *state = listing->state;
    uint64_t rise = state->end.highest_term - state->start.highest_term;
    if (state->window->terms_at_most != SIM_UNLIMITED) {
        struct key key = key_of_count(sim_phrase("terms_at_most"), NEEDS_STATE,
                                      state->window->terms_at_most, rise);
        key.if_met = sim_phrase("the term rose by %" PRIu64 " %s", rise,
                                span_of(state).text);
        add_key(listing, &key);
    }
}

static void add_elections(const struct listing *listing)
{
    const struct window_state *state = listing->state;
    const struct sim_expect_window *window = state->window;
    struct sim_quantity from = sim_time(window->from_us);
    if (window->has_leader_within) {
        struct key key = key_of_deadline(
            "leader_within", NEEDS_STATE, window->leader_within_us,
            state->had_leader ? state->leader_after_us : SIM_NEVER);
        key.if_met =
            state->start.leader != SIM_NONE
                ? sim_phrase("node %u already led at %s", state->start.leader,
                             from.text)
                : sim_phrase("node %u led %s after %s", state->first_leader,
                             sim_span(state->leader_after_us).text, from.text);
        add_key(listing, &key);
    }
    if (sim_expect_new_leader_us(window) > 0) {
        struct key key = key_of_deadline(
            "new_leader_within", NEEDS_STATE, sim_expect_new_leader_us(window),
            state->phase == AHEAD || state->awaits_election
                ? SIM_NEVER
                : state->elected_after_us);
        key.if_met =
            sim_phrase("node %u was elected %s after %s", state->elected,
                       sim_span(state->elected_after_us).text, from.text);
        add_key(listing, &key);
    }
}

/* --- the state at the end of a window ------------------------------------- */

static struct key key_of_state(const struct listing *listing,
                               struct sim_phrase name,
                               struct sim_phrase argument)
{
    return (struct key){
        .name = name,
        .need = NEEDS_STATE,
        .argument = argument,
        .if_met =
            sim_phrase("true at %s", sim_time(listing->state->end_us).text),
        .limit = argument};
}

static struct sim_phrase leader_cell(uint32_t leader)
{
    return leader == SIM_NONE ? sim_phrase("none") : sim_phrase("%u", leader);
}

static struct sim_phrase set_cell(const struct sim_set *set)
{
    char text[SIM_CONFIGURATION_TEXT_SIZE];
    sim_set_describe(set, text);
    return sim_phrase("%s", text);
}

static void add_leader(const struct listing *listing)
{
    const struct window_state *state = listing->state;
    if (state->window->has_leader) {
        struct key key = key_of_state(listing, sim_phrase("leader"),
                                      leader_cell(state->window->leader));
        key.measured = leader_cell(state->end.leader);
        add_key(listing, &key);
    }
}

static void add_voters(const struct listing *listing)
{
    const struct window_state *state = listing->state;
    if (!state->window->has_voters) {
        return;
    }
    struct key key = key_of_state(listing, sim_phrase("voters"),
                                  set_cell(&state->window->voters));
    key.measured = state->end.members == NULL
                       ? sim_phrase("no leader")
                       : sim_phrase("%s%s", set_cell(&state->end_voters).text,
                                    state->ends_joint ? " (joint)" : "");
    add_key(listing, &key);
}

static void add_log(const struct listing *listing, uint32_t number)
{
    const struct sim_expect_log *log = &listing->state->window->logs[number];
    struct key key = key_of_state(listing, sim_phrase("log/%u", number),
                                  sim_phrase("of node %u", log->node));
    struct sim_text terms = sim_text_in(key.limit.text, MAX_TERMS_SIZE);
    for (uint32_t i = 0; i < log->n_terms; i++) {
        sim_text_add(&terms, "%s%" PRIu64, i > 0 ? " " : "", log->terms[i]);
    }

    struct sim_expectation *item = add_key(listing, &key);
    bool is_missed = item->result == SIM_EXPECTATION_MISSED;
    item->name = item->title;
    item->measured = sim_phrase(is_missed ? "differs" : "the same");
    if (is_missed) {
        sim_expectation_set_note(item, item->text);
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
        add_terms(&listing);
        add_elections(&listing);
        add_leader(&listing);
        add_voters(&listing);
        for (uint32_t k = 0; k < listing.state->window->n_logs; k++) {
            add_log(&listing, k);
        }
    }
}
