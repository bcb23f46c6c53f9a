/* Checks a test's expectation "answered_within": that no client waits longer
 * than that for an answer in a time window. A miss describes the longest
 * wait. */
#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/expect/internal.h"
#include "sim/engine/clients/waits.h"
#include "sim/engine/clients/whole_waits.h"

void sim_expect_measure_waits(struct sim_expect_tracker *tracker,
                              const struct sim_scenario *scenario,
                              struct sim_clients *clients)
{
    const struct sim_expect *expect = tracker->expect;
    tracker->clients = clients;
    for (const struct sim_expect_answers *answers = scenario->expect_answers;
         answers != NULL; answers = answers->next) {
        const struct sim_expect_window *window = answers->window;
        struct window_state *state =
            &tracker->windows[window == &expect->whole
                                  ? 0
                                  : window - expect->during + 1];
        state->answers = answers;
        if (answers->within_us == 0) {
            continue;
        }
        state->wait_window =
            window->until_us == SIM_UNLIMITED
                ? sim_clients_watch_to_answer(clients, window->from_us,
                                              scenario->duration_us,
                                              answers->within_us)
                : sim_clients_watch(clients, window->from_us, window->until_us,
                                    answers->within_us);
    }
}

bool sim_expect_awaits_answers(const struct sim_expect_tracker *tracker,
                               uint64_t now_us, uint64_t patience_us)
{
    assert(tracker->ended);
    for (uint32_t i = 0; i < tracker->count; i++) {
        const struct window_state *state = &tracker->windows[i];
        if (expect__follows_waits(state) &&
            now_us - tracker->ended_us <=
                sim_max(patience_us, state->answers->within_us) &&
            sim_clients_still_wait(tracker->clients, state->wait_window,
                                   now_us)) {
            return true;
        }
    }
    return false;
}

void expect__check_answered_within(struct sim_expect_tracker *tracker,
                                   struct window_state *state, uint64_t end_us)
{
    if (state->wait_window == 0) {
        return;
    }
    uint64_t within_us = state->answers->within_us;
    struct sim_wait_counts counts =
        sim_clients_count_waits(tracker->clients, state->wait_window, end_us);
    const struct sim_wait *wait =
        sim_clients_longest_wait(tracker->clients, state->wait_window, end_us);
    state->n_waits = counts.all;
    state->longest_wait_us = wait->waited_us;
    if (wait->waited_us <= within_us) {
        /* An operation that was given up will never be answered. */
        wait =
            sim_clients_longest_given_up(tracker->clients, state->wait_window);
        if (wait->waited_us == 0) {
            return;
        }
    }
    struct sim_symptom symptom = {
        .kind = SIM_SYMPTOM_SLOW_RESPONSE, .wait = wait, .waits = counts};
    expect__note(tracker, state, "/answered_within", symptom, NULL,
                 "expected an answer to each operation within %s, but %" PRIu64
                 " of %" PRIu64 " missed that; %s: ",
                 sim_span(within_us).text, counts.late, counts.all,
                 wait->waited_us > within_us ? "the longest" : "one of them");
}

void expect__finish_waits(struct sim_expect_tracker *tracker)
{
    uint64_t end_us = sim_max(tracker->followed_us, tracker->ended_us);
    for (uint32_t i = 0; i < tracker->count; i++) {
        struct window_state *state = &tracker->windows[i];
        if (state->phase == AHEAD || state->wait_window == 0) {
            continue;
        }
        if (expect__follows_waits(state)) {
            expect__check_answered_within(tracker, state, end_us);
        }
        state->cuts_wait =
            sim_clients_cut_wait(tracker->clients, state->wait_window, end_us);
    }
}

void sim_expect_follow_waits(struct sim_expect_tracker *tracker,
                             uint64_t now_us)
{
    tracker->followed_us = now_us;
    for (uint32_t i = 0; i < tracker->n_missed; i++) {
        if (tracker->missed[i].miss.symptom.wait != NULL) {
            sim_clients_longest_wait(tracker->clients,
                                     tracker->missed[i].wait_window, now_us);
        }
    }
}

void expect__add_wait(struct missed *missed)
{
    char wait[SIM_WAIT_TEXT_SIZE];
    size_t used = strlen(missed->miss.text);
    struct sim_text rest =
        sim_text_in(missed->miss.text + used, sizeof missed->miss.text - used);
    sim_text_put(&rest, sim_wait_describe(missed->miss.symptom.wait, wait));
}
