/* strcasestr() and gettid() need this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/leaks.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/table.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/blocks.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/host/guard/lsan.h"
#include "tools/command/host/guard/sanitizer.h"
#include "tools/command/host/guard/stack.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/process/pool.h"
#include "tools/crashes/marks.h"
#include "tools/symbols/symbols.h"

/* A remark names at most this many frames. */
#define MAX_FRAMES 6u

/* The leaks of one site. */
struct site {
    char name[CRASH_SITE_SIZE];
    const struct lsan_leak *first;
    uint64_t n_blocks;
};

/* The frames of a leak that are in the user's code. */
struct user_stack {
    const struct source_frame *frames[MAX_FRAMES];
    size_t count;
    size_t n_in_site; /* So many of the first make up the site. */
};

/* The heap belongs to the process, and so does this. */
static struct {
    bool is_watching; /* A run has begun since the latest check. */
    char sought[CRASH_SITE_SIZE];
    struct strvec remarks;
    /* For the name of each site at which a search has found a leak, its remark.
     * That is empty if only other leaked blocks pointed to the site's. */
    struct sim_table known_sites;
} leaks;

bool leaks_is_site(const char *site)
{
    return strncmp(site, LSAN_ERROR, strlen(LSAN_ERROR)) == 0;
}

void leaks_seek(const char *site)
{
    snprintf(leaks.sought, sizeof leaks.sought, "%s", site);
}

void leaks_begin_run(void)
{
    leaks.is_watching = sanitizer_leak_mode() != LEAKS_OFF;
    if (leaks.is_watching) {
        blocks_begin();
    }
}

const struct strvec *leaks_remarks(void)
{
    return &leaks.remarks;
}

/* --- sites ---------------------------------------------------------------- */

static bool is_allocator(const char *function)
{
    static const char *const words[] = {"alloc",   "new",  "dup",  "resize",
                                        "reserve", "grow", "copy", "clone"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (strcasestr(function, words[i]) != NULL) {
            return true;
        }
    }
    return false;
}

static struct user_stack user_stack_of(const struct lsan_leak *leak)
{
    struct user_stack stack = {.count = 0};
    for (size_t i = 0; i < leak->n_frames; i++) {
        struct source_frames found =
            symbols_in_library((uintptr_t)leak->frames[i]);
        for (size_t k = 0; k < found.count && stack.count < MAX_FRAMES; k++) {
            const struct source_frame *frame = &found.items[k];
            bool is_of_header =
                frame->has_source
                    ? symbols_is_of_system(frame->file)
                    : strstr(frame->function, "sim_adapter_") != NULL;
            if (!is_of_header) {
                stack.frames[stack.count++] = frame;
            }
        }
    }

    bool needs_caller = true;
    while (needs_caller && stack.n_in_site < stack.count) {
        needs_caller = is_allocator(stack.frames[stack.n_in_site++]->function);
    }
    return stack;
}

/* Appends " in grow@log.c:31 from append@log.c:80". */
static void add_frames(struct sim_text *text, const struct user_stack *stack,
                       size_t from, size_t until)
{
    for (size_t i = from; i < until; i++) {
        const struct source_frame *frame = stack->frames[i];
        const char *slash = strrchr(frame->file, '/');
        sim_text_add(text, " %s %s", i == 0 ? "in" : "from",
                     frame->function[0] != '\0' ? frame->function : "?");
        if (frame->line > 0) {
            sim_text_add(text, "@%s:%" PRIu32,
                         slash != NULL ? slash + 1 : frame->file, frame->line);
        }
    }
}

static void name_site(const struct lsan_leak *leak, char name[CRASH_SITE_SIZE])
{
    struct user_stack stack = user_stack_of(leak);
    struct sim_text text = sim_text_in(name, CRASH_SITE_SIZE);
    sim_text_put(&text, LSAN_ERROR "leak");
    add_frames(&text, &stack, 0, stack.n_in_site);
}

/* Fills `sites`, and returns their number. What a leaked block points to is not
 * a leak of its own, but a cycle has no direct leak. */
static size_t group_by_site(const struct lsan_leaks *found, bool are_direct,
                            struct site *sites)
{
    size_t count = 0;
    for (size_t i = 0; i < found->count; i++) {
        const struct lsan_leak *leak = &found->items[i];
        if (leak->is_direct != are_direct) {
            continue;
        }
        name_site(leak, sites[count].name);

        struct site *site = sites;
        while (strcmp(site->name, sites[count].name) != 0) {
            site++;
        }
        count += site->first == NULL ? 1 : 0;
        if (site->first == NULL ||
            leak->origin.number < site->first->origin.number) {
            site->first = leak;
        }
        site->n_blocks += leak->n_blocks;
    }
    return count;
}

static const char *remark_of_known(const char *site)
{
    const uint8_t *remark;
    uint32_t size;
    return sim_table_get(&leaks.known_sites, (const uint8_t *)site,
                         (uint32_t)strlen(site), &remark, &size)
               ? (const char *)remark
               : NULL;
}

static void remember_site(const char *site, const char *remark)
{
    sim_table_put(&leaks.known_sites, (const uint8_t *)site,
                  (uint32_t)strlen(site), (const uint8_t *)remark,
                  (uint32_t)strlen(remark) + 1);
}

static void remember_all_sites(const struct lsan_leaks *found)
{
    for (size_t i = 0; i < found->count; i++) {
        char site[CRASH_SITE_SIZE];
        name_site(&found->items[i], site);
        if (remark_of_known(site) == NULL) {
            remember_site(site, "");
        }
    }
}

/* A search takes many times as long as a run. If each remaining block is from a
 * site that is known to leak, this repeats their remarks and returns true. */
static bool repeat_known_remarks(void)
{
    struct sim_table stacks = {0}; /* Those that have been looked up. */
    bool are_known = leaks.known_sites.count > 0;
    size_t cursor = 0;
    for (uintptr_t block; are_known && (block = blocks_next(&cursor)) != 0;) {
        struct lsan_leak leak;
        lsan_stack_of(block, &leak);
        size_t n_stacks = stacks.count;
        sim_table_put(&stacks, (const uint8_t *)leak.frames,
                      (uint32_t)(leak.n_frames * sizeof *leak.frames), NULL, 0);
        if (stacks.count == n_stacks) {
            continue;
        }

        char site[CRASH_SITE_SIZE];
        name_site(&leak, site);
        const char *remark = remark_of_known(site);
        are_known = remark != NULL;
        if (are_known && remark[0] != '\0' &&
            !strvec_has(&leaks.remarks, remark)) {
            strvec_add(&leaks.remarks, "%s", remark);
        }
    }
    sim_table_clear(&stacks);
    if (!are_known) {
        strvec_free(&leaks.remarks);
    }
    return are_known;
}

/* --- reports -------------------------------------------------------------- */

/* Remarks of several runs count as one if they agree up to their ": ". */
static void add_remark(const struct site *site)
{
    struct user_stack stack = user_stack_of(site->first);
    struct sim_text text = {0};
    sim_text_put(&text, "destroy() leaves memory that was allocated");
    add_frames(&text, &stack, 0, stack.n_in_site);
    if (stack.count > stack.n_in_site) {
        sim_text_put(&text, ": that was called");
        add_frames(&text, &stack, stack.n_in_site, stack.count);
    } else if (stack.count == 0) {
        sim_text_put(&text, " at an unknown place: for its stack, set "
                            "ASAN_OPTIONS=fast_unwind_on_malloc=0");
    }
    terminal_make_plain(text.bytes, TERMINAL_ONE_LINE);
    strvec_add(&leaks.remarks, "%s.", text.bytes);
    remember_site(site->name, leaks.remarks.items[leaks.remarks.count - 1]);
    free(text.bytes);
}

/* An edit may have moved the lines, so digits do not count. */
static bool is_like_sought(const char *name)
{
    for (const char *sought = leaks.sought;; name++, sought++) {
        name += strspn(name, "0123456789");
        sought += strspn(sought, "0123456789");
        if (*name != *sought || *name == '\0') {
            return *name == *sought;
        }
    }
}

/* A run fails with the site of the lowest rank. That is the rarest one, so that
 * a leak in each step does not hide all others. */
static uint64_t rank_of(const struct site *site)
{
    if (strcmp(site->name, leaks.sought) == 0) {
        return 0;
    }
    return is_like_sought(site->name) ? 1 : 1 + site->n_blocks;
}

static int compare_sites(const void *left, const void *right)
{
    const struct site *a = left;
    const struct site *b = right;
    if (rank_of(a) != rank_of(b)) {
        return rank_of(a) < rank_of(b) ? -1 : 1;
    }
    return a->first->origin.number < b->first->origin.number ? -1 : 1;
}

static _Noreturn void fail_with(const struct site *site)
{
    struct crash_record *record = crash_record_own();
    if (!guard_has_parent() && getenv(POOL_WORKER_VARIABLE) == NULL) {
        complain("%s", site->name);
    }
    stack_store(record, site->first->frames, site->first->n_frames);
    memcpy(record->leak_site, site->name, CRASH_SITE_SIZE);
    record->call = site->first->origin;
    record->cause = CRASH_LEAK;
    record->thread = gettid();
    fflush(NULL);
    signal(SIGABRT, SIG_DFL);
    abort();
}

bool leaks_may_fail(const struct sim_run_result *result)
{
    bool breaks_only_rule = result->verdict == SIM_VERDICT_UNEXPECTED &&
                            !result->violated && result->rule != NULL &&
                            result->n_unmet == 1;
    return result->verdict == SIM_VERDICT_AS_EXPECTED || breaks_only_rule;
}

void leaks_check(bool may_fail)
{
    bool has_blocks = leaks.is_watching && blocks_count() > 0;
    leaks.is_watching = false;
    strvec_free(&leaks.remarks);
    if (!has_blocks) {
        return;
    }

    bool fails = may_fail && (sanitizer_leak_mode() == LEAKS_FAIL ||
                              leaks_is_site(leaks.sought));
    if (!fails && repeat_known_remarks()) {
        strvec_sort(&leaks.remarks);
        return;
    }
    struct lsan_leaks found = {0};
    const char *obstacle = lsan_find(&found);
    remember_all_sites(&found);
    if (obstacle != NULL && fails) {
        complain("cannot search for leaks, because %s", obstacle);
        guard_give_up();
    } else if (obstacle != NULL) {
        strvec_add(&leaks.remarks, "Leaks were not searched for, because %s.",
                   obstacle);
    }

    struct site *sites = sim_calloc(found.count + 1, sizeof *sites);
    size_t count = group_by_site(&found, true, sites);
    if (count == 0) {
        count = group_by_site(&found, false, sites);
    }
    qsort(sites, count, sizeof *sites, compare_sites);
    if (fails && count > 0) {
        fail_with(&sites[0]);
    }
    for (size_t i = 0; i < count; i++) {
        add_remark(&sites[i]);
    }
    strvec_sort(&leaks.remarks);
    free(sites);
    free(found.items);
}
