#include "tools/nodes/native/client/admin.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/node/program.h"
#include "tools/nodes/native/client/clients.h"
#include "tools/nodes/native/client/leader.h"
#include "tools/nodes/native/client/patterns.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/common/templates.h"
#include "tools/nodes/native/linux/threads.h"

#define FOUND "{found}"
#define LETTERS_OF_WORD                                                        \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* A node carries out one order of each sort at a time. */
struct order {
    const char *key; /* It is NULL while there is none. */
    const struct sim_server_admin_request *form;
    uint32_t node;
};

static struct {
    struct order snapshot, transfer, change;
    struct sim_json_writer results; /* It holds the items of a list. */
} admin;

const char *admin_features(void)
{
    if (leader_claims()[0] == '\0') {
        return "";
    }
    static struct sim_text words;
    words.size = 0;
    sim_text_add(&words, "%s%s%s",
                 settings.admin.snapshot.main.is_given ? "snapshots " : "",
                 settings.admin.transfer.main.is_given ? "transfer " : "",
                 settings.admin.add.main.is_given ? "members" : "");
    return words.bytes;
}

const char *admin_join_command(void)
{
    if (incarnation.generation == 0 || settings.admin.join == NULL) {
        return NULL;
    }
    if (incarnation.is_upgraded) {
        kit_fail("/admin/join has no new version, but node %u is both added "
                 "again and upgraded. Do these to different nodes.",
                 machine.node);
    }
    return settings.admin.join;
}

/* --- an order ------------------------------------------------------------- */

/* Returns the word that the reply has in the place of {found}, or NULL. */
static char *find_word(const struct sim_server_request *find, uint32_t node,
                       struct sim_text *reply)
{
    clients_order(find, node, NULL, reply);
    char *pattern =
        template_expand_with(
            find->ok, &(struct placeholders){.node = node, .found = FOUND})
            .bytes;
    char *word = captures_match(pattern, FOUND, LETTERS_OF_WORD, reply->bytes);
    free(pattern);
    return word;
}

static void carry_out(void *argument)
{
    struct order *order = argument;
    const struct sim_server_request *find = &order->form->find;
    struct sim_text reply = {0};
    enum sim_outcome outcome = SIM_OUTCOME_REFUSED;
    char *word = find->is_given ? find_word(find, order->node, &reply) : NULL;
    bool is_lost = find->is_given && word == NULL;
    if (!is_lost) {
        reply.size = 0;
        outcome = clients_order(&order->form->main, order->node, word, &reply);
    }
    char *reason = sim_format("/admin/%s%s got: %.200s", order->key,
                              is_lost ? "/find" : "", reply.bytes);
    sim_json_open_object(&admin.results, NULL);
    sim_json_put_text(&admin.results, "about",
                      order == &admin.snapshot ? "snapshots" : order->key);
    sim_json_put_text(&admin.results, "outcome", sim_outcome_name(outcome));
    sim_json_put_number(&admin.results, "node", order->node);
    pipe_put_text(&admin.results, "reason", reason);
    sim_json_close_object(&admin.results);
    free(reason);
    free(word);
    bytes_free(&reply);
    /* raftsim would repeat these orders faster than any operator does. */
    if (outcome != SIM_OUTCOME_OK || order == &admin.snapshot) {
        threads_wait(SLEEPS, machine.now_ns + machine.timeout_ns);
    }
    order->key = NULL;
}

/* Returns false if the last order of that sort is still under way. */
static bool begin(struct order *order, struct order wanted)
{
    if (order->key != NULL) {
        return false;
    }
    *order = wanted;
    threads_start(carry_out, order);
    return true;
}

static void take(struct order *order, struct order wanted)
{
    if (wanted.node == 0) {
        sim_json_put_text(output_object(), "rejected", "never");
    } else if (begin(order, wanted)) {
        sim_json_put_bool(output_object(), "accepted", true);
    } else {
        sim_json_put_text(output_object(), "rejected", "later");
    }
}

/* Returns another node, or 0. */
static uint32_t successor(uint32_t wanted)
{
    if (wanted != 0 || machine.nodes == 1) {
        return wanted != machine.node ? wanted : 0;
    }
    uint32_t skipped =
        (uint32_t)sim_prng_below(&machine.order, machine.nodes - 1);
    return (machine.node + skipped) % machine.nodes + 1;
}

void admin_take_order(const cJSON *input, const char *kind)
{
    if (strcmp(kind, "snapshot") == 0) {
        begin(
            &admin.snapshot,
            (struct order){"snapshot", &settings.admin.snapshot, machine.node});
    } else if (strcmp(kind, "transfer") == 0) {
        take(&admin.transfer,
             (struct order){"transfer", &settings.admin.transfer,
                            successor((uint32_t)input_number(input, "to"))});
    } else if (strcmp(kind, "change") == 0) {
        uint32_t node = (uint32_t)input_number(input, "node");
        bool stays = (input_nodes(input, "voters") >> node & 1u) != 0;
        take(&admin.change,
             stays ? (struct order){"add", &settings.admin.add, node}
                   : (struct order){"remove", &settings.admin.remove, node});
    }
}

void admin_report(void)
{
    output_move_list("orders", &admin.results);
}
