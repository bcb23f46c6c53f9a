/* Options and entry point of 'raftsim view', which writes a run as HTML. */
#include <stddef.h>

#include "tools/command/cli/help.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/view/view.h"

static const struct option_row options[] = {
    {.name = "output",
     .letter = 'o',
     .value = "PAGE",
     OPTION_FIELD(struct view, output),
     .hint = HINT_FILE,
     .help =
         "Write the page to this file; '-' is standard output (default: "
         "NAME-SEED.html in the current directory, where NAME is that of "
         "the scenario's file; with a number if another page has that name)."},
    {.name = "max-size",
     .letter = 'm',
     .value = "SIZE",
     .type = &option_size,
     .offset = offsetof(struct view, max_bytes),
     .preset = "19MiB", /* a larger page is hard to mail or to open */
     .help = "Show only the part of a long run around its failure, or else its "
             "end, so that the page is no larger than this, such as 5MiB. A "
             "page has about 250,000 steps at most, or one for each 80 bytes "
             "of SIZE if that is more."},
    {.group = run_request_rows,
     .offset = offsetof(struct view, subject.request)},
    {0},
};

static enum exit_code cmd_view(const struct command_line *line)
{
    struct view *view = line->values;
    enum exit_code code = view_make(view, line);
    subject_clear(&view->subject);
    return code;
}

extern const struct help_section view_page[]; /* defined in help.c */

const struct help_page help_view = {
    .name = "view",
    .purpose = "show a run as a picture in the browser",
    .run = cmd_view,
    .usage = "FAILURE | FILE",
    .options = options,
    .size = sizeof(struct view),
    .operands = OPERANDS_SCENARIOS,
    .needs = "exactly one failure or scenario file",
    .needs_one = true,
    .sections = view_page,
};
