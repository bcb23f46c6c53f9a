/* The report of a sweep as JSON. */

#include "sim/base/json_write.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/runner/batches.h"
#include "tools/command/subcommands/sweep/report.h"

static void put_ranges(struct sim_json_writer *writer, const char *name,
                       const struct ranges *ranges)
{
    sim_json_open_list(writer, name);
    for (size_t i = 0; i < ranges->count; i++) {
        sim_json_open_list(writer, NULL);
        sim_json_put_seed(writer, NULL, ranges->items[i].first);
        sim_json_put_seed(writer, NULL, ranges->items[i].last);
        sim_json_close_list(writer);
    }
    sim_json_close_list(writer);
}

static void put_shards(struct sim_json_writer *writer,
                       const struct sweep_report *report)
{
    struct shards whole = report->shards;
    for (uint32_t shard = 1; shard <= whole.count; shard++) {
        whole.has[shard] = sweep_report_has(report, shard);
    }
    shards_put(writer, &whole);
}

static void put_limits(struct sim_json_writer *writer,
                       const struct sweep_report *report)
{
    sim_json_open_object(writer, "limits");
    if (report->max_steps != SIM_UNLIMITED) {
        sim_json_put_number(writer, "steps", report->max_steps);
    }
    if (report->max_time_us > 0) {
        sim_json_put_number(writer, "virtual_time_us", report->max_time_us);
    }
    sim_json_close_object(writer);
}

/* A run that died has neither steps nor a hash, and one that no longer fails
 * has no problem. */
static void put_run(struct sim_json_writer *writer,
                    const struct failed_run *failure)
{
    sim_json_put_seed(writer, "seed", failure->seed);
    if (failure->id.type != FAILURE_NONE) {
        sim_json_put_text(writer, "what", failure->id.what);
        sim_json_put_text(writer, "problem", failure->problem);
    }
    json_put_if_any(writer, "kind", failure_exactly(&failure->id));
    json_put_if_any(writer, "rule", failure->id.rule);
    json_put_if_any(writer, "detail", failure->detail);
    if (failure->hash[0] != '\0') {
        sim_json_put_text(writer, "hash", failure->hash);
        sim_json_put_number(writer, "steps", failure->steps);
    }
    json_put_if_any(writer, "last_steps", failure->last_steps);
    sim_json_put_text(writer, "repeat", failure->repeat);
}

static void put_kept(struct sim_json_writer *writer,
                     const struct sweep_kept *kept)
{
    sim_json_open_object(writer, NULL);
    sim_json_put_text(writer, "file", kept->file);
    sim_json_put_hash(writer, "content", kept->content);
    sim_json_put_text(writer, "state",
                      sweep_kept_words[sweep_kept_state(kept)].key);
    sim_json_put_text(writer, "end", replay_word(kept->replay.end));
    if (kept->replay.diverged_at != 0) {
        sim_json_put_number(writer, "parted_at_step", kept->replay.diverged_at);
    }
    sim_json_put_text(writer, "was", kept->was);
    put_run(writer, &kept->run);
    sim_json_close_object(writer);
}

static void put_corpus(struct sim_json_writer *writer,
                       const struct sweep_corpus *corpus)
{
    if (!corpus->wanted) {
        return;
    }
    sim_json_open_list(writer, "corpus");
    for (size_t i = 0; i < corpus->count; i++) {
        put_kept(writer, &corpus->items[i]);
    }
    sim_json_close_list(writer);
}

static void put_remarks(struct sim_json_writer *writer,
                        const struct remark_counts *remarks)
{
    sim_json_open_list(writer, "remarks");
    for (size_t i = 0; i < remarks->count; i++) {
        const struct remark_count *remark = &remarks->items[i];
        sim_json_open_object(writer, NULL);
        sim_json_put_text(writer, "id", sim_remark_name(remark->kind));
        sim_json_put_text(writer, "pointer", remark->pointer);
        sim_json_put_number(writer, "seeds", remark->seeds);
        sim_json_put_seed(writer, "first", remark->first);
        sim_json_put_text(writer, "text", remark->text);
        sim_json_close_object(writer);
    }
    sim_json_close_list(writer);
}

/* Its batches have `size` seeds. */
static void put_scenario(struct sim_json_writer *writer,
                         const struct sweep_scenario *scenario, uint32_t size)
{
    sim_json_open_object(writer, NULL);
    sim_json_put_text(writer, "path", scenario->path);
    sim_json_put_hash(writer, "hash", scenario->hash);
    if (scenario->shrunk_with != NULL) {
        sim_json_put_text(writer, "shrunk_with", scenario->shrunk_with);
    }
    sim_json_put_number(writer, "runs", ranges_size(&scenario->done));
    sim_json_put_number(writer, "failed", scenario->n_failures);
    put_ranges(writer, "done", &scenario->done);
    if (scenario->lacks != 0) {
        features_put(writer, "lacks", scenario->lacks);
    }
    sim_json_open_list(writer, "failures");
    for (size_t i = 0; i < scenario->n_failures; i++) {
        sim_json_open_object(writer, NULL);
        put_run(writer, &scenario->failures[i]);
        sim_json_close_object(writer);
    }
    sim_json_close_list(writer);
    sim_json_open_list(writer, "batches");
    for (size_t i = 0; i < scenario->n_digests; i++) {
        sim_json_open_list(writer, NULL);
        sim_json_put_seed(writer, NULL,
                          batch_seeds(scenario->digests[i].batch, size).first);
        sim_json_put_hash(writer, NULL, scenario->digests[i].value);
        sim_json_close_list(writer);
    }
    sim_json_close_list(writer);
    put_remarks(writer, &scenario->remarks);
    sim_json_close_object(writer);
}

char *sweep_report_json(const struct sweep_report *report)
{
    struct sim_json_writer writer = {0};
    sim_json_open_object(&writer, NULL);
    sim_json_put_text(&writer, "format", SWEEP_FORMAT);
    sim_json_put_number(&writer, "version", SWEEP_FORMAT_VERSION);
    sim_json_put_text(&writer, "raftsim", RAFTSIM_VERSION);
    put_ranges(&writer, "seeds", &report->seeds);
    sim_json_put_bool(&writer, "by_time", report->by_time);
    put_shards(&writer, report);
    put_limits(&writer, report);
    sim_json_put_text(&writer, "node", report->node);
    implementation_put_substituted(&writer, &report->substituted);
    if (report->double_check > 0) {
        sim_json_put_seed(&writer, "double_check", report->double_check);
    }
    if (report->guided) {
        sim_json_put_bool(&writer, "guided", true);
    }
    if (report->single) {
        sim_json_put_bool(&writer, "single", true);
    }
    sim_json_put_bool(&writer, "complete", sweep_report_is_complete(report));
    sim_json_put_number(&writer, "runs", sweep_report_runs(report));
    sim_json_put_number(&writer, "failed", sweep_report_failed(report));
    put_corpus(&writer, &report->corpus);
    sim_json_open_list(&writer, "scenarios");
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        put_scenario(&writer, &report->scenarios[i],
                     sweep_report_batch(report));
    }
    sim_json_close_list(&writer);
    return json_finish(&writer);
}

bool sweep_publish(const struct report_files *files,
                   const struct sweep_report *report)
{
    bool good = files->json == NULL ||
                output_put(files->json, sweep_report_json(report));
    if (files->junit != NULL) {
        good =
            output_put(files->junit, sweep_report_junit(report, files->strict,
                                                        files->merged)) &&
            good;
    }
    sweep_tell_github(report, report_files_out(files));
    return good;
}
