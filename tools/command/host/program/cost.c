#include "tools/command/host/program/cost.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/internal.h"
#include "tools/command/host/program/program.h"
#include "tools/command/host/program/state.h"

static const char *const keys[] = {
    [PROGRAM_COST_STARTS] = "starts",
    [PROGRAM_COST_POLLS] = "polls",
    [PROGRAM_COST_LONG_STEPS] = "long_steps",
    [PROGRAM_COST_MESSAGES] = "messages",
};
static_assert(sizeof keys / sizeof *keys == PROGRAM_COST_KINDS);

void program_cost_count(struct program_cost *cost, enum sim_input_kind input,
                        bool is_idle, uint64_t us)
{
    enum program_cost_kind kind = PROGRAM_COST_MESSAGES;
    if (input == SIM_INPUT_START) {
        kind = PROGRAM_COST_STARTS;
    } else if (input == SIM_INPUT_TIMER && is_idle) {
        kind = PROGRAM_COST_POLLS;
    } else if (us > PROGRAM_LONG_STEP_US) {
        kind = PROGRAM_COST_LONG_STEPS;
    }
    cost->us[kind] += us;
    cost->steps[kind]++;
}

void program_cost_add(struct program_cost *cost,
                      const struct program_cost *more)
{
    for (size_t i = 0; i < PROGRAM_COST_KINDS; i++) {
        cost->us[i] += more->us[i];
        cost->steps[i] += more->steps[i];
    }
    if (cost->polls_at[0] == '\0') {
        memcpy(cost->polls_at, more->polls_at, sizeof cost->polls_at);
    }
}

struct program_cost program_take_cost(const struct sim_node_type *type)
{
    struct program_cost cost = {0};
    if (program_is_type(type)) {
        cost = program__of(type)->cost;
        program__of(type)->cost = (struct program_cost){0};
    }
    return cost;
}

void program_cost_put(struct sim_json_writer *json,
                      const struct program_cost *cost)
{
    if (cost->steps[PROGRAM_COST_STARTS] == 0) {
        return;
    }
    sim_json_open_object(json, "cost");
    for (size_t i = 0; i < PROGRAM_COST_KINDS; i++) {
        sim_json_open_object(json, keys[i]);
        sim_json_put_number(json, "steps", cost->steps[i]);
        sim_json_put_number(json, "wall_us", cost->us[i]);
        sim_json_close_object(json);
    }
    json_put_if_any(json, "polls_at", cost->polls_at);
    sim_json_close_object(json);
}

struct program_cost program_cost_read(const cJSON *report)
{
    const cJSON *object = json_member(report, "cost");
    struct program_cost cost = {0};
    for (size_t i = 0; i < PROGRAM_COST_KINDS; i++) {
        const cJSON *part = json_member(object, keys[i]);
        cost.steps[i] = json_number_or_0(json_member(part, "steps"));
        cost.us[i] = json_number_or_0(json_member(part, "wall_us"));
    }
    snprintf(cost.polls_at, sizeof cost.polls_at, "%s",
             json_text_or_empty(object, "polls_at"));
    terminal_make_plain(cost.polls_at, TERMINAL_ONE_LINE);
    return cost;
}
