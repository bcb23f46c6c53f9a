#include "sim/checks/expect/internal.h"

#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/configuration.h"

static struct window_state *begun(const struct sim_expect_tracker *tracker,
                                  size_t i)
{
    return &tracker->windows[tracker->cursor.begun[i]];
}

/* Returns when the next sample is needed: at once, while a miss is watched. */
static uint64_t next_edge(const struct sim_expect_tracker *tracker)
{
    uint64_t next_us = tracker->n_watched > 0 ? 0 : tracker->opens_us;
    for (size_t i = 0; i < tracker->cursor.n_begun; i++) {
        const struct window_state *state = begun(tracker, i);
        if (state->phase == OPEN && state->window->until_us < next_us) {
            next_us = state->window->until_us;
        }
    }
    return next_us;
}

struct sim_expect_tracker *sim_expect_new(const struct sim_expect *expect,
                                          const struct sim_log_tree *tree)
{
    struct sim_expect_tracker *tracker = sim_calloc(1, sizeof *tracker);
    tracker->expect = expect;
    tracker->tree = tree;
    tracker->count = expect->n_during + 1;
    tracker->windows = sim_calloc(tracker->count, sizeof *tracker->windows);
    for (uint32_t i = 0; i < tracker->count; i++) {
        struct window_state *state = &tracker->windows[i];
        if (i == 0) {
            state->window = &expect->whole;
            snprintf(state->pointer, sizeof state->pointer, "/expect");
        } else {
            state->window = &expect->during[i - 1];
            snprintf(state->pointer, sizeof state->pointer, "/expect/during/%u",
                     i - 1);
        }
        sim_timetable_add(&tracker->by_start, state->window->from_us);
    }
    return tracker;
}

void sim_expect_free(struct sim_expect_tracker *tracker)
{
    if (tracker != NULL) {
        sim_timetable_free(&tracker->by_start);
        sim_timetable_cursor_free(&tracker->cursor);
        free(tracker->windows);
        free(tracker);
    }
}

uint64_t sim_expect_next_us(const struct sim_expect_tracker *tracker)
{
    return tracker->next_us;
}

/* --- time ---------------------------------------------------------------- */

static void open_window(struct sim_expect_tracker *tracker,
                        struct window_state *state,
                        const struct sim_expect_sample *sample)
{
    state->phase = OPEN;
    state->start = *sample;
    state->had_leader = sample->leader != SIM_NONE;
    state->awaits_election = sim_expect_new_leader_us(state->window) > 0;
    tracker->n_awaiting += !state->had_leader;
    tracker->n_awaiting += state->awaits_election;
}

static void keep_end(struct window_state *state,
                     const struct sim_expect_sample *sample)
{
    state->end = *sample;
    if (sample->members != NULL) {
        state->end_voters = sample->members->voters;
        state->ends_joint = sim_configuration_is_joint(sample->members);
    }
}

static void close_window(struct sim_expect_tracker *tracker,
                         struct window_state *state, uint64_t now_us,
                         const struct sim_expect_sample *sample)
{
    uint64_t until_us = state->window->until_us;
    keep_end(state, sample);
    state->end_us = until_us < now_us ? until_us : now_us;
    state->is_checked = true;
    expect__check(tracker, state, state->end_us, sample);
    state->phase = CLOSED;
    tracker->n_awaiting -= !state->had_leader;
    tracker->n_awaiting -= state->awaits_election;
}

/* Opens and closes all windows whose edge is not after `now_us`. */
static void pass_edges(struct sim_expect_tracker *tracker, uint64_t now_us,
                       const struct sim_expect_sample *sample)
{
    struct sim_timetable_cursor *cursor = &tracker->cursor;
    size_t kept = 0;
    tracker->opens_us =
        sim_timetable_advance(&tracker->by_start, cursor, now_us);
    for (size_t i = 0; i < cursor->n_begun; i++) {
        struct window_state *state = begun(tracker, i);
        if (state->phase == AHEAD) {
            open_window(tracker, state, sample);
        }
        if (state->phase == OPEN && now_us >= state->window->until_us) {
            close_window(tracker, state, now_us, sample);
        }
        if (state->phase == OPEN) {
            cursor->begun[kept++] = cursor->begun[i];
        }
    }
    cursor->n_begun = kept;
}

/* Notes the sample's leader in the windows that wait for one. */
static void note_leader(struct sim_expect_tracker *tracker, uint64_t now_us,
                        const struct sim_expect_sample *sample)
{
    for (size_t i = 0; i < tracker->cursor.n_begun; i++) {
        struct window_state *state = begun(tracker, i);
        if (state->phase == OPEN && !state->had_leader) {
            state->had_leader = true;
            state->leader_after_us = now_us - state->window->from_us;
            state->first_leader = sample->leader;
            tracker->n_awaiting--;
        }
        if (state->phase == OPEN && state->awaits_election &&
            sample->elections > state->start.elections) {
            state->awaits_election = false;
            state->elected_after_us = now_us - state->window->from_us;
            state->elected = sample->leader;
            tracker->n_awaiting--;
        }
    }
}

static void note_lost_leader(struct sim_expect_tracker *tracker,
                             uint64_t now_us)
{
    for (size_t i = 0; i < tracker->cursor.n_begun; i++) {
        struct window_state *state = begun(tracker, i);
        if (state->phase == OPEN && state->window->has_leader &&
            state->window->leader == tracker->leader) {
            state->led_until_us = now_us;
        }
    }
}

/* Notes the misses that have come true since the last call. */
static void look_for_late(struct sim_expect_tracker *tracker,
                          const struct sim_expect_sample *sample)
{
    for (uint32_t i = 0; i < tracker->n_missed; i++) {
        struct late *late = &tracker->missed[i].late;
        if (!late->came && expect__is_true(late, tracker->tree, sample)) {
            late->came = true;
            late->came_us = tracker->seen_us;
            late->leader = sample->leader;
            late->healed = tracker->healed;
            late->after_end = tracker->ended;
            tracker->n_watched--;
        }
    }
}

void sim_expect_advance(struct sim_expect_tracker *tracker, uint64_t now_us,
                        const struct sim_expect_sample *sample)
{
    if (tracker->n_watched > 0) {
        look_for_late(tracker, sample);
    }
    if (now_us >= tracker->next_us) {
        pass_edges(tracker, now_us, sample);
        tracker->next_us = next_edge(tracker);
    }
    if (sample->leader != SIM_NONE && tracker->n_awaiting > 0) {
        note_leader(tracker, now_us, sample);
    }
    if (sample->leader != tracker->leader) {
        note_lost_leader(tracker, now_us);
    }
    tracker->leader = sample->leader;
    tracker->seen_us = now_us;
}

void sim_expect_end(struct sim_expect_tracker *tracker, uint64_t now_us,
                    const struct sim_expect_sample *sample, bool heals)
{
    sim_expect_advance(tracker, now_us, sample);
    tracker->ended = true;
    tracker->ended_us = now_us;
    tracker->n_missed_by_end = tracker->n_missed;
    for (size_t i = 0; i < tracker->cursor.n_begun; i++) {
        struct window_state *state = begun(tracker, i);
        if (state->phase == OPEN && state->window->until_us == SIM_UNLIMITED) {
            close_window(tracker, state, now_us, sample);
        }
    }
    tracker->healed = heals;
    tracker->next_us = next_edge(tracker);
}

static void check_violation(struct sim_expect_tracker *tracker,
                            const struct sim_violation *violation)
{
    const struct sim_expect *expect = tracker->expect;
    if (!expect->violation ||
        (violation != NULL && violation->property == expect->property)) {
        return;
    }
    expect__note(tracker, &tracker->windows[0], "/violation",
                 (struct sim_symptom){.kind = SIM_SYMPTOM_NO_VIOLATION}, NULL,
                 "expected a violation of %s, saw %s",
                 sim_property_name(expect->property),
                 violation != NULL ? sim_property_name(violation->property)
                                   : "none");
}

/* Returns whether an expected violation ended the run before its duration. */
static bool is_cut_short(const struct sim_expect_tracker *tracker,
                         const struct sim_violation *violation)
{
    return violation != NULL && tracker->expect->violation &&
           tracker->expect->property == violation->property &&
           violation->time_us <= tracker->ended_us;
}

/* Returns whether a longer run might have made the miss good in time. */
static bool is_early(const struct missed *missed, uint64_t now_us)
{
    return missed->late.kind != LATE_NOT && missed->late.due_us >= now_us;
}

static void mark_early_misses(struct sim_expect_tracker *tracker,
                              uint64_t now_us)
{
    for (uint32_t i = tracker->n_missed_by_end; i < tracker->n_missed; i++) {
        struct missed *missed = &tracker->missed[i];
        missed->miss.is_cut_short = is_early(missed, now_us);
    }
}

/* Notes what a window has already missed, although the run ends within it. */
static void check_open_window(struct sim_expect_tracker *tracker,
                              struct window_state *state, uint64_t now_us,
                              const struct sim_expect_sample *sample)
{
    uint32_t n_kept = tracker->n_missed;
    keep_end(state, sample);
    state->end_us = now_us;
    expect__check(tracker, state, now_us, sample);
    for (uint32_t i = n_kept; i < tracker->n_missed; i++) {
        const struct missed missed = tracker->missed[i];
        tracker->missed[i] = (struct missed){.late.kind = LATE_NOT};
        if (!is_early(&missed, now_us)) {
            tracker->missed[n_kept++] = missed;
        } else if (!missed.late.came) {
            tracker->n_watched--;
        }
    }
    tracker->n_missed = n_kept;
}

/* Notes the windows whose end the run did not reach. */
static void check_cut_short(struct sim_expect_tracker *tracker, uint64_t now_us)
{
    uint32_t first = tracker->n_missed;
    for (uint32_t i = 0; i < tracker->count; i++) {
        const struct window_state *state = &tracker->windows[i];
        bool ahead = state->phase == AHEAD;
        if (state->phase != CLOSED) {
            uint64_t due_us = sim_max(now_us, ahead ? state->window->from_us
                                                    : state->window->until_us);
            expect__note(tracker, state, ahead ? "/from" : "/until",
                         (struct sim_symptom){.kind = SIM_SYMPTOM_NONE}, NULL,
                         "the run ended at %s, %s before this time window %s",
                         sim_time(now_us).text, sim_span(due_us - now_us).text,
                         ahead ? "begins" : "ends");
        }
    }
    for (uint32_t i = first; i < tracker->n_missed; i++) {
        tracker->missed[i].miss.is_cut_short = true;
    }
}

/* An expected violation excuses only what a longer run might have made good. */
static void drop_early_misses(struct sim_expect_tracker *tracker)
{
    uint32_t n_kept = tracker->n_missed_by_end;
    for (uint32_t i = n_kept; i < tracker->n_missed; i++) {
        const struct missed *missed = &tracker->missed[i];
        if (!missed->miss.is_cut_short &&
            !is_early(missed, tracker->ended_us)) {
            tracker->missed[n_kept++] = *missed;
        }
    }
    tracker->n_missed = n_kept;
}

uint32_t sim_expect_finish(struct sim_expect_tracker *tracker, uint64_t now_us,
                           const struct sim_expect_sample *sample,
                           const struct sim_violation *violation,
                           struct sim_expect_miss misses[SIM_EXPECT_MAX_MISSES])
{
    sim_expect_advance(tracker, now_us, sample);
    bool is_stopped = !tracker->ended;
    if (is_stopped) {
        sim_expect_end(tracker, now_us, sample, false);
        mark_early_misses(tracker, now_us);
        for (uint32_t i = 0; i < tracker->count; i++) {
            if (tracker->windows[i].phase == OPEN) {
                check_open_window(tracker, &tracker->windows[i], now_us,
                                  sample);
            }
        }
        check_cut_short(tracker, now_us);
    }
    expect__finish_waits(tracker);
    tracker->is_cut_short = is_cut_short(tracker, violation);
    if (tracker->is_cut_short) {
        drop_early_misses(tracker);
        is_stopped = true;
    }
    /* What holds up to a violation need not hold up to the end of the run. */
    for (uint32_t i = 0; is_stopped && i < tracker->count; i++) {
        struct window_state *state = &tracker->windows[i];
        state->is_checked &= state->window->until_us != SIM_UNLIMITED;
    }
    check_violation(tracker, violation);
    for (uint32_t i = 0; i < tracker->n_missed; i++) {
        struct missed *missed = &tracker->missed[i];
        expect__add_lateness(&missed->late, missed->miss.text,
                             sizeof missed->miss.text);
        if (missed->miss.symptom.wait != NULL) {
            expect__add_wait(missed);
        }
        misses[i] = missed->miss;
    }
    return tracker->n_missed;
}

/* Returns the script's first fault if it comes after `elected_us` and before
 * `until_us`; else NULL. An expired timer is not a fault. */
static const struct sim_fault *
first_fault_after(const struct sim_scenario *scenario, uint64_t elected_us,
                  uint64_t until_us)
{
    const struct sim_fault *first = NULL;
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        const struct sim_fault *fault = &scenario->faults[i];
        const struct sim_trigger *trigger = &fault->trigger;
        if (fault->action.kind == SIM_ACTION_EXPIRE) {
            continue;
        }
        if (trigger->kind == SIM_TRIGGER_AT) {
            if (trigger->at_us <= elected_us) {
                return NULL;
            }
            first = trigger->at_us < until_us ? fault : first;
            until_us = trigger->at_us < until_us ? trigger->at_us : until_us;
        } else if (first == NULL) {
            bool needs_leader = trigger->kind == SIM_TRIGGER_WHEN &&
                                (trigger->event == SIM_EVENT_LEADER_ELECTED ||
                                 trigger->event == SIM_EVENT_COMMITTED);
            if (!needs_leader) {
                return NULL;
            }
            first = until_us == SIM_UNLIMITED ? fault : NULL;
        }
    }
    return first;
}

/* Notes a "new_leader_within" that was met before the faults that it is about.
 */
static void remark_first_election(const struct sim_scenario *scenario,
                                  const struct window_state *state,
                                  struct sim_remarks *remarks)
{
    const struct sim_expect_window *window = state->window;
    if (state->phase == AHEAD || sim_expect_new_leader_us(window) == 0 ||
        state->awaits_election || state->start.elections > 0) {
        return;
    }
    const struct sim_fault *fault = first_fault_after(
        scenario, window->from_us + state->elected_after_us, window->until_us);
    if (fault == NULL) {
        return;
    }
    bool is_timed = fault->trigger.kind == SIM_TRIGGER_AT;
    sim_remarks_add(
        remarks, SIM_REMARK_TRUE_BEFORE,
        sim_phrase("%s/new_leader_within", state->pointer).text,
        "the first election met this, before fault %u; to require one after "
        "it, write \"during\": [{\"from\": \"%s\", \"new_leader_within\": "
        "\"%s\"}]",
        (unsigned)(fault - scenario->faults) + 1,
        is_timed ? sim_duration(fault->trigger.at_us).text : "TIME",
        sim_duration(sim_expect_new_leader_us(window)).text);
}

void sim_expect_hide_state(struct sim_expect_tracker *tracker)
{
    tracker->hides_state = true;
}

static void remark_hidden(const struct window_state *state,
                          struct sim_remarks *remarks)
{
    const struct sim_expect_window *window = state->window;
    bool has_least =
        window->commits_at_least > 0 || window->elections_at_least > 0 ||
        window->snapshots_at_least > 0 || window->installs_at_least > 0;
    bool has_most = window->commits_at_most != SIM_UNLIMITED ||
                    window->elections_at_most != SIM_UNLIMITED ||
                    window->terms_at_most != SIM_UNLIMITED ||
                    window->installs_at_most != SIM_UNLIMITED;
    if (has_least || has_most || window->has_leader || window->has_voters ||
        window->has_leader_within || sim_expect_new_leader_us(window) > 0 ||
        window->n_logs > 0) {
        sim_remarks_add(remarks, SIM_REMARK_NO_EFFECT, state->pointer,
                        "what it expects of leaders, terms, commits, logs and "
                        "members was not checked, because a " SIM_OPAQUE_NOUN
                        " hides them");
    }
}

void sim_expect_remark(const struct sim_expect_tracker *tracker,
                       const struct sim_scenario *scenario,
                       struct sim_remarks *remarks)
{
    for (uint32_t i = 0; i < tracker->count; i++) {
        const struct window_state *state = &tracker->windows[i];
        if (tracker->hides_state) {
            remark_hidden(state, remarks);
            continue;
        }
        remark_first_election(scenario, state, remarks);
        if (state->phase != AHEAD && state->window->has_leader_within &&
            state->start.leader != SIM_NONE) {
            sim_remarks_add(remarks, SIM_REMARK_TRUE_BEFORE,
                            sim_phrase("%s/leader_within", state->pointer).text,
                            "node %u already led when this time window began; "
                            "to require an election, use \"new_leader_within\"",
                            state->start.leader);
        }
    }
}
