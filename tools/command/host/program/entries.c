/* Parses the log entries that a node's process prints; encodes memberships. */

#include "sim/configuration.h"
#include "tools/command/host/program/internal.h"

/* An encoded membership has one byte for each node, a sum of these bits. */
enum { VOTER = 1, OLD_VOTER = 2, LEARNER = 4 };

size_t program__write_members(const struct sim_configuration *members,
                              uint8_t *bytes)
{
    for (uint32_t id = 1; bytes != NULL && id <= SIM_MAX_NODES; id++) {
        bytes[id - 1] =
            (uint8_t)((sim_set_has(&members->voters, id) ? VOTER : 0) |
                      (sim_set_has(&members->old_voters, id) ? OLD_VOTER : 0) |
                      (sim_set_has(&members->learners, id) ? LEARNER : 0));
    }
    return PROGRAM_MEMBERS_SIZE;
}

bool program__read_members(const uint8_t *bytes, size_t size,
                           struct sim_configuration *members)
{
    *members = (struct sim_configuration){.voters = {{0}}};
    for (uint32_t id = 1; size >= PROGRAM_MEMBERS_SIZE && id <= SIM_MAX_NODES;
         id++) {
        if ((bytes[id - 1] & VOTER) != 0) {
            sim_set_add(&members->voters, id);
        }
        if ((bytes[id - 1] & OLD_VOTER) != 0) {
            sim_set_add(&members->old_voters, id);
        }
        if ((bytes[id - 1] & LEARNER) != 0) {
            sim_set_add(&members->learners, id);
        }
    }
    return size >= PROGRAM_MEMBERS_SIZE;
}

static void encode_json_members(const struct program_output *output,
                                const struct sim_json_value *object,
                                uint8_t *bytes)
{
    static const char *const names[] = {"voters", "old_voters", "learners"};
    uint32_t n_nodes = output->node->options.n_nodes;
    for (unsigned i = 0; i < sizeof names / sizeof *names; i++) {
        FIELDS_FOR_EACH (item, output->json, object, names[i]) {
            uint32_t id = program__read_id(output, item);
            if (id == SIM_NONE || id > n_nodes) {
                sim_json_refuse(output->json, item, "nodes are 1 to %u",
                                n_nodes);
            } else {
                bytes[id - 1] |= (uint8_t)(1u << i);
            }
        }
    }
    if (fields_first(output->json, object, "voters") == NULL) {
        sim_json_refuse(output->json, object, "it has no \"voters\"");
    }
}

static struct sim_entry read_command_entry(const struct program_output *output,
                                           const struct sim_json_value *command)
{
    struct sim_entry entry = {.kind = SIM_ENTRY_COMMAND};
    entry.data = program__decode_hex(output->node, sim_json_string(command),
                                     &entry.size);
    if (entry.data == NULL) {
        sim_json_unfit(output->json, command, "a command that came as input",
                       "leave \"command\" out of an entry of the node's own");
    }
    return entry;
}

struct sim_entry program__read_entry(const struct program_output *output,
                                     const struct sim_json_value *value)
{
    struct program_node *node = output->node;
    const struct sim_json_value *command =
        fields_get(output->json, value, "command");
    const struct sim_json_value *members =
        fields_get(output->json, value, "members");
    if (value->kind != SIM_JSON_OBJECT) {
        sim_json_unfit(output->json, value, "an entry",
                       "write an object in { }");
    }
    if (command != NULL) {
        return read_command_entry(output, command);
    }
    if (members == NULL || !node->program->has_declaration) {
        return (struct sim_entry){.kind = SIM_ENTRY_INTERNAL};
    }
    uint8_t *bytes = program__allocate(node, PROGRAM_MEMBERS_SIZE);
    encode_json_members(output, members, bytes);
    return (struct sim_entry){.kind = SIM_ENTRY_CONFIGURATION,
                              .data = bytes,
                              .size = PROGRAM_MEMBERS_SIZE};
}
