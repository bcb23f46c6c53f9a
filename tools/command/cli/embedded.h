/* Files of the source tree that the command writes out, as strings. */
#ifndef TOOLS_EMBEDDED_H
#define TOOLS_EMBEDDED_H

/* The programs of `raftsim help` and `raftsim init`. */
extern const char embedded_template[];
extern const char embedded_my_raft_py[], embedded_my_node_py[];
extern const char embedded_my_raft_c[], embedded_my_raft_h[];
extern const char embedded_my_node_c[];

/* The style sheets of the pages of `raftsim measure` and `raftsim test`. */
extern const char embedded_measure_style[], embedded_test_style[];

#endif
