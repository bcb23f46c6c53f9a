/* Builds the explanation (`story`) of a recorded run: lines about the few steps
 * that led to its violation of a property. A rule violation is one step or
 * message that breaks a rule of Raft, and may be the cause. A safety rule
 * protects the log, the state or the reads. */
#ifndef SIM_WHY_EXPLANATION_H
#define SIM_WHY_EXPLANATION_H

#include "sim/checks/rules/rules.h"
#include "sim/explain/why/why.h"

/* Explains `violation`, or the last step if it is NULL, in about `max_lines`
 * lines (0: no limit). A violation needs `evidence`, which may be empty. Call
 * all functions here after sim_recorder_end(). */
void why__explain(const struct sim_recorder *rec,
                  const struct sim_violation *violation,
                  const struct sim_evidence *evidence,
                  const struct sim_clients *clients, size_t max_lines,
                  struct sim_why_story *story);

/* Explains the first step that breaks a safety rule. The run must have one. */
void why__explain_first_violation(const struct sim_recorder *rec,
                                  size_t max_lines,
                                  struct sim_why_story *story);

/* Sets `story->breach`, the step to blame, unless it is set: to the run's first
 * step that breaks a rule (with `safety_only`, a safety rule), whether it led
 * to the failure or not. It leaves `story->lines` alone. */
void why__add_rule_violation(const struct sim_recorder *rec, bool safety_only,
                             struct sim_why_story *story);

/* Inserts `story->breach`, if set, into `story->lines`, unless they have it. If
 * there are `max_lines` (0: no limit) already, an early one is dropped. */
void why__list_rule_violation(size_t max_lines, struct sim_why_story *story);

/* Fills in `line` with a description of the rule violation `broken`. */
void why__explain_rule_violation(const struct sim_recorder *rec,
                                 const struct sim_rule_violation *broken,
                                 struct sim_why_line *line);

#endif
