/* Finds the rule that applies to a message, among those of the scenario's
 * /network/messages, such as "delay the third vote request from 1 to 2". The
 * time for that grows only with the number of rules that have "since". */
#ifndef SIM_MESSAGE_RULES_H
#define SIM_MESSAGE_RULES_H

#include "sim/scenario/parsed.h"

struct sim_message_rules;

/* Returns NULL for a scenario without rules. `scenario` outlives the result. */
struct sim_message_rules *
sim_message_rules_new(const struct sim_scenario *scenario);
void sim_message_rules_free(struct sim_message_rules *rules);

/* Counts one more message from node `from` to node `to`. Returns the index of
 * the first rule that applies to it, or the number of rules if none does. */
uint32_t sim_message_rules_take(struct sim_message_rules *rules, uint32_t from,
                                uint32_t to, enum sim_message_kind kind,
                                uint64_t now_us);

#endif
