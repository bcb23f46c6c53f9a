/* Helpers for the HTML reports of `raftsim test` and `raftsim measure`. Such a
 * page is one file, which runs no script and loads nothing. */
#ifndef TOOLS_REPORT_HTML_H
#define TOOLS_REPORT_HTML_H

#include "sim/base/text.h"

/* Appends the lines that come before the title. They name `command`, "test" or
 * "measure", so that raftsim later recognizes the page as its own. */
void html_add_start(struct sim_text *html, const char *command);

/* Appends a text between two pieces of markup. The text is escaped, also for an
 * attribute in double quotes, so it may come from a user or a node. */
void html_add_text(struct sim_text *html, const char *before, const char *text,
                   const char *after);

#endif
