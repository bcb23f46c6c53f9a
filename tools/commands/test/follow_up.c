/* Follows up on a broken rule about safety: plays the attacks of attacks.h
 * until one of them makes the node violate a property. */
#define _POSIX_C_SOURCE 200809L

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/commands/test/attacks.h"
#include "tools/commands/test/stage.h"

/* So many nodes get the part of the rival, at most. */
#define MAX_RIVALS 4u

#define STAGED_SEEDS 3u

/* A run that broke the rule. */
struct lead {
    struct test_source source;
    uint64_t seed;
    struct outcome_breach breach;
};

struct pursuit {
    struct test_stage stage;
    struct failure deviation;
    uint64_t n_runs;
    bool has_harmed;
    struct failure harm;
    bool has_lead;
    struct lead lead; /* the first staged attack that broke the rule again */
};

/* --- files ---------------------------------------------------------------- */

static bool make_scratch(struct test *test)
{
    const char *parent = getenv("TMPDIR");
    char *path =
        sim_format("%s/raftsim-XXXXXX",
                   parent != NULL && *parent != '\0' ? parent : "/tmp");
    test->scratch = mkdtemp(path);
    if (test->scratch == NULL) {
        fprintf(stderr, "raftsim: cannot make the folder %s: %s\n", path,
                strerror(errno));
        free(path);
    }
    return test->scratch != NULL;
}

/* Returns the path of a new file with this text, which lives as long as the
 * test; NULL, after saying so on stderr, if it cannot be written. */
static const char *write_scratch(struct test *test, const char *name,
                                 const char *text)
{
    struct arguments *files = &test->scratch_files;
    if (test->scratch == NULL && !make_scratch(test)) {
        return NULL;
    }
    arguments_add(files, "%s/%s-%zu.json", test->scratch,
                  strrchr(name, '/') + 1, files->count + 1);
    const char *path = files->argv[files->count - 1];
    FILE *file = fopen(path, "w");
    bool good = file != NULL && fputs(text, file) >= 0;
    if (file == NULL || fclose(file) != 0 || !good) {
        fprintf(stderr, "raftsim: cannot write %s: %s\n", path,
                strerror(errno));
        return NULL;
    }
    return path;
}

void test_remove_scratch(struct test *test)
{
    for (size_t i = 0; i < test->scratch_files.count; i++) {
        unlink(test->scratch_files.argv[i]);
    }
    if (test->scratch != NULL) {
        rmdir(test->scratch);
    }
    arguments_free(&test->scratch_files);
    free(test->scratch);
    test->scratch = NULL;
}

/* Returns the text of a scenario as the test runs it, to be freed; NULL after
 * saying why not on stderr. */
static char *read_adapted(const struct test *test,
                          const struct test_source *source, bool with_set)
{
    struct plan_item item = test_item(test, source);
    size_t size;
    if (!with_set) {
        item.request.set = (struct arguments){0};
    }
    char *text = run_request_read(&item.request, item.path, &size);
    free((char *)item.path);
    return text;
}

/* --- attacks -------------------------------------------------------------- */

static bool add_grafts_of(struct pursuit *pursuit, const struct lead *lead,
                          const char *base, const struct test_attack *attack)
{
    struct test *test = pursuit->stage.test;
    struct test_source source = {test_first_place(TEST_FOLLOW_UP),
                                 .name = attack->name};
    char *plan = read_adapted(test, &source, false);
    bool good = plan != NULL;
    for (uint32_t rival = 0; good && rival < MAX_RIVALS; rival++) {
        char *text =
            test_attack_graft(base, lead->seed, lead->breach, plan, rival);
        source.file =
            text != NULL ? write_scratch(test, attack->name, text) : NULL;
        good = text == NULL || source.file != NULL;
        if (source.file != NULL) {
            test_stage_add(&pursuit->stage, source, lead->seed, 1);
        }
        free(text);
    }
    free(plan);
    return good;
}

/* Adds the attacks that begin at the breach. If a file cannot be read or
 * written, it gives up the test. */
static void add_grafts(struct pursuit *pursuit, const struct lead *lead)
{
    struct test *test = pursuit->stage.test;
    char *base = read_adapted(test, &lead->source, true);
    bool good = base != NULL;
    for (size_t i = 0; good && i < test_n_attacks; i++) {
        const struct test_attack *attack = &test_attacks[i];
        if (!attack->is_staged &&
            test_attack_is_for(attack, pursuit->deviation.rule)) {
            good = add_grafts_of(pursuit, lead, base, attack);
        }
    }
    test->end = good ? test->end : DRIVER_GIVEN_UP;
    free(base);
}

static bool can_stage(const struct test *test, const struct test_attack *attack)
{
    for (uint64_t place = 0; place < test_first_place(TEST_FOLLOW_UP);
         place++) {
        if (test_can_run(test, place) &&
            strcmp(test_scenario_at(place).name, attack->name) == 0) {
            return true;
        }
    }
    return false;
}

static void add_staged(struct pursuit *pursuit)
{
    for (size_t i = 0; i < test_n_attacks; i++) {
        const struct test_attack *attack = &test_attacks[i];
        if (attack->is_staged && can_stage(pursuit->stage.test, attack) &&
            test_attack_is_for(attack, pursuit->deviation.rule)) {
            const struct test_source source = {test_first_place(TEST_FOLLOW_UP),
                                               .name = attack->name};
            test_stage_add(&pursuit->stage, source, 1, STAGED_SEEDS);
        }
    }
}

/* Nearly every attack breaks the rule again, which is no new finding. */
static bool take_attack(struct test_stage *self,
                        const struct test_source *source,
                        const struct outcome *outcome)
{
    struct pursuit *pursuit = (struct pursuit *)self;
    struct outcome counted = *outcome;
    enum test_result result = outcome->failure != NULL
                                  ? test_result_of(&outcome->failure->id)
                                  : TEST_PASSED;
    if (result == TEST_DEVIATES) {
        if (source->file == NULL && !pursuit->has_lead &&
            failure_equal(&outcome->failure->id, &pursuit->deviation)) {
            pursuit->has_lead = true;
            pursuit->lead =
                (struct lead){*source, outcome->seed, outcome->failure->breach};
        }
        counted.failure = NULL;
    }
    if (result == TEST_UNSAFE && !pursuit->has_harmed) {
        pursuit->has_harmed = true;
        pursuit->harm = outcome->failure->id;
    }
    pursuit->n_runs++;
    test_take_run(self->test, source, &counted);
    return !pursuit->has_harmed;
}

/* Attacks from a lead, or on new clusters if it is NULL. Returns whether all of
 * these runs were made, or one did harm. */
static bool attack(struct test *test, struct pursuit *pursuit,
                   const struct lead *lead)
{
    if (pursuit->has_harmed) {
        return true;
    }
    pursuit->stage = test_stage_new(test, true);
    pursuit->stage.take = take_attack;
    if (lead != NULL) {
        add_grafts(pursuit, lead);
    } else {
        add_staged(pursuit);
    }
    return test_stage_run(&pursuit->stage) || pursuit->has_harmed;
}

/* Attacks add findings, and so may move them: one is known by its number. */
static void pursue(struct test *test, size_t number)
{
    struct test_finding *finding = &test->verdict.findings[number];
    const struct test_example *example = &finding->example;
    const struct lead lead = {{example->place, .name = example->scenario},
                              example->seed,
                              example->breach};
    struct pursuit pursuit = {.deviation = finding->id};
    bool is_over = attack(test, &pursuit, &lead) &&
                   attack(test, &pursuit, NULL) &&
                   (!pursuit.has_lead || attack(test, &pursuit, &pursuit.lead));
    struct test_follow_up *follow_up =
        &test->verdict.findings[number].follow_up;
    follow_up->runs += pursuit.n_runs;
    follow_up->is_over = is_over;
    if (pursuit.has_harmed) {
        follow_up->harm = sim_strdup(failure_check_name(&pursuit.harm));
    }
}

void test_follow_up(struct test *test)
{
    for (size_t i = 0; i < test->verdict.n_findings && test->end == DRIVER_DONE;
         i++) {
        if (test_awaits_follow_up(&test->verdict.findings[i])) {
            pursue(test, i);
        }
    }
}
