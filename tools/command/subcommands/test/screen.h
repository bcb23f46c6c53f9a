/* Prints the verdict of `raftsim test` for people. The web page and the reports
 * for CI use the same parts. `program` is raftsim's name, as it was typed. */
#ifndef TOOLS_TEST_SCREEN_H
#define TOOLS_TEST_SCREEN_H

#include "tools/command/cli/output.h"
#include "tools/command/verdict/reasons.h"

/* --- screen.c ------------------------------------------------------------- */

/* Prints all causes, topics and caveats. */
void test_print(const struct test_verdict *verdict, const char *program,
                FILE *out);

/* Appends a count such as "1,200 runs". */
void test_add_count(struct sim_text *text, uint64_t count, const char *noun);

/* Prints the text, unless it is empty, and empties it. */
void test_print_paragraph(struct sim_text *text, unsigned indent, FILE *out);

/* Ends a capture, and returns how many rows its text takes in 80 columns. */
size_t test_count_rows(struct output_capture *capture);

/* --- screen_short.c ------------------------------------------------------- */

/* Returns what the Raft did wrong if that is known, or else the harm. */
const char *test_title_of(const struct test_finding *cause);

/* These print the verdict for one screen, in two parts between which the
 * failures are shrunk. The first has the causes of a test that failed. With
 * `is_quiet`, they print only what keeps it from passing, and the last line. */
void test_print_short_causes(const struct test_verdict *verdict,
                             const char *program, bool is_quiet, FILE *out);
void test_print_short_rest(const struct test_verdict *verdict,
                           const char *program, bool is_quiet, FILE *out);

/* Prints a cause with its source, but without its files. */
void test_print_preview(const struct test_verdict *verdict,
                        const struct test_finding *cause, const char *program,
                        FILE *out);

/* --- screen_properties.c -------------------------------------------------- */

/* Appends sentences that name the properties that held: at most `max_names` of
 * those that were tested wholly, and as many of the others. */
void test_add_held_properties(struct sim_text *text,
                              const struct test_verdict *verdict,
                              uint32_t max_names);

/* Prints the table of the properties that were evaluated, if there is any. */
void test_print_properties(const struct test_verdict *verdict, FILE *out);

/* --- screen_source.c ------------------------------------------------------ */

/* Prints the source behind a failure, if possible in at most `rows`. */
void test_print_source(const struct diagnosis *diagnosis, size_t rows,
                       FILE *out);

/* --- screen_end.c --------------------------------------------------------- */

struct test_last_line {
    size_t width;     /* Columns that it may take. */
    const char *word; /* Its first word, such as "PASSED". */
    enum terminal_style style;
    struct sim_text line;  /* The text after that word. */
    struct sim_text above; /* Remarks that did not fit into it. */
    bool names_raft;       /* Whether it had room for the Raft's name. */
};

struct test_last_line test_last_line_of(const struct test_verdict *verdict,
                                        size_t width);
void test_print_last_line(const struct test_last_line *end, FILE *out);
void test_last_line_clear(struct test_last_line *end);

/* --- screen_cause.c ------------------------------------------------------- */

/* Prints one cause with its files and commands. */
void test_print_cause(const struct test_verdict *verdict,
                      const struct test_finding *cause, const char *program,
                      FILE *out);

/* Returns whether the finding is a cause that broke a safety rule, and fails
 * the test only with --rules. */
bool test_is_warning(const struct test_verdict *verdict,
                     const struct test_finding *finding);

/* Returns what CI shows for such a finding, to be freed. */
char *test_warning(const struct test_finding *finding);

/* Returns the number that the cause is printed with, counted from 1. */
size_t test_cause_number(const struct test_verdict *verdict,
                         const struct test_finding *cause);

/* Returns "raftsim COMMAND FILE" for the smallest saved file, to be freed. */
char *test_command_for(const struct test_verdict *verdict,
                       const struct test_example *example, const char *program,
                       const char *command);

/* Returns that of `explain`, or of `replay` if there is nothing to explain. */
char *test_next_command(const struct test_verdict *verdict,
                        const struct test_finding *cause, const char *program);

/* Returns the command that repeats the example from its scenario and seed, to
 * be freed. If an attack has made the scenario, the command replays the saved
 * file, and is NULL without one. */
char *test_repeat_command(const struct test_verdict *verdict,
                          const struct test_finding *finding,
                          const char *program);

/* --- screen_topics.c ------------------------------------------------------ */

void test_print_topics(const struct test_verdict *verdict, FILE *out);

/* Returns whether the topic has a line. Those of missing features share one. */
bool test_is_listed(const struct test_verdict *verdict, uint32_t topic);

/* Appends a topic's runs and causes, or why it has no runs. */
void test_add_topic(struct sim_text *text, const struct test_verdict *verdict,
                    uint32_t topic);

/* --- unreached.c and page.c ----------------------------------------------- */

/* Prints the share of the lines that have run, and perhaps where the others
 * are. Both this and the next add nothing for a node that reports no lines. */
void test_print_line_coverage(const struct lines *lines, bool lists_unreached,
                              FILE *out);

/* Appends the page's section on them, with their text from the files. */
void test_add_unreached(struct sim_text *html, const struct lines *lines);

/* Appends a line of source, with this class of page.css unless it is NULL. */
void test_add_source_line(struct sim_text *html, uint64_t line,
                          const char *text, const char *style);

/* --- screen_caveats.c ----------------------------------------------------- */

/* Returns paragraphs on what the runs leave open, however many they are. The
 * caller frees them. `lists_rules_off` includes the list of rules that are off.
 */
struct strvec test_caveats(const struct test_verdict *verdict,
                           bool lists_rules_off);

/* Prints the same in a few lines, with counts in place of names. */
void test_print_scope_briefly(const struct test_verdict *verdict, FILE *out);

/* Appends which shards the verdict covers, unless it covers all. */
void test_add_shards(struct sim_text *text, const struct test_verdict *verdict);

/* --- publish.c, junit.c and page.c ---------------------------------------- */

/* Writes the reports, and annotations if GitHub runs the command. Returns
 * false, after printing why, if one could not be written. */
bool test_publish(const struct test_verdict *verdict,
                  const struct report_files *files, const char *program);

/* Each returns a text that the caller frees. */
char *test_verdict_junit(const struct test_verdict *verdict,
                         const char *program);
char *test_verdict_page(const struct test_verdict *verdict,
                        const char *program);

/* Prints the manual's table "floor" or "attacks". Returns false, after printing
 * why, for any other name (help.c). */
bool test_print_table(const char *name, FILE *out);

#endif
