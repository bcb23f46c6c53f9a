/* Builds the lines that explain a symptom (what a recorded run failed to do, or
 * did too often): the faults, leaders and changes of members of its time. */
#ifndef SIM_WHY_EVENT_LOG_H
#define SIM_WHY_EVENT_LOG_H

#include "sim/explain/why/internal.h"
#include "sim/explain/why/symptoms.h"

/* The importance of a line. If there are too many, WHY_USEFUL ones go first. */
enum why_weight { WHY_ESSENTIAL, WHY_USEFUL };

struct why_event_line {
    struct sim_why_line line;
    enum why_weight weight;
    uint32_t record; /* its record, to sort by; REC_NONE: last of its time */
    uint32_t number; /* the order of adding, which breaks ties */
};

struct why_event_log {
    const struct sim_recorder *rec;
    struct sim_interval time; /* the time window to explain */
    bool brief;        /* whether to omit faults that ended before `time` */
    uint64_t began_us; /* start of `time`, or of its faults unless `brief` */
    struct why_event_line *lines; /* the `n` lines so far */
    size_t n, capacity;
};

/* Returns a new line about that record (a start, step, crash or event of the
 * run, by its index). It is valid until the next one is added. */
struct why_event_line *why__add_line(struct why_event_log *log, uint32_t record,
                                     enum why_weight weight);

/* Replaces the lines with those that the `count` symptoms need. The caller has
 * set `rec`, `time` and `brief`. */
void why__fill_event_log(struct why_event_log *log,
                         const struct sim_symptom *symptoms, size_t count);

#endif
