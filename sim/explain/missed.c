/* The story of what did not happen, from the account of its time. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/explain/account.h"

static int compare_lines(const void *left, const void *right)
{
    const struct why_account_line *a = left;
    const struct why_account_line *b = right;
    if (a->line.time_us != b->line.time_us) {
        return a->line.time_us < b->line.time_us ? -1 : 1;
    }
    if (a->record != b->record) {
        return a->record < b->record ? -1 : 1;
    }
    return (a->number > b->number) - (a->number < b->number);
}

/* Leaves out the last of those that say least. */
static void leave_out(struct why_account *account, size_t max)
{
    while (account->n > max) {
        size_t least = 0;
        for (size_t i = 0; i < account->n; i++) {
            least = account->lines[i].weight >= account->lines[least].weight
                        ? i
                        : least;
        }
        account->n--;
        memmove(account->lines + least, account->lines + least + 1,
                (account->n - least) * sizeof *account->lines);
    }
}

/* Whether one of the first lines says the same of the same moment. */
static bool has_line(const struct why_account *account, size_t count,
                     const struct sim_why_line *line)
{
    for (size_t i = count; i > 0; i--) {
        const struct sim_why_line *other = &account->lines[i - 1].line;
        if (other->time_us != line->time_us) {
            break;
        }
        if (other->node == line->node && strcmp(other->text, line->text) == 0) {
            return true;
        }
    }
    return false;
}

static void give_lines(struct why_account *account, size_t max_lines,
                       struct sim_why_story *story)
{
    size_t all = account->n;
    size_t n = 0;
    if (account->n > 0) {
        qsort(account->lines, account->n, sizeof *account->lines,
              compare_lines);
    }
    for (size_t i = 0; i < account->n; i++) {
        if (!has_line(account, n, &account->lines[i].line)) {
            account->lines[n++] = account->lines[i];
        } else {
            all--;
        }
    }
    account->n = n;
    if (max_lines > 0) {
        leave_out(account, max_lines);
    }
    story->lines = sim_calloc(account->n + 1, sizeof *story->lines);
    for (size_t i = 0; i < account->n; i++) {
        story->lines[i] = account->lines[i].line;
    }
    story->n_lines = account->n;
    story->n_left_out = all - account->n;
    story->told = account->n > 0;
}

/* Where there is too much to tell of all the time: the part of it that says
 * most, which is the longest in which nothing came. */
static struct why_time find_focus(const struct why_account *account,
                                  const struct sim_why_question *question)
{
    struct why_time time = {question->from_us, question->until_us};
    switch (question->topic) {
    case SIM_WHY_NO_COMMITS:
        return why__longest_without(account->rec, WHY_COMMITS, time);
    case SIM_WHY_NO_READS:
        return why__longest_without(account->rec, WHY_READS, time);
    case SIM_WHY_NO_ANSWERS:
        return why__longest_without(account->rec, WHY_ANSWERS, time);
    case SIM_WHY_SLOW_ANSWER:
        return (struct why_time){question->waited_from_us,
                                 question->waited_until_us};
    case SIM_WHY_NO_LEADER:
        return why__reign_in(&account->reigns, SIM_NONE, time);
    case SIM_WHY_OTHER_LEADER:
    case SIM_WHY_NEW_TERMS:
    case SIM_WHY_MEMBERS:
    case SIM_WHY_LOG:
    case SIM_WHY_STRAGGLER:
    case SIM_WHY_MANY_COMMITS:
    case SIM_WHY_ANYTHING:
        break;
    }
    time.from_us = why__reign_at(&account->reigns, time.until_us)->from_us;
    return time;
}

static void tell_focus(struct why_account *account,
                       const struct sim_why_question *questions, size_t count,
                       size_t max_lines, struct sim_why_story *story)
{
    size_t all = account->n;
    struct why_time focus = find_focus(account, &questions[0]);
    if (max_lines > 0 && account->n > max_lines &&
        focus.until_us > focus.from_us) {
        account->time = focus;
        account->brief = true;
        why__take_account(account, questions, count);
    }
    size_t left_out = all > account->n ? all - account->n : 0;
    give_lines(account, max_lines, story);
    story->n_left_out += left_out;
}

static void free_account(struct why_account *account)
{
    free(account->reigns.items);
    free(account->lines);
}

void sim_why_tell_missed(const struct sim_recorder *rec,
                         const struct sim_why_question *questions, size_t count,
                         size_t max_lines, struct sim_why_story *story)
{
    struct why_account account = {
        .rec = rec, .reigns = why__reigns(rec), .time = {UINT64_MAX, 0}};
    char room[SIM_WHY_LINE_SIZE];
    *story = (struct sim_why_story){0};
    for (size_t i = 0; i < count; i++) {
        const struct sim_why_question *question = &questions[i];
        const char *rule = sim_why_obstacle(rec, question, room);
        story->rule = story->rule == NULL ? rule : story->rule;
        account.time.from_us = question->from_us < account.time.from_us
                                   ? question->from_us
                                   : account.time.from_us;
        account.time.until_us = question->until_us > account.time.until_us
                                    ? question->until_us
                                    : account.time.until_us;
    }
    why__take_account(&account, questions, count);
    tell_focus(&account, questions, count, max_lines, story);
    free_account(&account);
}

void sim_why_add_missed(const struct sim_recorder *rec,
                        const struct sim_why_question *question,
                        size_t max_lines, struct sim_why_story *story)
{
    struct why_account account = {
        .rec = rec,
        .reigns = why__reigns(rec),
        .time = {question->from_us, question->until_us}};
    char room[SIM_WHY_LINE_SIZE];
    const char *rule = sim_why_obstacle(rec, question, room);
    size_t left_out = story->n_left_out;
    why__take_account(&account, question, 1);
    for (size_t i = 0; i < story->n_lines; i++) {
        if (question->topic == SIM_WHY_NO_LEADER && !story->lines[i].breach &&
            story->lines[i].time_us < question->until_us) {
            continue; /* the elections are told already */
        }
        struct why_account_line *line =
            why__add_line(&account, 0, WHY_ESSENTIAL);
        line->line = story->lines[i];
        line->record = REC_NONE;
    }
    free(story->lines);
    give_lines(&account, max_lines, story);
    story->n_left_out += left_out;
    story->rule = story->rule == NULL ? rule : story->rule;
    free_account(&account);
}
