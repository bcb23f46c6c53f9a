/* Checks in a recorded run that a node's log and state match its disk. A check
 * in `rules` returns true, and reports why, if its rule is broken. The show_
 * functions add evidence to a failure's report. */
#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/node.h"

/* Returns whether the node shows a log that it did not write. A leader may
 * collect commands, and write them later. */
static bool shows_other_log(const struct rule_step *s)
{
    struct sim_position end = sim_log_tree_position(s->rec->tree, s->r->tip);
    bool collects =
        s->after->role == SIM_LEADER && s->after->last.index > end.index;
    if (collects || sim_position_compare(s->after->last, end) == 0 ||
        (s->rec->outputs_refused && s->r->step == s->rec->step)) {
        return false;
    }
    return rules__report(
               s->how,
               ", and shows %s as its last entry, though the last one "
               "it wrote is %s",
               sim_phrase_entry(s->after->last).text,
               sim_phrase_entry(end).text) &&
           sim_show_entry(s->evidence, "it shows as its last",
                          s->after->last) &&
           sim_show_entry(s->evidence, "the last that it wrote", end);
}

/* Like shows_other_log(); also reports entries in both snapshot and log. */
static bool starts_with_other_log(const struct rule_step *s)
{
    if (!shows_other_log(s)) {
        return false;
    }
    uint64_t last = sim_log_tree_position(s->rec->tree, s->r->tip).index;
    last = s->after->snapshot.index < last ? s->after->snapshot.index : last;
    if (s->r->rare->first_index > 0 && s->r->rare->first_index <= last) {
        sim_text_put(s->how, "; its snapshot and its log both cover ");
        sim_rec_add_indexes(s->how, s->r->rare->first_index, last);
        sim_show_index(s->evidence, "its snapshot ends at",
                       s->after->snapshot.index);
        sim_show_index(s->evidence, "its log begins at",
                       s->r->rare->first_index);
    }
    return true;
}

static void show_applied_and_disk(const struct rule_step *s)
{
    const struct rec_record *r = s->r;
    if (r->rare->restored.index > 0) {
        sim_show_entry(s->evidence, "it restores a snapshot to",
                       r->rare->restored);
    } else {
        sim_show_index(s->evidence, "it applies up to",
                       r->applied_from + r->n_applied - 1);
    }
    sim_show_tip(s->evidence, "its disk ends with", s->rec->tree,
                 sim_rec_disk(s->rec, r->node, s->record)->tip);
}

static void show_untruncated_log(const struct rule_step *s)
{
    sim_show_text(s->evidence, "the log from before the snapshot",
                  "still on its disk, not truncated");
    sim_show_entry(s->evidence, "its snapshot ends with", s->after->snapshot);
}

static const struct sim_rule rules[] = {
    {"log_as_written", SIM_SAFETY, REC_FACT_LOG,
     "A server's log and term are what it has written to stable storage, or is "
     "writing (paper, Figure 2).",
     .fault = "shows another log than it wrote", .start = starts_with_other_log,
     .step = shows_other_log, .off_with = SIM_OFF_OWNS_STORAGE},
    {"applies_durable", SIM_SAFETY, REC_FACT_APPLY,
     "A state machine may keep its state on disk, so it never runs ahead of "
     "the log and the snapshot on the disk of its server (dissertation, 3.8).",
     .fault = "applies what is not on its disk",
     .checks = {{SIM_CHECK_APPLY_BEFORE_DURABLE,
                 ", though its disk does not have all of them"},
                {SIM_CHECK_RESTORE_BEFORE_DURABLE,
                 ", though its disk does not have that snapshot"}},
     .show = show_applied_and_disk, .off_with = SIM_OFF_OWNS_STORAGE},
    {"snapshot_replaces_log", SIM_SAFETY, REC_FACT_LOG,
     "A server whose log does not have the last entry of its snapshot discards "
     "the whole log (paper, Figure 13).",
     .fault = "keeps a log that its snapshot replaced",
     .by_states = rules__keeps_log_after_snapshot,
     .checks = {{SIM_CHECK_ENTRIES_AFTER_REPLACED_LOG,
                 ", though part of the log that its snapshot replaced is still "
                 "on its disk"}},
     .show = show_untruncated_log},
};

const struct sim_rule_group rules__storage = {
    "Stable storage", rules, sizeof rules / sizeof *rules, NULL};
