/* An adapter whose nodes only set their timers, and do what C code may do. The
 * environment variable UNRULY names what node 2 does at its third timer; see
 * `misdeeds`. With a place such as "create:" before that name, it happens
 * there. With UNRULY_PRINTS, all nodes print in every way. */
#include <assert.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/node.h"

struct unruly {
    struct sim_node base;
    uint32_t id, n_timers;
    int random; /* From 0 to 99, by the seed. */
    bool has_no_memory;
    struct sim_output output;
};

/* NOLINTBEGIN: each of these is wrong on purpose. */

static char *volatile block;

static void use_null(struct unruly *node)
{
    if (node->random % 2 == 0) {
        block[0] = 1;
    }
    node->id = (uint32_t)strlen(block);
}

static void call_null(struct unruly *node)
{
    void (*volatile callback)(struct unruly *) = NULL;
    callback(node);
}

static void test_parity(struct unruly *node)
{
    assert(node->random % 2 == 0);
    assert(node->random % 2 == 1);
}

static void die(const struct unruly *node)
{
    printf("fatal: bad value %d\n", node->random);
    abort();
}

static void give_up(struct unruly *node)
{
    if (node->random % 2 == 0) {
        die(node);
    }
    die(node);
}

static void pong(struct unruly *node);

static void ping(struct unruly *node)
{
    volatile char room[node->random + 1];
    room[0] = 0;
    pong(node);
}

static void pong(struct unruly *node)
{
    ping(node);
}

static void smash_stack(struct unruly *node)
{
    char room[8];
    memset(room, 'x', 200 + (size_t)node->random);
}

static void leave(struct unruly *node)
{
    fprintf(stderr, "node %u gives up\n", node->id);
    exit(2);
}

static void get_killed(struct unruly *node)
{
    (void)node;
    raise(SIGKILL);
}

static bool is_up(const struct unruly *node)
{
    return node->id > 0;
}

static void spin(struct unruly *node)
{
    for (volatile int i = 0; i % 8 != 0 || is_up(node); i = (i + 1) % 8) {
    }
}

static void doze(struct unruly *node)
{
    sleep(1000 * node->id);
}

static void leak(struct unruly *node)
{
    for (uint32_t i = 0; i < 6; i++) {
        block = malloc(8 << 20);
        *block = (char)node->id;
    }
}

static void leak_all(struct unruly *node)
{
    for (int i = 0; i < 1000; i++) {
        leak(node);
    }
}

static void leak_and_refuse(struct unruly *node)
{
    for (int i = 0; i < 1000 && !node->has_no_memory; i++) {
        node->has_no_memory = malloc(8 << 20) == NULL;
    }
}

static void ask_too_much(struct unruly *node)
{
    block = malloc((size_t)node->id << 40);
    *block = 1;
}

static void release(void)
{
    free(block);
}

static void use_freed(struct unruly *node)
{
    block = malloc(100);
    release();
    block[node->random] = 1;
}

static void overflow_integer(struct unruly *node)
{
    volatile int most = INT_MAX;
    node->random = (node->random + 1) * 2 + most;
}

static void flood(struct unruly *node)
{
    for (int i = 0; i < 100; i++) {
        printf("%0*u%s", 1 << 20, node->id, i < 50 ? "" : "\n");
    }
    printf("\033[31mred\033[0m \033]0;title\a\n");
    abort();
}

/* NOLINTEND */

static const struct misdeed {
    const char *name;
    void (*commit)(struct unruly *node);
} misdeeds[] = {
    {"null", use_null},
    {"call", call_null},
    {"assert", test_parity},
    {"die", give_up},
    {"recurse", ping},
    {"smash", smash_stack},
    {"exit", leave},
    {"kill", get_killed},
    {"spin", spin},
    {"sleep", doze},
    {"leak", leak},
    {"leak-all", leak_all},
    {"refuse", leak_and_refuse},
    {"huge", ask_too_much},
    {"freed", use_freed},
    {"integer", overflow_integer},
    {"flood", flood},
};

static void misbehave(struct unruly *node, const char *place)
{
    const char *wanted = getenv("UNRULY");
    if (node->id != 2 || wanted == NULL ||
        strncmp(wanted, place, strlen(place)) != 0) {
        return;
    }
    for (size_t i = 0; i < sizeof misdeeds / sizeof *misdeeds; i++) {
        if (strcmp(wanted + strlen(place), misdeeds[i].name) == 0) {
            misdeeds[i].commit(node);
        }
    }
}

__attribute__((constructor, destructor)) static void greet(void)
{
    if (getenv("UNRULY_PRINTS") != NULL) {
        puts("hello");
    }
}

static void print(const struct unruly *node)
{
    if (getenv("UNRULY_PRINTS") != NULL) {
        printf("timer %u", node->n_timers);
        fprintf(stderr, " of %u\n", node->id);
        (void)!write(STDOUT_FILENO, "no newline", strlen("no newline"));
    }
}

extern const struct sim_node_type raftsim_node_type;

static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    struct unruly *node = calloc(1, sizeof *node);
    (void)image;
    node->base.type = &raftsim_node_type;
    node->id = options->id;
    node->random = (int)(options->random_seed % 100);
    misbehave(node, "create:");
    return &node->base;
}

static enum sim_node_status step(struct sim_node *base,
                                 const struct sim_input *input,
                                 struct sim_outputs *outputs)
{
    struct unruly *node = (struct unruly *)base;
    *outputs = (struct sim_outputs){&node->output, 1};
    if (input->kind == SIM_INPUT_PROPOSAL) {
        node->output = (struct sim_output){.kind = SIM_OUTPUT_REJECTED};
        node->output.rejected.tag = input->proposal.tag;
        node->output.rejected.reason = SIM_NOT_LEADER;
        return SIM_NODE_OK;
    }

    print(node);
    if (node->n_timers++ == 3) {
        misbehave(node, "");
    }
    node->output = (struct sim_output){.kind = SIM_OUTPUT_TIMER};
    node->output.timer.deadline_us = input->now_us + 200000;
    return node->has_no_memory ? SIM_NODE_REFUSED : SIM_NODE_OK;
}

static void inspect(const struct sim_node *base, struct sim_view *view)
{
    struct unruly copy = *(const struct unruly *)base;
    misbehave(&copy, "inspect:");
    view->role = SIM_FOLLOWER;
}

static void destroy(struct sim_node *base)
{
    misbehave((struct unruly *)base, "destroy:");
    free(base);
}

const struct sim_node_type raftsim_node_type = {
    .abi = SIM_NODE_ABI,
    .size = sizeof(struct sim_node_type),
    .name = "unruly",
    .shows = SIM_SHOWS_ROLE,
    .create = create,
    .step = step,
    .inspect = inspect,
    .destroy = destroy,
};
