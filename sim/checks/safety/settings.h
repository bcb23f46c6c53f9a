/* Checks that nodes obey the Raft settings, such as timeouts and limits, that
 * their implementation (`type`) declares to obey.
 *
 * Each check asks for no more than can be seen from outside, and allows for any
 * way of counting that the setting's description allows. Times are by the
 * node's clock. */
#ifndef SIM_CHECK_SETTINGS_H
#define SIM_CHECK_SETTINGS_H

#include "sim/checks/safety/checker.h"

struct sim_settings;

/* Returns checks that report to `checker`. Both arguments must outlive them. */
struct sim_settings *sim_settings_new(struct sim_checker *checker,
                                      const struct sim_node_type *type);
void sim_settings_free(struct sim_settings *settings);

/* Returns the longest safe lease: the shortest election timeout, less what
 * clocks can drift apart by `clock_drift_ppm` (dissertation, 6.4.1). */
uint64_t sim_settings_lease_us(const struct sim_node_options *options);

/* Notes a node's start, with the state (`view`) and `members` that it shows.
 * `options` must stay valid until its next start. */
void sim_settings_boot(struct sim_settings *settings, uint32_t node,
                       const struct sim_node_options *options,
                       const struct sim_view *view,
                       const struct sim_configuration *members);

/* Notes that a call of the node has failed, so that it may miss heartbeats:
 * only that to `down_peer`, unless this is SIM_NONE. */
void sim_settings_call_failed(struct sim_settings *settings, uint32_t node,
                              uint32_t down_peer);

/* Checks a step after the checker has. */
void sim_settings_step(struct sim_settings *settings,
                       const struct sim_observation *seen);
/* Checks a message that the last step made. */
void sim_settings_send(struct sim_settings *settings, uint32_t from,
                       uint32_t to, const struct sim_message *message);

/* Returns the longest election timeout that a node is held to. If its type does
 * not promise the timeouts, it may take only the minimum, and add up to as much
 * again (paper, 9.3). `type` may be NULL. */
uint64_t
sim_settings_longest_timeout_us(const struct sim_node_type *type,
                                const struct sim_node_options *options);

#endif
