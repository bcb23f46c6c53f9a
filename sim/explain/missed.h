/* Why something did not happen that was expected, or too often: a story in the
 * order of time, and in a sentence what was in the way.
 *
 * A violation has a step to go back from (sim/explain/why.h). What never
 * happened has none; so this looks at the time in question: who led, which
 * elections failed and for want of whose votes, whom the leader waited for, and
 * which faults there were.
 */
#ifndef SIM_WHY_MISSED_H
#define SIM_WHY_MISSED_H

#include "sim/explain/why.h"
#include "sim/record/recorder.h"

enum sim_why_topic {
    SIM_WHY_NO_LEADER,    /* no leader was elected, or too few were */
    SIM_WHY_OTHER_LEADER, /* another node than `node` leads at the end, or
                             nobody; SIM_NONE: nobody should */
    SIM_WHY_NEW_TERMS,    /* too many leaders, or terms */
    SIM_WHY_NO_COMMITS,   /* too few */
    SIM_WHY_MANY_COMMITS, /* more than `count` */
    SIM_WHY_NO_READS,     /* too few were answered */
    SIM_WHY_NO_ANSWERS,   /* the same of all that clients ask for */
    SIM_WHY_MEMBERS,      /* other ones at the end */
    SIM_WHY_LOG,          /* of `node` is another one from `index` on */
    SIM_WHY_ANYTHING,     /* else */
    SIM_WHY_SLOW_ANSWER,  /* an operation waited too long for its answer */
    SIM_WHY_STRAGGLER,    /* `node` has not applied what the others have */
};

struct sim_why_question {
    enum sim_why_topic topic;
    uint64_t from_us, until_us; /* the time in question */
    uint64_t count;             /* NO_COMMITS, NO_READS, NO_ANSWERS: at least so
                                   many were expected; MANY_COMMITS: at most */
    uint64_t bandwidth;         /* the same: bytes a second that links carry by
                                   the scenario's settings; 0: unlimited.
                                   STRAGGLER, MEMBERS: from the leader to the
                                   node, or to the first learner */
    uint32_t node;              /* LOG, OTHER_LEADER, STRAGGLER */
    uint64_t index;             /* LOG */
    uint64_t waited_from_us, waited_until_us; /* SLOW_ANSWER: the operation; a
                                                 part may lie outside the time
                                                 in question */
};

/* What was in the way, without a full stop; empty if that cannot be told.
 * Returns the rule that it comes from, or NULL. */
const char *sim_why_obstacle(const struct sim_recorder *rec,
                             const struct sim_why_question *question,
                             char text[SIM_WHY_LINE_SIZE]);

/* "node 3 has been getting a snapshot since 5.0 s": if a leader sent one to a
 * node that never had it whole; false: none did, and the text is as it was. */
bool sim_why_tell_transfer(const struct sim_recorder *rec,
                           char text[SIM_WHY_LINE_SIZE]);

/* "12 timeout_now were sent to node 2 since 2.000000 s, and none arrived";
 * empty if some did. `from`, `to`: SIM_NONE: any. */
void sim_why_tell_messages(const struct sim_recorder *rec,
                           enum sim_message_kind kind, uint32_t from,
                           uint32_t to, uint64_t since_us,
                           char text[SIM_WHY_LINE_SIZE]);

/* "; it took 0.042 s on average to commit an entry"; empty if none was. */
const char *sim_why_tell_commit(const struct sim_recorder *rec,
                                char text[SIM_WHY_LINE_SIZE]);

/* The story of all these questions together, in at most `max_lines` lines (0:
 * as many as there are). To be freed with sim_why_story_free(). */
void sim_why_tell_missed(const struct sim_recorder *rec,
                         const struct sim_why_question *questions, size_t count,
                         size_t max_lines, struct sim_why_story *story);

/* Adds the story of one question to that of a violation, which has what its own
 * walk back found: lines that both have are told once. */
void sim_why_add_missed(const struct sim_recorder *rec,
                        const struct sim_why_question *question,
                        size_t max_lines, struct sim_why_story *story);

#endif
