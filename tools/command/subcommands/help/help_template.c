/* A Raft in Python, to try --node with and to begin with. */
#include "tools/command/cli/help.h"

/* tools/nodes/template.py, from cli/embed.py. */
extern const char help_template_text[];

static void print_template(FILE *out)
{
    fputs(help_template_text, out);
}

const struct help_page help_template = {
    .name = "template",
    .purpose = "a small Raft in Python that speaks the protocol, to copy",
    .verbatim = print_template,
};
