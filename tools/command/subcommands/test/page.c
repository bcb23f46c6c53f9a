/* Writes the verdict of `raftsim test` as an HTML page: its causes (distinct
 * defects), properties, topics (groups of scenarios) and what went untested. */
#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "tools/command/cli/embedded.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/report/html.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/report/scope.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"

static const char *const css_classes[] = {
    [TERMINAL_PLAIN] = "plain", [TERMINAL_GOOD] = "good",
    [TERMINAL_BAD] = "bad",     [TERMINAL_CAUTION] = "caution",
    [TERMINAL_TITLE] = "plain",
};

/* Appends `text`, if any, between `before` and `after`, and empties it. */
static void flush_text(struct sim_text *html, const char *before,
                       struct sim_text *text, const char *after)
{
    if (text->size > 0) {
        html_add_text(html, before, text->bytes, after);
    }
    free(text->bytes);
    *text = (struct sim_text){0};
}

static void add_label(struct sim_text *html, const struct test_label *label)
{
    sim_text_add(html, "<b class=\"%s\">%s</b>", css_classes[label->style],
                 label->word);
}

static void add_head(struct sim_text *html, const struct test_verdict *verdict)
{
    struct test_last_line end = test_last_line_of(verdict, 0);
    const struct test_label label = {.word = end.word, .style = end.style};
    char *whose = implementation_describe(verdict->node, &verdict->substituted);
    struct sim_text text = {0};
    html_add_start(html, "test");
    sim_text_add(html, "<title>%s: raftsim test</title>\n<style>\n%s</style>\n",
                 label.word, embedded_test_style);
    sim_text_put(html, "<header>\n<h1>");
    add_label(html, &label);
    flush_text(html, "", &end.line, "</h1>\n");
    html_add_text(html, "<p class=\"muted\">raftsim test (", whose, ")</p>\n");
    flush_text(html, "<p>", &end.above, "</p>\n");
    test_add_shards(&text, verdict);
    flush_text(html, "<p>", &text, "</p>\n");
    test_add_why_undecided(&text, verdict);
    flush_text(html, "<p>", &text, "</p>\n");
    sim_text_put(html, "</header>\n");
    test_last_line_clear(&end);
    free(whose);
}

/* --- causes --------------------------------------------------------------- */

/* The padding makes a long line wrap below its own indentation. */
void test_add_source_line(struct sim_text *html, uint64_t line,
                          const char *text, const char *style)
{
    size_t indent = strspn(text, " ");
    sim_text_add(html,
                 "<div%s><i>%" PRIu64
                 "</i><code style=\"padding-left:min(%zuch,30%%)\">",
                 style != NULL ? sim_phrase(" class=\"%s\"", style).text : "",
                 line, indent);
    html_add_text(html, "", text + indent, "</code></div>\n");
}

static void add_source_excerpt(struct sim_text *html,
                               const struct diagnosis_frame *frame)
{
    html_add_text(html, "<figure><figcaption>", frame->file, "");
    sim_text_put(html, diagnosis_line_suffix(frame).text);
    html_add_text(html, frame->function[0] != '\0' ? ", in " : "",
                  frame->function, "</figcaption>\n");
    for (size_t i = 0; i < frame->n_source; i++) {
        uint64_t line = frame->source_from + i;
        test_add_source_line(html, line, frame->source[i],
                             line == frame->line ? "guilty" : NULL);
    }
    sim_text_put(html, "</figure>\n");
}

static void add_defect_location(struct sim_text *html,
                                const struct diagnosis *diagnosis)
{
    const struct diagnosis_location *location =
        diagnosis_first_location(diagnosis);
    if (location == NULL) {
        return;
    }
    bool is_statement =
        diagnosis->led_there && diagnosis->statement.location.text != NULL;
    html_add_text(html, "<p>",
                  is_statement ? location->text : "A thread is stuck here",
                  ":</p>\n");
    add_source_excerpt(html, location->frames);
    const struct diagnosis_location *held = &diagnosis->statement.preemption;
    if (is_statement && held->n_frames > 0) {
        html_add_text(html, "<p>", held->text, ":</p>\n");
        add_source_excerpt(html, held->frames);
    }
}

/* The link has only the file's name, so that the folder can be moved. */
static void add_viewer_link(struct sim_text *html, const char *path)
{
    const char *slash = strrchr(path, '/');
    sim_text_put(html, "<p class=\"picture\"><a href=\"");
    for (const char *at = slash != NULL ? slash + 1 : path; *at != '\0'; at++) {
        sim_text_add(html,
                     isalnum((unsigned char)*at) || strchr("-._", *at) != NULL
                         ? "%c"
                         : "%%%02X",
                     (unsigned char)*at);
    }
    sim_text_put(html, "\">See how it happened, step by step</a></p>\n");
}

static void add_commands(struct sim_text *html,
                         const struct test_verdict *verdict,
                         const struct finding *cause, const char *program)
{
    const struct finding_example *example = &cause->example;
    if (example->page != NULL) {
        add_viewer_link(html, example->page);
    }
    if (example->run.saved_path != NULL) {
        char *command = test_next_command(verdict, cause, program);
        char *repeat = test_repeat_command(verdict, cause, program);
        html_add_text(html, "<dl><dt>Repeat<dd><code>", repeat, "</code>\n");
        free(repeat);
        html_add_text(html, "<dt>Saved<dd><code>", example->run.saved_path,
                      "</code>\n");
        html_add_text(html, "<dt>Next<dd><code>", command, "</code></dl>\n");
        free(command);
    }
}

static void add_cause(struct sim_text *html, const struct test_verdict *verdict,
                      const struct finding *cause, const char *program)
{
    const struct test_label *label = &test_labels[finding_shown_result(cause)];
    sim_text_add(html, "<article class=\"%s\">\n<p class=\"muted\">[%zu] ",
                 css_classes[label->style], test_cause_number(verdict, cause));
    add_label(html, label);
    html_add_text(html, ": ", failure_check_name(&cause->id), "</p>\n");
    html_add_text(html, "<h2>", finding_title(cause), "</h2>\n");
    html_add_text(html, "<p>", cause->example.text, "</p>\n");
    if (test_tables_of(cause) != NULL) {
        html_add_text(html, "<pre>", test_tables_of(cause), "</pre>\n");
    }
    struct sim_text standing = {0};
    known_add_standing(&standing, cause);
    flush_text(html, "<p>", &standing, "</p>\n");
    if (cause->example.faults != NULL) {
        html_add_text(html, "<p>Faults: ", cause->example.faults, "</p>\n");
    }
    add_defect_location(html, &cause->example.run.diagnosis);
    add_commands(html, verdict, cause, program);
    sim_text_put(html, "</article>\n");
}

/* --- what was tested, and what was not ------------------------------------ */

static void add_properties(struct sim_text *html,
                           const struct test_verdict *verdict)
{
    if (verdict->properties.listed == 0) {
        return;
    }
    sim_text_put(html, "<h2>Properties</h2>\n<table>\n");
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        enum test_property_result result = test_property_result(verdict, i);
        if (result != TEST_NOT_EVALUATED) {
            struct sim_text text = {0};
            html_add_text(html, "<tr><th>",
                          sim_property_title((enum sim_property)i), "<td>");
            add_label(html, &test_property_labels[result]);
            sim_text_put(
                &text, property_counts_describe(&verdict->properties, i).text);
            flush_text(html, "<td>", &text, "</tr>\n");
        }
    }
    sim_text_put(html, "</table>\n");
}

static void add_topics(struct sim_text *html,
                       const struct test_verdict *verdict)
{
    sim_text_put(html, "<h2>Topics</h2>\n<table class=\"topics\">\n");
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        if (test_is_listed(verdict, topic)) {
            struct sim_text text = {0};
            sim_text_add(html, "<tr><th>%s<td>", test_topics[topic].name);
            add_label(html, &test_labels[test_topic_result(verdict, topic)]);
            test_add_topic(&text, verdict, topic);
            flush_text(html, "<td>", &text, "");
            html_add_text(html, "<td>", test_topics[topic].about, "</tr>\n");
        }
    }
    sim_text_put(html, "</table>\n");
    struct sim_text pairs = {0};
    test_add_search(&pairs, verdict);
    flush_text(html, "<p>", &pairs, "</p>\n");
}

static void add_caveats(struct sim_text *html,
                        const struct test_verdict *verdict)
{
    struct strvec caveats = test_caveats(verdict, false);
    struct strvec notes = known_notes(&verdict->findings);
    strvec_add_all(&caveats, &notes);
    strvec_free(&notes);
    for (size_t i = 0; i < verdict->guesses.count; i++) {
        strvec_add(&caveats, "Remark: %s", verdict->guesses.items[i]);
    }
    uint32_t n_rules_off = scope_count_rules_off(&verdict->scope, false);
    if (caveats.count + n_rules_off > 0) {
        sim_text_put(html, "<h2>Limits of this test</h2>\n");
    }
    for (size_t i = 0; i < caveats.count; i++) {
        html_add_text(html, "<p class=\"caveat\">", caveats.items[i], "</p>\n");
    }
    if (n_rules_off > 0) {
        struct sim_text rules = {0};
        scope_add_rules_off(&rules, &verdict->scope);
        sim_text_add(
            html,
            "<details><summary>%s of Raft could not be checked</summary>\n",
            sim_count(n_rules_off, "rule").text);
        flush_text(html, "<p class=\"caveat\">", &rules, "</p></details>\n");
    }
    strvec_free(&caveats);
}

char *test_verdict_page(const struct test_verdict *verdict, const char *program)
{
    struct sim_text html = {0};
    add_head(&html, verdict);
    sim_text_put(&html, "<main>\n");
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (test_is_cause(verdict, finding)) {
            add_cause(&html, verdict, finding, program);
        }
    }
    add_properties(&html, verdict);
    add_topics(&html, verdict);
    add_caveats(&html, verdict);
    test_add_unreached(&html, &verdict->lines);
    sim_text_put(&html,
                 "</main>\n<footer>raftsim " RAFTSIM_VERSION "</footer>\n");
    return html.bytes;
}
