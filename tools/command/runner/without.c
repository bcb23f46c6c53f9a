#include "tools/command/runner/without.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "tools/command/cli/input.h"
#include "tools/command/cli/options.h"

#define PREFIX "/nemeses/"

/* This is room for the digits of a position. */
#define MAX_DIGITS 12u

/* Reads the item at `*list`, and moves `*list` to the next one, or to NULL.
 * Returns false if the item is malformed. */
static bool next_item(const char **list, uint32_t *index)
{
    char digits[MAX_DIGITS];
    uint64_t number;
    const char *item = *list;
    size_t size = strcspn(item, ",");
    size_t prefix = strlen(PREFIX);
    *list = item[size] == ',' ? item + size + 1 : NULL;
    if (size <= prefix || size - prefix >= sizeof digits ||
        strncmp(item, PREFIX, prefix) != 0) {
        return false;
    }
    snprintf(digits, sizeof digits, "%.*s", (int)(size - prefix),
             item + prefix);
    if (digits[strspn(digits, "0123456789")] != '\0' ||
        !options_number(digits, &number) || number > UINT32_MAX) {
        return false;
    }
    *index = (uint32_t)number;
    return true;
}

bool without_is_list(const char *text)
{
    uint32_t index;
    while (text != NULL) {
        if (!next_item(&text, &index)) {
            return false;
        }
    }
    return true;
}

bool without_apply(const char *list, struct sim_scenario *scenario,
                   const char *path)
{
    uint32_t index;
    while (list != NULL && next_item(&list, &index)) {
        if (index >= scenario->n_nemeses) {
            fprintf(stderr, "raftsim: --without " PREFIX "%" PRIu32 ": %s has ",
                    index, input_name(path));
            if (scenario->n_nemeses == 0) {
                fputs("no nemeses to leave out\n", stderr);
            } else {
                fprintf(stderr,
                        "%" PRIu32 " nemes%s; the first is " PREFIX "0\n",
                        scenario->n_nemeses,
                        scenario->n_nemeses == 1 ? "is" : "es");
            }
            return false;
        }
        scenario->nemeses[index].enabled = false;
    }
    return true;
}
