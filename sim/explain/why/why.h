/* The story of a run that went wrong: the few steps that led to a violation.
 * It comes from sim_simulation_tell_why() in sim/engine/run/simulation.h.
 *
 * A line says what was observed: views, outputs, messages with their kinds and
 * places, what was durable, what clients were told. Where an observed step is
 * one that the paper or the dissertation forbids, the line says so, and why (a
 * breach, `raftsim help rules`). What cannot be observed is not told.
 */
#ifndef SIM_WHY_H
#define SIM_WHY_H

#include "sim/checks/safety/checker.h"

/* Room for a line; a longer one is cut, and ends with "...". */
#define SIM_WHY_LINE_SIZE 968u

/* One step on the way, or something that happened to a node or the world. */
struct sim_why_line {
    uint64_t step; /* the last one by then */
    uint64_t time_us;
    uint32_t node;                /* SIM_NONE: the world */
    bool breach;                  /* the paper forbids what this line says */
    char text[SIM_WHY_LINE_SIZE]; /* without a newline */
    /* It shows a node, an entry or a fault that the violation names. */
    bool is_named;
    /* Where the line is in the recorder. */
    uint32_t record, number;
    uint32_t aspects; /* a bit for each side of the record that is told */
    sim_tip entry;    /* that it is about, if one of these is the log */
    /* For programs, of what a node does; else NULL. These names stay: */
    const char *rule;  /* of a breach: "one_vote" */
    const char *role;  /* sim_role_name(): "leader" also of the step in which it
                          steps down */
    const char *input; /* what the node was given: "append_request", "timer" */
    const char *message; /* of a line about a message: "vote_response" */
    uint32_t
        from; /* of an input that is a message: its sender; else SIM_NONE */
};

struct sim_why_story {
    struct sim_why_line *lines; /* by rising time */
    size_t n_lines;
    size_t n_left_out;   /* lines further away, of the same path */
    bool told;           /* false: no way back could be found; there is at most
                            one line, and it is the step of the violation */
    bool breach_on_path; /* the failure was traced back to `breach`, which is
                            one of the lines in any case */
    bool has_breach;     /* the run has one. The violation comes of its rule, by
                            the chain of causes; if none is on the path, that is
                            the first that the run breaks. The step to blame is
                            the last one near the violation that breaks it, if
                            possible of the node that the violation names: */
    struct sim_why_line breach;
    const char *rule; /* what a correct node does there, with its section;
                         without a breach, in the step of the violation, or
                         NULL: several steps contradict each other */
};

void sim_why_story_free(struct sim_why_story *story);

#endif
