/* An assumption that only raftsim's own adapters declare, beside those of
 * sim/node.h. */
#ifndef SIM_NODE_SUPERVISOR_H
#define SIM_NODE_SUPERVISOR_H

/* The node goes on after SIM_INPUT_FAILED, although no write of its incarnation
 * succeeds any more. Like a program, it has to stay safe then, and is restarted
 * when its disk works again. */
#define SIM_ASSUMES_SUPERVISOR (1u << 31)

#endif
