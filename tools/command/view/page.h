/* The page that shows a run: one HTML file that needs nothing else.
 *
 * What the run did is one JSON text, packed (zlib) and written in base64 into
 * an element that a browser does not execute: whatever users wrote in it stays
 * text.
 */
#ifndef TOOLS_VIEW_PAGE_H
#define TOOLS_VIEW_PAGE_H

#include <stddef.h>

/* Returns the page with these `size` bytes of JSON, to be freed. It has
 * `*made_size` bytes, and a NUL after them. */
char *page_make(const char *json, size_t size, size_t *made_size);

/* Returns how large that page would be. */
size_t page_size(const char *json, size_t size);

/* The empty page, made from the files beside this one when raftsim is built. */
extern const char page_text[];

#endif
