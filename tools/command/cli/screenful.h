/* Fits text on one screen. A line takes several rows if it is wider than the
 * terminal. All texts consist of whole lines in UTF-8, without colours. */
#ifndef TOOLS_SCREENFUL_H
#define TOOLS_SCREENFUL_H

#include <stddef.h>

#define SCREENFUL_ROWS 24u

/* Returns how many rows of `width` columns the text takes. */
unsigned screenful_rows(const char *text, unsigned width);

/* Returns the size in bytes of the first lines that fit in `max_rows`. */
size_t screenful_prefix(const char *text, unsigned width, unsigned max_rows);

#endif
