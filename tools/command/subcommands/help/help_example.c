/* Help pages that print source for the user to save: the example Rafts in C and
 * Python, the files that connect them, and a template for a node. */
#include <stdio.h>

#include "tools/command/cli/embedded.h"
#include "tools/command/cli/help.h"

static void print_example_c(FILE *out)
{
    fputs(embedded_my_raft_c, out);
}

const struct help_page help_example_c = {
    .name = "example-c",
    .purpose = "a small Raft in C, which 'init' saves as my_raft.c",
    .verbatim = print_example_c,
};

static void print_example_c_header(FILE *out)
{
    fputs(embedded_my_raft_h, out);
}

const struct help_page help_example_c_header = {
    .name = "example-c-header",
    .purpose = "its header, my_raft.h",
    .verbatim = print_example_c_header,
};

static void print_example_c_node(FILE *out)
{
    fputs(embedded_my_node_c, out);
}

const struct help_page help_example_c_node = {
    .name = "example-c-node",
    .purpose = "its adapter, my_node.c",
    .verbatim = print_example_c_node,
};

static void print_example_raft(FILE *out)
{
    fputs(embedded_my_raft_py, out);
}

static void print_example_node(FILE *out)
{
    fputs(embedded_my_node_py, out);
}

const struct help_page help_example = {
    .name = "example",
    .purpose = "a Raft in Python with threads, to save as my_raft.py",
    .verbatim = print_example_raft,
};

const struct help_page help_example_node = {
    .name = "example-node",
    .purpose = "the file with which --node runs that Raft",
    .verbatim = print_example_node,
};

static void print_template(FILE *out)
{
    fputs(embedded_template, out);
}

const struct help_page help_template = {
    .name = "template",
    .purpose = "a small Raft in Python that speaks the protocol, to copy",
    .verbatim = print_template,
};
