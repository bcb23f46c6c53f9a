#include "sim/engine/clients/outcomes.h"

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/engine/clients/internal.h"

void sim_clients_follow_attempts(struct sim_clients *clients,
                                 struct sim_outcomes *outcomes)
{
    clients->outcomes = outcomes;
}

void sim_outcomes_add_attempt(struct sim_outcomes *outcomes,
                              struct sim_attempt attempt)
{
    outcomes->n_attempts++;
    outcomes->active_us = attempt.sent_us;
    SIM_PUSH(outcomes->open, outcomes->n_open, outcomes->capacity, attempt);
}

static void add_success(struct sim_successes *successes,
                        const struct sim_attempt *attempt, uint64_t now_us)
{
    successes->sent_us = sim_max(successes->sent_us, attempt->sent_us);
    successes->answered_us = now_us;
}

void sim_outcomes_add_reply(struct sim_outcomes *outcomes,
                            const struct sim_reply *reply, uint64_t now_us)
{
    size_t end = outcomes->n_open;
    while (end > 0 && outcomes->open[end - 1].tag != reply->tag) {
        end--;
    }
    if (end == 0) {
        return;
    }
    struct sim_attempt *attempt = &outcomes->open[end - 1];
    if (reply->answer == SIM_ANSWER_UNKNOWN) {
        attempt->unknown_us = sim_min(attempt->unknown_us, now_us);
        return;
    }
    outcomes->active_us = now_us;
    if (reply->answer == SIM_ANSWER_DONE) {
        add_success(&outcomes->of_all, attempt, now_us);
        if (attempt->is_command) {
            add_success(&outcomes->of_commands, attempt, now_us);
        }
    }
    SIM_REMOVE(outcomes->open, outcomes->n_open, end - 1, 1);
}
