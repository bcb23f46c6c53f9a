/* What a run of programs leaves besides its result: the last lines of each
 * node, the stack of a crash or a hang, and a refusal. The type keeps them,
 * because the processes of the nodes end before the run is reported. */
#ifndef TOOLS_PROGRAM_NOTES_H
#define TOOLS_PROGRAM_NOTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/engine/run/simulation.h"
#include "tools/crashes/traceback.h"

#define PROGRAM_LAST_LINES 6u /* So many lines of a node are shown. */
#define PROGRAM_LINE_BYTES 240u

/* A client program may go on for a while after it has found something, so more
 * lines are kept than shown. */
#define PROGRAM_KEPT_LINES 512u

/* A source of lines is a node, by its number, or a client program. */
#define PROGRAM_MAX_CLIENTS 32u
#define PROGRAM_CLIENT_SOURCE(program) (SIM_MAX_NODES + (program))
#define PROGRAM_LAST_SOURCE PROGRAM_CLIENT_SOURCE(PROGRAM_MAX_CLIENTS)

/* Returns the client program that the source is, or 0 for a node. */
static inline uint32_t program_client_of_source(uint32_t source)
{
    return source > SIM_MAX_NODES ? source - SIM_MAX_NODES : 0;
}

struct program_line {
    uint64_t step, time_us; /* When it was printed, in virtual time. */
    uint64_t number;        /* Its position among all lines of the run. */
    char text[PROGRAM_LINE_BYTES + sizeof "..."];
};

struct program_printed {
    struct program_line lines[PROGRAM_KEPT_LINES]; /* A ring. */
    size_t n_lines; /* All that it has printed, kept or not. */
};

struct program_notes {
    /* The run, or the repetition of it, that is going on; or NULL. */
    const struct sim_simulation *simulation;
    uint32_t newest_node; /* The node that was started last. */
    bool is_open;         /* Whether it is the run itself, which takes notes. */
    bool is_before_step;  /* Whether a node works ahead of its next step. */
    bool keeps_prints;    /* Whether `printed` is being filled. */
    /* By source; NULL before its first line. */
    struct program_printed *printed[PROGRAM_LAST_SOURCE + 1];
    uint64_t n_lines; /* The number of lines of all sources. */
    /* The first client program with a finding, or 0; and its last sentence. */
    uint32_t finder;
    char finding[PROGRAM_LINE_BYTES + 1];
    uint64_t own_second_us; /* What programs count in a virtual second. */

    /* The first node that has ended the run, or SIM_NONE; when and where. */
    uint32_t failed_node;
    uint64_t failed_step;
    struct traceback stack;
    uint64_t hung_step; /* The step that is known not to end, or 0. */
};

/* Forgets the last run, and takes notes of the next. Like all functions here,
 * it accepts a type that is not a program, which has no notes. */
void program_begin_notes(const struct sim_node_type *type, bool keeps_prints);

/* Names the simulation of that run, or after its end that of a repetition. A
 * repetition takes no notes, and waits only briefly for a step that has hung.
 */
void program_follow(const struct sim_node_type *type,
                    const struct sim_simulation *simulation);

/* Ends the run or the repetition. Call it before the simulation is freed. */
void program_end_notes(const struct sim_node_type *type);

const struct program_notes *program_notes(const struct sim_node_type *type);

/* Tells the processes that this one starts from now on that they only repeat a
 * run which has hung in this step. 0 takes that back. */
void program_announce_hang(uint64_t step);

/* Returns whether the step that is being made has been seen to hang. */
bool program_notes_expect_hang(const struct program_notes *notes);

/* Keeps a line of a source, unless it is blank. */
void program_notes_add_line(struct program_notes *notes, uint32_t source,
                            const char *line);

/* Notes that a client program has exited with a finding, unless one has. */
void program_notes_add_finding(struct program_notes *notes, uint32_t program,
                               const char *sentence);

/* Returns the line with which a program has reported that finding, or NULL. If
 * it has printed that line exactly twice, it went on after the first. */
const struct program_line *
program_notes_finding(const struct program_notes *notes);

/* Stores up to `most` of the source's last lines in `lines`, the oldest first,
 * and returns their number. They end at the line `until`, unless it is NULL. */
size_t program_notes_last_lines(const struct program_notes *notes,
                                uint32_t source,
                                const struct program_line *until,
                                const struct program_line **lines, size_t most);

/* Returns the whole error and the place of a crash, if that was the latest way
 * in which a process of the program failed; or else "". Saved failures hold it,
 * so its form must not change. */
const char *program_fingerprint(const struct sim_node_type *type);

/* raftsim refuses a program that reaches one of raftsim's own limits, or whose
 * file for a kit has a mistake. From then on each step of its nodes fails, and
 * no result says anything about the Raft. So ask before you report a run. */
bool program_is_refused(const struct sim_node_type *type);

/* Prints why the program is refused, but only once. Returns whether it is; the
 * command then ends with EXIT_BAD_INPUT. */
bool program_report_refusal(const struct sim_node_type *type);

/* Refuses the program, for a reason that has been printed already. */
void program_set_refused(const struct sim_node_type *type);

/* Lets the program run again. Returns whether it was refused. */
bool program_forget_refusal(const struct sim_node_type *type);

#endif
