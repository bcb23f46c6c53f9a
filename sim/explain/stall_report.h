/* Reports what was seen while a recorded run made no progress (a stall), or
 * missed an expectation. Each sentence is an observation of that run. None
 * names a cause, which is left to the reader. */
#ifndef SIM_EXPLAIN_STALL_REPORT_H
#define SIM_EXPLAIN_STALL_REPORT_H

#include "sim/base/text.h"
#include "sim/explain/blame.h"
#include "sim/stall/stall.h"

enum sim_stall_part {
    SIM_STALL_CONDITIONS, /* The faults, and a slow or lossy network. */
    SIM_STALL_STATE,      /* The table of roles, terms and logs at the end. */
    SIM_STALL_ACTIVITY,   /* What the nodes did and failed to do, as counts. */
    SIM_STALL_EXCHANGE,   /* The messages that two nodes keep repeating. */
    SIM_STALL_STEPS,      /* The steps at which progress stopped. */
    SIM_STALL_PART_COUNT
};

/* Each part consists of whole lines, and may be empty. Except in the table, a
 * line is one sentence of any length. */
struct sim_stall_report {
    struct sim_text parts[SIM_STALL_PART_COUNT];
};

/* Returns the report of a stall. It has an exchange only if the recorder has
 * kept the contents of messages. With `all`, the table has the whole logs. */
struct sim_stall_report
sim_stall_report_of(const struct sim_stall_observer *observer,
                    const struct sim_symptom *symptom, bool all);

void sim_stall_report_clear(struct sim_stall_report *report);

/* Returns a static heading, such as "What the nodes did in that time". */
const char *sim_stall_part_title(enum sim_stall_part part);

/* Writes the conditions and the activity of any symptom as one paragraph, with
 * as many whole sentences as fit. For a missed expectation, it also names the
 * settings that have limited the run. */
void sim_stall_tell(const struct sim_stall_observer *observer,
                    const struct sim_symptom *symptom, char *text, size_t size);

/* Returns that paragraph for a stall, and what identifies the stall. */
struct sim_stall_summary
sim_stall_summarize(const struct sim_stall_observer *observer,
                    const struct sim_symptom *symptom);

#endif
