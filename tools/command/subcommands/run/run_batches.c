/* Runs batch after batch in one process. */
#define _POSIX_C_SOURCE 200809L

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/subcommands/run/run.h"

/* Runs "A..B FILE", or "A..B/N FILE" with the N of --double-check. It modifies
 * the request. */
static enum exit_code run_batch(const struct run *options, char *request)
{
    struct run run = *options;
    char *file = strchr(request, ' ');
    if (file == NULL) {
        fputs("raftsim: --seeds -: expected 'A..B FILE'\n", stderr);
        return EXIT_BAD_INPUT;
    }
    *file++ = '\0';
    char *twice = strchr(request, '/');
    if (twice != NULL) {
        *twice++ = '\0';
        run.request.double_check = strtoull(twice, NULL, 10);
    }
    if (!seeds_parse("seeds", request, &run.request.seeds.range)) {
        return EXIT_BAD_INPUT;
    }
    enum exit_code code = run_seeds(&run, (const char *[]){file}, 1);
    duplicates_clear(&run.duplicates);
    free(run.origins.bytes);
    return run.state->failed ? EXIT_BAD_INPUT : code;
}

enum exit_code run_batches(const struct run *run)
{
    enum exit_code worst = EXIT_AS_EXPECTED;
    char *request = NULL;
    size_t room = 0;
    while (worst != EXIT_BAD_INPUT && worst != EXIT_INTERRUPTED &&
           getdelim(&request, &room, '\0', stdin) > 0) {
        enum exit_code code = run_batch(run, request);
        bool ends = code == EXIT_BAD_INPUT || code == EXIT_INTERRUPTED;
        worst = ends || code > worst ? code : worst;
    }
    free(request);
    return worst;
}
