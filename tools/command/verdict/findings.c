/* Adds, joins, sorts and frees the findings (distinct failures) of `raftsim
 * test`, also across shards (machines). An example is the failed run shown. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/verdict/verdict.h"

static void free_example(struct test_example *example)
{
    free(example->scenario);
    failed_run_free(&example->run);
    free(example->text);
    free(example->faults);
    free(example->rule);
    diagnosis_clear(&example->diagnosis);
    free(example->shrunk);
    free(example->page);
}

static int compare_numbers(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int compare_examples(const struct test_example *a,
                            const struct test_example *b)
{
    if (a->topic != b->topic) {
        return compare_numbers(a->topic, b->topic);
    }
    if (a->position != b->position) {
        return compare_numbers(a->position, b->position);
    }
    if (a->run.steps != b->run.steps) {
        return compare_numbers(a->run.steps, b->run.steps);
    }
    return compare_numbers(a->run.seed, b->run.seed);
}

/* Compares the first broken rules too, because two defects can fail alike. */
static bool is_same_finding(const struct test_finding *a,
                            const struct test_finding *b)
{
    return test_is_same_harm(a, b) &&
           strcmp(a->first_rule, b->first_rule) == 0 &&
           identity_compare(&a->identity, &b->identity) == 0 &&
           strvec_equal(&a->broken_rules, &b->broken_rules);
}

/* Adds up two shards' attacks on one broken rule. Takes over `other`. */
static void join_follow_ups(struct test_follow_up *follow_up,
                            struct test_follow_up other)
{
    field_rows_merge(test_follow_up_fields, follow_up, &other);
    if (other.harm != NULL &&
        (follow_up->harm == NULL || strcmp(other.harm, follow_up->harm) < 0)) {
        free(follow_up->harm);
        follow_up->harm = other.harm;
    } else {
        free(other.harm);
    }
}

void test_verdict_add(struct test_verdict *verdict, struct test_finding finding)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        struct test_finding *there = &verdict->findings[i];
        if (!is_same_finding(there, &finding)) {
            continue;
        }
        for (uint32_t topic = 0; topic < test_n_topics; topic++) {
            there->runs[topic] += finding.runs[topic];
        }
        strvec_free(&finding.broken_rules);
        join_follow_ups(&there->follow_up, finding.follow_up);
        if (compare_examples(&finding.example, &there->example) < 0) {
            free_example(&there->example);
            there->example = finding.example;
        } else {
            free_example(&finding.example);
        }
        return;
    }
    SIM_PUSH(verdict->findings, verdict->n_findings, verdict->capacity,
             finding);
}

/* Orders findings. A run has one failure, so no two examples are equal. */
static int compare_findings(const void *first, const void *second)
{
    const struct test_finding *a = first;
    const struct test_finding *b = second;
    if (a->is_allowed != b->is_allowed) {
        return compare_numbers(a->is_allowed, b->is_allowed);
    }
    if (a->result != b->result) {
        return compare_numbers(b->result, a->result);
    }
    return compare_examples(&a->example, &b->example);
}

void test_verdict_sort(struct test_verdict *verdict)
{
    sim_sort(verdict->findings, verdict->n_findings, sizeof *verdict->findings,
             compare_findings);
    test_find_causes(verdict);
}

void test_verdict_clear(struct test_verdict *verdict)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        free_example(&verdict->findings[i].example);
        free(verdict->findings[i].follow_up.harm);
        strvec_free(&verdict->findings[i].broken_rules);
    }
    strvec_free(&verdict->absent_causes);
    strvec_free(&verdict->substituted);
    strvec_free(&verdict->guesses);
    strvec_free(&verdict->set);
    strvec_free(&verdict->left_out);
    free(verdict->omitted);
    free(verdict->findings);
    lines_clear(&verdict->lines);
    free(verdict->node);
    *verdict = (struct test_verdict){.node = NULL};
}
