#include "tools/command/workers/jobs/progress.h"

#include <inttypes.h>
#include <stdio.h>

#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"

/* The first line comes this late, and each further one after a quarter of the
 * time so far, which makes about forty in a day. */
#define FIRST_LINE_US UINT64_C(10000000)
#define LINE_SHARE 4u

static uint64_t gone_us(const struct progress_bar *bar)
{
    return wall_clock_us() - bar->started_us;
}

static struct sim_phrase describe_failures(const struct progress *progress)
{
    return progress->n_open > 0
               ? sim_phrase("%" PRIu64 " failed, %" PRIu64 " to compare",
                            progress->n_failed, progress->n_open)
               : sim_phrase("%" PRIu64 " failed", progress->n_failed);
}

static void print_line(const struct progress *progress,
                       const struct progress_bar *bar)
{
    struct sim_phrase runs = sim_count(progress->n_done, "run");
    if (progress->n_runs > 0) {
        runs = sim_phrase("%" PRIu64 " of %s", progress->n_done,
                          sim_count(progress->n_runs, "run").text);
    }
    if (progress->subject != NULL) {
        runs = sim_phrase("%s: %s", progress->subject, runs.text);
    }
    complain("%s, %s, %s", runs.text,
             progress_bar_pace(bar, progress->n_done).text,
             describe_failures(progress).text);
}

/* Draws the bar for runs or for time, whichever is nearer to its end. */
static void draw_bar(const struct progress *progress, struct progress_bar *bar,
                     uint64_t now_us)
{
    char text[3 * sizeof(struct sim_phrase) + 8];
    uint64_t done = progress->n_done;
    uint64_t all = progress->n_runs;
    snprintf(text, sizeof text, "%s, %s, %s", sim_count(done, "run").text,
             progress_bar_pace(bar, done).text,
             describe_failures(progress).text);
    if (progress->time_us > 0 &&
        (all == 0 || (double)now_us / (double)progress->time_us >
                         (double)done / (double)all)) {
        all = progress->time_us;
        done = now_us < all ? now_us : all;
    }
    progress_bar_draw(bar, done, all, text);
}

void progress_show_line(struct progress *progress,
                        const struct progress_bar *bar)
{
    uint64_t now_us = gone_us(bar);
    uint64_t since_us = now_us - progress->line_us;
    if (progress->has_lines && !bar->wanted && since_us >= FIRST_LINE_US &&
        since_us >= progress->line_us / LINE_SHARE) {
        print_line(progress, bar);
        progress->line_us = now_us;
    }
}

void progress_show(struct progress *progress, struct progress_bar *bar)
{
    progress_show_line(progress, bar);
    if (progress_bar_due(bar)) {
        draw_bar(progress, bar, gone_us(bar));
    }
}

void progress_print_total(const struct progress *progress,
                          const struct progress_bar *bar, uint32_t n_workers)
{
    complain("%s in %s, %s with %s", sim_count(progress->n_done, "run").text,
             sim_seconds_cut(gone_us(bar), 1).text,
             progress_bar_pace(bar, progress->n_done).text,
             sim_count(n_workers, "worker").text);
}
