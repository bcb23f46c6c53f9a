/* The common types of command-line options. Each parses a value into a field of
 * a command's struct; all zero means that it has none. Choices, seeds, sizes
 * and shares have no `write`, because no worker process gets them. */
#ifndef TOOLS_OPTION_TYPES_H
#define TOOLS_OPTION_TYPES_H

#include <stddef.h>
#include <stdint.h>

#include "tools/command/cli/options.h"
#include "tools/command/cli/seeds.h"

/* JSON holds whole numbers exactly up to this one, so it is the `max` of an
 * option that is saved in a file and read back. */
#define OPTION_JSON_MAX ((UINT64_C(1) << 53) - 1)

struct option_number {
    bool given;     /* Whether the command line has the option. */
    uint64_t value; /* From 0 to the `max` of the option's row. */
};

struct option_seeds {
    bool given;         /* Whether the command line has the option. */
    bool from_input;    /* Whether the value is "-", for standard input. */
    struct seeds range; /* From the value "A..B". */
};

/* Each comment names the type of the field. */
extern const struct option_type option_flag; /* bool */
extern const struct option_type option_text; /* const char * */
extern const struct option_type option_list; /* strvec with each value given */
extern const struct option_type option_choice; /* enum, indexing `choices` */
extern const struct option_type option_count;  /* uint64_t from 1 to `max` */
extern const struct option_type option_number; /* struct option_number */
extern const struct option_type option_seeds;  /* struct option_seeds */

/* These read a value with a unit, such as "5ms", into a uint64_t. */
extern const struct option_type option_duration; /* microseconds, above 0 */
extern const struct option_type option_size;     /* bytes, from 1 MiB on */
extern const struct option_type option_share;    /* per million, up to 100% */

/* Sets the `offset` of a row, and the `type` that follows from the field's own.
 * A uint64_t is a count. A row of any other type sets both members itself. */
/* clang-format off */
#define OPTION_FIELD(record, field)                                            \
    .offset = offsetof(record, field),                                         \
    .type = _Generic(((record *)NULL)->field,                                  \
                     bool: &option_flag,                                       \
                     const char *: &option_text,                               \
                     struct strvec: &option_list,                              \
                     uint64_t: &option_count,                                  \
                     struct option_number: &option_number,                     \
                     struct option_seeds: &option_seeds)
/* clang-format on */

/* The callbacks of option_text, option_list and option_duration, for other
 * types to reuse. "read" parses `text` into `field`, "write" appends the
 * field's values to `values` as text, and "release" frees them. */
bool option_read_text(const struct option_row *row, const char *text,
                      void *field);
void option_write_text(const void *field, struct strvec *values);
void option_write_list(const void *field, struct strvec *values);
void option_release_list(void *field);
void option_write_duration(const void *field, struct strvec *values);

#endif
