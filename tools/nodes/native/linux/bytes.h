/* These functions let a growing struct sim_text hold any bytes, also zeros. */
#ifndef NATIVE_BYTES_H
#define NATIVE_BYTES_H

#include "sim/base/text.h"

/* Appends `size` uninitialized bytes, and returns a pointer to them. */
char *bytes_extend(struct sim_text *text, size_t size);

void bytes_add(struct sim_text *text, const void *data, size_t size);

void bytes_drop(struct sim_text *text, size_t size); /* from the front */

void bytes_free(struct sim_text *text);

#endif
