#include "tools/command/workers/runner/without.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/input.h"

#define PREFIX "/nemeses/"

/* Reads the item at `*list`, and moves `*list` to the next one, or to NULL.
 * Returns false if the item is malformed. */
static bool next_item(const char **list, uint32_t *index)
{
    size_t size = strlen(PREFIX);
    if (strncmp(*list, PREFIX, size) != 0 ||
        !isdigit((unsigned char)(*list)[size])) {
        return false;
    }
    char *end;
    unsigned long long number = strtoull(*list + size, &end, 10);
    *index = (uint32_t)number;
    *list = *end == ',' ? end + 1 : NULL;
    return number <= UINT32_MAX && (*end == ',' || *end == '\0');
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
            fprintf(stderr, "raftsim: --without " PREFIX "%u: %s has ", index,
                    input_name(path));
            if (scenario->n_nemeses == 0) {
                fputs("no nemeses to leave out\n", stderr);
            } else {
                fprintf(stderr, "%u nemes%s; the first is " PREFIX "0\n",
                        scenario->n_nemeses,
                        scenario->n_nemeses == 1 ? "is" : "es");
            }
            return false;
        }
        scenario->nemeses[index].enabled = false;
    }
    return true;
}
