/* Starts the requests of a scenario's script, and tells what became of them. A
 * step is the position of a request in the script, counted from 1. */
#ifndef SIM_CLIENTS_SCRIPT_H
#define SIM_CLIENTS_SCRIPT_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/engine/clients/clients.h"
#include "sim/scenario/actions.h"

/* A scenario cannot write or expect a longer value. */
#define SIM_SCRIPT_VALUE_BYTES 64u

enum sim_script_outcome {
    SIM_SCRIPT_NOT_BEGUN,  /* The script has not made the request. */
    SIM_SCRIPT_UNSENT,     /* Its client has got no session for it. */
    SIM_SCRIPT_UNANSWERED, /* No server has completed it. */
    SIM_SCRIPT_REFUSED,    /* It was sent once, and its server refused it. */
    SIM_SCRIPT_DONE,
};

struct sim_script_result {
    enum sim_script_outcome outcome;
    uint64_t sent_us;           /* When the script made the request. */
    uint64_t ended_us;          /* When it was done or refused, or SIM_NEVER. */
    bool is_open;               /* Its client still waits, or will try again. */
    bool has_failed_comparison; /* It is a write with "compare", and done. */
    /* The rest is the answer to a read that is done. */
    bool has_value;
    uint32_t value_size;
    uint8_t value[SIM_SCRIPT_VALUE_BYTES]; /* The first bytes of the value. */
};

/* What an order says besides the fields of struct sim_client_order. */
struct sim_script_manner {
    enum sim_write_way way; /* Set, append or delete. */
    /* There is no retry. The wait for such a request is not measured, because
     * the scenario may mean it to be lost. */
    bool is_sent_once;
};

void sim_clients_submit(struct sim_clients *clients, uint64_t now_us,
                        const struct sim_client_order *order,
                        struct sim_script_manner manner,
                        struct sim_client_action *action);

struct sim_script_result sim_clients_result(const struct sim_clients *clients,
                                            uint32_t step);

/* Returns the step that has sent the client's command `number`, or 0. */
uint32_t sim_clients_step_of_command(const struct sim_clients *clients,
                                     uint32_t client, uint64_t number);

#endif
