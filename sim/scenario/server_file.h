/* Parses a server's file: the JSON that says how to start a native Raft server
 * under raftsim and talk to it (tools/manual/native.md). It shares the parser
 * of scenarios, for the same error messages. This header is not installed.
 *
 * Each field has the name of its key, whose row in server_file.c describes it.
 * An absent key leaves its field zero, unless the row has a default. */
#ifndef SIM_SCENARIO_SERVER_FILE_H
#define SIM_SCENARIO_SERVER_FILE_H

#include "sim/base/problems.h"
#include "sim/scenario/keys.h"

struct sim_server_strings {
    const char **items;
    uint32_t n_items;
};

/* Environment variables (name and value), or files (path and content). */
struct sim_server_pairs {
    struct sim_server_pair {
        const char *name, *text;
    } * items;
    uint32_t n_items;
};

/* A request to the server, and the patterns for its reply. */
struct sim_server_request {
    bool is_given;
    const char *request, *body, *ok, *missing;
    struct sim_server_strings headers, refused;
};

/* clang-format off */
enum sim_server_call {
    SIM_SERVER_WRITE, SIM_SERVER_READ, SIM_SERVER_APPEND, SIM_SERVER_DELETE,
    SIM_SERVER_CALLS
};
enum sim_server_protocol {
    SIM_SERVER_REDIS, SIM_SERVER_HTTP, SIM_SERVER_LINES, SIM_SERVER_RAW,
    SIM_SERVER_GLUE /* Code added to the server takes the requests. */
};
/* clang-format on */

struct sim_server_frame {
    const char *length; /* The format of a frame's length, such as "be32". */
    uint32_t before;    /* Bytes before the length. */
    int32_t extra;      /* Bytes that the length does not count. */
    bool counts_itself;
};

/* How raftsim's clients talk to the server. */
struct sim_server_client {
    bool is_given, pipelines, stale_reads;
    enum sim_server_protocol protocol;
    const char *port;
    struct sim_server_request calls[SIM_SERVER_CALLS];
    const char *encoding; /* "base64" or "hex" for read values, or NULL. */
    struct sim_server_strings until; /* Patterns of a complete raw reply. */
    struct sim_server_frame frame;
    /* The key that says where a reply ends, and its JSON, for errors. */
    const char *framing_key, *framing_json;
};

struct sim_server_admin_request {
    struct sim_server_request main, find; /* `find` is first, and gets an id. */
};

/* How one node joins, while the cluster is formed one node at a time. */
struct sim_server_turn {
    const char *command;
    /* Requests to the joining node, and then to node 1. */
    struct sim_server_request ask_itself, ask_first;
};

struct sim_server_file {
    const char *command, *upgrade, *package;
    uint64_t election_timeout_ms[2], nodes[2]; /* Minimum and maximum. */
    struct sim_server_strings addresses;
    struct sim_server_pairs environment, files;
    bool state, shows_vote, snapshots, leases, detects_damage;
    struct {
        bool members, transfer, learners, joint, members_at_commit;
    } features;
    uint32_t max_command_length;
    uint32_t *restart_on_exit, n_restart_on_exit;
    struct sim_server_client client;
    struct {
        const char *line;
        struct sim_server_request status;
    } leader;
    struct {
        struct sim_server_admin_request snapshot, transfer, add, remove;
        const char *join;
    } admin;
    struct {
        bool is_given;
        struct sim_server_turn first, others;
        uint32_t turn_ms;
    } form; /* How the cluster is formed; `first` is for node 1. */
    struct {
        const char *first, *others;
    } setup; /* The commands that prepare the disks of node 1 and the others. */
};

/* The row that stands for the whole file. */
extern const struct sim_key sim_key_server_file;

/* Returns whether the text's keys are rather those of a server's file than
 * those of a scenario. It need not be valid. */
bool sim_is_server_file(const char *text, size_t size);

/* Returns whether the file is valid. `problems` gets all errors, to be freed.
 * Unless `file` is NULL, it gets the values, whose memory is never freed.
 * Placeholders, addresses and programs are checked only when they are used. */
bool sim_server_file_read(const char *text, size_t size,
                          struct sim_server_file *file,
                          struct sim_scenario_problems *problems);

#endif
