/* gcc's gcov-io.h describes the format: a header, and then records, each with a
 * tag and a length. All numbers are words of 32 bits in the machine's order. */
#include "tools/command/host/load/gcov.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/symbols/symbols.h"

#define MAGIC_OF_GRAPH 0x67636e6fu  /* "gcno" */
#define MAGIC_OF_COUNTS 0x67636461u /* "gcda" */

#define TAG_FUNCTION 0x01000000u
#define TAG_BLOCKS 0x01410000u
#define TAG_ARCS 0x01430000u
#define TAG_LINES 0x01450000u
#define TAG_ARC_COUNTS 0x01a10000u

#define ARC_ON_TREE 1u /* The flag of an arc without a counter. */
#define ENTRY_BLOCK 0u
#define EXIT_BLOCK 1u
#define MAX_BLOCKS 1000000u /* in a function; more means a damaged file */

struct arc {
    uint32_t from, to; /* Blocks. The exit is joined with the entry. */
    bool has_counter;
    uint64_t total; /* Its counter at the last reading. */
};

struct block_line {
    uint32_t block, line;
    const char *path; /* That of one of the graph's sources. */
};

struct function {
    uint32_t id, n_blocks;
    bool is_artificial; /* The compiler made it, such as a copy constructor. */
    struct arc *arcs;
    size_t n_arcs, arcs_capacity;
    struct block_line *lines;
    size_t n_lines, lines_capacity;
};

struct source {
    char *name; /* As the compiler was given it. */
    char *path; /* NULL for a header that is left out. */
};

struct gcov_graph {
    uint32_t stamp; /* Identifies the compilation. */
    char *folder;   /* The compiler's folder, or a path that may be below it. */
    struct function *functions;
    size_t n_functions, functions_capacity;
    struct source *sources;
    size_t n_sources, sources_capacity;
};

/* --- words and records ---------------------------------------------------- */

struct reader {
    char *bytes;
    size_t size, at;
    size_t end;       /* Where the current record or the header ends. */
    unsigned version; /* The major version of gcc; clang imitates one. */
    uint32_t stamp;
    bool is_bad; /* It has read beyond the end, or something impossible. */
};

static uint32_t read_word(struct reader *in)
{
    uint32_t word = 0;
    if (in->end - in->at < sizeof word) {
        in->is_bad = true;
        return 0;
    }
    memcpy(&word, in->bytes + in->at, sizeof word);
    in->at += sizeof word;
    return word;
}

/* Returns bytes. Counters that are all 0 have a negative length and no data. */
static size_t read_length(struct reader *in)
{
    uint32_t word = read_word(in);
    uint64_t size = word > INT32_MAX ? 0 : word;
    size *= in->version >= 12 ? 1 : sizeof word;
    in->is_bad = in->is_bad || size > in->end - in->at;
    return in->is_bad ? 0 : (size_t)size;
}

static const char *read_text(struct reader *in)
{
    size_t size = read_length(in);
    const char *text = in->bytes + in->at;
    in->at += size;
    return size > 0 && text[size - 1] == '\0' ? text : "";
}

/* Skips the rest of a record. Returns the next one's tag, or 0 at the end. */
static uint32_t next_record(struct reader *in)
{
    in->at = in->end;
    in->end = in->size;
    uint32_t tag = in->at < in->size ? read_word(in) : 0;
    size_t size = tag != 0 ? read_length(in) : 0;
    in->end = in->at + size;
    return in->is_bad ? 0 : tag;
}

/* The word spells "408*" for version 4.8, and "B22*" for 12.2. */
static unsigned major_version(uint32_t word)
{
    unsigned first = word >> 24;
    unsigned second = word >> 16 & 0xff;
    return first >= 'A' ? 10 * (first - 'A') + second - '0' : first - '0';
}

/* Reads the part of the header that both files have. Free `bytes`. */
static struct reader open_reader(const char *path, uint32_t magic)
{
    struct reader in = {.bytes = NULL};
    FILE *file = fopen(path, "rb");
    size_t capacity = 0;
    do {
        in.bytes = sim_grow(in.bytes, &capacity, in.size + BUFSIZ, 1);
        if (file != NULL) {
            in.size += fread(in.bytes + in.size, 1, capacity - in.size, file);
        }
    } while (in.size == capacity);
    if (file != NULL) {
        fclose(file);
    }

    in.end = in.size;
    in.is_bad = read_word(&in) != magic;
    in.version = major_version(read_word(&in));
    in.stamp = read_word(&in);
    if (in.version >= 12) {
        read_word(&in); /* a checksum */
    }
    return in;
}

/* --- the graph ------------------------------------------------------------ */

/* clang does not record its working folder, but that usually contains the .gcno
 * file. So a relative name is tried in `folder` and in all that are above it.
 */
static char *find_source(const char *folder, const char *name)
{
    char *real = NULL;
    for (int size = (int)strlen(folder);
         size > 0 && real == NULL && name[0] != '/'; size--) {
        if (folder[size] == '/' || folder[size] == '\0') {
            char *path = sim_format("%.*s/%s", size, folder, name);
            real = realpath(path, NULL);
            free(path);
        }
    }
    real = real != NULL ? real : realpath(name, NULL);
    return real != NULL ? real : sim_strdup(name);
}

static const char *path_of(struct gcov_graph *graph, const char *name)
{
    for (size_t i = 0; i < graph->n_sources; i++) {
        if (strcmp(graph->sources[i].name, name) == 0) {
            return graph->sources[i].path;
        }
    }

    char *path = find_source(graph->folder, name);
    terminal_make_plain(path, TERMINAL_ONE_LINE);
    if (symbols_is_of_system(path)) {
        free(path);
        path = NULL;
    }
    SIM_PUSH(graph->sources, graph->n_sources, graph->sources_capacity,
             (struct source){sim_strdup(name), path});
    return path;
}

static struct function read_function(struct reader *in)
{
    struct function function = {.id = read_word(in)};
    read_word(in); /* two checksums and its name */
    read_word(in);
    read_text(in);
    function.is_artificial = in->version >= 8 && read_word(in) != 0;
    return function;
}

static void read_block_count(struct reader *in, struct function *function)
{
    size_t count = in->version >= 8 ? read_word(in)
                                    : (in->end - in->at) / sizeof(uint32_t);
    in->is_bad = in->is_bad || count > MAX_BLOCKS || function->n_blocks > 0;
    function->n_blocks = (uint32_t)count;
}

static uint32_t read_block(struct reader *in, const struct function *function)
{
    uint32_t block = read_word(in);
    in->is_bad = in->is_bad || block >= function->n_blocks;
    return block == EXIT_BLOCK ? ENTRY_BLOCK : block;
}

static void read_arcs(struct reader *in, struct function *function)
{
    struct arc arc = {.from = read_block(in, function)};
    while (in->at < in->end && !in->is_bad) {
        arc.to = read_block(in, function);
        arc.has_counter = (read_word(in) & ARC_ON_TREE) == 0;
        SIM_PUSH(function->arcs, function->n_arcs, function->arcs_capacity,
                 arc);
    }
}

/* After the line 0 comes the name of the next lines' source, or "". */
static void read_lines(struct reader *in, struct gcov_graph *graph,
                       struct function *function)
{
    struct block_line item = {.block = read_block(in, function)};
    while (in->at < in->end && !in->is_bad) {
        item.line = read_word(in);
        if (item.line == 0) {
            const char *name = read_text(in);
            item.path = name[0] != '\0' ? path_of(graph, name) : NULL;
        } else if (item.path != NULL && !function->is_artificial) {
            SIM_PUSH(function->lines, function->n_lines,
                     function->lines_capacity, item);
        }
    }
}

struct gcov_graph *gcov_graph_read(const char *path)
{
    struct reader in = open_reader(path, MAGIC_OF_GRAPH);
    const char *folder = in.version >= 9 ? read_text(&in) : "";
    if (in.version >= 8) {
        read_word(&in); /* whether gcov may mark lines that ran in part */
    }
    in.end = in.at;

    struct gcov_graph *graph = sim_calloc(1, sizeof *graph);
    graph->stamp = in.stamp;
    graph->folder = sim_strdup(folder[0] == '/' ? folder : path);
    struct function *function = NULL;
    for (uint32_t tag; (tag = next_record(&in)) != 0;) {
        if (tag == TAG_FUNCTION) {
            SIM_PUSH(graph->functions, graph->n_functions,
                     graph->functions_capacity, read_function(&in));
            function = &graph->functions[graph->n_functions - 1];
        } else if (function == NULL) {
            in.is_bad = true;
        } else if (tag == TAG_BLOCKS) {
            read_block_count(&in, function);
        } else if (tag == TAG_ARCS) {
            read_arcs(&in, function);
        } else if (tag == TAG_LINES) {
            read_lines(&in, graph, function);
        }
    }

    free(in.bytes);
    if (in.is_bad) {
        gcov_graph_free(graph);
        return NULL;
    }
    return graph;
}

void gcov_graph_free(struct gcov_graph *graph)
{
    if (graph == NULL) {
        return;
    }
    for (size_t i = 0; i < graph->n_functions; i++) {
        free(graph->functions[i].arcs);
        free(graph->functions[i].lines);
    }
    for (size_t i = 0; i < graph->n_sources; i++) {
        free(graph->sources[i].name);
        free(graph->sources[i].path);
    }
    free(graph->functions);
    free(graph->sources);
    free(graph->folder);
    free(graph);
}

/* --- the counts ----------------------------------------------------------- */

/* What is known of a block while the counts of its arcs are worked out. */
struct block {
    uint64_t entered, left; /* Sums over the arcs whose counts are known. */
    size_t n_unknown;       /* Its other arcs, */
    size_t sum_of_unknown;  /* and the sum of their indexes. */
};

static void set_count(const struct function *function, struct block *blocks,
                      size_t index, uint64_t count)
{
    struct block *from = &blocks[function->arcs[index].from];
    struct block *to = &blocks[function->arcs[index].to];
    from->left += count;
    from->n_unknown--;
    from->sum_of_unknown -= index;
    to->entered += count;
    to->n_unknown--;
    to->sum_of_unknown -= index;
}

/* A block is left as often as it is entered, which gives the count of its last
 * unknown arc. The arcs without counters form a tree, so all get their turn. */
static void derive_counts(const struct function *function, struct block *blocks)
{
    for (uint32_t leaf = 0; leaf < function->n_blocks; leaf++) {
        uint32_t at = leaf;
        while (at != ENTRY_BLOCK && blocks[at].n_unknown == 1) {
            size_t index = blocks[at].sum_of_unknown;
            const struct arc *arc = &function->arcs[index];
            uint64_t surplus = blocks[at].entered - blocks[at].left;
            set_count(function, blocks, index,
                      arc->from == at ? surplus : 0 - surplus);
            at = arc->from == at ? arc->to : arc->from;
        }
    }
}

static void read_counts(struct reader *in, struct function *function,
                        struct block *blocks)
{
    for (size_t i = 0; i < function->n_arcs; i++) {
        struct arc *arc = &function->arcs[i];
        blocks[arc->from].n_unknown++;
        blocks[arc->from].sum_of_unknown += i;
        blocks[arc->to].n_unknown++;
        blocks[arc->to].sum_of_unknown += i;
        if (arc->has_counter) {
            uint64_t total = read_word(in);
            total |= (uint64_t)read_word(in) << 32;
            set_count(function, blocks, i, total - arc->total);
            arc->total = total;
        }
    }
    in->is_bad = in->is_bad || in->at != in->end;
}

static void add_lines_of(struct reader *in, struct function *function,
                         struct lines *lines)
{
    struct block *blocks = sim_calloc(function->n_blocks, sizeof *blocks);
    if (in->at < in->end) {
        read_counts(in, function, blocks);
        derive_counts(function, blocks);
    }

    const char *path = NULL;
    struct lines_file *file = NULL;
    for (size_t i = 0; i < function->n_lines; i++) {
        const struct block_line *item = &function->lines[i];
        if (item->path != path) {
            path = item->path;
            file = lines_file_named(lines, path);
        }
        bool has_run = (int64_t)blocks[item->block].entered > 0;
        lines_note(file, item->line, has_run ? LINE_RAN : LINE_UNREACHED);
    }
    free(blocks);
}

/* Both files have the functions in the same order, so `*next` is tried first.
 */
static struct function *find_function(struct gcov_graph *graph, uint32_t id,
                                      size_t *next)
{
    for (size_t i = 0; i < graph->n_functions; i++) {
        size_t at = (*next)++ % graph->n_functions;
        if (graph->functions[at].id == id) {
            return &graph->functions[at];
        }
    }
    return NULL;
}

bool gcov_add_lines(struct gcov_graph *graph, const char *path,
                    struct lines *lines)
{
    struct reader in = open_reader(path, MAGIC_OF_COUNTS);
    in.is_bad = in.is_bad || in.stamp != graph->stamp;
    in.end = in.at;

    struct function *function = NULL;
    size_t next = 0;
    for (uint32_t tag; (tag = next_record(&in)) != 0;) {
        /* The record is empty if the linker took another file's copy. */
        if (tag == TAG_FUNCTION && in.at < in.end) {
            function = find_function(graph, read_word(&in), &next);
        } else if (tag == TAG_ARC_COUNTS && function == NULL) {
            in.is_bad = true;
        } else if (tag == TAG_ARC_COUNTS && function->n_lines > 0) {
            add_lines_of(&in, function, lines);
        }
    }
    free(in.bytes);
    return !in.is_bad;
}
