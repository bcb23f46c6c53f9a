/* Checks what a scenario (a test's description) expects of a time window, such
 * as "leader_within", and notes each miss. A sample is the cluster's state and
 * counters at one instant, here the window's end, the virtual time `end_us`. */
#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include "sim/base/text.h"
#include "sim/checks/expect/internal.h"
#include "sim/configuration.h"

void expect__note(struct sim_expect_tracker *tracker,
                  const struct window_state *state, const char *key,
                  struct sim_symptom symptom, const struct late *late,
                  const char *format, ...)
{
    assert(tracker->n_watched <= tracker->n_missed);
    if (tracker->n_missed == SIM_EXPECT_MAX_MISSES) {
        return;
    }
    struct missed *missed = &tracker->missed[tracker->n_missed++];
    struct sim_expect_miss *miss = &missed->miss;
    symptom.time.from_us = state->window->from_us;
    if (symptom.time.until_us == 0) {
        symptom.time.until_us = state->window->until_us;
    }
    missed->miss.symptom = symptom;
    missed->wait_window = state->wait_window;
    snprintf(miss->pointer, sizeof miss->pointer, "%s%s", state->pointer, key);
    va_list list;
    va_start(list, format);
    vsnprintf(miss->text, sizeof miss->text, format, list);
    va_end(list);
    if (late != NULL) {
        missed->late = *late;
        tracker->n_watched += late->came ? 0 : 1;
    }
}

/* Returns "leader 3" or "no leader". */
static struct sim_phrase leader_text(uint32_t leader)
{
    return leader == SIM_NONE ? sim_phrase("no leader")
                              : sim_phrase("leader %u", leader);
}

struct sim_phrase expect__key_text(const char *name)
{
    struct sim_phrase phrase = sim_phrase("%s", name);
    for (size_t i = 0; phrase.text[i] != '\0'; i++) {
        if (phrase.text[i] == '_') {
            phrase.text[i] = ' ';
        }
    }
    return phrase;
}

static void check_count(struct sim_expect_tracker *tracker,
                        const struct window_state *state, uint64_t end_us,
                        const struct count *count,
                        const struct sim_expect_sample *sample)
{
    uint64_t before = expect__count(&state->start, count->field);
    uint64_t after = expect__count(sample, count->field);
    /* A program that has refused to start may start after all. */
    assert(before <= after || count->too_few == SIM_SYMPTOM_FEW_REFUSED_STARTS);
    uint64_t seen = after > before ? after - before : 0;
    if (seen < count->at_least) {
        struct late late = {.kind = LATE_COUNT,
                            .count_name = count->what,
                            .count_offset = count->field,
                            .target = before + count->at_least,
                            .min_rise = count->at_least,
                            .due_us = end_us};
        struct sim_symptom symptom = {.kind = count->too_few};
        expect__note(
            tracker, state, sim_phrase("/%ss_at_least", count->what).text,
            symptom, &late, "expected at least %s, saw %" PRIu64,
            sim_count(count->at_least, expect__key_text(count->what).text).text,
            seen);
    }
    if (seen > count->at_most) {
        struct sim_symptom symptom = {.kind = count->too_many};
        expect__note(
            tracker, state, sim_phrase("/%ss_at_most", count->what).text,
            symptom, NULL, "expected at most %s, saw %" PRIu64,
            sim_count(count->at_most, expect__key_text(count->what).text).text,
            seen);
    }
}

static void check_term_rise(struct sim_expect_tracker *tracker,
                            const struct window_state *state,
                            const struct sim_expect_sample *sample)
{
    assert(state->start.highest_term <= sample->highest_term);
    uint64_t seen = sample->highest_term - state->start.highest_term;
    if (seen > state->window->terms_at_most) {
        expect__note(tracker, state, "/terms_at_most",
                     (struct sim_symptom){.kind = SIM_SYMPTOM_MANY_ELECTIONS},
                     NULL,
                     "expected the highest term to rise by at most %" PRIu64
                     ", but it rose from %" PRIu64 " to %" PRIu64,
                     state->window->terms_at_most, state->start.highest_term,
                     sample->highest_term);
    }
}

static void check_leader_within(struct sim_expect_tracker *tracker,
                                const struct window_state *state,
                                uint64_t end_us)
{
    const struct sim_expect_window *window = state->window;
    uint64_t due_us = window->from_us + window->leader_within_us;
    if (!window->has_leader_within) {
        return;
    }
    struct late late = {.kind = LATE_ANY_LEADER,
                        .due_us = due_us < end_us ? due_us : end_us};
    struct sim_symptom symptom = {.kind = SIM_SYMPTOM_FEW_ELECTIONS,
                                  .time.until_us = late.due_us};
    struct sim_quantity wanted = sim_span(window->leader_within_us);
    if (!state->had_leader) {
        expect__note(tracker, state, "/leader_within", symptom, &late,
                     "expected a leader within %s, saw none", wanted.text);
    } else if (state->leader_after_us > window->leader_within_us) {
        expect__note(
            tracker, state, "/leader_within", symptom, NULL,
            "expected a leader within %s, saw the first after %s: node %u, at "
            "%s",
            wanted.text, sim_span(state->leader_after_us).text,
            state->first_leader,
            sim_time(window->from_us + state->leader_after_us).text);
    }
}

static void check_new_leader(struct sim_expect_tracker *tracker,
                             const struct window_state *state, uint64_t end_us)
{
    uint64_t from_us = state->window->from_us;
    uint64_t within_us = sim_expect_new_leader_us(state->window);
    struct late late = {
        .kind = LATE_COUNT,
        .count_name = "election",
        .count_offset = offsetof(struct sim_expect_sample, elections),
        .target = state->start.elections + 1,
        .min_rise = 1,
        .due_us = from_us + within_us < end_us ? from_us + within_us : end_us};
    struct sim_symptom symptom = {.kind = SIM_SYMPTOM_FEW_ELECTIONS,
                                  .time.until_us = late.due_us};
    struct sim_quantity wanted = sim_span(within_us);
    if (state->awaits_election) {
        expect__note(tracker, state, "/new_leader_within", symptom, &late,
                     "expected a new leader within %s, but none was elected",
                     wanted.text);
    } else if (within_us > 0 && state->elected_after_us > within_us) {
        expect__note(tracker, state, "/new_leader_within", symptom, NULL,
                     "expected a new leader within %s, saw the first after %s: "
                     "node %u, at %s",
                     wanted.text, sim_span(state->elected_after_us).text,
                     state->elected,
                     sim_time(from_us + state->elected_after_us).text);
    }
}

static void check_end_leader(struct sim_expect_tracker *tracker,
                             const struct window_state *state, uint64_t end_us,
                             const struct sim_expect_sample *sample)
{
    const struct sim_expect_window *window = state->window;
    struct late late = {.kind = LATE_LEADER,
                        .node = window->leader,
                        .led_until_us = state->led_until_us,
                        .due_us = end_us};
    if (window->has_leader && window->leader != sample->leader) {
        expect__note(tracker, state, "/leader",
                     (struct sim_symptom){.kind = SIM_SYMPTOM_OTHER_LEADER,
                                          .node = window->leader},
                     &late, "expected %s at the end, saw %s",
                     leader_text(window->leader).text,
                     leader_text(sample->leader).text);
    }
}

static void check_end_voters(struct sim_expect_tracker *tracker,
                             const struct window_state *state, uint64_t end_us,
                             const struct sim_expect_sample *sample)
{
    struct sim_configuration wanted = {.voters = state->window->voters};
    struct late late = {
        .kind = LATE_VOTERS, .window = state->window, .due_us = end_us};
    char text[2][SIM_CONFIGURATION_TEXT_SIZE] = {"", "no leader"};
    if (!state->window->has_voters ||
        expect__voters_fit(state->window, sample)) {
        return;
    }
    sim_configuration_describe(&wanted, text[0]);
    if (sample->members != NULL) {
        sim_configuration_describe(sample->members, text[1]);
    }
    expect__note(tracker, state, "/voters",
                 (struct sim_symptom){.kind = SIM_SYMPTOM_MEMBERS}, &late,
                 "expected voters %s at the end, saw %s", text[0], text[1]);
}

static void check_log_terms(struct sim_expect_tracker *tracker,
                            const struct window_state *state, uint64_t end_us,
                            uint32_t i, const struct sim_expect_sample *sample)
{
    assert(i < state->window->n_logs);
    const struct sim_expect_log *log = &state->window->logs[i];
    struct late late = {
        .kind = LATE_LOG, .window = state->window, .log = i, .due_us = end_us};
    struct sim_symptom symptom = {.kind = SIM_SYMPTOM_LOG, .node = log->node};
    char key[24];
    snprintf(key, sizeof key, "/log/%u", i);
    sim_tip tip = sample->tips[log->node];
    if (tip == SIM_NO_TIP) {
        expect__note(tracker, state, key, symptom, &late,
                     "expected a log at node %u, but it is down", log->node);
        return;
    }
    uint64_t end = sim_log_tree_position(tracker->tree, tip).index;
    for (uint64_t index = 1; index <= log->n_terms; index++) {
        uint64_t wanted = log->terms[index - 1];
        bool exists = index <= end;
        sim_tip entry =
            exists ? sim_log_tree_ancestor(tracker->tree, tip, index) : tip;
        uint64_t term = sim_log_tree_position(tracker->tree, entry).term;
        if (!exists || term != wanted) {
            expect__note(tracker, state, key, symptom, &late,
                         "expected node %u to hold an entry of term %" PRIu64
                         " at index %" PRIu64 ", but %s %" PRIu64,
                         log->node, wanted, index,
                         exists ? "found term" : "its log ends at",
                         exists ? term : end);
            return;
        }
    }
}

#define FIELD(field) offsetof(struct sim_expect_sample, field)

struct counts expect__counts_of(const struct window_state *state)
{
    const struct sim_expect_window *window = state->window;
    uint64_t answers = state->answers != NULL ? state->answers->at_least : 0;
    return (struct counts){{
        {"commit", window->commits_at_least, window->commits_at_most,
         FIELD(commits), SIM_SYMPTOM_FEW_COMMITS, SIM_SYMPTOM_MANY_COMMITS},
        {"election", window->elections_at_least, window->elections_at_most,
         FIELD(elections), SIM_SYMPTOM_FEW_ELECTIONS,
         SIM_SYMPTOM_MANY_ELECTIONS},
        {"snapshot", window->snapshots_at_least, SIM_UNLIMITED,
         FIELD(snapshots), SIM_SYMPTOM_FEW_SNAPSHOTS, SIM_SYMPTOM_NONE},
        {"install", window->installs_at_least, window->installs_at_most,
         FIELD(installs), SIM_SYMPTOM_FEW_INSTALLS, SIM_SYMPTOM_MANY_INSTALLS},
        {"read", window->reads_at_least, SIM_UNLIMITED, FIELD(reads),
         SIM_SYMPTOM_FEW_READS, SIM_SYMPTOM_NONE},
        {"answer", answers, SIM_UNLIMITED, FIELD(answers),
         SIM_SYMPTOM_FEW_RESPONSES, SIM_SYMPTOM_NONE},
        {"write_error", window->write_errors_at_least, SIM_UNLIMITED,
         FIELD(write_errors), SIM_SYMPTOM_FEW_WRITE_ERRORS, SIM_SYMPTOM_NONE},
        {"torn_record", window->torn_records_at_least, SIM_UNLIMITED,
         FIELD(torn_records), SIM_SYMPTOM_FEW_TORN_RECORDS, SIM_SYMPTOM_NONE},
        {"refused_start", window->refused_starts_at_least, SIM_UNLIMITED,
         FIELD(refused_starts), SIM_SYMPTOM_FEW_REFUSED_STARTS,
         SIM_SYMPTOM_NONE},
    }};
}

void expect__check(struct sim_expect_tracker *tracker,
                   struct window_state *state, uint64_t end_us,
                   const struct sim_expect_sample *sample)
{
    assert(state->phase != AHEAD);
    assert(state->window->from_us <= end_us);
    const struct sim_expect_window *window = state->window;
    const struct counts counts = expect__counts_of(state);
    for (size_t i = tracker->hides_state ? EXPECT_COUNTS_OF_STATE : 0;
         i < EXPECT_COUNTS; i++) {
        check_count(tracker, state, end_us, &counts.items[i], sample);
    }
    if (!expect__follows_waits(state)) {
        expect__check_answered_within(tracker, state, end_us);
    }
    if (tracker->hides_state) {
        return;
    }
    check_term_rise(tracker, state, sample);
    check_leader_within(tracker, state, end_us);
    check_new_leader(tracker, state, end_us);
    check_end_voters(tracker, state, end_us, sample);
    check_end_leader(tracker, state, end_us, sample);
    for (uint32_t i = 0; i < window->n_logs; i++) {
        check_log_terms(tracker, state, end_us, i, sample);
    }
}
