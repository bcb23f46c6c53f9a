#include "tools/nodes/native/client/admin.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/engine/node/program.h"
#include "sim/engine/random/prng.h"
#include "tools/nodes/native/client/clients.h"
#include "tools/nodes/native/client/patterns.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/linux/bytes.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/linux/threads.h"

#define FOUND "{found}"
#define ID_CHARACTERS                                                          \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* A node carries out one admin request of each sort at a time. */
struct admin_request {
    const char *key; /* Its key in "admin", or NULL while idle. */
    const struct sim_server_admin_request *form;
    uint32_t node;
};

static struct {
    struct admin_request snapshot, transfer, change;
    struct sim_json_writer results; /* Outcomes not yet reported. */
} admin;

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

/* --- an admin request ----------------------------------------------------- */

/* Returns the word that the reply has in the place of {found}, or NULL. */
static char *find_id(const struct sim_server_request *find, uint32_t node,
                     struct sim_text *reply)
{
    clients_ask(machine.node, find, &(struct placeholders){.node = node},
                reply);
    char *pattern =
        template_expand_with(
            find->ok, &(struct placeholders){.node = node, .found = FOUND})
            .bytes;
    char *id = pattern_capture(pattern, FOUND, ID_CHARACTERS, reply->bytes);
    free(pattern);
    return id;
}

static void carry_out(void *argument)
{
    struct admin_request *request = argument;
    const struct sim_server_request *find = &request->form->find;
    struct sim_text reply = {0};
    enum sim_outcome outcome = SIM_OUTCOME_REFUSED;
    char *id = find->is_given ? find_id(find, request->node, &reply) : NULL;
    bool is_lost = find->is_given && id == NULL;
    if (!is_lost) {
        reply.size = 0;
        outcome = clients_ask(
            machine.node, &request->form->main,
            &(struct placeholders){request->node, .found = id}, &reply);
    }
    char *reason = sim_format("/admin/%s%s got: %.200s", request->key,
                              is_lost ? "/find" : "", reply.bytes);
    sim_json_open_object(&admin.results, NULL);
    sim_json_put_text(&admin.results, "about",
                      request == &admin.snapshot ? "snapshots" : request->key);
    sim_json_put_text(&admin.results, "outcome", sim_outcome_name(outcome));
    sim_json_put_number(&admin.results, "node", request->node);
    pipe_put_text(&admin.results, "reason", reason);
    sim_json_close_object(&admin.results);
    free(reason);
    free(id);
    bytes_free(&reply);
    /* raftsim would repeat these requests faster than any operator does. */
    if (outcome != SIM_OUTCOME_OK || request == &admin.snapshot) {
        threads_wait(SLEEPS, machine.now_ns + machine.timeout_ns);
    }
    request->key = NULL;
}

/* Returns false if the last request of that sort is still under way. */
static bool begin(struct admin_request *request, struct admin_request wanted)
{
    if (request->key != NULL) {
        return false;
    }
    *request = wanted;
    threads_start(carry_out, request);
    return true;
}

static void take(struct admin_request *request, struct admin_request wanted)
{
    if (wanted.node == 0) {
        sim_json_put_text(output_object(), "rejected", "never");
    } else if (begin(request, wanted)) {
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
        (uint32_t)sim_prng_below(&machine.schedule, machine.nodes - 1);
    return (machine.node + skipped) % machine.nodes + 1;
}

void admin_take_request(const cJSON *input, const char *kind)
{
    if (strcmp(kind, "snapshot") == 0) {
        begin(&admin.snapshot,
              (struct admin_request){"snapshot", &settings.admin.snapshot,
                                     machine.node});
    } else if (strcmp(kind, "transfer") == 0) {
        take(&admin.transfer,
             (struct admin_request){
                 "transfer", &settings.admin.transfer,
                 successor((uint32_t)input_number(input, "to"))});
    } else if (strcmp(kind, "change") == 0) {
        uint32_t node = (uint32_t)input_number(input, "node");
        bool stays = (input_nodes(input, "voters") >> node & 1u) != 0;
        take(&admin.change,
             stays ? (struct admin_request){"add", &settings.admin.add, node}
                   : (struct admin_request){"remove", &settings.admin.remove,
                                            node});
    }
}

void admin_report(void)
{
    output_move_list("orders", &admin.results);
}
