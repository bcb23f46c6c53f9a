/* Prints the Markdown of the manual as text for a terminal, in the layout of
 * the other help pages. It knows only what the manual uses: headings,
 * paragraphs, lists, tables, code, links and bold type. */
#ifndef TOOLS_HELP_MARKDOWN_H
#define TOOLS_HELP_MARKDOWN_H

#include <stdbool.h>
#include <stdio.h>

/* Prints the page, or only its first section with `word` in the heading, unless
 * that is NULL. A link becomes "text [target]", in which another page of the
 * same folder has no ending. Returns false if there is no such section. */
bool markdown_print(const char *page, const char *word, FILE *out);

#endif
