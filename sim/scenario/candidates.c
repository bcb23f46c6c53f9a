/* Tries an edit of the file before an error message suggests it. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/scenario/draft.h"
#include "sim/scenario/reader.h"

/* Each candidate is read as a whole file, so these bound the work. */
#define MAX_CANDIDATES 400u
#define MAX_CANDIDATE_BYTES (2u << 20)

bool scenario__may_try(const struct scenario_reader *reader)
{
    return !reader->gives_no_advice && reader->n_candidates < MAX_CANDIDATES &&
           reader->n_candidates <= MAX_CANDIDATE_BYTES / reader->json.size;
}

/* Returns JSON with the draft's problems, at their offsets in the file. */
static struct sim_json read_draft(const struct scenario_format *format,
                                  struct draft *draft)
{
    struct sim_json json;
    if (format->normalize != NULL) {
        format->normalize(draft);
    }
    struct sim_text text = draft__print(draft);
    if (sim_json_open(&json, text.bytes, text.size)) {
        format->find_problems(&json);
    }
    draft__locate_problems(draft, &json);
    free(text.bytes);
    return json;
}

static int compare_problems(const void *left, const void *right)
{
    const struct sim_json_problem *a = left;
    const struct sim_json_problem *b = right;
    if (a->offset != b->offset) {
        return a->offset < b->offset ? -1 : 1;
    }
    return strcmp(a->message, b->message);
}

static bool has_problem(const struct sim_json *sorted,
                        const struct sim_json_problem *problem)
{
    return sorted->n_problems > 0 &&
           bsearch(problem, sorted->problems, sorted->n_problems,
                   sizeof *problem, compare_problems) != NULL;
}

char *scenario__try(struct scenario_reader *reader, struct draft *draft,
                    const struct sim_json_value *value,
                    const struct sim_json_value *item)
{
    const struct scenario_format *format = scenario__format(reader);
    struct draft unedited;
    draft__open(&unedited, &reader->json);
    struct sim_json before = read_draft(format, &unedited);
    struct sim_json after = read_draft(format, draft);
    sim_sort(before.problems, before.n_problems, sizeof *before.problems,
             compare_problems);
    reader->n_candidates++;

    char *obstacle = NULL;
    for (size_t i = 0; obstacle == NULL && i < after.n_problems; i++) {
        const struct sim_json_problem *problem = &after.problems[i];
        if ((problem->offset >= value->key && problem->offset < value->end) ||
            (item != NULL && problem->offset == item->begin) ||
            !has_problem(&before, problem)) {
            obstacle = sim_strdup(problem->message);
        }
    }

    sim_json_close(&after, NULL);
    sim_json_close(&before, NULL);
    draft__close(&unedited);
    return obstacle;
}

char *scenario__try_name(struct scenario_reader *reader,
                         const struct sim_json_value *member, const char *name)
{
    struct draft draft;
    draft__open(&draft, &reader->json);
    draft__rename(&draft, draft__copy_of(&draft, member), name);
    char *obstacle = scenario__try(reader, &draft, member, NULL);
    draft__close(&draft);
    return obstacle;
}

bool scenario__accepts_word(struct scenario_reader *reader,
                            const struct sim_json_value *value,
                            const char *word)
{
    if (!scenario__may_try(reader)) {
        return false;
    }
    struct draft draft;
    draft__open(&draft, &reader->json);
    draft__set_string(&draft, draft__copy_of(&draft, value), word);
    char *obstacle = scenario__try(reader, &draft, value, NULL);
    bool is_accepted = obstacle == NULL;
    free(obstacle);
    draft__close(&draft);
    return is_accepted;
}
