#include "sim/checks/expect/requests.h"

#include <assert.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/checks/model/kv.h"
#include "sim/checks/model/log_tree.h"
#include "sim/engine/clients/script.h"
#include "sim/engine/node/traits.h"
#include "sim/node.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/parsed.h"

/* A longer key or value would widen each row of the expectations. */
#define MAX_LABEL_SIZE 20u

struct sim_request_checks {
    const struct sim_cluster *cluster;
    const struct sim_clients *clients;
    uint64_t scanned; /* The committed entries up to this index were read. */
    uint64_t waits_until_us; /* For open requests; 0 before the run's end. */
    bool has_readable, has_unreadable; /* What their commands were. */
    /* By position in the script: the first committed entry with the command of
     * that write, or 0. */
    uint64_t indexes[];
};

struct sim_request_checks *
sim_request_checks_new(const struct sim_cluster *cluster,
                       const struct sim_clients *clients)
{
    const struct sim_scenario *scenario = cluster->scenario;
    bool is_needed = false;
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        is_needed = is_needed || scenario->faults[i].action.has_expectation;
    }
    if (!is_needed) {
        return NULL;
    }

    struct sim_request_checks *checks = sim_calloc(
        1, sizeof *checks + scenario->n_faults * sizeof *checks->indexes);
    checks->cluster = cluster;
    checks->clients = clients;
    return checks;
}

/* --- the committed log ---------------------------------------------------- */

/* A service may put several commands into one entry. */
static void read_commands(struct sim_request_checks *checks,
                          const struct sim_entry *entry, uint64_t index)
{
    for (size_t at = 0; at < entry->size;) {
        struct sim_command command;
        const uint8_t *bytes = entry->data + at;
        uint64_t size = sim_command_size_at(bytes, entry->size - at);
        if (size > entry->size - at ||
            !sim_command_decode(bytes, (size_t)size, &command)) {
            checks->has_unreadable = true;
            return;
        }

        uint32_t step = sim_clients_step_of_command(
            checks->clients, command.client, command.number);
        if (step > 0 && checks->indexes[step - 1] == 0) {
            checks->indexes[step - 1] = index;
        }
        checks->has_readable = true;
        at += (size_t)size;
    }
}

/* A program may show its commit index before its entries. The rest is then read
 * at a later event. */
static void scan_log(struct sim_request_checks *checks,
                     const struct sim_machine *machine)
{
    const struct sim_log_tree *tree = checks->cluster->tree;
    while (checks->scanned < machine->view.commit_index) {
        sim_tip tip =
            sim_log_tree_ancestor(tree, machine->tip, checks->scanned + 1);
        if (tip == SIM_NO_TIP) {
            return;
        }
        const struct sim_entry entry = sim_log_tree_entry(tree, tip);
        checks->scanned++;
        if (entry.omitted) {
            checks->has_unreadable = true;
        } else if (entry.kind == SIM_ENTRY_COMMAND) {
            read_commands(checks, &entry, checks->scanned);
        }
    }
}

void sim_request_checks_look(struct sim_request_checks *checks)
{
    const struct sim_cluster *cluster = checks->cluster;
    for (uint32_t node = 1;
         node <= cluster->n && checks->scanned < cluster->committed; node++) {
        if (cluster->machines[node].node != NULL) {
            scan_log(checks, &cluster->machines[node]);
        }
    }
}

/* Returns whether the write would have been seen if it had been committed.
 * Without a service of its own, a node logs the commands as they are. A service
 * may log them in any form, and its delete has no value to know it by. */
static bool shows_commit(const struct sim_request_checks *checks,
                         const struct sim_action *write)
{
    const struct sim_traits *traits = &checks->cluster->traits;
    if (traits->hides_commits || checks->scanned < checks->cluster->committed) {
        return false;
    }
    return !traits->serves_writes ||
           (checks->has_readable && !checks->has_unreadable &&
            write->write_way == SIM_WRITE_SET);
}

bool sim_request_checks_wait(struct sim_request_checks *checks,
                             uint64_t limit_us)
{
    if (checks == NULL) {
        return false;
    }
    const struct sim_cluster *cluster = checks->cluster;
    if (checks->waits_until_us == 0) {
        checks->waits_until_us = cluster->now_us + limit_us;
    }
    bool has_open = false;
    for (uint32_t i = 0; i < cluster->scenario->n_faults; i++) {
        has_open =
            has_open || (cluster->scenario->faults[i].action.has_expectation &&
                         sim_clients_result(checks->clients, i + 1).is_open);
    }
    return has_open && cluster->now_us < checks->waits_until_us;
}

/* --- the results ---------------------------------------------------------- */

/* What was seen of a request, beside what was expected. */
struct finding {
    struct sim_phrase name, limit, measured;
    bool is_met;
    bool is_final;       /* A longer run would have had the same result. */
    const char *unknown; /* Why nothing can be said, or NULL. */
};

/* Returns the start of a key or a value, as plain text on one line. */
static struct sim_phrase label_of(const char *text)
{
    struct sim_phrase label = {""};
    struct sim_text cut = sim_text_in(label.text, MAX_LABEL_SIZE);
    sim_text_put(&cut, text);
    sim_utf8_clean(label.text);
    for (char *at = label.text; *at != '\0'; at++) {
        if ((unsigned char)*at < ' ' || *at == 0x7f) {
            *at = '?';
        }
    }
    return label;
}

static struct finding judge_write(const struct sim_request_checks *checks,
                                  uint32_t position,
                                  const struct sim_script_result *result)
{
    const struct sim_action *write =
        &checks->cluster->scenario->faults[position].action;
    bool is_committed =
        checks->indexes[position] > 0 ||
        (result->outcome == SIM_SCRIPT_DONE && !result->has_failed_comparison);
    struct finding finding = {
        .name = write->value != NULL
                    ? sim_phrase("write %s = %s", label_of(write->key).text,
                                 label_of(write->value).text)
                    : sim_phrase("write %s", label_of(write->key).text),
        .limit =
            sim_phrase("%scommitted", write->expect_committed ? "" : "not "),
        .measured = sim_phrase("%scommitted", is_committed ? "" : "not "),
        .is_met = is_committed == write->expect_committed,
        .is_final = is_committed};
    if (result->outcome == SIM_SCRIPT_UNSENT) {
        finding.measured = sim_phrase("no session");
    } else if (!is_committed && !shows_commit(checks, write)) {
        finding.unknown = "the write was not confirmed, and the node does not "
                          "show whether it is in the log";
    } else if (!is_committed && result->outcome == SIM_SCRIPT_REFUSED) {
        finding.measured = sim_phrase("refused");
    }
    return finding;
}

/* The workload's values are random bytes, which are not worth printing. */
static struct sim_phrase describe_value(const uint8_t *bytes, size_t size)
{
    bool is_text = size <= SIM_SCRIPT_VALUE_BYTES;
    for (size_t i = 0; i < size && is_text; i++) {
        is_text = bytes[i] >= ' ' && bytes[i] != 0x7f;
    }
    if (size == 0) {
        return sim_phrase("no value");
    }
    struct sim_phrase quoted =
        sim_phrase("\"%.*s\"", is_text ? (int)size : 0, (const char *)bytes);
    struct sim_phrase clean = quoted;
    sim_utf8_clean(clean.text);
    return is_text && strcmp(clean.text, quoted.text) == 0
               ? quoted
               : sim_count(size, "byte");
}

static struct finding judge_read(const struct sim_action *read,
                                 const struct sim_script_result *result)
{
    const uint8_t *expected = (const uint8_t *)read->value;
    size_t size = strlen(read->value);
    assert(size <= sizeof result->value);
    struct finding finding = {
        .name = sim_phrase("read %s", label_of(read->key).text),
        .limit = describe_value(expected, size),
        .is_final = result->outcome == SIM_SCRIPT_DONE};
    if (result->outcome == SIM_SCRIPT_DONE) {
        finding.measured = describe_value(result->value, result->value_size);
        finding.is_met = result->value_size == size &&
                         memcmp(result->value, expected, size) == 0;
    } else {
        finding.measured = sim_phrase(
            result->outcome == SIM_SCRIPT_REFUSED ? "refused" : "no answer");
    }
    return finding;
}

static void add_request(const struct sim_request_checks *checks,
                        uint32_t position, bool is_complete,
                        struct sim_expectations *list)
{
    const struct sim_action *action =
        &checks->cluster->scenario->faults[position].action;
    const struct sim_script_result result =
        sim_clients_result(checks->clients, position + 1);
    bool writes = action->kind == SIM_ACTION_PROPOSE;
    struct finding finding = writes ? judge_write(checks, position, &result)
                                    : judge_read(action, &result);
    if (checks->cluster->traits.lacks_service) {
        finding.unknown = "only client programs send requests to this node";
    } else if (!is_complete && !finding.is_final) {
        finding.unknown = "the run ended early";
    } else if (result.outcome == SIM_SCRIPT_NOT_BEGUN ||
               (result.outcome == SIM_SCRIPT_UNSENT && finding.is_met)) {
        finding.unknown = "the request was never sent";
    }

    const struct sim_phrase pointer =
        sim_phrase("/faults/%" PRIu32 "/%s", position,
                   writes ? "propose/expect_committed" : "read/expect_value");
    const struct sim_phrase title =
        sim_phrase("%s: %s", finding.name.text, finding.limit.text);
    struct sim_expectation *item;
    if (finding.unknown != NULL) {
        item = sim_expectations_add(list, pointer.text, title.text,
                                    SIM_EXPECTATION_NOT_CHECKED, "%s",
                                    finding.unknown);
    } else {
        item = sim_expectations_add(
            list, pointer.text, title.text,
            finding.is_met ? SIM_EXPECTATION_MET : SIM_EXPECTATION_MISSED,
            "%s: expected %s, saw %s", finding.name.text, finding.limit.text,
            finding.measured.text);
    }
    item->request_time = (struct sim_interval){result.sent_us, result.ended_us};
    item->name = finding.name;
    item->limit = finding.limit;
    item->measured = finding.measured;
}

void sim_request_checks_list(const struct sim_request_checks *checks,
                             bool is_complete, struct sim_expectations *list)
{
    if (checks == NULL) {
        return;
    }
    const struct sim_scenario *scenario = checks->cluster->scenario;
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        if (scenario->faults[i].action.has_expectation) {
            add_request(checks, i, is_complete, list);
        }
    }
}
