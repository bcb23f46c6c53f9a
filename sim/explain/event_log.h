/* Builds the lines that explain a symptom, such as a stall, from a recorded
 * run: the faults, leaders, changes of members and lost elections of its
 * time. */
#ifndef SIM_WHY_EVENT_LOG_H
#define SIM_WHY_EVENT_LOG_H

#include "sim/explain/internal.h"
#include "sim/explain/symptoms.h"

/* The importance of a line. Less important ones are left out first. */
enum why_weight { WHY_ESSENTIAL, WHY_USEFUL };

struct why_event_line {
    struct sim_why_line line;
    enum why_weight weight;
    uint32_t record; /* the sort key; REC_NONE: last of its time */
    uint32_t number; /* the sort key within that record */
};

struct why_event_log {
    const struct sim_recorder *rec;
    const struct sim_stall_observer *observer;
    struct sim_interval time;
    bool brief;        /* whether to omit faults that ended before `time` */
    uint64_t began_us; /* the time of the earliest line that matters */
    struct why_event_line *lines;
    size_t n, capacity;
};

/* Adds a line, and returns it. It is valid until the next one is added. */
struct why_event_line *why__add_line(struct why_event_log *log, uint32_t record,
                                     enum why_weight weight);

/* Replaces the lines with those that the symptoms need. The
 * caller has set `rec`, `observer`, `time` and `brief`. */
void why__fill_event_log(struct why_event_log *log,
                         const struct sim_symptom *symptoms, size_t count);

#endif
