/* Makes the table of what each link has carried. A link has a row for each of
 * its most frequent kinds of message, so that heartbeats do not hide a request
 * that keeps failing. A silent link shows its last message before the silence.
 */
#include <inttypes.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/grid.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/why/tables.h"
#include "sim/explain/why/tables_internal.h"
#include "sim/node.h"

/* Binary data makes each message a kind of its own. Only this many kinds are
 * told apart on a link, beginning with the latest. */
#define MAX_KINDS 16u

/* A link has rows for so many kinds, and one more for all others. */
#define USUAL_KINDS 3u

/* Further links are left out from this row on. Seven nodes with a leader need
 * 12 links, with about two kinds on each. */
#define USUAL_ROWS 32u

/* With up to this many nodes, each silent link has a row of its own. */
#define FEW_NODES 3u

/* Messages that raftsim cannot read are of one kind if they begin with the same
 * words, as in `tcp, {"term": 8, "ok": true`. Payloads usually come later. */
#define SHAPE_WORDS 4u
#define SHAPE_BYTES 40u

/* A word has at least so many letters of one case in a row. A command, such as
 * `PUT` or `OK`, may be shorter. */
#define LEAST_LOWER_CASE 3u
#define LEAST_UPPER_CASE 4u
#define LEAST_COMMAND 2u

#define LOWER_CASE "abcdefghijklmnopqrstuvwxyz"
#define UPPER_CASE "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS "0123456789"

/* A description is cut so that it takes about two lines. */
#define USUAL_TEXT_SIZE 100u

struct kind {
    const struct rec_packet *last; /* The last one that has left. */
    uint64_t sent, lost;
};

struct link {
    struct kind kinds[MAX_KINDS];
    size_t n_kinds;
    /* All kinds together. Its `last` may be from before the span, or NULL. */
    struct kind all;
    const struct rec_packet *last_of_rest; /* It is beyond `kinds`, or NULL. */
};

struct traffic {
    const struct tables_span *span;
    struct link *links;            /* Read them with link_of(). */
    const struct rec_packet *last; /* The last one of any link, or NULL. */
    struct sim_grid grid;
};

static struct link *link_of(const struct traffic *traffic, uint32_t from,
                            uint32_t to)
{
    return &traffic->links[(size_t)(from - 1) * traffic->span->rec->n + to - 1];
}

static const char *text_of(const struct tables_span *span,
                           const struct rec_packet *packet)
{
    return packet->text == SIZE_MAX || span->form.size == SIM_TABLES_BRIEF
               ? ""
               : span->rec->texts + packet->text;
}

/* --- counting ------------------------------------------------------------- */

/* Returns the size of the word at `text`, which may be 0. The letters that the
 * numbers in binary data happen to give are too few in a row for a word. */
static size_t word_size(const char *text, bool is_command)
{
    size_t lower = strspn(text, LOWER_CASE);
    size_t upper = strspn(text, UPPER_CASE);
    if (lower >= LEAST_LOWER_CASE) {
        return lower;
    }
    return upper >= (is_command ? LEAST_COMMAND : LEAST_UPPER_CASE) ? upper : 0;
}

/* Adds the words among `size` letters and digits, and returns whether there are
 * any. With a digit, they are a value, such as a command in hexadecimal. */
static bool add_words(struct sim_text *shape, const char *text, size_t size,
                      bool is_command)
{
    size_t size_before = shape->size;
    bool is_value = strspn(text, LOWER_CASE UPPER_CASE) < size;
    for (size_t at = 0; at < size && !is_value;) {
        size_t word = word_size(text + at, is_command);
        sim_text_add(shape, "%.*s", (int)word, text + at);
        at += sim_max(word, 1);
    }
    return shape->size > size_before;
}

/* Returns the text's first words. A command may follow that of the protocol. */
static struct sim_phrase shape_of(const char *text)
{
    struct sim_phrase phrase = {""};
    struct sim_text shape = sim_text_in(phrase.text, sizeof phrase.text);
    size_t n_words = 0;
    size_t n_tokens = 0;
    for (size_t at = 0;
         at < SHAPE_BYTES && text[at] != '\0' && n_words < SHAPE_WORDS;) {
        size_t size = strspn(text + at, LOWER_CASE UPPER_CASE DIGITS);
        n_words += add_words(&shape, text + at, size, n_tokens == 1);
        n_tokens += size > 0;
        at += sim_max(size, 1);
    }
    return phrase;
}

static bool is_alike(const struct tables_span *span, const struct rec_packet *a,
                     const struct rec_packet *b)
{
    if (a->kind != b->kind) {
        return false;
    }
    if (a->kind != SIM_MESSAGE_OTHER) {
        return a->granted == b->granted && a->has_entries == b->has_entries;
    }
    return strcmp(shape_of(text_of(span, a)).text,
                  shape_of(text_of(span, b)).text) == 0;
}

static struct kind *find_kind(const struct tables_span *span, struct link *link,
                              const struct rec_packet *packet)
{
    for (size_t i = 0; i < link->n_kinds; i++) {
        if (is_alike(span, link->kinds[i].last, packet)) {
            return &link->kinds[i];
        }
    }
    return NULL;
}

/* The packets of a link have to come in reverse order. */
static void count_departure(const struct tables_span *span, struct link *link,
                            const struct rec_packet *packet)
{
    struct kind *kind = find_kind(span, link, packet);
    link->all.sent++;
    if (kind != NULL) {
        kind->sent++;
    } else if (link->n_kinds < MAX_KINDS) {
        link->kinds[link->n_kinds++] = (struct kind){packet, 1, 0};
    } else if (link->last_of_rest == NULL) {
        link->last_of_rest = packet;
    }
}

static void count_departures(struct traffic *traffic)
{
    const struct tables_span *span = traffic->span;
    for (size_t i = span->rec->n_packets; i-- > 0;) {
        const struct rec_packet *packet = &span->rec->packets[i];
        struct link *link = link_of(traffic, packet->from, packet->to);
        if (packet->is_loss || packet->time_us >= span->end_us) {
            continue;
        }
        if (traffic->last == NULL) {
            traffic->last = packet;
        }
        if (link->all.last == NULL) {
            link->all.last = packet;
        }
        if (packet->time_us >= span->time.from_us) {
            count_departure(span, link, packet);
        }
    }
}

/* A loss counts at its own time, so its message may have left before the span.
 */
static void count_losses(struct traffic *traffic)
{
    const struct tables_span *span = traffic->span;
    const struct sim_interval time = {span->time.from_us, span->end_us};
    for (size_t i = 0; i < span->rec->n_packets; i++) {
        const struct rec_packet *packet = &span->rec->packets[i];
        if (!packet->is_loss || !sim_is_within(time, packet->time_us)) {
            continue;
        }
        struct link *link = link_of(traffic, packet->from, packet->to);
        struct kind *kind = find_kind(span, link, packet);
        link->all.lost++;
        if (kind != NULL) {
            kind->lost++;
        }
    }
}

/* --- the rows ------------------------------------------------------------- */

static const struct sim_grid_column columns[] = {
    {"link", SIM_LEFT},     {"sent", SIM_RIGHT},        {"lost", SIM_RIGHT},
    {"last at", SIM_RIGHT}, {"the last one", SIM_LEFT}, {NULL, SIM_LEFT}};

/* Returns what tells a packet without a description from others of its kind. */
static const char *detail_of(const struct rec_packet *packet)
{
    if (packet->kind == SIM_MESSAGE_APPEND_REQUEST) {
        return packet->has_entries ? "with entries" : "without entries";
    }
    if (packet->kind == SIM_MESSAGE_PRE_VOTE_RESPONSE ||
        packet->kind == SIM_MESSAGE_VOTE_RESPONSE ||
        packet->kind == SIM_MESSAGE_APPEND_RESPONSE) {
        return packet->granted ? "yes" : "no";
    }
    return "";
}

static void put_description(struct traffic *traffic,
                            const struct rec_packet *packet)
{
    char buffer[4 * SIM_DESCRIPTION_SIZE];
    struct sim_text text = sim_text_in(
        buffer, traffic->span->form.size == SIM_TABLES_ALL ? sizeof buffer
                                                           : USUAL_TEXT_SIZE);
    const char *contents = text_of(traffic->span, packet);
    contents = contents[0] != '\0' ? contents : detail_of(packet);
    if (packet->kind != SIM_MESSAGE_OTHER) {
        sim_text_add(&text, "%s%s", sim_message_kind_name(packet->kind),
                     contents[0] != '\0' ? ": " : "");
    }
    sim_text_put(&text, contents);
    sim_grid_put(&traffic->grid, buffer);
}

/* Puts all cells of a row but its last. */
static void put_counts(struct traffic *traffic, const char *name,
                       const struct kind *kind)
{
    struct sim_grid *grid = &traffic->grid;
    unsigned decimals = traffic->span->form.decimals;
    if (kind->lost > kind->sent) {
        grid->note =
            "A message can be lost in this time although it was sent before.";
    }
    sim_grid_put(grid, name);
    sim_grid_put_count(grid, kind->sent);
    sim_grid_put(grid, kind->lost > 0 ? sim_with_commas(kind->lost).text : "");
    sim_grid_put(grid, kind->last != NULL
                           ? sim_instant(kind->last->time_us, decimals).text
                           : "");
}

/* A node that opens a connection for each request has as many packets that open
 * and close one, so those come last. */
static int compare_kinds(const void *left, const void *right)
{
    const struct kind *a = left;
    const struct kind *b = right;
    if (a->last->is_of_kernel != b->last->is_of_kernel) {
        return a->last->is_of_kernel ? 1 : -1;
    }
    if (a->sent != b->sent) {
        return a->sent > b->sent ? -1 : 1;
    }
    return (a->last < b->last) - (a->last > b->last);
}

static void put_active_link(struct traffic *traffic, const char *name,
                            struct link *link)
{
    size_t n_shown = link->n_kinds;
    if (traffic->span->form.size != SIM_TABLES_ALL &&
        n_shown > USUAL_KINDS + 1) {
        n_shown = USUAL_KINDS;
    }
    sim_sort(link->kinds, link->n_kinds, sizeof *link->kinds, compare_kinds);

    struct kind rest = {link->last_of_rest, link->all.sent, link->all.lost};
    for (size_t i = 0; i < link->n_kinds; i++) {
        const struct kind *kind = &link->kinds[i];
        if (i < n_shown) {
            put_counts(traffic, name, kind);
            put_description(traffic, kind->last);
            rest.sent -= kind->sent;
            rest.lost -= kind->lost;
        } else if (rest.last == NULL || kind->last > rest.last) {
            rest.last = kind->last;
        }
    }
    if (rest.sent > 0) {
        put_counts(traffic, name, &rest);
        sim_grid_put(&traffic->grid, "(all other kinds)");
    }
}

static void put_link(struct traffic *traffic, uint32_t from, uint32_t to)
{
    struct link *link = link_of(traffic, from, to);
    const struct sim_phrase name =
        sim_phrase("%" PRIu32 " -> %" PRIu32, from, to);
    if (link->all.sent > 0) {
        put_active_link(traffic, name.text, link);
        return;
    }
    put_counts(traffic, name.text, &(struct kind){.last = link->all.last});
    if (link->all.last != NULL) {
        put_description(traffic, link->all.last);
    } else {
        sim_grid_put(&traffic->grid, "");
    }
}

/* Returns whether the two links between these nodes get rows of their own. Two
 * followers are usually silent to each other, and that needs little room. */
static bool is_of_interest(const struct traffic *traffic, uint32_t a,
                           uint32_t b)
{
    const struct tables_span *span = traffic->span;
    const struct rec_packet *last = traffic->last;
    uint32_t focus = span->leader;
    if (focus == SIM_NONE && last != NULL) {
        focus = last->from;
    }
    return span->form.size == SIM_TABLES_ALL || span->rec->n <= FEW_NODES ||
           a == focus || b == focus || link_of(traffic, a, b)->all.sent > 0 ||
           link_of(traffic, b, a)->all.sent > 0;
}

/* The links that matter most come first, so that they are never left out. */
enum rank { OF_NAMED_NODE, OF_LEADER, OF_OTHERS, N_RANKS };

static enum rank rank_of(const struct tables_span *span, uint32_t a, uint32_t b)
{
    if (a == span->named || b == span->named) {
        return OF_NAMED_NODE;
    }
    return a == span->leader || b == span->leader ? OF_LEADER : OF_OTHERS;
}

static void put_pairs(struct traffic *traffic, enum rank rank)
{
    const struct tables_span *span = traffic->span;
    for (uint32_t a = 1; a <= span->rec->n; a++) {
        for (uint32_t b = a + 1; b <= span->rec->n; b++) {
            if (rank_of(span, a, b) == rank && is_of_interest(traffic, a, b)) {
                put_link(traffic, a, b);
                put_link(traffic, b, a);
            }
        }
    }
}

/* Gives one row to all other links of each sender, which are silent. */
static void put_silent_links(struct traffic *traffic)
{
    uint32_t n_nodes = traffic->span->rec->n;
    for (uint32_t from = 1; from <= n_nodes; from++) {
        struct sim_set receivers = {{0}};
        char list[SIM_CONFIGURATION_TEXT_SIZE];
        for (uint32_t to = 1; to <= n_nodes; to++) {
            if (to != from && !is_of_interest(traffic, from, to)) {
                sim_set_add(&receivers, to);
            }
        }
        if (!sim_set_is_empty(&receivers)) {
            sim_set_describe(&receivers, list);
            put_counts(traffic,
                       sim_phrase("%" PRIu32 " -> %s", from, list).text,
                       &(struct kind){.last = NULL});
            sim_grid_put(&traffic->grid, "");
        }
    }
}

struct sim_grid tables__messages(const struct tables_span *span)
{
    size_t n_nodes = span->rec->n;
    struct traffic traffic = {
        .span = span,
        .links = sim_calloc(n_nodes * n_nodes, sizeof *traffic.links),
        .grid = sim_grid_new(tables__title(span, "Messages"), columns)};
    count_departures(&traffic);
    count_losses(&traffic);

    for (enum rank rank = OF_NAMED_NODE; rank < N_RANKS; rank++) {
        put_pairs(&traffic, rank);
    }
    put_silent_links(&traffic);
    if (span->form.size != SIM_TABLES_ALL) {
        sim_grid_keep(&traffic.grid, USUAL_ROWS);
    }
    free(traffic.links);
    return traffic.grid;
}
