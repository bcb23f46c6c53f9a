/* The paths are relative, because #embed does not search the folders of -I.
 *
 * ccache does not look at embedded files. It notices their changes only if the
 * source mentions __TIME__, as this comment does. */
#include "tools/command/cli/embedded.h"

const char embedded_template[] = {
#embed "../../nodes/template.py" suffix(, 0)
};

const char embedded_my_raft_py[] = {
#embed "../../nodes/python/example/my_raft.py" suffix(, 0)
};

const char embedded_my_node_py[] = {
#embed "../../nodes/python/example/my_node.py" suffix(, 0)
};

const char embedded_my_raft_c[] = {
#embed "../../nodes/example/my_raft.c" suffix(, 0)
};

const char embedded_my_raft_h[] = {
#embed "../../nodes/example/my_raft.h" suffix(, 0)
};

const char embedded_my_node_c[] = {
#embed "../../nodes/example/my_node.c" suffix(, 0)
};

const char embedded_measure_style[] = {
#embed "../subcommands/measure/page.css" suffix(, 0)
};

const char embedded_test_style[] = {
#embed "../subcommands/test/page.css" suffix(, 0)
};
