/* Help pages that print Python source for the user to save: the tutorial's
 * Raft, the file that runs it under raftsim, and a template for a node. */
#include "tools/command/cli/help.h"

/* The contents of the three Python files, embedded by the build. */
extern const char help_example_text[], help_example_node_text[],
    help_template_text[];

static void print_example_raft(FILE *out)
{
    fputs(help_example_text, out);
}

static void print_example_node(FILE *out)
{
    fputs(help_example_node_text, out);
}

const struct help_page help_example = {
    .name = "example",
    .purpose = "a Raft with threads and sockets, to save as my_raft.py",
    .verbatim = print_example_raft,
};

const struct help_page help_example_node = {
    .name = "example-node",
    .purpose = "the file with which --node runs that Raft",
    .verbatim = print_example_node,
};

static void print_template(FILE *out)
{
    fputs(help_template_text, out);
}

const struct help_page help_template = {
    .name = "template",
    .purpose = "a small Raft in Python that speaks the protocol, to copy",
    .verbatim = print_template,
};
