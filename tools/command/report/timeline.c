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

/* This many lines are kept of the beginning, and as many of the end. */
#define KEPT_LINES SCREENFUL_ROWS

/* Equal events of one instant share a line, if it is among the last so many. A
 * crash with lost writes, for example, has two events for each node. */
#define SHARED_LINES 3u

/* So many of the script's requests can be followed at a time. */
#define MAX_SCRIPTED SCREENFUL_ROWS

#define MAX_SHOWN_BYTES 16u /* Of a key or a value. */

struct line {
    uint64_t time_us;
    uint64_t n_leaders;   /* New leaders up to and including this line. */
    const char *pattern;  /* Its row of `patterns`, or NULL. */
    struct sim_set nodes; /* The nodes of `pattern`. */
    char text[COLUMNS];   /* The words, if it has no pattern. */
};

struct timeline {
    struct sim_listener listener;
    uint32_t n_nodes;
    uint64_t n_lines, n_leaders;
    uint32_t scripted[MAX_SCRIPTED]; /* The clients with such a request. */
    size_t n_scripted;
    struct line lines[2 * KEPT_LINES]; /* The second half is a ring. */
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

static size_t slot_of(uint64_t number)
{
    return number < KEPT_LINES ? number : KEPT_LINES + number % KEPT_LINES;
}

static struct line *add_line(struct timeline *timeline, uint64_t time_us)
{
    struct line *line = &timeline->lines[slot_of(timeline->n_lines++)];
    *line = (struct line){.time_us = time_us, .n_leaders = timeline->n_leaders};
    return line;
}

void timeline_add(struct timeline *timeline, uint64_t time_us, const char *text)
{
    struct line *line = add_line(timeline, time_us);
    struct sim_text copy = sim_text_in(line->text, sizeof line->text);
    sim_text_put(&copy, text);
}

/* The events of one node always keep their order. */
static void add_node_event(struct timeline *timeline, uint64_t time_us,
                           const char *pattern, uint32_t node)
{
    for (uint64_t i = 1; i <= SHARED_LINES && i <= timeline->n_lines; i++) {
        struct line *line = &timeline->lines[slot_of(timeline->n_lines - i)];
        if (line->time_us != time_us || line->pattern == NULL ||
            sim_set_has(&line->nodes, node)) {
            break;
        }
        if (line->pattern == pattern) {
            sim_set_add(&line->nodes, node);
            return;
        }
    }

    struct line *line = add_line(timeline, time_us);
    line->pattern = pattern;
    sim_set_add(&line->nodes, node);
}

static void on_leader(struct sim_listener *self, uint64_t time_us,
                      uint32_t node, uint64_t term)
{
    struct timeline *timeline = (struct timeline *)self;
    struct sim_phrase words = sim_phrase(
        "node %" PRIu32 " becomes leader of term %" PRIu64, node, term);
    timeline->n_leaders++;
    timeline_add(timeline, time_us, words.text);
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
        timeline->n_leaders++;
    } else if ((size_t)kind < sizeof patterns / sizeof *patterns &&
               patterns[kind] != NULL) {
        add_node_event(timeline, time_us, patterns[kind], event->node);
    }

    if (text.size > 0) {
        timeline_add(timeline, time_us, words);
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

    bytes = sim_clients_value(
        action->clients,
        reads ? operation->result.value : operation->request.value, &size);
    const struct sim_phrase pair = sim_phrase(
        "%s %s %s", key.text, operation->request.appends ? "+=" : "=",
        shown(bytes, size).text);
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
        if (origin == NULL || sim_action_effect(origin) != SIM_EFFECT_CLIENT ||
            origin->list == NULL || strcmp(origin->list, "/faults") != 0 ||
            action->ended != SIM_NO_OPERATION || at == MAX_SCRIPTED) {
            return;
        }
        timeline->scripted[timeline->n_scripted++] = action->client;
    }

    if (action->begun != SIM_NO_OPERATION) {
        timeline_add(timeline, time_us, describe_operation(action).text);
    } else if (action->ended != SIM_NO_OPERATION) {
        timeline_add(timeline, time_us, describe_operation(action).text);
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

void timeline_print(const struct timeline *timeline, unsigned max_rows,
                    FILE *out)
{
    assert(max_rows >= sim_min(timeline->n_lines, TIMELINE_MIN_ROWS));
    assert(max_rows <= KEPT_LINES);
    const struct line *lines = timeline->lines;
    uint64_t count = timeline->n_lines;
    uint64_t n_last = count > max_rows ? max_rows / 3 : 0;
    uint64_t n_first = count > max_rows ? max_rows - n_last - 1 : count;
    int width = (int)strlen(time_of(&lines[slot_of(count - 1)]).text);

    for (uint64_t i = 0; i < n_first; i++) {
        print_line(&lines[i], width, out);
    }
    if (count > max_rows) {
        uint64_t n_leaders = lines[slot_of(count - n_last - 1)].n_leaders -
                             lines[n_first - 1].n_leaders;
        fprintf(out, "  %*s  %" PRIu64 " more events", width, "...",
                count - n_first - n_last);
        if (n_leaders > 0) {
            fprintf(out, ", with %s", sim_count(n_leaders, "new leader").text);
        }
        fputs(" ('--trace -' has every step)\n", out);
    }
    for (uint64_t i = count - n_last; i < count; i++) {
        print_line(&lines[slot_of(i)], width, out);
    }
}
