#include "tools/command/report/remark_counts.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/expect/listing.h"
#include "sim/checks/rules/rules.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/report/wording.h"
#include "tools/command/workers/runner/other_rafts.h"

bool remark_kind_of(const char *name, enum sim_remark_kind *kind)
{
    for (int i = 0; i < SIM_REMARK_KIND_COUNT; i++) {
        if (strcmp(name, sim_remark_name((enum sim_remark_kind)i)) == 0) {
            *kind = (enum sim_remark_kind)i;
            return true;
        }
    }
    return false;
}

const char *remark_counts_prefix(enum sim_remark_kind kind)
{
    return kind == SIM_REMARK_DROPPED || kind == SIM_REMARK_NOT_CHECKED ||
                   kind == SIM_REMARK_UNDECIDED
               ? "not checked, because "
               : "";
}

/* --- counting ------------------------------------------------------------- */

/* Compares two pointers so that "/nemeses/9" comes before "/nemeses/10". */
static int compare_pointers(const char *a, const char *b)
{
    while (*a != '\0' && *a == *b) {
        a++;
        b++;
    }
    size_t a_digits = strspn(a, "0123456789");
    size_t b_digits = strspn(b, "0123456789");
    if (a_digits != b_digits && a_digits + b_digits > 0) {
        return a_digits < b_digits ? -1 : 1;
    }
    return (unsigned char)*a - (unsigned char)*b;
}

static int compare(const struct remark_count *item, enum sim_remark_kind kind,
                   const char *pointer)
{
    int by_pointer = compare_pointers(item->pointer, pointer);
    return by_pointer != 0 ? by_pointer : (int)item->kind - (int)kind;
}

/* Returns the item of this JSON pointer and kind, which it adds if there is
 * none. */
static struct remark_count *item_of(struct remark_counts *counts,
                                    enum sim_remark_kind kind,
                                    const char *pointer)
{
    size_t at;
    SIM_BISECT(at, 0, counts->count,
               compare(&counts->items[at], kind, pointer) < 0);
    if (at < counts->count && compare(&counts->items[at], kind, pointer) == 0) {
        return &counts->items[at];
    }
    SIM_INSERT(counts->items, counts->count, counts->capacity, at,
               (struct remark_count){.kind = kind,
                                     .pointer = sim_strdup(pointer),
                                     .first = UINT64_MAX});
    return &counts->items[at];
}

/* Keeps the text of the least seed. */
static void take_text(struct remark_count *item, const char *text,
                      uint64_t first)
{
    if (item->text == NULL || first < item->first) {
        free(item->text);
        item->text = sim_strdup(text);
        item->first = first;
    }
}

void remark_counts_add(struct remark_counts *counts, enum sim_remark_kind kind,
                       const char *pointer, const char *text, uint64_t seeds,
                       uint64_t first)
{
    struct remark_count *item = item_of(counts, kind, pointer);
    item->seeds += seeds;
    take_text(item, text, first);
}

void remark_counts_add_run(struct remark_counts *counts,
                           const struct sim_remarks *remarks, uint64_t seed)
{
    for (size_t i = 0; i < remarks->count; i++) {
        const struct sim_remark *remark = &remarks->items[i];
        remark_counts_add(counts, remark->kind, remark->pointer, remark->text,
                          1, seed);
    }
}

void remark_counts_join(struct remark_counts *counts,
                        const struct remark_counts *other, uint64_t shared)
{
    for (size_t i = 0; i < other->count; i++) {
        const struct remark_count *from = &other->items[i];
        struct remark_count *item = item_of(counts, from->kind, from->pointer);
        uint64_t sum = item->seeds + from->seeds;
        uint64_t most = item->seeds > from->seeds ? item->seeds : from->seeds;
        item->seeds = sum > shared && sum - shared > most ? sum - shared : most;
        take_text(item, from->text, from->first);
    }
}

void remark_counts_clear(struct remark_counts *counts)
{
    for (size_t i = 0; i < counts->count; i++) {
        free(counts->items[i].pointer);
        free(counts->items[i].text);
    }
    free(counts->items);
    *counts = (struct remark_counts){0};
}

/* --- checking ------------------------------------------------------------- */

/* The result for one JSON pointer over all runs. */
struct verdict {
    const struct remark_count *item; /* the remark that describes it best */
    uint64_t seeds;
    bool fails;
};

/* Iterates over the JSON pointers. Returns false after the last. */
static bool next_pointer(const struct remark_counts *counts, uint64_t runs,
                         size_t *at, struct verdict *verdict)
{
    if (*at == counts->count) {
        return false;
    }
    const struct remark_count *first = &counts->items[*at];
    uint64_t idle = 0; /* where other seeds could have done better */
    *verdict = (struct verdict){.item = first};
    for (; *at < counts->count &&
           strcmp(counts->items[*at].pointer, first->pointer) == 0;
         (*at)++) {
        const struct remark_count *item = &counts->items[*at];
        switch (sim_remark_weight(item->kind)) {
        case SIM_REMARK_FAILS:
            verdict->item = verdict->fails ? verdict->item : item;
            verdict->fails = true;
            verdict->seeds += item->seeds;
            break;
        case SIM_REMARK_MAY_FAIL:
            idle += item->seeds;
            break;
        case SIM_REMARK_NEVER_FAILS:
            break;
        }
    }
    if (!verdict->fails) {
        /* That one seed lacks a nemesis is what its "chance" says. */
        verdict->fails = idle > 0 && idle >= runs &&
                         (runs > 1 || first->kind != SIM_REMARK_LEFT_OUT);
        verdict->seeds = idle;
    }
    return true;
}

uint64_t remark_counts_failed(const struct remark_counts *counts, uint64_t runs)
{
    struct verdict verdict;
    uint64_t failed = 0;
    for (size_t at = 0; next_pointer(counts, runs, &at, &verdict);) {
        failed += verdict.fails ? 1 : 0;
    }
    return failed;
}

/* Up to this many nemeses that never struck get a line each. */
#define MAX_IDLE_NEMESES 3u

static bool is_idle_nemesis(const struct verdict *verdict)
{
    static const char list[] = "/nemeses/";
    return verdict->fails &&
           sim_remark_weight(verdict->item->kind) == SIM_REMARK_MAY_FAIL &&
           strncmp(verdict->item->pointer, list, sizeof list - 1) == 0;
}

static void print_pointers(const struct remark_counts *counts, uint64_t runs,
                           bool with_nemeses, bool with_dropped, FILE *out)
{
    struct verdict verdict;
    for (size_t at = 0; next_pointer(counts, runs, &at, &verdict);) {
        const struct remark_count *item = verdict.item;
        if (!verdict.fails || (!with_nemeses && is_idle_nemesis(&verdict))) {
            continue;
        }
        if (item->kind == SIM_REMARK_DROPPED && !with_dropped) {
            continue;
        }
        const struct sim_phrase place =
            wording_of_place(item->pointer, counts->source);
        if (verdict.seeds >= runs) {
            fprintf(out, "    %s, in every seed: %s%s\n", place.text,
                    remark_counts_prefix(item->kind), item->text);
        } else {
            fprintf(out,
                    "    %s, in %" PRIu64 " of %" PRIu64
                    " seeds, first with seed %" PRIu64 ": %s\n",
                    place.text, verdict.seeds, runs, item->first, item->text);
        }
    }
}

void remark_counts_print(const struct remark_counts *counts, uint64_t runs,
                         FILE *out)
{
    print_pointers(counts, runs, true, true, out);
}

void remark_counts_print_briefly(const struct remark_counts *counts,
                                 uint64_t runs, FILE *out)
{
    struct verdict verdict;
    uint64_t idle = 0;
    for (size_t at = 0; next_pointer(counts, runs, &at, &verdict);) {
        idle += is_idle_nemesis(&verdict) ? 1 : 0;
    }
    print_pointers(counts, runs, idle <= MAX_IDLE_NEMESES, false, out);
    if (idle > MAX_IDLE_NEMESES) {
        fprintf(out,
                "    %" PRIu64 " nemeses never struck; --strict lists them\n",
                idle);
    }
}

uint64_t remark_counts_allowed(const struct remark_counts *counts)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < counts->count; i++) {
        const struct remark_count *item = &counts->items[i];
        runs += item->kind == SIM_REMARK_ALLOWED ? item->seeds : 0;
    }
    return runs;
}

uint64_t remark_counts_ended_by_waiver(const struct remark_counts *counts,
                                       bool ends_at_rule)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < counts->count; i++) {
        const struct remark_count *item = &counts->items[i];
        bool goes_on =
            (sim_rule_named(item->pointer) != NULL && !ends_at_rule) ||
            strcmp(item->pointer, "expectation") == 0;
        runs += item->kind == SIM_REMARK_ALLOWED && !goes_on ? item->seeds : 0;
    }
    return runs;
}

const char *remark_counts_unmet_need(const struct remark_counts *counts)
{
    for (size_t i = 0; i < counts->count; i++) {
        if (counts->items[i].kind == SIM_REMARK_LACKING ||
            strcmp(counts->items[i].pointer, OTHER_RAFTS_NEED_POINTER) == 0) {
            return counts->items[i].text;
        }
    }
    return NULL;
}

bool remark_counts_are_undecided(const struct remark_counts *counts,
                                 uint64_t runs)
{
    uint64_t waived = remark_counts_ended_by_waiver(counts, false);
    for (size_t i = 0; i < counts->count; i++) {
        const struct remark_count *item = &counts->items[i];
        if (item->kind == SIM_REMARK_LACKING ||
            (item->kind == SIM_REMARK_UNDECIDED &&
             item->seeds + waived >= runs)) {
            return true;
        }
    }
    return false;
}

bool remark_is_of_substitute(const char *pointer)
{
    return strcmp(pointer, "/" OTHER_RAFTS_KEY "/otherwise") == 0;
}

/* A single run says what each value has become. */
static void print_adapted(const struct remark_counts *counts, const char *path,
                          FILE *out)
{
    struct strvec pointers = {0};
    for (size_t i = 0; i < counts->count; i++) {
        const struct remark_count *item = &counts->items[i];
        if (remark_is_of_substitute(item->pointer)) {
            fprintf(out, "%s: %s\n", path, item->text);
        } else if (item->kind == SIM_REMARK_ADAPTED) {
            strvec_add(&pointers, "%s", wording_of_pointer(item->pointer).text);
        }
    }
    if (pointers.count > 0) {
        struct sim_text text = {0};
        strvec_enumerate(&text, &pointers);
        fprintf(out, "%s: changed for this Raft: %s\n", path, text.bytes);
        free(text.bytes);
    }
    strvec_free(&pointers);
}

static void print_caveat(const struct remark_count *item,
                         const struct scenario_source *source, uint64_t runs,
                         const char *path, FILE *out)
{
    struct sim_phrase count = sim_count(item->seeds, "run");
    bool is_in_all = item->seeds >= runs;
    if (item->kind == SIM_REMARK_ALLOWED) {
        fprintf(out,
                "%s: waived by --allow: %s, in %s, first with seed %" PRIu64
                "\n",
                path, item->pointer, count.text, item->first);
    } else if (item->kind == SIM_REMARK_UNCONFIRMED) {
        fprintf(out, "%s, in %s: %s\n", path, count.text, item->text);
    } else if (remark_counts_prefix(item->kind)[0] != '\0') {
        fprintf(out, "%s: %s was not checked in %s, because %s\n", path,
                wording_of_place(item->pointer, source).text, count.text,
                item->text);
    } else if (item->kind == SIM_REMARK_NEVER_STRUCK && !is_in_all &&
               sim_is_expectation(item->pointer)) {
        fprintf(out,
                "%s: %s was not checked in %s, first with seed %" PRIu64 "\n",
                path, wording_of_place(item->pointer, source).text, count.text,
                item->first);
    } else if (item->kind == SIM_REMARK_SURVIVED ||
               item->kind == SIM_REMARK_COVERED ||
               item->kind == SIM_REMARK_LACKING ||
               item->kind == SIM_REMARK_PILED_UP ||
               item->kind == SIM_REMARK_LATE_CAMPAIGN ||
               (item->kind == SIM_REMARK_OPTIONAL && is_in_all)) {
        fprintf(out, "%s: %s, in %s: %s\n", path,
                wording_of_place(item->pointer, source).text, count.text,
                item->text);
    }
}

void remark_counts_print_caveats(const struct remark_counts *counts,
                                 uint64_t runs, const char *path, FILE *out)
{
    for (size_t i = 0; i < counts->count; i++) {
        print_caveat(&counts->items[i], counts->source, runs, path, out);
    }
    print_adapted(counts, path, out);
}
