/* Follows each attempt of a client to its own answer, however late that comes.
 * A client that retries is content with any answer, which hides an attempt that
 * a node has lost. Attempts that succeed or are refused are forgotten. */
#ifndef SIM_CLIENT_OUTCOMES_H
#define SIM_CLIENT_OUTCOMES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/engine/clients/clients.h"

struct sim_attempt {
    uint64_t tag;
    uint32_t node; /* The one that was asked. */
    bool is_read;
    bool is_command; /* It is for the log, as a read can be too. */
    uint64_t sent_us;
    uint64_t unknown_us; /* When it got SIM_ANSWER_UNKNOWN, or SIM_NEVER. */
};

struct sim_successes {
    uint64_t sent_us;     /* When the latest that has succeeded was sent. */
    uint64_t answered_us; /* When one has last succeeded. */
};

/* All zero at first. The owner frees `open`. */
struct sim_outcomes {
    struct sim_attempt *open; /* Those without a clear answer, oldest first. */
    size_t n_open, capacity;
    uint64_t n_attempts;
    uint64_t active_us; /* When the latest was sent or clearly answered. */
    struct sim_successes of_all, of_commands;
};

/* Lets the clients fill in `outcomes`, which must outlive them. The attempts of
 * the probe are left out. */
void sim_clients_follow_attempts(struct sim_clients *clients,
                                 struct sim_outcomes *outcomes);

void sim_outcomes_add_attempt(struct sim_outcomes *outcomes,
                              struct sim_attempt attempt);
void sim_outcomes_add_reply(struct sim_outcomes *outcomes,
                            const struct sim_reply *reply, uint64_t now_us);

#endif
