#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/why/event_log.h"

static int compare_lines(const void *left, const void *right)
{
    const struct why_event_line *a = left;
    const struct why_event_line *b = right;
    if (a->line.time_us != b->line.time_us) {
        return a->line.time_us < b->line.time_us ? -1 : 1;
    }
    if (a->record != b->record) {
        return a->record < b->record ? -1 : 1;
    }
    return (a->number > b->number) - (a->number < b->number);
}

/* Leaves out the least important lines, the last ones first. */
static void leave_out(struct why_event_log *log, size_t max)
{
    while (log->n > max) {
        size_t least = 0;
        for (size_t i = 0; i < log->n; i++) {
            const struct why_event_line *line = &log->lines[i];
            const struct why_event_line *other = &log->lines[least];
            bool matters_less = line->line.is_named != other->line.is_named
                                    ? other->line.is_named
                                    : line->weight >= other->weight;
            least = matters_less ? i : least;
        }
        SIM_REMOVE(log->lines, log->n, least, 1);
    }
}

/* Returns the one of the first lines that says the same about the same moment,
 * or NULL. */
static struct sim_why_line *find_line(struct why_event_log *log, size_t count,
                                      const struct sim_why_line *line)
{
    for (size_t i = count; i > 0; i--) {
        struct sim_why_line *other = &log->lines[i - 1].line;
        if (other->time_us != line->time_us) {
            break;
        }
        if (other->node == line->node && strcmp(other->text, line->text) == 0) {
            return other;
        }
    }
    return NULL;
}

static void give_lines(struct why_event_log *log, size_t max_lines,
                       struct sim_why_story *story)
{
    size_t all = log->n;
    size_t n = 0;
    sim_sort(log->lines, log->n, sizeof *log->lines, compare_lines);
    for (size_t i = 0; i < log->n; i++) {
        struct sim_why_line *same = find_line(log, n, &log->lines[i].line);
        if (same == NULL) {
            log->lines[n++] = log->lines[i];
        } else {
            same->is_named = same->is_named || log->lines[i].line.is_named;
            all--;
        }
    }
    log->n = n;
    if (max_lines > 0) {
        leave_out(log, max_lines);
    }
    story->lines = sim_calloc(log->n + 1, sizeof *story->lines);
    for (size_t i = 0; i < log->n; i++) {
        story->lines[i] = log->lines[i].line;
    }
    story->n_lines = log->n;
    story->n_left_out = all - log->n;
    story->told = log->n > 0;
}

/* Returns the part of the time to show if the whole has too many events. */
static struct sim_interval focus_of(const struct sim_recorder *rec,
                                    const struct sim_symptom *symptom)
{
    const struct sim_timeline *timeline = &rec->timeline;
    struct sim_interval time = symptom->time;
    if (symptom->kind == SIM_SYMPTOM_SLOW_RESPONSE) {
        return (struct sim_interval){symptom->wait->from_us,
                                     symptom->wait->until_us};
    }
    if (symptom->kind == SIM_SYMPTOM_FEW_ELECTIONS ||
        symptom->kind == SIM_SYMPTOM_FEW_COMMITS ||
        symptom->kind == SIM_SYMPTOM_FEW_READS ||
        symptom->kind == SIM_SYMPTOM_FEW_RESPONSES) {
        return sim_timeline_extent(timeline, time, SIM_NONE, SIM_STATE_LEADER)
            .longest;
    }

    /* Otherwise it is the time since the leader last changed. */
    size_t i = sim_timeline_find(timeline, time.until_us);
    uint32_t leader = sim_timeline_get(timeline, i)->leader;
    while (i > 0 && sim_timeline_get(timeline, i - 1)->leader == leader) {
        i--;
    }
    return (struct sim_interval){sim_timeline_get(timeline, i)->from_us,
                                 time.until_us};
}

void why__explain_symptoms(const struct sim_recorder *rec,
                           const struct sim_symptom *symptoms, size_t count,
                           size_t max_lines, struct sim_why_story *story)
{
    struct why_event_log log = {.rec = rec, .time = symptoms[0].time};
    *story = (struct sim_why_story){0};
    for (size_t i = 0; i < count; i++) {
        log.time.from_us = sim_min(log.time.from_us, symptoms[i].time.from_us);
        log.time.until_us =
            sim_max(log.time.until_us, symptoms[i].time.until_us);
    }
    why__fill_event_log(&log, symptoms, count);
    size_t all = log.n;
    struct sim_interval focus = focus_of(rec, &symptoms[0]);
    if (max_lines > 0 && all > max_lines && sim_length_us(focus) > 0) {
        log.time = focus;
        log.brief = true;
        why__fill_event_log(&log, symptoms, count);
    }
    size_t left_out = all > log.n ? all - log.n : 0;
    give_lines(&log, max_lines, story);
    story->n_left_out += left_out;
    free(log.lines);
}

void why__add_symptom(const struct sim_recorder *rec,
                      const struct sim_symptom *symptom, size_t max_lines,
                      struct sim_why_story *story)
{
    struct why_event_log log = {.rec = rec, .time = symptom->time};
    size_t left_out = story->n_left_out;
    why__fill_event_log(&log, symptom, 1);
    if (max_lines > 0 && log.n + story->n_lines > max_lines) {
        /* Faults that had ended would take the place of the stall itself. */
        size_t all = log.n;
        log.brief = true;
        why__fill_event_log(&log, symptom, 1);
        left_out += all > log.n ? all - log.n : 0;
    }
    for (size_t i = 0; i < story->n_lines; i++) {
        struct why_event_line *line = why__add_line(&log, 0, WHY_ESSENTIAL);
        line->line = story->lines[i];
        line->record = REC_NONE;
    }
    free(story->lines);
    give_lines(&log, max_lines, story);
    story->n_left_out += left_out;
    free(log.lines);
}
