/* The common types of options (options.h). A field that is all zero means that
 * the option was not given. Choices, seeds, sizes and shares have no `write`,
 * because they are never passed to a worker process. */
#ifndef TOOLS_OPTION_TYPES_H
#define TOOLS_OPTION_TYPES_H

#include "tools/command/cli/options.h"
#include "tools/command/cli/seeds.h"

/* JSON holds whole numbers exactly up to this one, so it is the `max` of an
 * option that is saved in a file and read back. */
#define OPTION_JSON_MAX ((UINT64_C(1) << 53) - 1)

struct option_number {
    bool given;
    uint64_t value;
};

struct option_seeds {
    bool given;
    /* Whether the value is "-": a worker reads its seeds from standard
     * input. */
    bool from_input;
    struct seeds range;
};

/* Each comment names the type of the field. */
extern const struct option_type option_flag; /* bool */
extern const struct option_type option_text; /* const char * */
extern const struct option_type option_list; /* strvec with each value given */
extern const struct option_type option_choice; /* enum, indexing `choices` */
extern const struct option_type option_count;  /* uint64_t from 1 to `max` */
extern const struct option_type option_number; /* its struct, from 0 to `max` */
extern const struct option_type option_seeds;  /* its struct, from "A..B" */

/* These read units (sim/scenario/units.h) into a uint64_t: microseconds above
 * 0, bytes from 1 MiB on, and parts per million up to 100%. */
extern const struct option_type option_duration, option_size, option_share;

/* Callbacks of the types above, which other types can reuse. */
bool option_read_text(const struct option_row *row, const char *text,
                      void *field);
void option_write_text(const void *field, struct strvec *values);
void option_write_list(const void *field, struct strvec *values);
void option_release_list(void *field);
void option_write_duration(const void *field, struct strvec *values);

#endif
