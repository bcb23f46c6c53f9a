/* Builds the self-contained HTML page that shows a run. The run's JSON is
 * compressed with zlib and embedded as base64 in an element that a browser does
 * not execute, so a user's text cannot become markup.
 */
#ifndef TOOLS_VIEW_PAGE_H
#define TOOLS_VIEW_PAGE_H

#include <stddef.h>

/* Returns the page that embeds `size` bytes of `json`; the caller frees it.
 * Stores its length, without the final NUL, in `*made_size`. */
char *page_make(const char *json, size_t size, size_t *made_size);

/* Returns about how many bytes page_make() would produce for this JSON. */
size_t page_size(const char *json, size_t size);

/* The page's template, without a run. The build makes it with assemble.py. */
extern const char page_text[];

#endif
