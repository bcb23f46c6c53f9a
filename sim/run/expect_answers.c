/* Whether clients got their answers: "answers_at_least" and "answered_within".
 */
#include <inttypes.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/run/expect_internal.h"

static const struct sim_expect_answers *
answers_of(const struct sim_expect_tracker *tracker,
           const struct sim_expect_window *window)
{
    const struct sim_expect_answers *answers = tracker->answers;
    while (answers != NULL && answers->window != window) {
        answers = answers->next;
    }
    return answers;
}

void sim_expect_watch(struct sim_expect_tracker *tracker,
                      const struct sim_scenario *scenario,
                      struct sim_clients *clients)
{
    tracker->answers = scenario->expect_answers;
    tracker->clients = clients;
    for (uint32_t i = 0; i < tracker->count; i++) {
        struct stretch *stretch = &tracker->stretches[i];
        const struct sim_expect_window *window = stretch->window;
        const struct sim_expect_answers *answers = answers_of(tracker, window);
        if (answers != NULL && answers->within_us > 0) {
            stretch->watched =
                sim_clients_watch(clients, window->from_us,
                                  window->until_us < scenario->duration_us
                                      ? window->until_us
                                      : scenario->duration_us,
                                  answers->within_us);
        }
    }
}

uint64_t expect__answers_at_least(const struct sim_expect_tracker *tracker,
                                  const struct stretch *stretch)
{
    const struct sim_expect_answers *answers =
        answers_of(tracker, stretch->window);
    return answers != NULL ? answers->at_least : 0;
}

void expect__judge_answered_within(struct sim_expect_tracker *tracker,
                                   const struct stretch *stretch,
                                   uint64_t end_us)
{
    if (stretch->watched == 0) {
        return;
    }
    uint64_t within_us = answers_of(tracker, stretch->window)->within_us;
    struct sim_wait_counts counts =
        sim_clients_count_waits(tracker->clients, stretch->watched, end_us);
    const struct sim_wait *wait =
        sim_clients_longest_wait(tracker->clients, stretch->watched, end_us);
    if (wait->waited_us <= within_us) {
        /* What was given up will never be answered. */
        wait = sim_clients_longest_given_up(tracker->clients, stretch->watched);
        if (wait->waited_us == 0) {
            return;
        }
    }
    struct sim_question question = {
        .topic = SIM_TOPIC_SLOW_ANSWER, .wait = wait, .waits = counts};
    expect__note(tracker, stretch, "/answered_within", question, NULL,
                 "expected an answer to each operation within %s, but %" PRIu64
                 " of %" PRIu64 " missed that; %s: ",
                 sim_duration(within_us).text, counts.late, counts.all,
                 wait->waited_us > within_us ? "the longest" : "one of them");
}

void sim_expect_follow_waits(struct sim_expect_tracker *tracker,
                             uint64_t now_us)
{
    for (uint32_t i = 0; i < tracker->n_missed; i++) {
        if (tracker->missed[i].question.wait != NULL) {
            sim_clients_longest_wait(tracker->clients,
                                     tracker->missed[i].watched, now_us);
        }
    }
}

void expect__tell_wait(struct missed *missed)
{
    char wait[SIM_WAIT_TEXT_SIZE];
    size_t used = strlen(missed->unmet.text);
    struct sim_text rest = sim_text_in(missed->unmet.text + used,
                                       sizeof missed->unmet.text - used);
    sim_text_put(&rest, sim_wait_describe(missed->question.wait, wait));
}
