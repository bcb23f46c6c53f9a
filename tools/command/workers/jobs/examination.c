#include "tools/command/workers/jobs/examination.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"

struct examination {
    struct job job; /* The further run that is under way. */
    struct outcome answer;
    void (*take_answer)(
        struct examination *self); /* NULL without such a run. */

    const struct examiner *examiner;
    struct driver *driver;
    struct job *origin;
    struct outcome *outcome;
    void (*on_end)(struct job *origin);

    size_t n_begun; /* How many of the run's failures have had their turn. */
    struct failed_run *failure; /* The last of those. */
};

static void end_run(struct job *job);

/* --- further runs --------------------------------------------------------- */

static void finish(struct examination *self)
{
    self->on_end(self->origin);
    outcome_clear(&self->answer);
    free(self);
}

static bool keep_answer(struct job *job, struct outcome *outcome)
{
    ((struct examination *)job)->answer = *outcome;
    return true;
}

static void request_run(struct examination *self, struct run_request request,
                        void (*take_answer)(struct examination *self))
{
    const struct job *origin = self->origin;
    outcome_clear(&self->answer);
    self->take_answer = take_answer;
    self->job = (struct job){.request = request,
                             .executable = origin->executable,
                             .files = origin->files,
                             .n_files = 1,
                             .is_scratch = origin->is_scratch,
                             .limits = origin->limits,
                             .examines = true,
                             .refusal = origin->refusal,
                             .take = keep_answer,
                             .end = end_run};
    if (request.diagnose) { /* It follows a step by its instructions. */
        self->job.limits.step_us += WORKERS_DIAGNOSIS_US;
    }
}

static struct run_request whole_run(const struct examination *self)
{
    struct run_request request = self->origin->request;
    request.seeds.range =
        (struct seeds){self->outcome->seed, self->outcome->seed};
    request.failures = NULL;
    request.lines = false;
    return request;
}

static struct run_request run_to_failure(const struct examination *self)
{
    struct run_request request = whole_run(self);
    failed_run_aim(self->failure, &request);
    request.keep_going = false;
    request.identify = false;
    request.double_check = 0;
    return request;
}

/* --- the guilty statement ------------------------------------------------- */

bool examination_has_source(const struct run_request *request)
{
    return program_traces_changes(request->type) ||
           diagnosis_traces_adapter(request->node, request->type);
}

static void take_trace(struct examination *self)
{
    struct failed_run *failure = self->failure;
    const struct failed_run *again = outcome_find(&self->answer, &failure->id);
    if (again != NULL) {
        failed_run_set_diagnosis(failure, &again->diagnosis);
    }
    /* Without its place, it cannot be told from an old cause. */
    bool is_out_of_time = again == NULL && self->answer.failure != NULL &&
                          failure_is_hang(&self->answer.failure->id);
    failure->examined.is_done = !is_out_of_time;
}

static void trace(struct examination *self)
{
    struct failed_run *failure = self->failure;
    struct run_request request = run_to_failure(self);
    bool lacks_guilty_step = failure->id.rule[0] != '\0';
    request.diagnose =
        (lacks_guilty_step || examination_has_source(&request)) &&
        identity_needs_trace(failure, program_is_type(request.type)) &&
        (request.rules || failure->steps <= RUNNER_MAX_RECORDED_STEPS);
    /* A breach without harm has too coarse a signature, and a crash has its
     * place already. */
    failure->examined.is_alike &= request.diagnose && !lacks_guilty_step;
    if (request.diagnose && !failure->examined.is_alike) {
        request_run(self, request, take_trace);
    } else {
        failure->examined.is_done = true;
    }
}

/* --- the same run on the other build -------------------------------------- */

static struct examined compare(const struct failed_run *failure,
                               const struct outcome *other)
{
    struct examined result = {.comparison = COMPARISON_DIFFERENT,
                              .is_only_here = !outcome_ends_early(other)};
    uint64_t fingerprint = failed_run_fingerprint(failure);
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(other, i)) != NULL; i++) {
        bool is_alike = identity_signature(run) == identity_signature(failure);
        /* All misses of a run have one fingerprint. */
        if (fingerprint != 0 && failed_run_fingerprint(run) == fingerprint &&
            (is_alike || failure->id.type != FAILURE_EXPECTATION)) {
            /* Two crashes in one step need not have one cause. */
            const struct identity here = identity_of(failure);
            const struct identity there = identity_of(run);
            return (struct examined){.is_done = true,
                                     .comparison = COMPARISON_IDENTICAL,
                                     .is_alike =
                                         identity_compare(&here, &there) == 0};
        }
        if (is_alike) {
            result.is_only_here = false;
            result.is_alike = true;
        }
    }
    return result;
}

bool examination_check_load(struct driver *driver,
                            const struct outcome *outcome)
{
    const struct failed_run *run = outcome->failure;
    if (run != NULL && run->id.death == DEATH_EXIT &&
        run->exit_code == EXIT_BROKEN && run->id.site[0] == '\0') {
        driver_give_up(driver, "--against", run->id.problem);
        return false;
    }
    return true;
}

static void take_other_run(struct examination *self)
{
    self->outcome->other = sim_calloc(1, sizeof *self->outcome->other);
    *self->outcome->other = self->answer;
    self->answer = (struct outcome){.failure = NULL};
    if (!examination_check_load(self->driver, self->outcome->other)) {
        self->n_begun = SIZE_MAX / 2; /* None can be compared. */
    }
}

/* --- the whole ------------------------------------------------------------ */

/* Examines failures until one requests a run, and starts that. */
static void proceed(struct examination *self)
{
    const struct examiner *examiner = self->examiner;
    while (self->take_answer == NULL &&
           (self->failure =
                outcome_failure_at(self->outcome, self->n_begun++)) != NULL) {
        if (!examiner->wants(examiner, self->failure)) {
            continue;
        }
        if (examiner->against != NULL) {
            self->failure->examined =
                compare(self->failure, self->outcome->other);
        }
        /* The driver drops `identify` if that has taken too long. */
        if (!self->failure->examined.is_done &&
            self->origin->request.identify) {
            trace(self);
        }
    }

    if (self->take_answer != NULL && driver_takes(self->driver, &self->job) &&
        !runner_is_interrupted()) {
        driver_add(self->driver, &self->job);
    } else {
        finish(self);
    }
}

static void end_run(struct job *job)
{
    struct examination *self = (struct examination *)job;
    void (*take_answer)(struct examination *) = self->take_answer;
    if (job->n_done == 0) {
        finish(self);
        return;
    }
    self->take_answer = NULL;
    take_answer(self);
    proceed(self);
}

static bool wants_any(const struct examiner *examiner,
                      const struct outcome *outcome)
{
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(outcome, i)) != NULL; i++) {
        if (examiner->wants(examiner, run)) {
            return true;
        }
    }
    return false;
}

void examination_begin(const struct examiner *examiner, struct driver *driver,
                       struct job *job, struct outcome *outcome,
                       void (*on_end)(struct job *job))
{
    assert(job->n_files == 1);
    assert(!job->request.guided);
    if (!wants_any(examiner, outcome)) {
        on_end(job);
        return;
    }

    struct examination *self = sim_calloc(1, sizeof *self);
    *self = (struct examination){.examiner = examiner,
                                 .driver = driver,
                                 .origin = job,
                                 .outcome = outcome,
                                 .on_end = on_end};
    if (examiner->against != NULL) {
        struct run_request request = whole_run(self);
        request.node = examiner->against;
        /* A waived failure there must not look like a correct run. */
        request.allow = (struct strvec){0};
        request_run(self, request, take_other_run);
    }
    proceed(self);
}
