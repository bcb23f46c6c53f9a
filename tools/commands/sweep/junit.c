/* The report of a sweep as JUnit's XML: a suite for the corpus, with a test
 * case for each failure that was kept, and one for the scenarios, with a test
 * case for each.
 *
 * Services compare the report with that of another commit, and find a test case
 * by its class and its name. So neither holds seeds, which may be others each
 * time; and a class has one dot, before which some look for its package. Every
 * time is 0, because readers multiply it, and the same sweep gives the same
 * file. */
#define _POSIX_C_SOURCE 200809L

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "tools/commands/sweep/report.h"

/* What stands for a character that XML has not, also not escaped. */
#define REPLACEMENT "\xef\xbf\xbd"

/* Why a scenario fails of which no run failed. */
#define IDLE_MESSAGE                                                           \
    "a part of the scenario tested nothing, or not what it seems to "          \
    "(--strict)"

static bool is_forbidden(const char *character, size_t size)
{
    return size == 0 || (size == 1 && (unsigned char)*character < 0x20) ||
           (size == 3 && (memcmp(character, "\xef\xbf\xbe", 3) == 0 ||
                          memcmp(character, "\xef\xbf\xbf", 3) == 0));
}

/* A character that is written otherwise, or NULL. White space in an attribute
 * would become a space. */
static const char *escape(char character, bool attribute)
{
    switch (character) {
    case '&':
        return "&amp;";
    case '<':
        return "&lt;";
    case '>':
        return "&gt;";
    case '"':
        return "&quot;";
    case '\r':
        return "&#13;";
    case '\n':
        return attribute ? "&#10;" : "\n";
    case '\t':
        return attribute ? "&#9;" : "\t";
    default:
        return NULL;
    }
}

static void add_escaped(struct sim_text *text, const char *plain,
                        bool attribute)
{
    while (*plain != '\0') {
        size_t size = sim_utf8_character(plain, SIM_UTF8_MAX_SIZE);
        const char *escaped = escape(*plain, attribute);
        if (escaped != NULL) {
            sim_text_put(text, escaped);
        } else if (is_forbidden(plain, size)) {
            sim_text_put(text, REPLACEMENT);
        } else {
            sim_text_add(text, "%.*s", (int)size, plain);
        }
        plain += size == 0 ? 1 : size;
    }
}

/* One failure among those of a test case. */
static void add_failure(struct sim_text *text,
                        const struct sweep_failure *failure)
{
    sim_text_add(text, "seed %" PRIu64 ": ", failure->seed);
    add_escaped(text, failure->problem, false);
    sim_text_put(text, "\n");
    if (failure->detail[0] != '\0') {
        add_escaped(text, failure->detail, false);
        sim_text_put(text, "\n");
    }
    if (failure->last_steps[0] != '\0') {
        sim_text_put(text, "The last steps that led there:\n");
        add_escaped(text, failure->last_steps, false);
    }
    sim_text_put(text, "To reproduce it: ");
    add_escaped(text, failure->repeat, false);
    sim_text_put(text, "\n");
}

struct counts {
    uint64_t cases, failed, skipped;
};

static void begin_case(struct sim_text *text, const char *class,
                       const char *name)
{
    sim_text_add(text, "    <testcase classname=\"raftsim.%s\" name=\"", class);
    add_escaped(text, name, true);
    sim_text_put(text, "\" time=\"0\"");
}

/* What tested nothing, a line each. */
static void add_remarks(struct sim_text *text,
                        const struct sweep_scenario *scenario)
{
    uint64_t runs = ranges_size(&scenario->done);
    char *lines = NULL;
    size_t size;
    FILE *memory = open_memstream(&lines, &size);
    if (memory == NULL) {
        return;
    }
    remark_counts_print(&scenario->remarks, runs, memory);
    fclose(memory);
    add_escaped(text, runs == 0 ? "no seed was run\n" : lines, false);
    free(lines);
}

/* All failures of a scenario. The message is of the first. */
static void add_failures(struct sim_text *text,
                         const struct sweep_scenario *scenario, bool idle)
{
    const struct sweep_failure *first = &scenario->failures[0];
    sim_text_put(text, ">\n      <failure type=\"");
    if (scenario->n_failures > 0) {
        add_escaped(text, failure_name(&first->id), true);
        sim_text_add(text, "\" message=\"seed %" PRIu64 ": ", first->seed);
        add_escaped(text, first->problem, true);
    } else {
        sim_text_put(text, "tested_nothing\" message=\"" IDLE_MESSAGE);
    }
    if (scenario->n_failures > 1) {
        sim_text_add(text, " (and %zu more seeds)", scenario->n_failures - 1);
    }
    sim_text_put(text, "\">");
    for (size_t i = 0; i < scenario->n_failures; i++) {
        add_failure(text, &scenario->failures[i]);
    }
    if (idle && scenario->n_failures > 0) {
        sim_text_put(text, "Besides, " IDLE_MESSAGE ":\n");
    }
    if (idle) {
        add_remarks(text, scenario);
    }
    sim_text_put(text, "</failure>\n    </testcase>\n");
}

static struct counts add_scenarios(struct sim_text *text,
                                   const struct sweep_report *report,
                                   bool strict)
{
    struct counts counts = {.cases = report->n_scenarios};
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        bool idle = strict && sweep_scenario_is_idle(report, scenario);
        begin_case(text, "sweep", scenario->path);
        if (scenario->n_failures > 0 || idle) {
            add_failures(text, scenario, idle);
            counts.failed++;
        } else if (scenario->done.count == 0) {
            sim_text_put(text,
                         ">\n      <skipped message=\"no seed was run\"/>\n"
                         "    </testcase>\n");
            counts.skipped++;
        } else {
            sim_text_put(text, "/>\n");
        }
    }
    return counts;
}

static void add_kept(struct sim_text *text, const struct sweep_kept *kept)
{
    char *what = sweep_kept_text(kept);
    begin_case(text, "corpus", kept->file);
    sim_text_put(text, ">\n");
    if (sweep_kept_fails(kept)) {
        sim_text_put(text, "      <failure type=\"");
        add_escaped(text, failure_name(&kept->run.id), true);
        sim_text_put(text, "\" message=\"");
        add_escaped(text, what, true);
        sim_text_put(text, "\">");
        add_failure(text, &kept->run);
        sim_text_put(text, "</failure>\n");
    } else {
        sim_text_put(text, "      <system-out>");
        add_escaped(text, what, false);
        sim_text_put(text, "</system-out>\n");
    }
    sim_text_put(text, "    </testcase>\n");
    free(what);
}

static struct counts add_corpus(struct sim_text *text,
                                const struct sweep_corpus *corpus)
{
    struct counts counts = {.cases = corpus->count};
    for (size_t i = 0; i < corpus->count; i++) {
        add_kept(text, &corpus->items[i]);
        counts.failed += sweep_kept_fails(&corpus->items[i]) ? 1 : 0;
    }
    return counts;
}

/* Takes over `cases`. */
static void add_suite(struct sim_text *text, const char *name,
                      struct sim_text *cases, struct counts counts)
{
    sim_text_add(text,
                 "  <testsuite name=\"%s\" tests=\"%" PRIu64
                 "\" failures=\"%" PRIu64 "\" errors=\"0\" skipped=\"%" PRIu64
                 "\" time=\"0\">\n",
                 name, counts.cases, counts.failed, counts.skipped);
    sim_text_put(text, cases->bytes);
    sim_text_put(text, "  </testsuite>\n");
    free(cases->bytes);
}

char *sweep_report_junit(const struct sweep_report *report, bool strict)
{
    struct sim_text suites = {0};
    struct sim_text scenarios = {0};
    struct counts kept = {0};
    if (report->corpus.wanted) {
        struct sim_text cases = {0};
        sim_text_put(&cases, "");
        kept = add_corpus(&cases, &report->corpus);
        add_suite(&suites, "corpus", &cases, kept);
    }
    struct counts swept = add_scenarios(&scenarios, report, strict);
    add_suite(&suites, "sweep", &scenarios, swept);
    char *all = sim_format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites "
        "name=\"raftsim sweep\" tests=\"%" PRIu64 "\" failures=\"%" PRIu64
        "\" errors=\"0\" time=\"0\">\n%s</testsuites>\n",
        kept.cases + swept.cases, kept.failed + swept.failed, suites.bytes);
    free(suites.bytes);
    return all;
}
