/* The usual types of options, each with the C type of its field. A field that
 * is all zero means that the option was not given. Choices, seeds, sizes and
 * shares have no `write` so far, because no worker gets one of them. */
#ifndef TOOLS_OPTION_TYPES_H
#define TOOLS_OPTION_TYPES_H

#include "tools/command/cli/options.h"
#include "tools/command/cli/seeds.h"

/* The largest whole number that JSON holds exactly, and so the `max` of an
 * option that is saved in a file and read back. */
#define OPTION_JSON_MAX ((UINT64_C(1) << 53) - 1)

struct option_number {
    bool given;
    uint64_t value;
};

struct option_seeds {
    bool given;
    bool from_input; /* "-", which only a worker takes: it reads its batches */
    struct seeds range;
};

/* bool */
extern const struct option_type option_flag;

/* const char *: any text */
extern const struct option_type option_text;

/* struct arguments: any text, each time that the option is given */
extern const struct option_type option_list;

/* An enum: the position of the word among the row's `choices` */
extern const struct option_type option_choice;

/* uint64_t: from 1 to the row's `max` */
extern const struct option_type option_count;

/* struct option_number: from 0 to the row's `max` */
extern const struct option_type option_number;

/* struct option_seeds: "A..B" */
extern const struct option_type option_seeds;

/* uint64_t, in the units of scenarios (sim/scenario/units.h): microseconds,
 * above 0; bytes, 1 MiB at least; parts per million, up to 100%. */
extern const struct option_type option_duration, option_size, option_share;

/* These are the parts of option_text, for types that share one of them. */
bool option_read_text(const struct option_row *row, const char *text,
                      void *field);
void option_write_text(const void *field, struct arguments *values);

#endif
