#include "sim/node/traits.h"

#include "sim/node/program.h"

struct sim_traits sim_traits_of(const struct sim_node_type *type)
{
    if (type == NULL) {
        return (struct sim_traits){.batches_events = false};
    }
    bool batches_events = (type->assumes & SIM_ASSUMES_LATE_MESSAGES) != 0;
    const struct sim_program *program = sim_program_of(type);
    if (program == NULL) {
        return (struct sim_traits){.batches_events = batches_events,
                                   .hides_messages = type->classify == NULL};
    }
    return (struct sim_traits){
        .batches_events = batches_events,
        .has_threads = batches_events,
        .answers_later = true,
        .appends_own_entries = true,
        .skips_empty_entries = true,
        .owns_storage = program->storage != SIM_STORAGE_LENT,
        .carries_votes = true,
        .hides_vote = program->hides_vote,
        .hides_log = program->hides_log,
        .hides_commits = program->hides_commits,
        .hides_role = program->hides_role,
        .claims_lead = program->claims_lead,
        .claims_term = program->claims_term,
        .borrows_storage = program->storage == SIM_STORAGE_LENT,
        .has_files = program->storage == SIM_STORAGE_FILES,
        .makes_calls = program->makes_calls,
        .has_scratch_files = program->has_scratch_files,
        .hides_messages = program->hides_messages,
        .hides_images = true,
        .lacks_learners = program->lacks_learners || program->hides_role,
        .refuses_initial_logs = !program->takes_initial,
        .needs_old_logs = true,
        .chooses_apply_order = true,
        .has_stale_hints = true,
        .serves_writes = program->serves_writes,
        .serves_reads = program->serves_reads,
        .serves_appends = program->serves_appends,
        .serves_deletes = program->serves_deletes,
        .has_stale_reads = program->has_stale_reads,
        .has_text_outputs = true,
        .timeouts_us = program->timeouts_us,
    };
}
