#include "tools/command/cli/option_types.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/scenario/units.h"

/* This is a hundred years. */
#define MAX_DURATION_US (UINT64_C(3155760000) * 1000000u)

/* No process and no page fits into less than MIN_BYTES. */
#define MIN_BYTES (UINT64_C(1) << 20)
#define MAX_BYTES (UINT64_C(1) << 60)

#define ALL_PPM 1000000u

/* --- words ---------------------------------------------------------------- */

static bool read_flag(const struct option_row *row, const char *text,
                      void *field)
{
    (void)row;
    (void)text;
    *(bool *)field = true;
    return true;
}

static void write_flag(const void *field, struct strvec *values)
{
    if (*(const bool *)field) {
        strvec_add(values, "true");
    }
}

const struct option_type option_flag = {.read = read_flag, .write = write_flag};

bool option_read_text(const struct option_row *row, const char *text,
                      void *field)
{
    (void)row;
    *(const char **)field = text;
    return true;
}

void option_write_text(const void *field, struct strvec *values)
{
    const char *text = *(const char *const *)field;
    if (text != NULL) {
        strvec_add(values, "%s", text);
    }
}

const struct option_type option_text = {.read = option_read_text,
                                        .write = option_write_text};

static bool read_list(const struct option_row *row, const char *text,
                      void *field)
{
    (void)row;
    strvec_add(field, "%s", text);
    return true;
}

void option_write_list(const void *field, struct strvec *values)
{
    strvec_add_all(values, field);
}

void option_release_list(void *field)
{
    strvec_free(field);
}

const struct option_type option_list = {.read = read_list,
                                        .write = option_write_list,
                                        .release = option_release_list};

static bool read_choice(const struct option_row *row, const char *text,
                        void *field)
{
    const char *const *choices = row->choices;
    char buffer[256];
    struct sim_text expected = sim_text_in(buffer, sizeof buffer);
    unsigned count = 0;
    for (; choices[count] != NULL; count++) {
        if (strcmp(text, choices[count]) == 0) {
            memcpy(field, &count, sizeof count);
            return true;
        }
        const char *gap = choices[count + 1] != NULL ? ", " : " or ";
        sim_text_add(&expected, "%s%s", count > 0 ? gap : "", choices[count]);
    }
    const char *nearest = sim_json_nearest(text, choices, count);
    if (nearest != NULL) {
        sim_text_add(&expected, "; did you mean '%s'?", nearest);
    }
    return options_refuse(row->name, text, "expected %s", buffer);
}

const struct option_type option_choice = {.read = read_choice};

/* --- numbers -------------------------------------------------------------- */

static bool read_from(uint64_t min, const struct option_row *row,
                      const char *text, uint64_t *value)
{
    uint64_t max = row->max > 0 ? row->max : UINT64_MAX;
    return (options_number(text, value) && *value >= min && *value <= max) ||
           options_refuse(row->name, text,
                          "expected a number from %" PRIu64 " to %" PRIu64
                          ", decimal or 0x hexadecimal",
                          min, max);
}

static void write_with(const char *unit, uint64_t value, struct strvec *values)
{
    if (value > 0) {
        strvec_add(values, "%" PRIu64 "%s", value, unit);
    }
}

static bool read_count(const struct option_row *row, const char *text,
                       void *field)
{
    return read_from(1, row, text, field);
}

static void write_count(const void *field, struct strvec *values)
{
    write_with("", *(const uint64_t *)field, values);
}

const struct option_type option_count = {
    .read = read_count, .write = write_count, .is_joined = true};

static bool read_number(const struct option_row *row, const char *text,
                        void *field)
{
    struct option_number *number = field;
    number->given = true;
    return read_from(0, row, text, &number->value);
}

static void write_number(const void *field, struct strvec *values)
{
    const struct option_number *number = field;
    if (number->given) {
        strvec_add(values, "%" PRIu64, number->value);
    }
}

const struct option_type option_number = {
    .read = read_number, .write = write_number, .is_joined = true};

static bool read_seeds(const struct option_row *row, const char *text,
                       void *field)
{
    struct option_seeds *seeds = field;
    *seeds = (struct option_seeds){.given = true};
    return seeds_parse(row->name, text, &seeds->range);
}

const struct option_type option_seeds = {.read = read_seeds};

/* --- amounts -------------------------------------------------------------- */

static bool read_duration(const struct option_row *row, const char *text,
                          void *field)
{
    uint64_t *us = field;
    return (sim_read_duration(text, MAX_DURATION_US, us) && *us > 0) ||
           options_refuse(row->name, text,
                          "expected a duration such as 500ms, 1.5s, 5m or 1h, "
                          "above 0");
}

/* Writes whole milliseconds if it can, because people read these commands. */
void option_write_duration(const void *field, struct strvec *values)
{
    uint64_t us = *(const uint64_t *)field;
    if (us % 1000 == 0) {
        write_with("ms", us / 1000, values);
    } else {
        write_with("us", us, values);
    }
}

const struct option_type option_duration = {
    .read = read_duration, .write = option_write_duration, .is_joined = true};

static bool read_size(const struct option_row *row, const char *text,
                      void *field)
{
    uint64_t *bytes = field;
    return (sim_read_size(text, MAX_BYTES, bytes) && *bytes >= MIN_BYTES) ||
           options_refuse(row->name, text,
                          "expected a size such as 512MiB or 2GiB, 1MiB at "
                          "least");
}

static void write_size(const void *field, struct strvec *values)
{
    uint64_t bytes = *(const uint64_t *)field;
    if (bytes % (1u << 20) != 0) {
        strvec_add(values, "%" PRIu64 "B", bytes);
    } else if (bytes > 0) {
        strvec_add(values, "%" PRIu64 "MiB", bytes >> 20);
    }
}

const struct option_type option_size = {.read = read_size, .write = write_size};

static bool read_share(const struct option_row *row, const char *text,
                       void *field)
{
    return sim_read_share(text, ALL_PPM, field) ||
           options_refuse(row->name, text,
                          "expected a share such as 90%%, 100%% at most");
}

const struct option_type option_share = {.read = read_share};
