/* A rolling upgrade: an adapter whose nodes are of two versions of a library.
 *
 * BEFORE and AFTER are the adapters of the versions, as paths. A server runs
 * BEFORE until it is restarted, and AFTER from then on; with the macro MIXED,
 * each start draws one of both. So the versions read each other's messages and
 * disks.
 *
 *   cc -shared -fPIC -I. -DBEFORE='"./old.so"' -DAFTER='"./new.so"' \
 *       tests/nodes/upgrade_node.c -o upgrade.so
 *
 * The adapter has the features that both versions have, assumes what either of
 * them assumes, and shows what both show. BEFORE makes the first snapshot or
 * entry. AFTER tells the simulator what messages, members and snapshots mean,
 * so it has to know the formats of both.
 */
#include <dlfcn.h>
#include <stdio.h>

#include "sim/node.h"

#ifdef MIXED
#define IS_MIXED true
#else
#define IS_MIXED false
#endif

/* The old and the new version. They are set once, when this file is loaded. */
static const struct sim_node_type *before;
static const struct sim_node_type *after;
struct sim_node_type raftsim_node_type;

/* A node that never ran is in term 0, or in that of the first entry. */
static bool has_run(const struct sim_image *image)
{
    bool has_entry = (before->assumes & SIM_ASSUMES_FIRST_ENTRY) != 0;
    return image->hard_state.term > (has_entry ? 1 : 0);
}

static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    bool upgraded = IS_MIXED ? (options->random_seed & 1) != 0 : has_run(image);
    return (upgraded ? after : before)->create(options, image);
}

/* These functions forward to the node's own version, which is `node->type`. */

static enum sim_node_status step(struct sim_node *node,
                                 const struct sim_input *input,
                                 struct sim_outputs *outputs)
{
    return node->type->step(node, input, outputs);
}

static void inspect(const struct sim_node *node, struct sim_view *view)
{
    node->type->inspect(node, view);
}

static void members(const struct sim_node *node,
                    struct sim_configuration *configuration)
{
    node->type->members(node, configuration);
}

static void destroy(struct sim_node *node)
{
    node->type->destroy(node);
}

static const struct sim_node_type *load(const char *path)
{
    void *library = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    const struct sim_node_type *type =
        library != NULL ? dlsym(library, "raftsim_node_type") : NULL;
    if (type == NULL) {
        fprintf(stderr, "upgrade: %s\n", dlerror());
    }
    return type;
}

/* Fills raftsim_node_type. If a version is missing, raftsim gets it empty. */
__attribute__((constructor)) static void load_versions(void)
{
    before = load(BEFORE);
    after = load(AFTER);
    if (before == NULL || after == NULL) {
        return;
    }
    raftsim_node_type = (struct sim_node_type){
        .abi = SIM_NODE_ABI,
        .size = sizeof(struct sim_node_type),
        .name = "upgrade",
        .features = before->features & after->features,
        .assumes = before->assumes | after->assumes,
        .shows = before->shows & after->shows,
        .create = create,
        .step = step,
        .inspect =
            before->inspect != NULL && after->inspect != NULL ? inspect : NULL,
        .members =
            before->members != NULL && after->members != NULL ? members : NULL,
        .destroy = destroy,
        .classify = after->classify,
        .bootstrap = before->bootstrap,
        .configuration = after->configuration,
        .snapshot_configuration = after->snapshot_configuration,
        .describe = after->describe,
    };
}
