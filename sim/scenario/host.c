/* Defines and reads the scenario key "host": the delays that the code around a
 * Raft node adds to its timers, writes, messages and applies. "by_node" lists
 * the hosts that differ. AT() names the field that a key fills. */
#include "sim/scenario/reader.h"

#define AT(field) SIM_FIELD(struct sim_host_settings, field)

static const struct sim_key delay_keys[] = {
    {"timer", &scenario__distribution, AT(timer),
     .text = "How long after its deadline a timer fires."},
    {"written", &scenario__distribution, AT(written),
     .text = "How long after a write is durable the node is told. Writes that "
             "finish meanwhile are reported with it, in one input."},
    {"send", &scenario__distribution, AT(send),
     .text = "How long a message waits before it leaves, after its write if it "
             "depends on one."},
    {"apply", &scenario__distribution, AT(apply),
     .text = "The time that the state machine takes for each entry. The node's "
             "inputs and its answers to clients wait meanwhile."},
    {0},
};

#undef AT
#define AT(field) SIM_FIELD(struct sim_host_exception, field)
#define BY_NODE_HINT                                                           \
    "write the hosts that differ, such as [{\"nodes\": 3, \"timer\": "         \
    "\"20ms\"}]"

static const struct sim_key by_node_keys[] = {
    {NULL, NULL, AT(host), .with = delay_keys, .changes = true},
    {"nodes", &scenario__node_numbers, AT(nodes), .required = true,
     .text = "The nodes with such a host."},
    {0},
};

static void read_by_node_item(struct scenario_reader *reader,
                              const struct sim_json_value *value,
                              const struct sim_key *key, void *out)
{
    struct sim_host_exception *exception = out;
    exception->host = reader->scenario->host;
    scenario__read_object(reader, value, key, out);
}

static const struct sim_key_type by_node_item = {
    SIM_FORM_OBJECT, .keys = by_node_keys, .inherits = true,
    .hint = BY_NODE_HINT, .read = read_by_node_item};

static const struct sim_key_type by_node_list = {
    SIM_FORM_LIST, .item = &by_node_item,
    .array = SIM_ARRAY(struct sim_scenario, host_by_node),
    .hint = BY_NODE_HINT};

static const struct sim_key host_keys[] = {
    {NULL, NULL, SIM_FIELD(struct sim_scenario, host), .with = delay_keys},
    {"preempts", &scenario__flag, SIM_FIELD(struct sim_scenario, preempts),
     .text =
         "Whether a kit may also hold up a thread that has no lock: when it "
         "starts, before it sends, and in Python and Go before a "
         "statement. Other nodes ignore it."},
    {"by_node", &by_node_list,
     .text = "[Hosts that differ](#settings-that-differ-between-nodes), each "
             "with any of these keys. What it leaves out is as for all hosts."},
    {0},
};

const struct sim_key_type scenario__host = {SIM_FORM_OBJECT, .keys = host_keys};
