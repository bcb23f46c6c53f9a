/* Prints the verdict of `raftsim test` for people. The web page and the reports
 * for CI use the same parts. A finding is all runs that failed one check, and a
 * cause is the finding that stands for all with the same defect. Its example is
 * one of its runs. A `topic` is the index of a topic, such as "churn".
 * `program` is raftsim's name, as typed. */
#ifndef TOOLS_TEST_SCREEN_H
#define TOOLS_TEST_SCREEN_H

#include "tools/command/cli/output.h"
#include "tools/command/search/plan/reasons.h"

/* --- screen.c ------------------------------------------------------------- */

/* Prints the long verdict (--verbose): causes, topics and what is unchecked. */
void test_print(const struct test_verdict *verdict, const char *program,
                FILE *out);

/* Appends a count: 1200 and "run" give "1,200 runs". */
void test_add_count(struct sim_text *text, uint64_t count, const char *noun);

/* Prints the text, if any, wrapped and indented by columns, and empties it. */
void test_print_paragraph(struct sim_text *text, unsigned indent, FILE *out);

/* Does the same for a row of the list that a pass prints. It then sets `*label`
 * to "", so that further rows go under the same label. */
void test_print_row(const char **label, struct sim_text *text, FILE *out);

/* Ends a capture of output, and returns how many screen rows it takes. */
size_t test_count_rows(struct output_capture *capture);

/* --- screen_short.c ------------------------------------------------------- */

/* The short verdict has two parts: _causes() prints a failed test's causes
 * before they are shrunk, and _rest() prints all else afterwards. With
 * `is_quiet`, they print only what prevents a pass, and the last line. */
void test_print_short_causes(const struct test_verdict *verdict,
                             const char *program, bool is_quiet, FILE *out);
void test_print_short_rest(const struct test_verdict *verdict,
                           const char *program, bool is_quiet, FILE *out);

/* Returns whether a baseline or another build has shown the cause to be new. */
bool test_is_new(const struct finding *cause);

/* Prints a row for each cause, the failing ones first: whether it is new, its
 * label, its place and its title. With `only_failing`, the others have none. */
void test_print_list(const struct test_verdict *verdict, bool only_failing,
                     FILE *out);

/* Returns the shrunk scenario if its cause is known to be the example's, and
 * otherwise the saved failure, which may be NULL. */
const char *test_file_to_examine(const struct finding_example *example);

/* Prints the paragraph that says what failed. */
void test_print_description(const struct finding *cause, FILE *out);

/* Returns the tables of a stall as lines, or NULL. The second prints them. */
const char *test_tables_of(const struct finding *cause);
void test_print_tables(const struct finding *cause, FILE *out);

/* Prints a cause with the Raft's source lines, but without its saved files. */
void test_print_preview(const struct test_verdict *verdict,
                        const struct finding *cause, const char *program,
                        FILE *out);

/* --- screen_properties.c -------------------------------------------------- */

/* Prints the rows of a pass that name the properties that held. */
void test_print_held_properties(const struct test_verdict *verdict, FILE *out);

/* Prints the table of the properties that were evaluated, if there is any. */
void test_print_properties(const struct test_verdict *verdict, FILE *out);

/* --- screen_source.c ------------------------------------------------------ */

/* Prints the source lines that led to a failure, in `rows` rows if it can. */
void test_print_source(const struct diagnosis *diagnosis, size_t rows,
                       FILE *out);

/* --- screen_end.c --------------------------------------------------------- */

/* The closing line of the verdict, as test_last_line_of() builds it. */
struct test_last_line {
    size_t width;              /* Columns that it may take. */
    const char *word;          /* Its first word, such as "PASSED". */
    enum terminal_style style; /* Colour of `word`. */
    struct sim_text line;      /* The text after that word. */
    struct sim_text above;     /* What did not fit; it is printed above. */
    bool names_raft;           /* Whether it had room for the Raft's name. */
};

struct test_last_line test_last_line_of(const struct test_verdict *verdict,
                                        size_t width);
void test_print_last_line(const struct test_last_line *end, FILE *out);
void test_last_line_clear(struct test_last_line *end);

/* --- screen_cause.c ------------------------------------------------------- */

/* Prints one cause with its files and commands. */
void test_print_cause(const struct test_verdict *verdict,
                      const struct finding *cause, const char *program,
                      FILE *out);

/* Prints how to accept the cause, if it is a broken rule that fails. */
void test_print_waiver(const struct finding *cause, FILE *out);

/* Returns the number that the cause is printed with, counted from 1. */
size_t test_cause_number(const struct test_verdict *verdict,
                         const struct finding *cause);

/* Returns "raftsim COMMAND FILE" for the smallest saved file, to be freed. */
char *test_command_for(const struct test_verdict *verdict,
                       const struct finding_example *example,
                       const char *program, const char *command);

/* Returns test_command_for() with `explain`, or `replay` if unexplainable. */
char *test_next_command(const struct test_verdict *verdict,
                        const struct finding *cause, const char *program);

/* Returns the command that repeats the example from its scenario and seed, to
 * be freed. If raftsim made the scenario to exploit a broken rule, the command
 * replays the saved file, and is NULL without one. */
char *test_repeat_command(const struct test_verdict *verdict,
                          const struct finding *finding, const char *program);

/* --- screen_topics.c ------------------------------------------------------ */

void test_print_topics(const struct test_verdict *verdict, FILE *out);

/* Returns whether the table of topics has a line for this one. */
bool test_is_listed(const struct test_verdict *verdict, uint32_t topic);

/* Appends a topic's runs and causes, or why it has no runs. */
void test_add_topic(struct sim_text *text, const struct test_verdict *verdict,
                    uint32_t topic);

/* --- unreached.c and page.c ----------------------------------------------- */

/* Prints the Raft's line coverage and the lines that never ran, or with
 * `is_brief` only a row of a pass. Prints nothing if the node reports no
 * coverage. */
void test_print_line_coverage(const struct lines *lines, bool is_brief,
                              FILE *out);

/* Appends an HTML section with the lines that never ran, if they are known. */
void test_add_unreached(struct sim_text *html, const struct lines *lines);

/* Appends source line number `line` as HTML; `style` is a CSS class or NULL. */
void test_add_source_line(struct sim_text *html, uint64_t line,
                          const char *text, const char *style);

/* --- screen_caveats.c ----------------------------------------------------- */

/* Returns paragraphs, to be freed, on what the test could not check with this
 * node. With `lists_rules_off`, one lists the rules that are not checked. */
struct strvec test_caveats(const struct test_verdict *verdict,
                           bool lists_rules_off);

/* Prints the rows of a pass on what was not tested, and how to test more. */
void test_print_scope_briefly(const struct test_verdict *verdict, FILE *out);

/* Appends which shards (shares of the runs) the verdict covers, if not all. */
void test_add_shards(struct sim_text *text, const struct test_verdict *verdict);

/* --- publish.c, junit.c and page.c ---------------------------------------- */

/* Writes the reports, and annotations if GitHub runs the command. Returns
 * false, after printing why, if one could not be written. */
bool test_publish(const struct test_verdict *verdict,
                  const struct report_files *files, const char *program);

/* These return the verdict as JUnit XML or as a web page, to be freed. */
char *test_verdict_junit(const struct test_verdict *verdict,
                         const char *program);
char *test_verdict_page(const struct test_verdict *verdict,
                        const char *program);

/* Prints the manual's table "floor" (runs that a pass needs) or "attacks"
 * (scenarios that exploit broken rules); else an error, and returns false. */
bool test_print_table(const char *name, FILE *out);

#endif
