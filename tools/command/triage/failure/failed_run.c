#include "tools/command/triage/failure/failed_run.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/checks/rules/rules.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/failure/artifact.h"

/* These texts are never NULL. */
static const size_t texts[] = {
    offsetof(struct failed_run, stack),
    offsetof(struct failed_run, last_steps),
    offsetof(struct failed_run, repro_command),
};

#define N_TEXTS (sizeof texts / sizeof *texts)

static char **text_at(const struct failed_run *run, size_t i)
{
    return (char **)(void *)((char *)run + texts[i]);
}

struct failed_run failed_run_new(void)
{
    return failed_run_copy(&(struct failed_run){.seed = 0});
}

struct strvec failed_run_names(const struct failed_run *run)
{
    struct strvec names = {0};
    if (run->id.type == FAILURE_EXPECTATION) {
        strvec_add(&names, "%s",
                   run->id.rule[0] != '\0' ? run->id.rule : run->id.pointer);
        return names;
    }
    for (uint32_t i = 0; i < run->n_rule_violations; i++) {
        strvec_add(&names, "%s", run->rule_violations[i].rule);
    }
    strvec_sort(&names);
    return names;
}

bool failed_run_breaks(const struct failed_run *run, const char *rule)
{
    for (uint32_t i = 0; i < run->n_rule_violations; i++) {
        if (strcmp(run->rule_violations[i].rule, rule) == 0) {
            return true;
        }
    }
    return strcmp(run->id.rule, rule) == 0;
}

void failed_run_aim(const struct failed_run *run, struct run_request *request)
{
    const struct sim_rule *rule =
        run->is_secondary ? sim_rule_named(run->id.rule) : NULL;
    request->continuation = run->continuation;
    request->only_rule = rule != NULL ? rule->name : NULL;
}

struct failed_run failed_run_copy(const struct failed_run *run)
{
    struct failed_run copy = *run;
    copy.saved_path = NULL;
    copy.diagnosis = diagnosis_copy(&run->diagnosis);
    for (size_t i = 0; i < N_TEXTS; i++) {
        const char *text = *text_at(run, i);
        *text_at(&copy, i) = sim_strdup(text != NULL ? text : "");
    }
    return copy;
}

void failed_run_set(char **field, char *text)
{
    if (text != NULL) {
        free(*field);
        *field = text;
    }
}

void failed_run_set_diagnosis(struct failed_run *run,
                              const struct diagnosis *diagnosis)
{
    diagnosis_clear(&run->diagnosis);
    run->diagnosis = diagnosis_copy(diagnosis);
}

bool failed_run_same_end(const struct failed_run *a, const struct failed_run *b)
{
    return strcmp(a->id.what, b->id.what) == 0 &&
           strcmp(a->hash, b->hash) == 0 && a->steps == b->steps;
}

uint64_t failed_run_fingerprint(const struct failed_run *run)
{
    const char *check = failure_lasting_check(&run->id);
    struct sim_hash hash = {0};
    sim_hash_word(&hash, sim_hash_of(check, strlen(check)));
    sim_hash_word(&hash, sim_hash_of(run->hash, strlen(run->hash)));
    sim_hash_word(&hash, run->steps);
    if (run->id.type != FAILURE_DIED) {
        return sim_hash_value(&hash);
    }

    sim_hash_word(&hash, sim_hash_of(run->id.kind, strlen(run->id.kind)));
    sim_hash_word(&hash, run->diagnosis.node);
    sim_hash_word(&hash, run->diagnosis.step);
    return run->diagnosis.node != SIM_NONE ? sim_hash_value(&hash) : 0;
}

bool failed_run_ends_early(const struct failed_run *run)
{
    return !run->is_survived && !run->is_behind_end &&
           run->id.type != FAILURE_EXPECTATION;
}

/* Returns all that a report has of the failure, to be freed. */
static char *sort_key_of(const struct failure *failure)
{
    struct sim_json_writer json = {.text = NULL};
    sim_json_open_object(&json, NULL);
    sim_json_put_text(&json, "kind", failure_identifier(failure));
    sim_json_put_text(&json, "problem", failure->problem);
    failure_put(&json, failure, FAILURE_OF_SWEEP);
    return json_finish(&json);
}

void failed_run_join(struct failed_run *run, const struct failed_run *other)
{
    char *key = sort_key_of(&run->id);
    char *other_key = sort_key_of(&other->id);
    if (strcmp(other_key, key) < 0) {
        run->id = other->id;
    }
    free(other_key);
    free(key);

    for (size_t i = 0; i < N_TEXTS; i++) {
        if (strcmp(*text_at(other, i), *text_at(run, i)) < 0) {
            failed_run_set(text_at(run, i), sim_strdup(*text_at(other, i)));
        }
    }
}

char *failed_run_save(const struct failed_run *run,
                      const struct run_request *request, const char *path,
                      const struct input_text *text, const char *message)
{
    struct runner_options limits = {
        .simulation = run_request_simulation(request), .node = request->node};
    limits.simulation.node_type = request->type;
    if (run->id.death == DEATH_STOPPED) { /* Its replay has to end too. */
        limits.simulation.max_steps = run->steps;
    }
    return artifact_save_unrecorded(request->failures, path, text, run->seed,
                                    &limits, &run->id, message, run->last_steps,
                                    &run->diagnosis);
}

char *failed_run_path_in(const struct failed_run *run, const char *folder,
                         const char *ending)
{
    size_t size;
    const char *name = artifact_name(run->saved_path, &size);
    return sim_format("%s/%.*s%s", folder, (int)size, name, ending);
}

void failed_run_free(struct failed_run *run)
{
    for (size_t i = 0; i < N_TEXTS; i++) {
        free(*text_at(run, i));
    }
    diagnosis_clear(&run->diagnosis);
    free(run->saved_path);
}
