/* Workers that died: how, at which seed, and what led there. */
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/commands/sweep/internal.h"
#include "tools/failure/failure.h"
#include "tools/jobs/workers.h"

/* --- the seed that it was at ---------------------------------------------- */

/* `end` as for failure_of_death(). */
static void note_death(struct sweeper *sweeper, size_t number, const char *how,
                       const struct child_end *end)
{
    struct failure died;
    struct unit *unit = sweeper->units[number];
    struct sweep_failure failure = {
        .seed = unit->seeds.first + unit->n_done,
        .what = "died",
        .detail = sim_strdup(""),
        .last_steps = sim_strdup(""),
    };
    failure_of_death(&died, end);
    failure.kind = sim_strdup(died.kind);
    failure.problem = sim_strdup(how);
    failure.repeat = sweep__repeat(sweeper->sweep, unit, failure.seed, "died");
    memcpy(failure.draws, unit->draws, sizeof failure.draws);
    unit->draws[0] = '\0';
    unit->unguided = true; /* whoever learnt from this run would die, too */
    sweep__note_failure(sweeper, unit, failure);
    if (sweeper->sweep->failed) {
        return;
    }
    sweep__submit_story(sweeper, number, unit->n_failures - 1);
    if (unit->n_done <= unit->seeds.last - unit->seeds.first) {
        sweep__submit_batch(sweeper, number);
    }
}

bool sweep__was_sent_away(const struct child_end *end)
{
    return (end->kind == CHILD_EXITED && end->code == EXIT_INTERRUPTED) ||
           (end->kind == CHILD_KILLED &&
            (end->code == SIGTERM || end->code == SIGINT ||
             end->code == SIGHUP));
}

void sweep__take_death(struct sweeper *sweeper, size_t number,
                       const struct child_end *end)
{
    char how[WORKERS_HOW_SIZE];
    struct unit *unit = sweeper->units[number];
    if (sweep__was_sent_away(end) && unit->asked_again != unit->n_done + 1) {
        unit->asked_again = unit->n_done + 1;
        sweep__submit_batch(sweeper, number);
        return;
    }
    workers_tell_how(end, sweeper->sweep->options.silence_us, how);
    note_death(sweeper, number, how, end);
}

void sweep__take_garbage(struct sweeper *sweeper, size_t number)
{
    note_death(sweeper, number, "printed something that is not a report", NULL);
}

/* --- what led there ------------------------------------------------------- */

/* Lines, each ended: the first one may have lost its beginning, where there was
 * more than is kept, and the last one its end. */
static char *whole_lines(const char *text)
{
    const char *newline = strchr(text, '\n');
    bool cut = strlen(text) == POOL_COMPLAINT_SIZE && newline != NULL;
    const char *from = cut ? newline + 1 : text;
    size_t size = strlen(from);
    char *lines = sim_calloc(size + 2, 1);
    memcpy(lines, from, size);
    if (size > 0 && lines[size - 1] != '\n') {
        lines[size] = '\n';
    }
    return lines;
}

static char *alone(const char *problem)
{
    static const char more[] = " (alone, the seed ended as expected)";
    size_t room = strlen(problem) + sizeof more;
    char *text = sim_calloc(room, 1);
    snprintf(text, room, "%s%s", problem, more);
    return text;
}

void sweep__story_end(struct sweeper *sweeper, const struct sweep_task *task,
                      const struct child_end *end)
{
    struct unit *unit = sweeper->units[task->unit];
    struct sweep_failure *failure = &unit->failures[task->failure];
    if (end->kind == CHILD_INTERRUPTED || end->kind == CHILD_STOPPED ||
        end->kind == CHILD_NOT_STARTED) {
        return;
    }
    char *lines = whole_lines(end->complaint);
    workers_clean(lines);
    free(failure->last_steps);
    failure->last_steps = lines;
    if (task->good) {
        char *problem = alone(failure->problem);
        free(failure->problem);
        failure->problem = problem;
    }
    if (!sweep__is_surplus(sweeper, unit, failure)) {
        sweep__keep(sweeper, unit, failure);
    }
}
