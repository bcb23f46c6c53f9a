/* Prints a failure's source locations, stuck threads and the nodes' last
 * output, cut to fit a number of terminal rows. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/diagnosis/diagnosis.h"

#define ALL SIZE_MAX    /* no limit, in a struct cut */
#define N_LOCATIONS 11u /* source locations in a diagnosis_statement */

#define NO_SOURCE (ALL - 1) /* as lines on each side: not even the line */

/* Limits on the excerpt, from loose to tight. The first that fits is used. */
static const struct cut {
    size_t frames;         /* Stack frames of each location. */
    size_t context;        /* Lines on each side of a statement. */
    size_t around_callers; /* Lines on each side of a call. */
    size_t locations;      /* Locations or threads. */
    size_t lines;          /* Last printed lines of each node. */
} cuts[] = {
    {ALL, ALL, ALL, ALL, ALL}, {2, ALL, 2, ALL, 3}, {2, ALL, 0, ALL, 3},
    {2, 8, 0, ALL, 3},         {2, 5, 0, ALL, 3},   {2, 5, 0, ALL, 1},
    {2, 2, 0, ALL, 2},         {1, 2, 0, ALL, 2},   {1, 1, 0, ALL, 1},
    {1, 1, 0, ALL, 0},         {1, 1, 0, 2, 0},     {1, 0, 0, 2, 0},
    {1, 1, 0, 1, 0},           {1, 0, 0, 1, 0},
};

/* Libraries in C and C++ change their state through small functions, so their
 * callers tell more than the lines around the statement. */
static const struct cut cuts_with_callers[] = {
    {ALL, ALL, ALL, ALL, ALL}, {ALL, 5, 2, ALL, 3},
    {ALL, 2, 0, ALL, 3},       {ALL, 2, NO_SOURCE, ALL, 2},
    {4, 1, NO_SOURCE, ALL, 1}, {3, 1, NO_SOURCE, ALL, 0},
    {3, 0, NO_SOURCE, ALL, 0}, {3, 0, NO_SOURCE, 1, 0},
};

static bool needs_callers(const struct diagnosis *diagnosis)
{
    const struct diagnosis_statement *statement = &diagnosis->statement;
    bool is_deep =
        statement->location.n_frames > 2 || statement->harm.n_frames > 2;
    const char *ending =
        is_deep ? strrchr(statement->location.frames->file, '.') : NULL;
    return ending != NULL && strcmp(ending, ".py") != 0 &&
           strcmp(ending, ".go") != 0 &&
           statement->kind != SIM_STATE_CHANGE_RAISE;
}

static void trim_source(struct diagnosis_frame *frame, size_t context)
{
    if (context == NO_SOURCE) {
        frame->n_source = 0;
    }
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
        &all->location, &all->preemption, &all->earlier,        &all->decision,
        &all->harm,     &all->reply,      &all->reply_decision, &all->write,
        &all->read,     &all->freed,      &all->allocated};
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
    } else {
        diagnosis_print_doubt(diagnosis, out);
    }
    diagnosis_print_shared(diagnosis, out);
    print_threads(*diagnosis, cut, out);
    diagnosis_print_printed(diagnosis, cut->lines, out);
}

/* Returns the first of the cuts that fits into the rows, or NULL. */
static const struct cut *find_cut(const struct diagnosis *diagnosis,
                                  const struct cut *choices, size_t count,
                                  size_t rows)
{
    for (size_t i = 0; i < count; i++) {
        struct output_capture capture;
        output_capture_begin(&capture);
        print_excerpt(diagnosis, &choices[i], capture.file);
        if (test_count_rows(&capture) <= rows) {
            return &choices[i];
        }
    }
    return NULL;
}

/* The lines of all nodes would leave no room for a guilty statement. */
static struct diagnosis with_guilty_nodes_lines(struct diagnosis diagnosis)
{
    if (!diagnosis.led_there || diagnosis.statement.location.n_frames == 0 ||
        diagnosis.n_printed == 0) {
        return diagnosis_prefer_programs(diagnosis);
    }
    size_t index = diagnosis.n_printed - 1;
    while (index > 0 && diagnosis.printed[index].node != diagnosis.node) {
        index--;
    }
    diagnosis.printed += index;
    diagnosis.n_printed = 1;
    return diagnosis;
}

void test_print_source(const struct diagnosis *diagnosis, size_t rows,
                       FILE *out)
{
    const struct diagnosis shown = with_guilty_nodes_lines(*diagnosis);
    diagnosis = &shown;
    size_t count = sizeof cuts / sizeof *cuts;
    const struct cut *cut = NULL;
    if (needs_callers(diagnosis)) {
        cut = find_cut(diagnosis, cuts_with_callers,
                       sizeof cuts_with_callers / sizeof *cuts_with_callers,
                       rows);
    }
    if (cut == NULL) {
        cut = find_cut(diagnosis, cuts, count, rows);
    }
    print_excerpt(diagnosis, cut != NULL ? cut : &cuts[count - 1], out);
}
