/* Parses a server's file: the JSON that says how to start a native Raft server
 * under raftsim and talk to it. An absent key leaves its field zero or NULL,
 * unless it has a default. */
#ifndef TOOLS_SERVER_FILE_H
#define TOOLS_SERVER_FILE_H

#include "sim/base/problems.h"
#include "sim/scenario/keys.h"

struct sim_server_strings {
    const char **items;
    uint32_t n_items;
};

/* Environment variables (name and value), or files (path and content). */
struct sim_server_pairs {
    struct sim_server_pair {
        const char *name, *text; /* `text` is the value or the content. */
    } *items;
    uint32_t n_items;
};

struct sim_server_codes { /* Exit codes of a process. */
    uint32_t *items, n_items;
};

/* A client program: the user's executable, run on a machine of its own. */
struct sim_server_program {
    const char *command;
    bool after_start;    /* It runs after each start of a node, not once. */
    bool history;        /* It prints its operations, for raftsim to check. */
    const char *success; /* Matches the line that it prints after a write. */
    struct sim_server_codes restart_on_exit; /* These are no finding. */
    struct sim_server_pairs exit_codes; /* What each code of a finding means. */
};

struct sim_server_programs {
    struct sim_server_program *items;
    uint32_t n_items;
};

/* A request to the server, and shell patterns ("2?? *") for its reply. */
struct sim_server_request {
    bool is_given;              /* The file has this request. */
    const char *request, *body; /* Its command or "METHOD path"; HTTP body. */
    const char *ok;             /* Matches the reply after a success. */
    const char *missing;        /* Matches the reply for a key without value. */
    struct sim_server_strings headers; /* HTTP headers. */
    struct sim_server_strings refused; /* Replies that mean "no effect". */
};

/* clang-format off */
enum sim_server_call {
    SIM_SERVER_WRITE, SIM_SERVER_READ, SIM_SERVER_APPEND, SIM_SERVER_DELETE,
    SIM_SERVER_CALLS /* The number of these kinds of client requests. */
};
enum sim_server_protocol {
    SIM_SERVER_REDIS, SIM_SERVER_HTTP,
    SIM_SERVER_LINES, /* One line each way. */
    SIM_SERVER_RAW, /* Any other bytes, sent as they stand. */
    SIM_SERVER_GLUE /* The glue takes the requests. */
};
/* clang-format on */

struct sim_server_frame {
    const char *length; /* The format of a frame's length, such as "be32". */
    uint32_t before;    /* The offset of the length in the frame, in bytes. */
    int32_t extra;      /* Bytes to add to the stated length; may be < 0. */
    bool counts_itself; /* The length includes its own bytes. */
};

/* How raftsim's clients talk to the server. */
struct sim_server_client {
    bool is_given;    /* The file has the key "client". */
    bool pipelines;   /* The server takes requests before it has answered. */
    bool stale_reads; /* A read may return an old value. */
    enum sim_server_protocol protocol;
    const char *port; /* For clients; NULL: that of the first address. */
    struct sim_server_request calls[SIM_SERVER_CALLS]; /* By their enum. */
    const char *encoding; /* "base64" or "hex" for read values, or NULL. */
    struct sim_server_strings until; /* Patterns of a complete raw reply. */
    struct sim_server_frame frame;   /* For raw replies with a length prefix. */
    /* For errors: the key that says where replies end ("until", "frame" or
     * "protocol"), and its value as JSON. */
    const char *framing_key, *framing_json;
};

/* `find` is optional. It looks up a value, such as a member's id, that `main`
 * can use as "{found}". */
struct sim_server_admin_request {
    struct sim_server_request main; /* The request that does the work. */
    struct sim_server_request find; /* The request that is sent before it. */
};

/* A turn: how one node joins, while the cluster is formed node by node. */
struct sim_server_turn {
    const char *command; /* Starts the node; NULL: it runs already. */
    struct sim_server_request ask_itself; /* Sent to the joining node. */
    struct sim_server_request ask_first;  /* Sent to node 1 afterwards. */
};

struct sim_server_file {
    const char *command; /* The command line that starts a node. */
    const char *upgrade; /* The one that starts it after an upgrade. */
    const char *package; /* What to install if the program is not found. */
    uint64_t election_timeout_ms[2];     /* Minimum and maximum. */
    uint64_t nodes[2];                   /* Smallest and largest cluster. */
    struct sim_server_strings addresses; /* A node's HOST:PORT for its peers. */
    struct sim_server_pairs environment, files; /* Files: on each new disk. */
    bool state;                 /* Glue reports its role, term and log. */
    bool shows_vote, snapshots; /* The glue also reports votes; snapshots. */
    bool leases;                /* The server reads by lease. */
    bool commits_on_half;       /* Half of an even cluster is its quorum. */
    bool drops_requests;        /* It may do so even in a healthy cluster. */
    bool detects_damage;        /* It notices a flipped bit in its files. */
    struct {
        bool members, transfer; /* Membership changes; leadership transfer. */
        bool learners, joint;   /* Non-voting members; joint consensus. */
        bool members_at_commit; /* A change takes effect only at its commit. */
        bool requests_at_any_node; /* Nodes that do not lead get them too. */
    } features; /* What the server supports through its glue. */
    uint32_t max_command_length;             /* In bytes; 0: no limit. */
    struct sim_server_codes restart_on_exit; /* Harmless exit codes. */
    struct sim_server_programs programs;
    struct sim_server_client client;
    struct {
        const char *line; /* Shell pattern of a line that new leaders print. */
        struct sim_server_request status; /* Only a leader answers `ok`. */
    } leader; /* How to find the leader without `state`. */
    struct {
        struct sim_server_admin_request snapshot, transfer, add, remove;
        const char *join; /* The command line of a node that is added again. */
    } admin; /* To snapshot, transfer leadership, add or remove a member. */
    struct {
        bool is_given;                        /* The file has the key "form". */
        struct sim_server_turn first, others; /* `first` is for node 1. */
        bool has_turns;                    /* It has one of those two keys. */
        struct sim_server_program program; /* It runs after the last turn. */
        uint32_t turn_ms;                  /* How long one turn lasts. */
    } form; /* How nodes join one by one, once, to make the first disks. */
    struct {
        const char *first, *others; /* `first` is for node 1. */
    } setup; /* Commands that prepare a node's disk before its first start. */
};

/* The description of the file's top-level object, with all its keys. */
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
