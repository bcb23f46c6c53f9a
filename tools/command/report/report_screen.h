/* The parts from which report_screen.c puts a run's result on one screen. */
#ifndef TOOLS_REPORT_SCREEN_H
#define TOOLS_REPORT_SCREEN_H

#include "tools/command/report/report.h"

/* The labels of the screen's list are padded to this many columns. */
#define REPORT_LABEL_WIDTH 22

/* Prints the short report of a run (report_screen.c). */
void report_print_screen(const struct report *report, FILE *out);

/* Prints a row for each of the paper's five properties, and one for the others
 * (report_properties.c). */
void report_print_main_properties(const struct report *report, FILE *out);

/* Prints the parts of the node that the run did not test, if any. */
void report_print_scope(const struct report *report, FILE *out);

/* --- report_failure.c ----------------------------------------------------- */

/* Returns the decimals of the instants on this report's screen. */
unsigned report_decimals(const struct report *report);

/* Prints what went wrong apart from the expectations, if anything did. */
void report_print_failure(const struct report *report, FILE *out);

/* --- report.c ------------------------------------------------------------- */

/* Prints each coverage point, and how often the run reached it, on request. */
void report_print_coverage(const struct report *report, FILE *out);

/* Returns whether the run has a failure to show. An undecided one does not. */
bool report_has_failed(const struct report *report);

/* Prints an empty line, and the commands that come before the verdict. */
void report_print_commands(const struct report *report, FILE *out);

/* Prints the verdict, without ending its line. */
void report_print_verdict(const struct report *report, FILE *out);

#endif
