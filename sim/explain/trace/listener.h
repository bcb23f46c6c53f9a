/* A listener is told of a run's events, new leaders and clients as they happen.
 * It costs nothing in other steps, and cannot change the run. */
#ifndef SIM_TRACE_LISTENER_H
#define SIM_TRACE_LISTENER_H

#include "sim/explain/trace/event.h"

struct sim_client_action;

/* To add context, embed this as a first member. */
struct sim_listener {
    void (*event)(struct sim_listener *self, uint64_t time_us,
                  const struct sim_world_event *event);
    void (*leader)(struct sim_listener *self, uint64_t time_us, uint32_t node,
                   uint64_t term);
    /* `origin` is the action that has just made the request, or NULL. */
    void (*client)(struct sim_listener *self, uint64_t time_us,
                   const struct sim_client_action *action,
                   const struct sim_action *origin);
    /* The run's counts are final. What follows belongs to the checks after the
     * run, and is reported only if one of them fails. */
    void (*counted)(struct sim_listener *self);
};

struct sim_simulation;

/* Attaches the listener, unless it is NULL. Call it before the first event. It
 * is defined in simulation.c. */
void sim_simulation_listen(struct sim_simulation *simulation,
                           struct sim_listener *listener);

/* Replaces the listener, which must outlive the trace. NULL removes it. */
void sim_trace_set_listener(struct sim_trace *trace,
                            struct sim_listener *listener);
bool sim_trace_has_listener(const struct sim_trace *trace);

/* Tells the listener, if there is one, that the node has become leader. */
void sim_trace_leader(struct sim_trace *trace, uint64_t time_us, uint32_t node,
                      uint64_t term);

#endif
