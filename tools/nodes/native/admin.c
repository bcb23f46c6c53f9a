#include "tools/nodes/native/admin.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/node/program.h"
#include "tools/nodes/native/answer.h"
#include "tools/nodes/native/captures.h"
#include "tools/nodes/native/clients.h"
#include "tools/nodes/native/leader.h"
#include "tools/nodes/native/threads.h"

#define FOUND "{found}"
#define LETTERS_OF_WORD                                                        \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* A node carries out one order of each sort at a time. */
struct order {
    const char *key; /* It is NULL while there is none. */
    uint32_t node;
};

static struct {
    struct order snapshot, transfer, change;
    struct sim_json_writer results; /* It holds the items of a list. */
} admin;

static const cJSON *member(const char *key)
{
    return settings_member(settings_member(settings.top, "admin"), key);
}

const char *admin_features(void)
{
    if (leader_claims()[0] == '\0') {
        return "";
    }
    static struct sim_text words;
    words.size = 0;
    sim_text_add(&words, "%s%s%s",
                 member("snapshot") != NULL ? "snapshots " : "",
                 member("transfer") != NULL ? "transfer " : "",
                 member("add") != NULL ? "members" : "");
    return words.bytes;
}

static uint32_t voters_of(const cJSON *input)
{
    const cJSON *item;
    uint32_t voters = 0;
    cJSON_ArrayForEach(
        item, settings_member(settings_member(input, "members"), "voters"))
    {
        voters |= 1u << (item->valueint & 31);
    }
    return voters;
}

static uint32_t number_of(const cJSON *input, const char *key)
{
    const cJSON *item = settings_member(input, key);
    return item != NULL ? (uint32_t)item->valueint : 0;
}

void admin_begin(const cJSON *start)
{
    life.generation = number_of(start, "generation");
    life.members = voters_of(start);
    life.is_removed = settings_member(start, "removed") != NULL;
}

const char *admin_join_command(void)
{
    if (life.generation == 0 || member("join") == NULL) {
        return NULL;
    }
    if (life.is_upgraded) {
        kit_fail("/admin/join has no new version, but node %u is both added "
                 "again and upgraded. Do these to different nodes.",
                 life.node);
    }
    return member("join")->valuestring;
}

/* --- an order ------------------------------------------------------------- */

/* Returns the word that the reply has in the place of {found}, or NULL. */
static char *find_word(const cJSON *find, uint32_t node, struct sim_text *reply)
{
    clients_order(find, node, NULL, reply);
    char *pattern = settings_expand(settings_text(find, "ok", ""), node,
                                    &(struct request_words){.found = FOUND});
    char *word = captures_match(pattern, FOUND, LETTERS_OF_WORD, reply->bytes);
    free(pattern);
    return word;
}

static void carry_out(void *argument)
{
    struct order *order = argument;
    const cJSON *find = settings_member(member(order->key), "find");
    struct sim_text reply = {0};
    enum sim_outcome outcome = SIM_OUTCOME_REFUSED;
    char *word = find != NULL ? find_word(find, order->node, &reply) : NULL;
    bool is_lost = find != NULL && word == NULL;
    if (!is_lost) {
        reply.size = 0;
        outcome = clients_order(member(order->key), order->node, word, &reply);
    }
    char *reason = sim_format("/admin/%s%s got: %.200s", order->key,
                              is_lost ? "/find" : "", reply.bytes);
    sim_json_open_object(&admin.results, NULL);
    sim_json_put_text(&admin.results, "about",
                      order == &admin.snapshot ? "snapshots" : order->key);
    sim_json_put_text(&admin.results, "outcome", sim_outcome_name(outcome));
    sim_json_put_number(&admin.results, "node", order->node);
    answer_put_text(&admin.results, "reason", reason);
    sim_json_close_object(&admin.results);
    free(reason);
    free(word);
    bytes_free(&reply);
    /* raftsim would repeat these orders faster than any operator does. */
    if (outcome != SIM_OUTCOME_OK || order == &admin.snapshot) {
        threads_wait(SLEEPS, life.now_ns + life.timeout_ns);
    }
    order->key = NULL;
}

/* Returns false if the last order of that sort is still under way. */
static bool begin(struct order *order, const char *key, uint32_t node)
{
    if (order->key != NULL) {
        return false;
    }
    *order = (struct order){key, node};
    threads_start(carry_out, order);
    return true;
}

static void take(struct order *order, const char *key, uint32_t node)
{
    if (node == 0) {
        sim_json_put_text(answer_object(), "rejected", "never");
    } else if (begin(order, key, node)) {
        sim_json_put_bool(answer_object(), "accepted", true);
    } else {
        sim_json_put_text(answer_object(), "rejected", "later");
    }
}

/* Returns another node, or 0. */
static uint32_t successor(uint32_t wanted)
{
    if (wanted != 0 || life.nodes == 1) {
        return wanted != life.node ? wanted : 0;
    }
    uint32_t skipped = (uint32_t)sim_prng_below(&life.order, life.nodes - 1);
    return (life.node + skipped) % life.nodes + 1;
}

void admin_take_order(const cJSON *input, const char *kind)
{
    if (strcmp(kind, "snapshot") == 0) {
        begin(&admin.snapshot, "snapshot", life.node);
    } else if (strcmp(kind, "transfer") == 0) {
        take(&admin.transfer, "transfer", successor(number_of(input, "to")));
    } else if (strcmp(kind, "change") == 0) {
        uint32_t node = number_of(input, "node");
        bool stays = (voters_of(input) >> node & 1u) != 0;
        take(&admin.change, stays ? "add" : "remove", node);
    }
}

void admin_report(struct sim_json_writer *answer)
{
    if (admin.results.size > 0) {
        sim_json_open_list(answer, "orders");
        sim_json_put_raw(answer, NULL, admin.results.text, admin.results.size);
        sim_json_close_list(answer);
        sim_json_rewind(&admin.results);
    }
}
