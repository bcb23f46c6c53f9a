/* Reads the files of code that was built with --coverage, by gcc 8 or later or
 * by clang 11 or later. The compiler writes a source's graph of basic blocks to
 * a .gcno file, and the code writes the counts of its arcs to a .gcda file.
 *
 * No library reads these files. The program gcov takes longer than a run, and
 * has to be that of the same compiler and version. */
#ifndef TOOLS_GCOV_H
#define TOOLS_GCOV_H

#include "tools/command/host/program/lines.h"

struct gcov_graph;

/* Reads the .gcno file at an absolute path. Returns NULL if it is missing,
 * damaged or of an unknown format. */
struct gcov_graph *gcov_graph_read(const char *path);

/* Reads a .gcda file, and adds the graph's lines to `lines`, without those of
 * the system's and raftsim's headers. A line has run if its count has grown
 * since the last call. Returns false if the file is not from the same build. */
bool gcov_add_lines(struct gcov_graph *graph, const char *path,
                    struct lines *lines);

void gcov_graph_free(struct gcov_graph *graph); /* Accepts NULL. */

#endif
