/* What the files that fill in a sim_blame share. A `record` is the index of a
 * recorded step or start. */
#ifndef SIM_WHY_BLAME_INTERNAL_H
#define SIM_WHY_BLAME_INTERNAL_H

#include "sim/explain/why/blame.h"
#include "sim/explain/why/internal.h"

/* More steps of one node would take too long to trace. */
#define MAX_LAST_STEPS 512u

/* --- blame_changes.c ------------------------------------------------------ */

/* Goes back from a record by `count` of the node's steps, but only to the first
 * one that is not after `time_us`, and not beyond the start of that
 * incarnation. */
uint64_t blame__step_before(const struct sim_recorder *rec, uint32_t record,
                            uint32_t count, uint64_t time_us);

/* Returns whether the step did such a thing, and sets the change's value. */
bool blame__made_change(const struct sim_recorder *rec, uint32_t record,
                        struct sim_state_change *change);

/* Sets the steps in which to look for the changes that the record shows. */
void blame__locate_changes(const struct sim_recorder *rec, uint32_t record,
                           struct sim_blame *blame);

/* Adds a suspect of this kind, if the step made such a change. */
void blame__add_if_done(const struct sim_recorder *rec, uint32_t record,
                        enum sim_state_change_kind kind,
                        struct sim_blame *blame);

/* Returns the change that is the sending of this message. */
struct sim_state_change blame__send_change(const struct sim_recorder *rec,
                                           uint32_t number);

/* Notes the vote of step `voted`, which should have stood until step `last`,
 * unless a restart or too many steps are between them. */
void blame__add_vote(const struct sim_recorder *rec, uint32_t voted,
                     uint32_t last, struct sim_blame *blame);

/* Adds the suspects of a step that breaks a rule about this kind of fact. */
void blame__add_step(const struct sim_recorder *rec, uint32_t record,
                     enum rec_fact_kind fact_kind, struct sim_blame *blame);

/* Adds the sending of this message as the suspect. */
void blame__add_message(const struct sim_recorder *rec, uint32_t number,
                        struct sim_blame *blame);

/* Notes `sent` as the related message. */
void blame__set_reply(const struct sim_recorder *rec,
                      const struct rec_message *sent, struct sim_blame *blame);

/* Notes the sender of the last message that a leader has received by the step
 * in which it wins or commits, unless that node supports it, or has sent the
 * message before there was anything to answer. */
void blame__add_reply(const struct sim_recorder *rec, uint32_t record,
                      enum rec_fact_kind fact_kind, struct sim_blame *blame);

/* Returns the blame on a step that led to the violation, without changes. */
struct sim_blame blame__of_step(const struct sim_recorder *rec,
                                uint32_t record);

/* --- blame_earlier.c ------------------------------------------------------ */

/* Adds the earlier mistake or the misleading input behind a breach of
 * `blame->rule`, if the records show one. */
void blame__add_earlier(const struct sim_recorder *rec,
                        const struct sim_why_line *breach,
                        struct sim_blame *blame);

/* --- blame_restart.c ------------------------------------------------------ */

/* Adds the first change that the start has lost, if there is one. */
void blame__add_loss(const struct sim_recorder *rec, uint32_t start,
                     struct sim_blame *blame);

/* Blames a restart that has lost something: the one that is the violation, or
 * one that has left a commit without its majority. */
void blame__start(const struct sim_recorder *rec,
                  const struct sim_why_story *story,
                  const struct sim_violation *violation,
                  struct sim_blame *blame);

#endif
