/* The help page about running other implementations of Raft with --node. A
 * NO_*_NOTE says why this build lacks that library's adapter, or is empty. */
#include <stddef.h>

#include "tools/command/cli/help.h"

#ifdef LIBRAFT_MISSING
#define NO_LIBRAFT_NOTE ". This raftsim was built without it: " LIBRAFT_MISSING
#else
#define NO_LIBRAFT_NOTE ""
#endif

#ifdef ETCD_MISSING
#define NO_ETCD_NOTE ". This raftsim was built without it: " ETCD_MISSING
#else
#define NO_ETCD_NOTE ""
#endif

static const struct help_line synopsis[] = {
    {"raftsim run FILE... --node NAME|FILE|FOLDER|'COMMAND ...'", NULL},
    {NULL, "The other commands that run a scenario or a saved failure have the "
           "same option. That of hunt takes only a Raft in Python or Go."},
    {NULL, NULL},
};

static const struct help_line description[] = {
    {NULL, "The simulator runs any Raft implementation, unmodified, through an "
           "adapter to its node interface. The option --node takes:"},
    {"builtin", "this project's implementation (default)"},
    {"NAME", "NAME.so or the script NAME.kit, searched for in the folders of "
             "RAFTSIM_NODES, in the folder nodes/ beside this program, and "
             "among the adapters installed with raftsim"},
    {"libraft",
     "such an adapter, for libraft " LIBRAFT_VERSIONS NO_LIBRAFT_NOTE},
    {"etcd",
     "such an adapter, for etcd's Raft library 3.4 to 3.7, in Go" NO_ETCD_NOTE},
    {"hashicorp", "hashicorp/raft, if Go and that library are installed"},
    {"pysyncobj", "PySyncObj, if that library is installed"},
    {"etcd-server, consul, nomad, nats-server, ovsdb-server, dqlite-demo",
     "that server, as it is on your PATH; this needs Linux on x86-64"},
    {"etcd-with-client", "the same, with a client in Go that you build first"},
    {"vault", "the same, with Python 3 to unseal it"},
    {"zookeeper", "the same, with Java and Debian's libzookeeper-java"},
    {"FILE.so", "a shared object; the path must contain a '/', as in "
                "./mine.so"},
    {"PROGRAM", "any other file that can be run, such as ./my_raft: each node "
                "is a process, which answers lines of JSON"},
    {"FILE.py", "such a program, run by python3. For an ordinary Raft such as "
                "my_raft.py, give the file that starts it with the Python kit, "
                "such as my_node.py; see 'raftsim help python'"},
    {"FOLDER", "a Raft in Go, which is built first"},
    {"FILE.json", "a server in C, C++ or Rust, whose binary runs as it is; see "
                  "'raftsim help native'"},
    {"'COMMAND ...'", "a program with arguments, such as 'ruby my_raft.rb'. "
                      "A text with a space in it is a command line, unless it "
                      "is the name of a file. Quotes and variables work as in "
                      "a shell; pipes do not."},
    {NULL, "A shared object is loaded into the process and runs as part of it. "
           "Load only files that you trust."},
    {NULL, "A command or a path that a saved failure names runs only if you "
           "have given it with --node, now or before, or agree on a terminal; "
           "otherwise the exit status is 2."},
    {NULL, "Consent holds in the folder where you gave it, or everywhere if "
           "the node consists only of absolute paths, options and numbers. "
           "It is kept in $XDG_STATE_HOME/raftsim (default: "
           "~/.local/state/raftsim, or else raftsim-UID in the temporary "
           "folder); delete that folder to withdraw it."},
    {NULL, "'raftsim help protocol' describes what a program reads and prints, "
           "and 'raftsim help template' prints one in Python. 'raftsim help "
           "your-raft' helps to choose among these ways."},
    {NULL, NULL},
};

static const struct help_line writing_an_adapter[] = {
    {NULL,
     "An adapter is a shared object with one symbol, raftsim_node_type: a "
     "table of functions, with the version of the interface and the size of "
     "the table. It takes inputs (a message, a timer, a finished write, a "
     "command) and returns outputs (messages, one write, a deadline, entries "
     "to apply) as data. It does no I/O and reads no clock."},
    {NULL, "One line builds an adapter, in a checkout and in an installation:"},
    {"cc -g -shared -fPIC -I\"$(raftsim --includedir)\" mine.c -o mine.so",
     NULL},
    {NULL, "It links with nothing, and needs only these headers:"},
    {"sim/node.h", "the interface, and the contract that the simulator checks"},
    {"sim/library.h", "implements that interface, given six short functions "
                      "that call your library"},
    {NULL, "'raftsim init' writes a small Raft with its adapter, and 'raftsim "
           "help adapters' describes how to connect your own."},
    {NULL, NULL},
};

static const struct help_line adapter_declarations[] = {
    {NULL, "An adapter declares:"},
    {"features",
     "What the library can do beyond elections and replication. The summary "
     "lists a missing feature under 'lacks'. It is 'required' if the scenario "
     "cannot do without it: snapshots, members, witnesses, transfer, reads, "
     "leases, priorities, joint, back_pressure. It is 'optional' if "
     "the scenario would only use it: pre_vote, check_quorum, and whatever "
     "nemeses do. For the others (sessions, disk_errors, applies_durable, "
     "checks_changes), see sim/node.h."},
    {"assumes",
     "What the library assumes; the simulator then guarantees it: links that "
     "keep the order of messages (see /network/fifo), a term and a vote that "
     "are durable at once, the members in the first entry. Also that the "
     "library counts ticks, that its members change when the entry is "
     "committed, and that it commits on half of an even cluster. It is then "
     "checked by that rule."},
    {"shows",
     "What inspect() returns. The simulator infers the rest from messages, "
     "writes and applied entries. A property that cannot be checked in this "
     "way is reported as 'not evaluated', with the reason."},
    {"differences",
     "Where the library deviates from the paper by choice; 'raftsim compare' "
     "prints it."},
    {NULL, NULL},
};

static const struct help_line errors[] = {
    {NULL,
     "A file without the symbol, with another version, or with a missing "
     "function is rejected with exit code 3. A run ends with the same code if "
     "the node breaks the contract: a write that does not follow on its log, "
     "an entry applied twice, a message to a node that does not exist, a "
     "request without an answer, or timers that never let time advance. The "
     "report names the node, the call and what the node did."},
    {NULL, "A panic or a failed assertion in an adapter ends its process. "
           "'raftsim run' then names the node and the step, goes on with the "
           "next file, and exits with 3. With --seeds it stops at that seed, "
           "while 'raftsim sweep' goes on."},
    {NULL, "A program that ends, that prints anything but an answer, or that "
           "takes more than 20 seconds for one breaks the contract: exit code "
           "3, with what it printed."},
    {NULL, NULL},
};

static const struct help_line environment[] = {
    {"RAFTSIM_NODES", "Folders with adapters, separated by ':'."},
    {"RAFTSIM_STEP_SECONDS",
     "How long one step may take, not counting waits for a busy "
     "machine (default: 20 for a program; for an adapter, 5 in a search "
     "or the replay of a hang, and otherwise 60)."},
    {"RAFTSIM_MEMORY_MIB",
     "How much memory each process of a program may use (default: 4096)."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL,
     "Save a Raft that speaks the protocol, and print the trace of a run:"},
    {"raftsim help template > template.py", NULL},
    {"raftsim run first-election --node template.py --verbose", NULL},
    {NULL, "Run seeds for a minute, and save failures that can be replayed, "
           "shrunk and explained:"},
    {"raftsim sweep swarm --node template.py --time 60s", NULL},
    {NULL, NULL},
};

static const struct help_section sections[] = {
    {"SYNOPSIS", synopsis},
    {"DESCRIPTION", description},
    {"WRITING AN ADAPTER", writing_an_adapter},
    {"DECLARATIONS OF AN ADAPTER", adapter_declarations},
    {"ERRORS", errors},
    {"ENVIRONMENT", environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};

const struct help_page help_nodes = {
    .name = "nodes",
    .man_section = '7',
    .purpose = "run your own Raft in the simulator",
    .sections = sections,
};
