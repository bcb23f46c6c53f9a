/* Prints a failure's source locations, stuck threads and the nodes' last
 * output, cut to fit a number of terminal rows. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/subcommands/test/screen.h"

#define ALL SIZE_MAX    /* no limit, in a struct cut */
#define N_LOCATIONS 10u /* source locations in a diagnosis_statement */

/* Limits on the excerpt, from loose to tight. The first that fits is used. */
static const struct cut {
    size_t frames;         /* Stack frames of each location. */
    size_t context;        /* Lines on each side of a statement. */
    size_t around_callers; /* Lines on each side of a call. */
    size_t locations;      /* Locations or threads. */
    size_t lines;          /* Last printed lines of each node. */
} cuts[] = {
    {ALL, ALL, ALL, ALL, ALL}, {2, ALL, 2, ALL, 3}, {2, ALL, 0, ALL, 3},
    {2, 8, 0, ALL, 3},         {2, 5, 0, ALL, 3},   {2, 2, 0, ALL, 2},
    {1, 2, 0, ALL, 2},         {1, 1, 0, ALL, 1},   {1, 1, 0, ALL, 0},
    {1, 1, 0, 2, 0},           {1, 0, 0, 2, 0},     {1, 1, 0, 1, 0},
    {1, 0, 0, 1, 0},
};

static void trim_source(struct diagnosis_frame *frame, size_t context)
{
    while (frame->n_source > 0 && frame->source_from < frame->line &&
           frame->line - frame->source_from > context) {
        frame->source++;
        frame->source_from++;
        frame->n_source--;
    }
    while (frame->n_source > 0 &&
           frame->source_from + frame->n_source - 1 > frame->line &&
           frame->source_from + frame->n_source - 1 - frame->line > context) {
        frame->n_source--;
    }
}

/* Replaces the frames by a copy within the limits, which the caller frees. */
static void cut_location(struct diagnosis_location *location,
                         const struct cut *cut)
{
    const struct diagnosis_frame *whole = location->frames;
    if (location->n_frames > cut->frames) {
        location->n_frames = cut->frames;
    }
    location->frames =
        sim_calloc(location->n_frames + 1, sizeof *location->frames);
    for (size_t i = 0; i < location->n_frames; i++) {
        location->frames[i] = whole[i];
        trim_source(&location->frames[i],
                    i == 0 ? cut->context : cut->around_callers);
    }
}

static void print_statement(struct diagnosis diagnosis, const struct cut *cut,
                            FILE *out)
{
    struct diagnosis_statement *all = &diagnosis.statement;
    struct diagnosis_location *locations[N_LOCATIONS] = {
        &all->location, &all->preemption,     &all->earlier, &all->decision,
        &all->reply,    &all->reply_decision, &all->write,   &all->read,
        &all->freed,    &all->allocated};
    size_t count = 0;
    for (size_t i = 0; i < N_LOCATIONS; i++) {
        if (locations[i]->text != NULL && ++count > cut->locations) {
            locations[i]->text = NULL;
        }
        cut_location(locations[i], cut);
    }
    diagnosis_print_statement(&diagnosis, out);
    for (size_t i = 0; i < N_LOCATIONS; i++) {
        free(locations[i]->frames);
    }
}

static void print_threads(struct diagnosis diagnosis, const struct cut *cut,
                          FILE *out)
{
    const struct diagnosis_thread *whole = diagnosis.threads;
    if (diagnosis.n_threads > cut->locations) {
        diagnosis.n_threads = cut->locations;
    }
    diagnosis.threads = sim_calloc(diagnosis.n_threads + 1, sizeof *whole);
    for (size_t i = 0; i < diagnosis.n_threads; i++) {
        diagnosis.threads[i] = whole[i];
        cut_location(&diagnosis.threads[i].location, cut);
        cut_location(&diagnosis.threads[i].holder, cut);
    }
    diagnosis_print_threads(&diagnosis, false, out);
    for (size_t i = 0; i < diagnosis.n_threads; i++) {
        free(diagnosis.threads[i].location.frames);
        free(diagnosis.threads[i].holder.frames);
    }
    free(diagnosis.threads);
}

static void print_excerpt(const struct diagnosis *diagnosis,
                          const struct cut *cut, FILE *out)
{
    if (diagnosis->led_there) {
        print_statement(*diagnosis, cut, out);
    }
    print_threads(*diagnosis, cut, out);
    diagnosis_print_printed(diagnosis, cut->lines, out);
}

void test_print_source(const struct diagnosis *diagnosis, size_t rows,
                       FILE *out)
{
    const struct cut *last = &cuts[sizeof cuts / sizeof *cuts - 1];
    const struct cut *cut = cuts;
    for (; cut < last; cut++) {
        struct output_capture capture;
        output_capture_begin(&capture);
        print_excerpt(diagnosis, cut, capture.file);
        if (test_count_rows(&capture) <= rows) {
            break;
        }
    }
    print_excerpt(diagnosis, cut, out);
}
