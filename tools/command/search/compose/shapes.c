#include "tools/command/search/compose/shapes.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <stdbool.h>
#include <stdint.h>

#include "sim/base/text.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/data.h"

#define MIN_NODES 3u
#define MAX_NODES 5u

#define PARTITION_MS 200u /* When it begins. */

/* No command comes for so long, and a leader can notice its lack of a majority.
 */
#define SILENCE_MS 900u

/* Nodes count from 0 here, so node 0 is the leader. */
struct shape {
    uint32_t n_nodes;
    uint32_t links; /* It has the bit link_bit() of each link that works. */
};

/* The order in which the seeds take the shapes. */
enum rank { HELD, CONNECTED, UNCONNECTED, RANKS };

static uint32_t link_bit(uint32_t one, uint32_t other)
{
    uint32_t low = one < other ? one : other;
    uint32_t high = one < other ? other : one;
    return UINT32_C(1) << (high * (high - 1) / 2 + low);
}

static bool reaches(struct shape shape, uint32_t one, uint32_t other)
{
    return one == other || (shape.links & link_bit(one, other)) != 0;
}

/* Returns a bit for each node that this one reaches, itself included. */
static uint32_t reached_by(struct shape shape, uint32_t node)
{
    uint32_t nodes = 0;
    for (uint32_t other = 0; other < shape.n_nodes; other++) {
        nodes |= (uint32_t)reaches(shape, node, other) << other;
    }
    return nodes;
}

static bool is_majority(struct shape shape, uint32_t nodes)
{
    return 2 * (uint32_t)__builtin_popcount(nodes) > shape.n_nodes;
}

static bool is_partial(struct shape shape)
{
    for (uint32_t one = 0; one < shape.n_nodes; one++) {
        for (uint32_t other = 0; other < one; other++) {
            if (reaches(shape, one, other) &&
                reached_by(shape, one) != reached_by(shape, other)) {
                return true;
            }
        }
    }
    return false;
}

static bool is_connected(struct shape shape, uint32_t nodes)
{
    for (uint32_t node = 0; node < shape.n_nodes; node++) {
        if ((nodes >> node & 1) != 0 &&
            (nodes & ~reached_by(shape, node)) != 0) {
            return false;
        }
    }
    return true;
}

static enum rank rank_of(struct shape shape)
{
    uint32_t followers = reached_by(shape, 0);
    enum rank rank = UNCONNECTED;
    for (uint32_t nodes = 1; nodes < 1u << shape.n_nodes; nodes++) {
        if (!is_majority(shape, nodes) || !is_connected(shape, nodes)) {
            continue;
        }
        if (is_majority(shape, followers) || (nodes & followers) == 0) {
            return CONNECTED;
        }
        rank = HELD;
    }
    return rank;
}

/* Returns the links after the followers have got other numbers. The digits of
 * `order` choose them one by one, so each value below (n - 1)! gives another
 * numbering. */
static uint32_t renumber(struct shape shape, uint32_t order)
{
    uint32_t numbers[MAX_NODES] = {0};
    for (uint32_t node = 1; node < shape.n_nodes; node++) {
        uint32_t earlier = 1 + order % node;
        order /= node;
        numbers[node] = numbers[earlier];
        numbers[earlier] = node;
    }

    uint32_t links = 0;
    for (uint32_t one = 0; one < shape.n_nodes; one++) {
        for (uint32_t other = 0; other < one; other++) {
            if (reaches(shape, one, other)) {
                links |= link_bit(numbers[one], numbers[other]);
            }
        }
    }
    return links;
}

/* Returns whether the shape stands for all that differ only in numbering. */
static bool is_first_of_its_kind(struct shape shape)
{
    uint32_t n_orders = 1;
    for (uint32_t node = 1; node < shape.n_nodes; node++) {
        n_orders *= node;
    }
    for (uint32_t order = 0; order < n_orders; order++) {
        if (renumber(shape, order) < shape.links) {
            return false;
        }
    }
    return true;
}

#define MAX_SHAPES 93u

struct shapes {
    struct shape items[MAX_SHAPES];
    uint32_t count;
};

static struct shapes all_shapes(uint64_t support)
{
    uint32_t max_nodes =
        (support & COMPOSE_FIVE_NODES) != 0 ? MAX_NODES : MIN_NODES;
    struct shapes unranked = {.count = 0};
    for (uint32_t n = MIN_NODES; n <= max_nodes; n++) {
        for (uint32_t links = 0; links < 1u << n * (n - 1) / 2; links++) {
            const struct shape shape = {n, links};
            if (is_partial(shape) && is_first_of_its_kind(shape)) {
                assert(unranked.count < MAX_SHAPES);
                unranked.items[unranked.count++] = shape;
            }
        }
    }

    struct shapes shapes = {.count = 0};
    for (enum rank rank = HELD; rank < RANKS; rank++) {
        for (uint32_t i = 0; i < unranked.count; i++) {
            if (rank_of(unranked.items[i]) == rank) {
                shapes.items[shapes.count++] = unranked.items[i];
            }
        }
    }
    return shapes;
}

uint32_t shapes_count(uint64_t support)
{
    return all_shapes(support).count;
}

static struct shape shape_of(uint64_t support, uint64_t seed)
{
    const struct shapes shapes = all_shapes(support);
    assert(shapes.count > 0);
    return shapes.items[(seed - 1) % shapes.count];
}

char *shapes_describe(uint64_t support, uint64_t seed)
{
    struct shape shape = shape_of(support, seed);
    struct sim_text text = {0};
    const char *before = "";
    sim_text_add(&text,
                 "Node 1 leads %u nodes, and then only these links work: ",
                 (unsigned)shape.n_nodes);
    for (uint32_t one = 0; one < shape.n_nodes; one++) {
        for (uint32_t other = one + 1; other < shape.n_nodes; other++) {
            if (reaches(shape, one, other)) {
                sim_text_add(&text, "%s%u-%u", before, (unsigned)one + 1,
                             (unsigned)other + 1);
                before = ", ";
            }
        }
    }
    sim_text_put(&text, ".");
    return text.bytes;
}

static void add_mesh(cJSON *faults, struct shape shape)
{
    cJSON *step = data_append(faults, DATA(MS("at", PARTITION_MS)));
    cJSON *mesh = cJSON_AddArrayToObject(step, "mesh");
    for (uint32_t one = 0; one < shape.n_nodes; one++) {
        for (uint32_t other = one + 1; other < shape.n_nodes; other++) {
            if (reaches(shape, one, other)) {
                data_add(mesh, DATA(LIST(NULL, NUMBER(NULL, one + 1),
                                         NUMBER(NULL, other + 1))));
            }
        }
    }
}

void shapes_add_scenario(cJSON *scenario, uint64_t support, uint64_t seed)
{
    struct shape shape = shape_of(support, seed);

    /* Four laps give each shape each pair of settings. Seed 1 has both. */
    uint32_t count = shapes_count(support);
    uint64_t turn = (seed - 1) % count + (seed - 1) / count;
    data_add(scenario,
             DATA(NUMBER("nodes", shape.n_nodes),
                  OBJECT("raft", FLAG("pre_vote", turn % 2 == 0),
                         FLAG("check_quorum", turn % 4 < 2)),
                  OBJECT("workload", NUMBER("clients", 0),
                         FLAG("sessions", false), TEXT("once", "100%")),
                  MS("duration", PARTITION_MS + SILENCE_MS),
                  OBJECT("expect", FLAG("despite_faults", true),
                         TEXT("progress_within", "60s"),
                         FLAG("keeps_promises", true))));

    cJSON *faults = cJSON_AddArrayToObject(scenario, "faults");
    data_append(faults, DATA(MS("at", 0), NUMBER("expire_timer", 1)));
    data_append(faults,
                DATA(MS("at", PARTITION_MS / 2),
                     OBJECT("propose", NUMBER("to", 1), TEXT("key", "kept")),
                     FLAG("optional", true)));
    add_mesh(faults, shape);
}
