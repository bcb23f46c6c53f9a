#include "tools/command/report/timeline_requests.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/script.h"
#include "sim/engine/clients/service.h"
#include "sim/scenario/action_table.h"
#include "tools/command/cli/terminal.h"

#define MAX_SHOWN_BYTES 16u /* Of a key or a value. */

bool timeline_is_of_script(const struct sim_action *origin)
{
    return origin != NULL && origin->list != NULL &&
           strcmp(origin->list, "/faults") == 0;
}

/* Returns a key or a value as it is safe to print. */
static struct sim_phrase shown(const uint8_t *bytes, uint32_t size)
{
    if (bytes == NULL) {
        return sim_phrase("nothing");
    }
    bool is_cut = size > MAX_SHOWN_BYTES;
    struct sim_phrase phrase =
        sim_phrase("%.*s%s", (int)(is_cut ? MAX_SHOWN_BYTES : size),
                   (const char *)bytes, is_cut ? "..." : "");
    sim_utf8_clean(phrase.text);
    terminal_make_plain(phrase.text, TERMINAL_ONE_LINE);
    return phrase;
}

/* A value that is not plain text goes by its number, as in the trace. */
static struct sim_phrase shown_value(const struct sim_clients *clients,
                                     uint64_t value)
{
    uint32_t size = 0;
    const uint8_t *bytes = sim_clients_value(clients, value, &size);
    struct sim_phrase text = shown(bytes, size);
    /* The cut may fall within a character, which has at most four bytes. */
    size_t whole = size > MAX_SHOWN_BYTES ? MAX_SHOWN_BYTES - 3 : size;
    return bytes == NULL || memcmp(text.text, bytes, whole) == 0
               ? text
               : sim_phrase("v%" PRIu64, value);
}

static struct sim_phrase key_of(const struct sim_clients *clients,
                                const struct sim_history_operation *operation)
{
    uint32_t size = 0;
    const uint8_t *bytes =
        sim_clients_key(clients, operation->request.key, &size);
    return shown(bytes, size);
}

/* Returns "k = a", with the value that is written or was read. */
static struct sim_phrase pair_of(const struct sim_clients *clients,
                                 const struct sim_history_operation *operation)
{
    uint64_t value = operation->request.kind == SIM_HISTORY_READ
                         ? operation->result.value
                         : operation->request.value;
    return sim_phrase("%s %s %s", key_of(clients, operation).text,
                      operation->request.appends ? "+=" : "=",
                      shown_value(clients, value).text);
}

static struct sim_phrase begin(struct timeline_request *request,
                               const struct sim_client_action *action)
{
    const struct sim_history_operation *operation =
        sim_history_get(sim_clients_history(action->clients), action->begun);
    bool reads = operation->request.kind == SIM_HISTORY_READ;
    const struct sim_phrase what = reads ? key_of(action->clients, operation)
                                         : pair_of(action->clients, operation);
    request->node = action->node;
    request->subject =
        sim_phrase("the %s %s", reads ? "read of" : "write", what.text);
    return sim_phrase("a client asks node %" PRIu32 " to %s %s", action->node,
                      reads ? "read" : "write", what.text);
}

static struct sim_phrase describe_answer(const struct sim_client_action *action)
{
    const struct sim_history_operation *operation =
        sim_history_get(sim_clients_history(action->clients), action->ended);
    const char *verb = "confirms the write";
    if (operation->request.kind == SIM_HISTORY_READ) {
        verb = "answers the read with";
    } else if (operation->request.kind == SIM_HISTORY_COMPARE_AND_SET &&
               !operation->result.succeeded) {
        verb = "finds another value, and so leaves out";
    }
    return sim_phrase("node %" PRIu32 " %s %s", operation->result.node, verb,
                      pair_of(action->clients, operation).text);
}

/* Describes the end of a request that no server has completed. */
static struct sim_phrase describe_loss(const struct timeline_request *request,
                                       const struct sim_clients *clients)
{
    if (request->subject.text[0] == '\0') {
        return request->subject;
    }
    return sim_clients_result(clients, request->step).outcome ==
                   SIM_SCRIPT_REFUSED
               ? sim_phrase("node %" PRIu32 " refuses %s", request->node,
                            request->subject.text)
               : sim_phrase("the client gives up %s", request->subject.text);
}

struct sim_phrase timeline_follow(struct timeline_requests *requests,
                                  const struct sim_client_action *action,
                                  const struct sim_action *origin)
{
    struct sim_phrase line = {""};
    size_t at = 0;
    while (at < requests->count &&
           requests->items[at].client != action->client) {
        at++;
    }
    if (timeline_is_of_script(origin) &&
        sim_action_effect(origin) == SIM_EFFECT_CLIENT &&
        action->ended == SIM_NO_OPERATION && at < TIMELINE_MAX_REQUESTS) {
        requests->count += at == requests->count;
        requests->items[at] = (struct timeline_request){
            .client = action->client, .step = origin->place + 1};
    }
    if (at == requests->count) {
        return line;
    }

    struct timeline_request *request = &requests->items[at];
    if (action->begun != SIM_NO_OPERATION) {
        return begin(request, action);
    }
    if (action->ended != SIM_NO_OPERATION) {
        line = describe_answer(action);
    } else if (sim_clients_is_done(action->clients, action->client)) {
        line = describe_loss(request, action->clients);
    } else {
        return line;
    }
    *request = requests->items[--requests->count];
    return line;
}
