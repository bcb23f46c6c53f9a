#include "tools/command/report/samples_json.h"

#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/cli/json_tree.h"

#define MAX_DIGITS 20u

/* Two numbers, and the signs " >*". */
#define SAMPLE_SIZE (2 * MAX_DIGITS + 3)

static const char *const names[] = {
    [SIM_SAMPLED_TO_LEADER] = "to_leader_us",
    [SIM_SAMPLED_TO_RESPONSE] = "to_answer_us",
    [SIM_SAMPLED_LATENCY] = "latency_us",
};
static_assert(sizeof names / sizeof *names == SIM_SAMPLED_COUNT);

/* Both write backwards from `at`, and return the new beginning. */
static char *put_number(char *at, uint64_t number)
{
    do {
        *--at = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    return at;
}

static char *put_sample(char *at, const struct sim_sample *sample)
{
    if (sample->count > 1) {
        at = put_number(at, sample->count);
        *--at = '*';
    }
    at = put_number(at, sample->us);
    if (sample->is_censored) {
        *--at = '>';
    }
    return at;
}

static void put_list(struct sim_json_writer *json, const char *name,
                     const struct sim_sample_list *list)
{
    char *room = sim_realloc(NULL, list->count + 1, SAMPLE_SIZE);
    char *end = room + (list->count + 1) * SAMPLE_SIZE;
    char *at = end;
    *--at = '"';
    for (size_t i = list->count; i-- > 0;) {
        at = put_sample(at, &list->items[i]);
        if (i > 0) {
            *--at = ' ';
        }
    }
    *--at = '"';
    sim_json_put_raw(json, name, at, (size_t)(end - at));
    free(room);
}

void samples_json_put(struct sim_json_writer *json, const char *name,
                      const struct sim_samples *samples)
{
    sim_json_open_object(json, name);
    for (size_t i = 0; i < SIM_SAMPLED_COUNT; i++) {
        put_list(json, names[i], &samples->waits[i]);
    }
    if (samples->shows_commits) {
        sim_json_put_number(json, "commits", samples->commits);
    }
    if (samples->shows_leaders) {
        sim_json_put_number(json, "needless_elections",
                            samples->needless_elections);
    }
    sim_json_close_object(json);
}

static bool take(const char **at, char sign)
{
    bool is_there = **at == sign;
    *at += is_there;
    return is_there;
}

static bool read_number(const char **at, uint64_t *number)
{
    const char *digit = *at;
    uint64_t sum = 0;
    for (; *digit >= '0' && *digit <= '9'; digit++) {
        sum = sum * 10 + (uint64_t)(*digit - '0');
    }
    size_t size = (size_t)(digit - *at);
    *at = digit;
    *number = sum;
    return size > 0 && size < MAX_DIGITS - 1;
}

static bool read_list(const char *at, struct sim_sample_list *list)
{
    while (at != NULL && *at != '\0') {
        struct sim_sample sample = {.count = 1, .is_censored = take(&at, '>')};
        if (!read_number(&at, &sample.us) ||
            (take(&at, '*') && !read_number(&at, &sample.count)) ||
            sample.count == 0) {
            return false;
        }
        sim_sample_list_add(list, sample);
        take(&at, ' ');
    }
    return at != NULL;
}

bool samples_json_read(const cJSON *object, struct sim_samples *samples)
{
    const cJSON *commits = json_member(object, "commits");
    samples->shows_commits = commits != NULL;
    bool good = commits == NULL || json_number(commits, &samples->commits);
    for (size_t i = 0; good && i < SIM_SAMPLED_COUNT; i++) {
        good = read_list(json_text(object, names[i]), &samples->waits[i]);
    }
    samples->shows_leaders =
        json_number(json_member(object, "needless_elections"),
                    &samples->needless_elections);
    return good;
}
