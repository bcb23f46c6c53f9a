/* Implements `raftkv serve`: founds or joins a cluster, and runs a server. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <uv.h>

#include "raft/data.h"
#include "tools/server/addresses.h"
#include "tools/server/call.h"
#include "tools/server/command.h"
#include "tools/server/inspect.h"
#include "tools/server/options.h"
#include "tools/server/server.h"

struct options {
    const char *folder;    /* the server's data */
    const char *join;      /* address of a member to join through, or NULL */
    const char *listen;    /* address to listen at, or NULL */
    const char *advertise; /* address for other servers, or NULL */
    bool is_new;           /* --new: found a cluster */
    bool trusts_network;   /* any user and machine may connect */
};

static int read_options(int argc, char **argv, struct options *options)
{
    const struct command_option known[] = {
        {"new", NULL, &options->is_new},
        {"join", &options->join, NULL},
        {"listen", &options->listen, NULL},
        {"advertise", &options->advertise, NULL},
        {"trusted-network", NULL, &options->trusts_network},
        {0},
    };
    int code = options_read(argc, argv, known, &options->folder);
    if (code == 0 && options->is_new && options->join != NULL) {
        return usage_error("--new and --join exclude each other", NULL);
    }
    const char *addresses[] = {options->join, options->listen,
                               options->advertise};
    for (size_t i = 0; i < 3 && code == 0; i++) {
        code = options_check_address(addresses[i]);
    }
    return code;
}

static int set_addresses(struct table_metadata *metadata,
                         const struct options *options)
{
    struct sockaddr_storage address;
    const char *listen = options->listen;
    if (listen == NULL && metadata->listen[0] == '\0') {
        listen = DEFAULT_ADDRESS;
    }
    int code = options_set_address(metadata->listen, listen, "--listen");
    if (code != 0) {
        return code;
    }
    const char *advertise = options->advertise;
    if (advertise == NULL && metadata->address[0] == '\0') {
        advertise = metadata->listen;
    }
    code = options_set_address(metadata->address, advertise, "--advertise");
    if (code == 0 && address_parse(metadata->listen, &address) &&
        !address_is_loopback(&address) && !options->trusts_network) {
        fprintf(
            stderr,
            "raftkv: other machines can reach %s, and anyone on them can read "
            "and change everything. If all of them may: --trusted-network\n",
            metadata->listen);
        return 2;
    }
    /* A member keeps the address that the cluster knows it by. */
    return code == 0 && metadata->id == RAFT_NONE
               ? options_check_advertised(metadata->address)
               : code;
}

static bool print_problem(const struct folder *folder)
{
    fprintf(stderr, "raftkv: %s: %s\n", folder->path, folder->problem);
    return false;
}

static bool save_folder(struct folder *folder, struct table_content *content)
{
    return folder_save(folder, content) || print_problem(folder);
}

/* Founds a cluster of one, which others can join. */
static bool found_cluster(struct folder *folder, struct table_content *content)
{
    const struct raft_member self = {.id = 1, .flags = RAFT_MEMBER_VOTER};
    content->metadata.id = 1;
    raft_bootstrap(&self, 1,
                   buffer_grow(&content->meta, raft_bootstrap_size(1)));
    content->image.snapshot.meta = content->meta.bytes;
    content->image.snapshot.meta_size = content->meta.size;
    return save_folder(folder, content);
}

/* Asks the cluster for the server's number until it answers. Returns false if
 * it refuses. */
static bool ask_for_id(struct table_metadata *metadata, const char *address,
                       enum call_trust trust)
{
    struct buffer reply = {0};
    bool has_said = false;
    bool done = false;
    while (!done) {
        done = call_server(address, trust, &reply, "RAFTKV CLUSTER");
        if (done) {
            metadata->cluster = strtoull((const char *)reply.bytes, NULL, 10);
            done =
                call_server(address, trust, &reply, "RAFTKV JOIN %s %" PRIu64,
                            metadata->address, metadata->identity);
        }
        bool is_refused =
            !done && strncmp((const char *)reply.bytes, "ERR ", 4) == 0;
        if (!done && !has_said) {
            fprintf(stderr, "raftkv: cannot join the cluster at %s%s: %s\n",
                    address, is_refused ? "" : " yet",
                    (const char *)reply.bytes);
            has_said = true;
        }
        if (is_refused) {
            break;
        }
        usleep(done ? 0 : 200000);
    }
    metadata->id = done ? strtoull((const char *)reply.bytes, NULL, 10) : 0;
    buffer_free(&reply);
    return done;
}

/* Joins a cluster. It saves first, so that asking again gives the same id. */
static bool join(struct folder *folder, struct table_content *content,
                 const char *address, enum call_trust trust)
{
    return save_folder(folder, content) &&
           ask_for_id(&content->metadata, address, trust) &&
           save_folder(folder, content);
}

static const char no_server_error[] =
    "the folder has no server yet; a first one needs --new, another one --join "
    "ADDRESS";

/* Opens the folder, founds or joins a cluster if needed, and returns 0 or an
 * exit code. It listens first, so that no member has an unusable address. */
static int prepare(struct folder *folder, const struct options *options,
                   struct table_metadata *metadata, int *socket)
{
    struct table_content content = {0};
    bool makes_one = options->is_new || options->join != NULL;
    if (!makes_one && access(options->folder, F_OK) != 0) {
        return usage_error(no_server_error, options->folder);
    }
    if (!folder_open(folder, options->folder) ||
        (folder->generation > 0 && !folder_load(folder, &content))) {
        print_problem(folder);
        table_content_free(&content);
        return 1;
    }
    int code = set_addresses(&content.metadata, options);
    bool is_server = content.metadata.id != RAFT_NONE;
    if (code == 0 && is_server && options->is_new) {
        code = usage_error("--new: the folder has a server already",
                           options->folder);
    } else if (code == 0 && !is_server && !makes_one) {
        code = usage_error(no_server_error, options->folder);
    }
    *socket = code == 0 ? connection_listen(content.metadata.listen) : -1;
    if (code == 0 && *socket < 0) {
        fprintf(stderr, "raftkv: cannot listen on %s: %s\n",
                content.metadata.listen, strerror(errno));
        code = 1;
    }
    if (code == 0 && !is_server) {
        uint64_t drawn[2];
        uv_random(NULL, NULL, drawn, sizeof drawn, 0, NULL);
        if (content.metadata.identity == 0) {
            content.metadata.identity = drawn[0];
        }
        content.metadata.cluster = drawn[1];
        bool is_member =
            options->is_new
                ? found_cluster(folder, &content)
                : join(folder, &content, options->join,
                       options->trusts_network ? CALL_ANY_USER : CALL_OWN_USER);
        code = !is_member;
    }
    *metadata = content.metadata;
    table_content_free(&content);
    return code;
}

int command_serve(int argc, char **argv)
{
    static struct server server; /* as long as the process */
    struct options options = {0};
    int code = read_options(argc, argv, &options);
    if (code != 0) {
        return code;
    }
    int socket = -1;
    server.trusts_network = options.trusts_network;
    inspect_begin(&server);
    code = prepare(&server.folder, &options, &server.metadata, &socket);
    return code == 0 ? server_run(&server, socket) : code;
}
