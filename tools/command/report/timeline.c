#include "tools/command/report/timeline.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/clients/clients.h"
#include "sim/configuration.h"
#include "sim/history/linearizability.h"
#include "sim/scenario/action_table.h"
#include "tools/command/cli/screenful.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/fault_text.h"

#define COLUMNS 80u

/* This many lines are kept of the beginning, and as many of the end. The lines
 * of each rank are counted apart. */
#define KEPT_LINES SCREENFUL_ROWS

/* Equal events of one instant share a line, if it is among the last so many. A
 * crash with lost writes, for example, has two events for each node. */
#define SHARED_LINES 3u

/* So many of the script's requests can be followed at a time. */
#define MAX_SCRIPTED SCREENFUL_ROWS

#define MAX_SHOWN_BYTES 16u /* Of a key or a value. */

/* If not all lines fit, those of an earlier rank are shown first. */
enum rank {
    RANK_SCRIPT, /* A step of the script, or its result. */
    RANK_LEADER, /* The first leader, or the first after a step of the script.
                  */
    RANK_OTHER,
    N_RANKS,
};

struct line {
    uint64_t time_us;
    uint64_t number; /* Its position among all lines of the run. */
    enum rank rank;
    bool is_of_leader;    /* It names a new leader. */
    const char *pattern;  /* Its row of `patterns`, or NULL. */
    struct sim_set nodes; /* The nodes of `pattern`. */
    char text[COLUMNS];   /* The words, if it has no pattern. */
};

struct timeline {
    struct sim_listener listener;
    uint32_t n_nodes;
    uint64_t n_lines, n_leaders;
    bool follows_script; /* The script has made a step since the last leader. */
    uint32_t scripted[MAX_SCRIPTED]; /* The clients with such a request. */
    size_t n_scripted;
    struct line lines[N_RANKS * 2 * KEPT_LINES]; /* In their order. */
    size_t n_kept;
};

/* The words for events that have only a node. Others here are left out. */
static const char *const patterns[] = {
    [SIM_WORLD_CRASH] = "@ crash[es|]",
    [SIM_WORLD_STOP] = "@ stop[s|] cleanly",
    [SIM_WORLD_EXIT] = "@ exit[s|]",
    [SIM_WORLD_RESTART] = "@ restart[s|]",
    [SIM_WORLD_NEW_VERSION] = "@ [is|are] upgraded",
    [SIM_WORLD_PAUSE] = "@ pause[s|]",
    [SIM_WORLD_RESUME] = "@ resume[s|]",
    [SIM_WORLD_DOWN_BY_WRITE] = "@ go[es|] down after a failed write",
    [SIM_WORLD_DOWN_BY_CALL] = "@ stop[s|] after a failed call",
    [SIM_WORLD_WRITES_LOST] = "the disk[|s] of @ lose[s|] durable writes",
    [SIM_WORLD_CORRUPTION_SPARED] =
        "@ [is|are] spared, to keep enough disks intact",
    [SIM_WORLD_NOTHING_TO_CORRUPT] = "@ [has|have] no such record to corrupt",
    [SIM_WORLD_START_REFUSED] = "@ refuse[s|] to start from a corrupted disk",
};

static size_t count_kept(const struct timeline *timeline, enum rank rank)
{
    size_t count = 0;
    for (size_t i = 0; i < timeline->n_kept; i++) {
        count += timeline->lines[i].rank == rank;
    }
    return count;
}

/* Forgets the line of this rank that follows the first KEPT_LINES. */
static void drop_middle_line(struct timeline *timeline, enum rank rank)
{
    struct line *line = timeline->lines;
    for (size_t n = 0; line->rank != rank || n++ < KEPT_LINES;) {
        line++;
    }
    timeline->n_kept--;
    memmove(line, line + 1,
            (timeline->n_kept - (size_t)(line - timeline->lines)) *
                sizeof *line);
}

static struct line *add_line(struct timeline *timeline, uint64_t time_us,
                             enum rank rank, const char *text)
{
    if (count_kept(timeline, rank) == 2 * (size_t)KEPT_LINES) {
        drop_middle_line(timeline, rank);
    }
    struct line *line = &timeline->lines[timeline->n_kept++];
    *line = (struct line){time_us, timeline->n_lines++, .rank = rank};
    struct sim_text copy = sim_text_in(line->text, sizeof line->text);
    sim_text_put(&copy, text);
    timeline->follows_script |= rank == RANK_SCRIPT;
    return line;
}

void timeline_add(struct timeline *timeline, uint64_t time_us, const char *text)
{
    add_line(timeline, time_us, RANK_OTHER, text);
}

static bool is_of_script(const struct sim_action *origin)
{
    return origin != NULL && origin->list != NULL &&
           strcmp(origin->list, "/faults") == 0;
}

static enum rank rank_of(const struct sim_world_event *event)
{
    return is_of_script(event->origin) ? RANK_SCRIPT : RANK_OTHER;
}

/* The events of one node always keep their order. */
static void add_node_event(struct timeline *timeline, uint64_t time_us,
                           const struct sim_world_event *event)
{
    const char *pattern = patterns[event->kind];
    for (size_t i = 1; i <= SHARED_LINES && i <= timeline->n_kept; i++) {
        struct line *line = &timeline->lines[timeline->n_kept - i];
        if (line->time_us != time_us || line->pattern == NULL ||
            sim_set_has(&line->nodes, event->node)) {
            break;
        }
        if (line->pattern == pattern) {
            sim_set_add(&line->nodes, event->node);
            return;
        }
    }

    struct line *line = add_line(timeline, time_us, rank_of(event), "");
    line->pattern = pattern;
    sim_set_add(&line->nodes, event->node);
}

static void add_leader(struct timeline *timeline, uint64_t time_us,
                       const char *text)
{
    enum rank rank = timeline->n_leaders == 0 || timeline->follows_script
                         ? RANK_LEADER
                         : RANK_OTHER;
    add_line(timeline, time_us, rank, text)->is_of_leader = true;
    timeline->n_leaders++;
    timeline->follows_script = false;
}

static void on_leader(struct sim_listener *self, uint64_t time_us,
                      uint32_t node, uint64_t term)
{
    add_leader((struct timeline *)self, time_us,
               sim_phrase("node %" PRIu32 " becomes leader of term %" PRIu64,
                          node, term)
                   .text);
}

static void on_event(struct sim_listener *self, uint64_t time_us,
                     const struct sim_world_event *event)
{
    struct timeline *timeline = (struct timeline *)self;
    enum sim_world_event_kind kind = event->kind;
    char words[COLUMNS];
    struct sim_text text = sim_text_in(words, sizeof words);
    if (kind == SIM_WORLD_FAULT || kind == SIM_WORLD_FAULT_END) {
        if (sim_action_effect(event->action) != SIM_EFFECT_CLIENT) {
            fault_text_add(&text, event, timeline->n_nodes);
        }
    } else if (kind == SIM_WORLD_OPERATOR) {
        fault_text_add_request(&text, event);
    } else if (kind == SIM_WORLD_SCENARIO_END) {
        sim_text_put(&text, "the scenario is over, so all faults end");
    } else if (kind == SIM_WORLD_CLAIM) {
        struct sim_world_event claim = *event;
        claim.origin = NULL;
        sim_world_event_describe(&text, &claim);
        add_leader(timeline, time_us, words);
        return;
    } else if ((size_t)kind < sizeof patterns / sizeof *patterns &&
               patterns[kind] != NULL) {
        add_node_event(timeline, time_us, event);
    }

    if (text.size > 0) {
        add_line(timeline, time_us, rank_of(event), words);
    }
}

/* Returns a key or a value as it is safe to print. */
static struct sim_phrase shown(const uint8_t *bytes, uint32_t size)
{
    if (bytes == NULL) {
        return sim_phrase("nothing");
    }
    bool is_cut = size > MAX_SHOWN_BYTES;
    struct sim_phrase phrase =
        sim_phrase("%.*s%s", (int)(is_cut ? MAX_SHOWN_BYTES : size),
                   (const char *)bytes, is_cut ? "..." : "");
    sim_utf8_clean(phrase.text);
    terminal_make_plain(phrase.text, TERMINAL_ONE_LINE);
    return phrase;
}

/* A value that is not plain text goes by its number, as in the trace. */
static struct sim_phrase shown_value(const struct sim_clients *clients,
                                     uint64_t value)
{
    uint32_t size = 0;
    const uint8_t *bytes = sim_clients_value(clients, value, &size);
    struct sim_phrase text = shown(bytes, size);
    /* The cut may fall within a character, which has at most four bytes. */
    size_t whole = size > MAX_SHOWN_BYTES ? MAX_SHOWN_BYTES - 3 : size;
    return bytes == NULL || memcmp(text.text, bytes, whole) == 0
               ? text
               : sim_phrase("v%" PRIu64, value);
}

/* Describes the operation that the action begins, or else the one that it ends.
 */
static struct sim_phrase
describe_operation(const struct sim_client_action *action)
{
    bool begins = action->begun != SIM_NO_OPERATION;
    const struct sim_history_operation *operation =
        sim_history_get(sim_clients_history(action->clients),
                        begins ? action->begun : action->ended);
    bool reads = operation->request.kind == SIM_HISTORY_READ;
    uint32_t size = 0;
    const uint8_t *bytes =
        sim_clients_key(action->clients, operation->request.key, &size);
    const struct sim_phrase key = shown(bytes, size);
    if (reads && begins) {
        return sim_phrase("a client asks node %" PRIu32 " to read %s",
                          action->node, key.text);
    }

    uint64_t value = reads ? operation->result.value : operation->request.value;
    const struct sim_phrase pair = sim_phrase(
        "%s %s %s", key.text, operation->request.appends ? "+=" : "=",
        shown_value(action->clients, value).text);
    if (begins) {
        return sim_phrase("a client asks node %" PRIu32 " to write %s",
                          action->node, pair.text);
    }
    bool is_refused = operation->request.kind == SIM_HISTORY_COMPARE_AND_SET &&
                      !operation->result.succeeded;
    const char *verb = is_refused ? "refuses the write" : "confirms the write";
    return sim_phrase("node %" PRIu32 " %s %s", operation->result.node,
                      reads ? "answers the read with" : verb, pair.text);
}

/* Follows the requests of the script, but not those of the workload or a
 * nemesis. */
static void on_client(struct sim_listener *self, uint64_t time_us,
                      const struct sim_client_action *action,
                      const struct sim_action *origin)
{
    struct timeline *timeline = (struct timeline *)self;
    size_t at = 0;
    while (at < timeline->n_scripted &&
           timeline->scripted[at] != action->client) {
        at++;
    }
    if (at == timeline->n_scripted) {
        if (!is_of_script(origin) ||
            sim_action_effect(origin) != SIM_EFFECT_CLIENT ||
            action->ended != SIM_NO_OPERATION || at == MAX_SCRIPTED) {
            return;
        }
        timeline->scripted[timeline->n_scripted++] = action->client;
    }

    if (action->begun != SIM_NO_OPERATION) {
        add_line(timeline, time_us, RANK_SCRIPT,
                 describe_operation(action).text);
    } else if (action->ended != SIM_NO_OPERATION) {
        add_line(timeline, time_us, RANK_SCRIPT,
                 describe_operation(action).text);
        timeline->scripted[at] = timeline->scripted[--timeline->n_scripted];
    }
}

struct timeline *timeline_new(uint32_t n_nodes)
{
    struct timeline *timeline = sim_calloc(1, sizeof *timeline);
    timeline->listener = (struct sim_listener){on_event, on_leader, on_client};
    timeline->n_nodes = n_nodes;
    return timeline;
}

struct sim_listener *timeline_listener(struct timeline *timeline)
{
    return &timeline->listener;
}

uint64_t timeline_rows(const struct timeline *timeline)
{
    return timeline->n_lines;
}

static struct sim_quantity time_of(const struct line *line)
{
    return sim_seconds_cut(line->time_us, 3);
}

static void print_line(const struct line *line, int time_width, FILE *out)
{
    char row[COLUMNS + 1];
    struct sim_text text = sim_text_in(row, sizeof row);
    sim_text_add(&text, "  %*s  %s", time_width, time_of(line).text,
                 line->text);
    if (line->pattern != NULL) {
        fault_text_add_pattern(&text, line->pattern, &line->nodes);
    }
    fprintf(out, "%s\n", row);
}

unsigned timeline_least_rows(const struct timeline *timeline)
{
    /* The first line, the count of those left out, and the last line. */
    const uint64_t frame = 3;
    uint64_t needed =
        count_kept(timeline, RANK_SCRIPT) + count_kept(timeline, RANK_LEADER);
    uint64_t rows = needed > 0 ? needed + frame - 1 : frame;
    return (unsigned)sim_min(sim_min(rows, timeline->n_lines), SCREENFUL_ROWS);
}

/* Marks up to `count` lines of one rank, two thirds of them from the beginning
 * and the rest from the end. Returns how many it has marked. */
static size_t choose(const struct timeline *timeline, enum rank rank,
                     size_t count, bool *is_shown)
{
    size_t n_lines = timeline->n_kept - 1; /* The last is always shown. */
    size_t n_of_rank =
        count_kept(timeline, rank) - (timeline->lines[n_lines].rank == rank);
    count = sim_min(count, n_of_rank);
    size_t n_last = count / 3;
    for (size_t i = 0, k = 0; i < n_lines; i++) {
        if (timeline->lines[i].rank == rank) {
            is_shown[i] = k < count - n_last || k >= n_of_rank - n_last;
            k++;
        }
    }
    return count;
}

static void print_left_out(uint64_t n_lines, uint64_t n_leaders,
                           bool are_adjacent, int time_width, FILE *out)
{
    fprintf(
        out, "  %*s  %s", time_width, "...",
        sim_count(n_lines, are_adjacent ? "more event" : "other event").text);
    if (n_leaders > 0) {
        fprintf(out, ", with %s", sim_count(n_leaders, "new leader").text);
    }
    fputs(" ('--trace -' has every step)\n", out);
}

void timeline_print(const struct timeline *timeline, unsigned max_rows,
                    FILE *out)
{
    assert(timeline->n_kept > 0);
    assert(max_rows >= timeline_least_rows(timeline));
    assert(max_rows <= SCREENFUL_ROWS);
    const struct line *lines = timeline->lines;
    size_t last = timeline->n_kept - 1;
    bool is_shown[sizeof timeline->lines / sizeof *lines] = {false};
    size_t room = max_rows - (timeline->n_lines > max_rows ? 2 : 1);
    for (enum rank rank = RANK_SCRIPT; rank < N_RANKS; rank++) {
        room -= choose(timeline, rank, room, is_shown);
    }
    is_shown[last] = true;

    uint64_t n_lines = timeline->n_lines;
    uint64_t n_leaders = timeline->n_leaders;
    unsigned n_gaps = 0;
    for (size_t i = 0, next = 0; i <= last; i++) {
        if (is_shown[i]) {
            n_lines--;
            n_leaders -= lines[i].is_of_leader;
            n_gaps += lines[i].number != next;
            next = lines[i].number + 1;
        }
    }

    /* The count stands in the gap if there is only one, and else at the end. */
    int width = (int)strlen(time_of(&lines[last]).text);
    for (size_t i = 0, next = 0; i <= last; i++) {
        if (!is_shown[i]) {
            continue;
        }
        if (n_gaps == 1 && lines[i].number != next) {
            print_left_out(n_lines, n_leaders, true, width, out);
        }
        print_line(&lines[i], width, out);
        next = lines[i].number + 1;
    }
    if (n_gaps > 1) {
        print_left_out(n_lines, n_leaders, false, width, out);
    }
}
