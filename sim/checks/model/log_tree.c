#include "sim/checks/model/log_tree_internal.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

/* Of the blocks that payloads are copied into. */
#define CHUNK_BYTES 65536u

void sim_tips_add(struct sim_tips *tips, sim_tip tip)
{
    SIM_PUSH(tips->items, tips->count, tips->capacity, tip);
}

void sim_tips_free(struct sim_tips *tips)
{
    free(tips->items);
    *tips = (struct sim_tips){0};
}

static sim_tip new_node(struct sim_log_tree *tree)
{
    sim_tip tip = (sim_tip)tree->nodes.end;
    assert(tip < SIM_NO_TIP);
    sim_window_add(&tree->nodes);
    tree__find_alive(tree);
    return tip;
}

static void new_index(struct sim_log_tree *tree)
{
    sim_tip *highest = sim_window_add(&tree->highest);
    *highest = SIM_NO_TIP;
}

struct sim_log_tree *sim_log_tree_new(void)
{
    struct sim_log_tree *tree = sim_calloc(1, sizeof *tree);
    tree->nodes = sim_window_new(sizeof(struct tree_node), SIM_ROOT);
    tree->highest = sim_window_new(sizeof(sim_tip), 0);
    new_index(tree);
    *tree__highest(tree, 0) = new_node(tree);
    *tree__alive(tree, SIM_ROOT) = (struct tree_node){
        .parent = SIM_ROOT,
        .skip = SIM_ROOT,
        .lower = SIM_NO_TIP,
        .twin = SIM_NO_TIP,
        .configuration = SIM_ROOT,
    };
    return tree;
}

void sim_log_tree_free(struct sim_log_tree *tree)
{
    if (tree == NULL) {
        return;
    }
    while (tree->chunks != NULL) {
        struct chunk *older = tree->chunks->older;
        free(tree->chunks);
        tree->chunks = older;
    }
    sim_window_free(&tree->nodes);
    sim_window_free(&tree->highest);
    tree__free_kept(tree);
    free(tree);
}

/* A copy of the payload of `tip` that stays where it is; NULL for none. */
static const uint8_t *keep(struct sim_log_tree *tree, sim_tip tip,
                           const uint8_t *data, uint32_t size)
{
    if (size == 0) {
        return NULL;
    }
    struct chunk *chunk = tree->chunks;
    if (chunk == NULL || chunk->size - chunk->used < size) {
        size_t room = size > CHUNK_BYTES ? size : CHUNK_BYTES;
        chunk = sim_realloc(NULL, sizeof *chunk + room, 1);
        *chunk = (struct chunk){.older = tree->chunks, .size = room};
        tree->chunks = chunk;
    }
    uint8_t *copy = chunk->bytes + chunk->used;
    memcpy(copy, data, size);
    chunk->used += size;
    chunk->last = tip > chunk->last ? tip : chunk->last;
    return copy;
}

/* The skip link of a child of `parent`. The lengths of the links are those of
 * the digits of a skew binary number (Myers, 1983): two links of the same
 * length in a row become one over both, and every way down to an ancestor takes
 * O(log n) of them. Where one leads below the base, the count begins anew. */
static sim_tip skip_of_child(const struct sim_log_tree *tree, sim_tip parent)
{
    const struct tree_node *node = tree__alive(tree, parent);
    const struct tree_node *middle = tree__alive(tree, node->skip);
    const struct tree_node *end =
        middle != NULL ? tree__alive(tree, middle->skip) : NULL;
    bool joins = end != NULL &&
                 node->index - middle->index == middle->index - end->index;
    return joins ? middle->skip : parent;
}

static uint16_t run_of_child(const struct tree_node *parent)
{
    return parent->run < UINT16_MAX ? parent->run + 1 : UINT16_MAX;
}

/* Only a command belongs to a session: what a SESSION entry says of one is the
 * outcome of applying it. */
static uint64_t session_of(const struct sim_entry *entry)
{
    return entry->kind == SIM_ENTRY_COMMAND ? entry->session : 0;
}

/* Where one side does not have the payload, the rest decides. */
static inline bool is_entry(const struct tree_node *node, sim_tip parent,
                            const struct sim_entry *entry)
{
    if (node->parent != parent || node->term != entry->term ||
        node->kind != (uint8_t)entry->kind) {
        return false;
    }
    if (node->omitted || entry->omitted) {
        return true;
    }
    return node->session == session_of(entry) &&
           node->sequence == entry->sequence && node->size == entry->size &&
           (entry->size == 0 ||
            memcmp(node->data, entry->data, entry->size) == 0);
}

/* A new tree node, entered at its index below `above`, the last there with a
 * higher term (SIM_NO_TIP: as the highest). */
static sim_tip create(struct sim_log_tree *tree, sim_tip parent,
                      const struct sim_entry *entry, sim_tip above)
{
    sim_tip tip = new_node(tree);
    const struct tree_node *before = tree__alive(tree, parent);
    uint32_t index = before->index + 1;
    sim_tip *place = above == SIM_NO_TIP ? tree__highest(tree, index)
                                         : &tree__node(tree, above)->lower;
    struct tree_node *node = tree__alive(tree, tip);
    *node = (struct tree_node){
        .term = entry->term,
        .data = keep(tree, tip, entry->data, entry->size),
        .session = session_of(entry),
        .sequence = entry->sequence,
        .index = index,
        .size = entry->size,
        .parent = parent,
        .skip = skip_of_child(tree, parent),
        .lower = *place,
        .twin = SIM_NO_TIP,
        .configuration = entry->kind == SIM_ENTRY_CONFIGURATION
                             ? tip
                             : before->configuration,
        .run = parent == tip - 1 ? run_of_child(before) : 0,
        .kind = (uint8_t)entry->kind,
        .omitted = entry->omitted,
    };
    if (*place != SIM_NO_TIP) {
        struct tree_node *next = tree__node(tree, *place);
        if (next->term == entry->term) {
            node->twin = *place;
            next->twin = next->twin == SIM_NO_TIP ? tip : next->twin;
        }
    }
    *place = tip;
    return tip;
}

/* The payload came, of one that was omitted so far. */
SIM_RARE static void fill(struct sim_log_tree *tree, sim_tip tip,
                          const struct sim_entry *entry)
{
    struct tree_node *node = tree__alive(tree, tip);
    node->omitted = false;
    node->session = session_of(entry);
    node->sequence = entry->sequence;
    node->data = keep(tree, tip, entry->data, entry->size);
    node->size = entry->size;
}

/* Looks at all entries of that term at `index`, the one after `parent`. */
static sim_tip find_or_create(struct sim_log_tree *tree, sim_tip parent,
                              uint64_t index, const struct sim_entry *entry,
                              bool *created)
{
    if (index == tree->highest.end) {
        new_index(tree);
    }
    sim_tip above = SIM_NO_TIP; /* the last with a higher term */
    sim_tip tip = *tree__highest(tree, index);
    struct tree_node *node = NULL;
    while (tip != SIM_NO_TIP) {
        node = tree__node(tree, tip);
        if (node->term < entry->term ||
            (node->term == entry->term && is_entry(node, parent, entry))) {
            break;
        }
        above = node->term > entry->term ? tip : above;
        tip = node->lower;
    }
    *created = tip == SIM_NO_TIP || node->term != entry->term;
    if (*created) {
        return create(tree, parent, entry, above);
    }
    if (node->omitted && !entry->omitted) {
        fill(tree, tip, entry);
    }
    return tip;
}

sim_tip sim_log_tree_append(struct sim_log_tree *tree, sim_tip parent,
                            const struct sim_entry *entry, bool *created)
{
    const struct tree_node *before = tree__alive(tree, parent);
    assert(before != NULL);
    assert(entry->data != NULL || entry->size == 0);
    assert(entry->size == 0 || !entry->omitted);
    assert(before->index >= tree->base_index);
    /* What one server appended, others append after it: as a rule it is there,
     * right after its parent. */
    const struct tree_node *next = tree__alive(tree, parent + 1);
    bool found = next != NULL && !next->omitted && !entry->omitted &&
                 is_entry(next, parent, entry);
    bool is_new = false;
    sim_tip tip =
        found ? parent + 1
              : find_or_create(tree, parent, (uint64_t)before->index + 1, entry,
                               &is_new);
    if (created != NULL) {
        *created = is_new;
    }
    return tip;
}

struct sim_position sim_log_tree_position(const struct sim_log_tree *tree,
                                          sim_tip tip)
{
    const struct tree_node *node = tree__alive(tree, tip);
    if (node == NULL) {
        return tree__position_of_old(tree, tip);
    }
    return (struct sim_position){node->term, node->index};
}

struct sim_entry sim_log_tree_entry(const struct sim_log_tree *tree,
                                    sim_tip tip)
{
    assert(tip != SIM_ROOT);
    const struct tree_node *node = tree__node(tree, tip);
    return (struct sim_entry){
        .term = node->term,
        .data = node->data,
        .size = node->size,
        .kind = (enum sim_entry_kind)node->kind,
        .omitted = node->omitted,
        .session = node->session,
        .sequence = node->sequence,
    };
}

sim_tip sim_log_tree_parent(const struct sim_log_tree *tree, sim_tip tip)
{
    sim_tip parent = tree__node(tree, tip)->parent;
    bool is_there =
        tree__alive(tree, parent) != NULL || tree__kept(tree, parent) != NULL;
    return is_there ? parent : SIM_NO_TIP;
}

/* A log that does not contain the base has no ancestor that is left. */
sim_tip sim_log_tree_ancestor(const struct sim_log_tree *tree, sim_tip tip,
                              uint64_t index)
{
    const struct tree_node *node = tree__alive(tree, tip);
    if (index == 0) {
        return SIM_ROOT;
    }
    if (node == NULL) {
        return tree__ancestor_of_old(tree, tip, index);
    }
    if (index > node->index) {
        return SIM_NO_TIP;
    }
    while (node != NULL && node->index - index > node->run) {
        const struct tree_node *over = tree__alive(tree, node->skip);
        bool leaps = over != NULL && over->index >= index;
        tip = leaps ? node->skip : node->parent;
        node = leaps ? over : tree__alive(tree, tip);
    }
    if (node != NULL) {
        tip -= node->index - (uint32_t)index;
    }
    if (tip < tree->base) {
        return index == 0 ? SIM_ROOT : SIM_NO_TIP;
    }
    return tip;
}

/* Parents come before their children: on the way back numbers fall, and are
 * above that of a prefix until they are there. */
bool sim_log_tree_contains(const struct sim_log_tree *tree, sim_tip tip,
                           sim_tip prefix)
{
    if (tip <= prefix) {
        return tip == prefix;
    }
    if (prefix < tree->base) {
        return tree__contains_old(tree, tip, prefix);
    }
    assert(tree__alive(tree, tip) != NULL);
    while (tip > prefix) {
        const struct tree_node *node = &tree->alive[tip - tree->base];
        if (tip - prefix <= node->run) {
            return true;
        }
        tip = node->skip >= prefix ? node->skip : node->parent;
    }
    return tip == prefix;
}

sim_tip sim_log_tree_twin(const struct sim_log_tree *tree, sim_tip tip)
{
    return tree__node(tree, tip)->twin;
}

sim_tip sim_log_tree_configuration(const struct sim_log_tree *tree, sim_tip tip)
{
    return tree__node(tree, tip)->configuration;
}

uint32_t sim_log_tree_count(const struct sim_log_tree *tree)
{
    return (uint32_t)tree->nodes.end;
}
