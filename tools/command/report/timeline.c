#include "tools/command/report/timeline.h"

#include <assert.h>
#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/table.h"
#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/explain/trace/event.h"
#include "sim/explain/trace/plain.h"
#include "tools/command/report/timeline_requests.h"

#define COLUMNS 80u

/* These lines take 2 MB. A longer timeline loses lines from its middle. */
#define MAX_LINES 16384u

/* Each election gets a line, unless there are more than anybody would read. The
 * first and the last ones are then shown. */
#define MAX_ELECTIONS 100u

/* The user has written these, so they are shown even if they fill two screens.
 */
#define MAX_SCRIPT_LINES 48u

#define LINES_BEFORE_FAILURE 5u

/* Equal events of one instant share a line, if it is among the last so many. A
 * crash with lost writes, for example, has two events for each node. */
#define SHARED_LINES 3u

enum origin { OF_SCRIPT, OF_ELECTION, OF_OTHER };

struct line {
    uint64_t time_us;
    uint64_t number; /* Its position among all lines of the run. */
    /* How many earlier lines differ from it only in their numbers. */
    uint64_t n_like;
    enum origin origin;
    bool is_shown;
    const char *pattern;  /* See sim_plain_pattern(), or NULL. */
    struct sim_set nodes; /* The nodes of `pattern`. */
    char text[COLUMNS];   /* The words, if it has no pattern. */
};

struct totals {
    uint64_t lines, elections;
};

struct timeline {
    struct sim_listener listener;
    uint32_t n_nodes;
    struct timeline_requests requests;
    struct sim_table shapes; /* From a line without its digits to its count. */
    struct line *lines;      /* Those that are kept, in their order. */
    size_t n_kept, capacity;
    struct totals all; /* With those that are not kept. */

    bool is_counted;       /* The run's counts are final. */
    struct totals counted; /* The totals at that moment. */
};

/* --- adding lines --------------------------------------------------------- */

static uint64_t count_like(struct timeline *timeline, const char *text)
{
    uint8_t shape[COLUMNS] = {0};
    uint32_t size = 1; /* A key is never empty. */
    for (; *text != '\0' && size < sizeof shape; text++) {
        if (!isdigit((unsigned char)*text)) {
            shape[size++] = (uint8_t)*text;
        }
    }

    uint64_t count = 0;
    const uint8_t *value;
    uint32_t value_size;
    if (sim_table_get(&timeline->shapes, shape, size, &value, &value_size)) {
        memcpy(&count, value, sizeof count);
    }
    const uint64_t next = count + 1;
    sim_table_put(&timeline->shapes, shape, size, (const uint8_t *)&next,
                  sizeof next);
    return count;
}

/* Frees half of the lines. Of those in the middle, a few of the script stay. */
static void drop_middle(struct timeline *timeline)
{
    size_t n_kept = MAX_LINES / 4;
    size_t n_scripted = 0;
    for (size_t i = n_kept; i < MAX_LINES; i++) {
        const struct line *line = &timeline->lines[i];
        if (i >= MAX_LINES - MAX_LINES / 4 ||
            (line->origin == OF_SCRIPT && n_scripted++ < MAX_SCRIPT_LINES)) {
            timeline->lines[n_kept++] = *line;
        }
    }
    timeline->n_kept = n_kept;
}

static struct line *add_line(struct timeline *timeline, uint64_t time_us,
                             enum origin origin, const char *text)
{
    if (timeline->n_kept == MAX_LINES) {
        drop_middle(timeline);
    }
    struct line line = {.time_us = time_us,
                        .number = timeline->all.lines++,
                        .n_like = count_like(timeline, text),
                        .origin = origin};
    struct sim_text copy = sim_text_in(line.text, sizeof line.text);
    sim_text_put(&copy, text);
    timeline->all.elections += origin == OF_ELECTION;
    SIM_PUSH(timeline->lines, timeline->n_kept, timeline->capacity, line);
    return &timeline->lines[timeline->n_kept - 1];
}

static enum origin origin_of(const struct sim_world_event *event)
{
    if (event->kind == SIM_WORLD_CLAIM) {
        return OF_ELECTION;
    }
    return timeline_is_of_script(event->origin) ? OF_SCRIPT : OF_OTHER;
}

/* The events of one node always keep their order. */
static void add_node_event(struct timeline *timeline, uint64_t time_us,
                           const struct sim_world_event *event)
{
    const char *pattern = sim_plain_pattern(event->kind);
    for (size_t i = 1; i <= SHARED_LINES && i <= timeline->n_kept; i++) {
        struct line *line = &timeline->lines[timeline->n_kept - i];
        if (line->time_us != time_us || line->pattern == NULL ||
            sim_set_has(&line->nodes, event->node) ||
            (timeline->is_counted && line->number < timeline->counted.lines)) {
            break;
        }
        if (line->pattern == pattern) {
            sim_set_add(&line->nodes, event->node);
            return;
        }
    }

    struct line *line = add_line(timeline, time_us, origin_of(event), pattern);
    line->pattern = pattern;
    sim_set_add(&line->nodes, event->node);
}

static void on_event(struct sim_listener *self, uint64_t time_us,
                     const struct sim_world_event *event)
{
    struct timeline *timeline = (struct timeline *)self;
    if (sim_plain_pattern(event->kind) != NULL) {
        add_node_event(timeline, time_us, event);
        return;
    }

    char words[COLUMNS];
    struct sim_text text = sim_text_in(words, sizeof words);
    sim_plain_add_event(&text, event, timeline->n_nodes);
    if (text.size > 0) {
        add_line(timeline, time_us, origin_of(event), words);
    }
}

static void on_leader(struct sim_listener *self, uint64_t time_us,
                      uint32_t node, uint64_t term)
{
    add_line((struct timeline *)self, time_us, OF_ELECTION,
             sim_phrase("node %" PRIu32 " becomes leader of term %" PRIu64,
                        node, term)
                 .text);
}

static void on_client(struct sim_listener *self, uint64_t time_us,
                      const struct sim_client_action *action,
                      const struct sim_action *origin)
{
    struct timeline *timeline = (struct timeline *)self;
    const struct sim_phrase line =
        timeline_follow(&timeline->requests, action, origin);
    if (line.text[0] != '\0') {
        add_line(timeline, time_us, OF_SCRIPT, line.text);
    }
}

static void on_counted(struct sim_listener *self)
{
    struct timeline *timeline = (struct timeline *)self;
    timeline->is_counted = true;
    timeline->counted = timeline->all;
}

struct timeline *timeline_new(uint32_t n_nodes)
{
    struct timeline *timeline = sim_calloc(1, sizeof *timeline);
    timeline->listener =
        (struct sim_listener){on_event, on_leader, on_client, on_counted};
    timeline->n_nodes = n_nodes;
    return timeline;
}

struct sim_listener *timeline_listener(struct timeline *timeline)
{
    return &timeline->listener;
}

/* --- choosing lines ------------------------------------------------------- */

static void show_elections(struct timeline *timeline)
{
    size_t count = 0;
    for (size_t i = 0; i < timeline->n_kept; i++) {
        count += timeline->lines[i].origin == OF_ELECTION;
    }
    for (size_t i = 0, k = 0; i < timeline->n_kept; i++) {
        if (timeline->lines[i].origin == OF_ELECTION) {
            timeline->lines[i].is_shown =
                k < MAX_ELECTIONS / 2 || k + MAX_ELECTIONS / 2 >= count;
            k++;
        }
    }
}

static int compare_repetitions(const void *left, const void *right)
{
    const struct line *a = *(const struct line *const *)left;
    const struct line *b = *(const struct line *const *)right;
    if (a->n_like != b->n_like) {
        return a->n_like < b->n_like ? -1 : 1;
    }
    return (a->number > b->number) - (a->number < b->number);
}

/* Shows `count` more lines of this origin: the first of each kind, then the
 * second of each kind, and so on. */
static void show_more(struct timeline *timeline, enum origin origin,
                      size_t count)
{
    struct line **hidden = sim_calloc(timeline->n_kept, sizeof(struct line *));
    size_t n_hidden = 0;
    for (size_t i = 0; i < timeline->n_kept; i++) {
        struct line *line = &timeline->lines[i];
        if (line->origin == origin && !line->is_shown) {
            hidden[n_hidden++] = line;
        }
    }
    sim_sort(hidden, n_hidden, sizeof(struct line *), compare_repetitions);
    for (size_t i = 0; i < n_hidden && i < count; i++) {
        hidden[i]->is_shown = true;
    }
    free(hidden);
}

static void drop_later_checks(struct timeline *timeline)
{
    timeline->all = timeline->counted;
    while (timeline->n_kept > 0 &&
           timeline->lines[timeline->n_kept - 1].number >=
               timeline->all.lines) {
        timeline->n_kept--;
    }
}

void timeline_end(struct timeline *timeline, uint64_t time_us, const char *text,
                  bool has_later_checks)
{
    if (timeline->is_counted && !has_later_checks) {
        drop_later_checks(timeline);
    }
    add_line(timeline, time_us, OF_OTHER, text)->is_shown = true;
    show_elections(timeline);
    show_more(timeline, OF_SCRIPT, MAX_SCRIPT_LINES);
}

void timeline_keep_before(struct timeline *timeline, uint64_t time_us)
{
    assert(timeline->n_kept > 0);
    size_t end = timeline->n_kept - 1;
    while (end > 0 && timeline->lines[end - 1].time_us > time_us) {
        end--;
    }
    for (size_t i = 1; i <= LINES_BEFORE_FAILURE && i <= end; i++) {
        timeline->lines[end - i].is_shown = true;
    }
}

static struct totals count_left_out(const struct timeline *timeline)
{
    struct totals left_out = timeline->all;
    for (size_t i = 0; i < timeline->n_kept; i++) {
        const struct line *line = &timeline->lines[i];
        left_out.lines -= line->is_shown;
        left_out.elections -= line->is_shown && line->origin == OF_ELECTION;
    }
    return left_out;
}

uint64_t timeline_rows(const struct timeline *timeline)
{
    return timeline->all.lines;
}

unsigned timeline_least_rows(const struct timeline *timeline)
{
    uint64_t n_left_out = count_left_out(timeline).lines;
    return (unsigned)(timeline->all.lines - n_left_out + (n_left_out > 0));
}

/* --- printing ------------------------------------------------------------- */

static void print_line(const struct line *line, int time_width,
                       unsigned decimals, FILE *out)
{
    char row[COLUMNS + 1];
    struct sim_text text = sim_text_in(row, sizeof row);
    sim_text_add(&text, "  %*s  ", time_width,
                 sim_instant(line->time_us, decimals).text);
    if (line->pattern != NULL) {
        sim_plain_add_pattern(&text, line->pattern, &line->nodes);
    } else {
        sim_text_put(&text, line->text);
    }
    fprintf(out, "%s\n", row);
}

static void print_left_out(struct totals left_out, bool are_adjacent,
                           int time_width, FILE *out)
{
    fprintf(
        out, "  %*s  %s", time_width, "...",
        sim_count(left_out.lines, are_adjacent ? "more event" : "other event")
            .text);
    if (left_out.elections > 0) {
        fprintf(out, ", with %s",
                sim_count(left_out.elections, "new leader").text);
    }
    fputs(" ('--trace -' has every step)\n", out);
}

static unsigned count_gaps(const struct timeline *timeline)
{
    unsigned n_gaps = 0;
    uint64_t next = 0;
    for (size_t i = 0; i < timeline->n_kept; i++) {
        if (timeline->lines[i].is_shown) {
            n_gaps += timeline->lines[i].number != next;
            next = timeline->lines[i].number + 1;
        }
    }
    return n_gaps;
}

void timeline_print(struct timeline *timeline, unsigned max_rows,
                    unsigned decimals, FILE *out)
{
    assert(timeline->n_kept > 0);
    unsigned least = timeline_least_rows(timeline);
    max_rows = (unsigned)sim_max(max_rows, least);
    /* If all lines fit, the count of those left out needs no row. */
    show_more(timeline, OF_OTHER,
              max_rows - least + (timeline->all.lines <= max_rows));

    /* The count stands in the gap if there is only one, and else at the end. */
    const struct totals left_out = count_left_out(timeline);
    unsigned n_gaps = count_gaps(timeline);
    const struct line *last = &timeline->lines[timeline->n_kept - 1];
    int width = (int)strlen(sim_instant(last->time_us, decimals).text);
    uint64_t next = 0;
    for (const struct line *line = timeline->lines; line <= last; line++) {
        if (!line->is_shown) {
            continue;
        }
        if (n_gaps == 1 && line->number != next) {
            print_left_out(left_out, true, width, out);
        }
        print_line(line, width, decimals, out);
        next = line->number + 1;
    }
    if (n_gaps > 1) {
        print_left_out(left_out, false, width, out);
    }
}

void timeline_free(struct timeline *timeline)
{
    if (timeline != NULL) {
        sim_table_clear(&timeline->shapes);
        free(timeline->lines);
        free(timeline);
    }
}
