/* Defines and reads the scenario keys "network", "disk" and "clocks". Each
 * sim_key_type says how to read one kind of JSON value. AT() names the field
 * that a key fills. "by_node" lists the disks that differ from the common
 * settings. */
#include "sim/scenario/reader.h"

#define AT(field) SIM_FIELD(struct sim_link_override, field)
#define LINK_DEFAULT_TEXT "as for all links"

static const struct sim_key link_keys[] = {
    {"from", &scenario__node_numbers, AT(from), .required = true,
     .text = "The senders."},
    {"to", &scenario__node_numbers, AT(to), .required = true,
     .text = "The receivers."},
    {"both_ways", &scenario__flag, AT(both_ways),
     .text = "Also in the opposite direction."},
    {"delay", &scenario__distribution, AT(settings.delay), AT(has_delay),
     .changes = true, .default_text = LINK_DEFAULT_TEXT,
     .text = "The time that a message takes, one way."},
    {"drop", &scenario__chance, AT(settings.drop_ppm), AT(has_drop),
     .changes = true, .default_text = LINK_DEFAULT_TEXT,
     .text = "The chance that a message is lost."},
    {"duplicate", &scenario__chance, AT(settings.duplicate_ppm),
     AT(has_duplicate), .changes = true, .default_text = LINK_DEFAULT_TEXT,
     .text = "The chance that a message arrives twice."},
    {"bandwidth", &scenario__bandwidth, AT(settings.bandwidth),
     AT(has_bandwidth), .changes = true, .default_text = LINK_DEFAULT_TEXT,
     .text = "Bytes per second, such as `\"10MB/s\"`."},
    {0},
};

static const struct sim_key_type link_override_type = {
    SIM_FORM_OBJECT, .keys = link_keys, .check = scenario__check_ends};

static const struct sim_key_type link_list = {
    SIM_FORM_LIST, .item = &link_override_type,
    .array = SIM_ARRAY(struct sim_scenario, links),
    .hint = "write the links that differ, such as [{\"from\": 1, \"to\": [2, "
            "3], \"delay\": \"40ms\"}]"};

#undef AT
#define AT(field) SIM_FIELD(struct sim_scenario, field)

static const struct sim_key network_keys[] = {
    {"delay", &scenario__distribution, AT(network.delay),
     .default_value = SCENARIO_MS, .default_high = 5 * SCENARIO_MS,
     .text = "The time that a message takes, one way."},
    {"drop", &scenario__chance, AT(network.drop_ppm),
     .text = "The chance that a message is lost."},
    {"duplicate", &scenario__chance, AT(network.duplicate_ppm),
     .text = "The chance that a message arrives twice."},
    {"bandwidth", &scenario__bandwidth, AT(network.bandwidth),
     .default_text = "unlimited",
     .text = "Bytes per second on each link, such as `\"10MB/s\"`."},
    {"fifo", &scenario__flag, AT(fifo), AT(has_fifo),
     .default_text =
         "what the implementation assumes; `false` for the built-in Raft",
     .text = "Messages from one node to another arrive in order and at most "
             "once, as over TCP; they may still be lost."},
    {"links", &link_list, .text = "Exceptions for some links."},
    {"messages", &scenario__rules, .fixed = true,
     .text =
         "[Rules for single messages](#rules-for-single-messages). The first "
         "rule that matches a message applies, regardless of any chance."},
    {0},
};

const struct sim_key_type scenario__network = {SIM_FORM_OBJECT,
                                               .keys = network_keys};

static const struct sim_keyword unfinished_write_keywords[] = {
    {"random", SIM_UNFINISHED_RANDOM,
     "A prefix of their parts, of any length, drawn at random."},
    {"lost", SIM_UNFINISHED_LOST, "Nothing."},
    {"kept", SIM_UNFINISHED_KEPT,
     "Everything, although the node was never told."},
    {"any order", SIM_UNFINISHED_ANY_ORDER,
     "What may be left if hard states, snapshots and the log are in three "
     "files, synced in this order."},
    {"torn", SIM_UNFINISHED_TORN,
     "A prefix that ends in the middle of an entry; its checksum does not "
     "match, and the next start drops it."},
    {0},
};

const struct sim_key_type scenario__unfinished = {
    SIM_FORM_KEYWORD, .keywords = unfinished_write_keywords,
    .parse = scenario__parse_keyword};

#undef AT
#define AT(field) SIM_FIELD(struct sim_disk_settings, field)

static const struct sim_key disk_setting_keys[] = {
    {"write", &scenario__distribution, AT(write), .default_value = 20,
     .text = "The time that each write takes before the fsync."},
    {"fsync", &scenario__distribution, AT(fsync), .default_value = 500,
     .default_high = 2 * SCENARIO_MS,
     .text = "The time until a write is durable."},
    {"fsync_errors", &scenario__chance, AT(fsync_error_ppm),
     .text = "The chance that a batch of writes [fails](#failed-writes)."},
    {"fsync_lies", &scenario__chance, AT(fsync_lie_ppm),
     .text = "The chance that a batch of writes is reported as durable, but a "
             "crash can [lose it](#lost-writes)."},
    {"unfinished_writes", &scenario__unfinished, AT(unfinished_writes),
     .default_value = SIM_UNFINISHED_RANDOM,
     .text = "What survives of [unfinished writes](#unfinished-writes) after a "
             "failed write, or after a crash that does not set "
             "`unfinished_writes` itself."},
    {0},
};

#undef AT
#define AT(field) SIM_FIELD(struct sim_disk_exception, field)
#define BY_NODE_HINT                                                           \
    "write the disks that differ, such as [{\"nodes\": 3, \"fsync\": "         \
    "\"20ms\"}]"

static const struct sim_key by_node_keys[] = {
    {NULL, NULL, AT(disk), .with = disk_setting_keys, .changes = true},
    {"nodes", &scenario__node_numbers, AT(nodes), .required = true,
     .text = "The nodes with such a disk."},
    {0},
};

static void read_by_node_item(struct scenario_reader *reader,
                              const struct sim_json_value *value,
                              const struct sim_key *key, void *out)
{
    struct sim_disk_exception *exception = out;
    exception->disk = ((struct scenario_whole *)reader->scenario)->disk;
    scenario__read_object(reader, value, key, out);
}

static const struct sim_key_type by_node_item = {
    SIM_FORM_OBJECT, .keys = by_node_keys, .inherits = true,
    .hint = BY_NODE_HINT, .read = read_by_node_item};

static const struct sim_key_type by_node_list = {
    SIM_FORM_LIST, .item = &by_node_item,
    .array = SIM_ARRAY(struct sim_scenario, disk_by_node),
    .hint = BY_NODE_HINT};

static const struct sim_key disk_keys[] = {
    {NULL, NULL, SIM_FIELD(struct scenario_whole, disk),
     .with = disk_setting_keys},
    {"loses_unsynced", &scenario__flag,
     SIM_FIELD(struct sim_scenario, loses_unsynced),
     .text = "Whether a crash is [a power failure](machine.md#crashes) for "
             "programs with "
             "files: what they have not synced counts as unfinished, and their "
             "connections fall silent. "
             "Otherwise it only kills the process. Other nodes ignore it."},
    {"fsync_keeps_names", &scenario__flag,
     SIM_FIELD(struct sim_scenario, fsync_keeps_names),
     .text = "Whether the `fsync` of a new or renamed file also makes its name "
             "durable, and those of the folders above it, as on ext4, XFS and "
             "btrfs. Otherwise only the `fsync` of its folder does, which is "
             "all that POSIX promises."},
    {"by_node", &by_node_list,
     .text = "[Disks that differ](#settings-that-differ-between-nodes), such "
             "as one that is always slow, each with any of these keys. What it "
             "leaves out is as for all disks."},
    {0},
};

const struct sim_key_type scenario__disk = {SIM_FORM_OBJECT, .keys = disk_keys};

#undef AT
#define AT(field) SIM_FIELD(struct sim_clock_setting, field)

static const struct sim_key clock_keys[] = {
    {"nodes", &scenario__node_numbers, AT(nodes), .required = true,
     .text = "The nodes with such a clock."},
    {"offset", &scenario__duration, AT(offset_us), .changes = true,
     .text = "How far the clock is ahead."},
    {"rate", &scenario__rate, AT(rate_ppm), .changes = true,
     .text = "The difference from true time: `\"10%\"` is fast, `\"-500ppm\"` "
             "is slow."},
    {0},
};

static void note_drawn_rates(struct scenario_reader *reader,
                             const struct sim_json_value *value, void *out)
{
    struct sim_scenario *scenario = out;
    scenario->drawn_clocks = scenario__allocate(reader, value->n_values,
                                                sizeof *scenario->drawn_clocks);
    SIM_JSON_FOR_EACH (each, &reader->json, value) {
        scenario->drawn_clocks[each->place] = scenario__has(
            reader, sim_json_member(&reader->json, each, "rate"), "one_of");
    }
}

static const struct sim_key_type clock_type = {SIM_FORM_OBJECT,
                                               .keys = clock_keys};

const struct sim_key_type scenario__clocks = {
    SIM_FORM_LIST, .item = &clock_type,
    .array = SIM_ARRAY(struct sim_scenario, clocks),
    .hint = "write the clocks that are wrong, such as [{\"nodes\": 1, "
            "\"rate\": \"10%\"}]",
    .check = note_drawn_rates};
