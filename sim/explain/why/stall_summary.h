/* Finds what identifies a stall: the request that keeps failing, and an answer
 * to it that contradicts Figure 2 of the paper, so that its line can be shown.
 */
#ifndef SIM_EXPLAIN_STALL_SUMMARY_H
#define SIM_EXPLAIN_STALL_SUMMARY_H

#include "sim/explain/record/recorder.h"
#include "sim/explain/stall/stall.h"
#include "sim/explain/why/blame.h"

struct sim_stall_summary sim_stall_summarize(const struct sim_recorder *rec,
                                             const struct sim_symptom *symptom);

#endif
