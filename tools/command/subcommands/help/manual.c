#define _POSIX_C_SOURCE 200809L

#include "tools/command/subcommands/help/manual.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "tools/command/cli/folder.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/subcommands/help/pages.h"

#define ENDING ".md"

/* An installation keeps the layout of the source tree. */
static char *manual_folder(void)
{
    char *scenarios = shipped_folder();
    char *folder = sim_format("%s/../tools/manual", scenarios);
    free(scenarios);
    return folder;
}

struct arguments manual_names(void)
{
    struct arguments stems;
    struct arguments names = {0};
    char *folder = manual_folder();
    folder_stems(folder, ENDING, &stems);
    for (size_t i = 0; i < stems.count; i++) {
        bool is_taken = help_find(help_pages, stems.argv[i]) != NULL;
        arguments_add(&names, "%s%s", stems.argv[i], is_taken ? ENDING : "");
    }
    arguments_free(&stems);
    free(folder);
    return names;
}

/* Opens the page, whose name may be given in small or capital letters. */
static FILE *open_page(const char *name)
{
    struct arguments files;
    char *folder = manual_folder();
    char *with_ending = sim_format("%s" ENDING, name);
    FILE *page = NULL;
    folder_list(folder, ENDING, &files);
    for (size_t i = 0; i < files.count && page == NULL; i++) {
        if (strcasecmp(files.argv[i], name) == 0 ||
            strcasecmp(files.argv[i], with_ending) == 0) {
            char *path = sim_format("%s/%s", folder, files.argv[i]);
            page = fopen(path, "r");
            free(path);
        }
    }
    arguments_free(&files);
    free(with_ending);
    free(folder);
    return page;
}

bool manual_print(const char *name, FILE *out)
{
    FILE *page = open_page(strcmp(name, "manual") == 0 ? "README" : name);
    if (page == NULL) {
        return false;
    }
    char *line = NULL;
    size_t room = 0;
    bool is_comment = false; /* A comment says how a part is generated. */
    while (getline(&line, &room, page) > 0) {
        is_comment = is_comment || strncmp(line, "<!--", 4) == 0;
        if (!is_comment) {
            fputs(line, out);
        }
        is_comment = is_comment && strstr(line, "-->") == NULL;
    }
    free(line);
    fclose(page);
    return true;
}
