/* Implements `raftkv recover`, which lets one server go on without the others
 * when a majority is lost for good.
 *
 * It appends to the server's log a configuration in which this server is the
 * only voter, and a command that removes the others from the state machine. So
 * the server elects itself when it starts, and commits all that it has. The
 * cluster gets a new id, so servers of the old one are not let in. */
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <uv.h>

#include "raft/data.h"
#include "tools/server/command.h"
#include "tools/server/options.h"
#include "tools/server/server.h"

#define N_ADDED_ENTRIES 3u /* configuration, session and command */

static const char no_data_error[] = "it has no data of a cluster";

struct options {
    const char *folder;    /* the server's data */
    const char *listen;    /* new address to listen at, or NULL */
    const char *advertise; /* new address for other servers, or NULL */
    bool alone; /* rewrite the data; without it, only show where they end */
};

static int read_options(int argc, char **argv, struct options *options)
{
    const struct command_option known[] = {
        {"alone", NULL, &options->alone},
        {"listen", &options->listen, NULL},
        {"advertise", &options->advertise, NULL},
        {0},
    };
    int code = options_read(argc, argv, known, &options->folder);
    if (code == 0 && !options->alone &&
        (options->listen != NULL || options->advertise != NULL)) {
        return usage_error("addresses can change with --alone only", NULL);
    }
    return code;
}

/* Replaces the folder's addresses by those that were given. */
static int set_addresses(struct table_metadata *metadata,
                         const struct options *options)
{
    const char *advertise =
        options->advertise != NULL ? options->advertise : options->listen;
    if (options->listen != NULL) {
        metadata->listen[0] = '\0';
    }
    if (advertise != NULL) {
        metadata->address[0] = '\0';
    }
    int code =
        options_set_address(metadata->listen, options->listen, "--listen");
    if (code == 0 && advertise != NULL) {
        code = options_check_advertised(advertise);
    }
    return code != 0 ? code
                     : options_set_address(metadata->address, advertise,
                                           "--advertise");
}

static struct raft_position last_position(const struct raft_image *image)
{
    uint64_t n = image->n_entries;
    return n == 0 ? image->snapshot.position
                  : (struct raft_position){image->entries[n - 1].term,
                                           image->first_index + n - 1};
}

/* Loads the folder's content, as far as it is intact. */
static bool load_intact(struct folder *folder, const char *path,
                        struct table_content *content)
{
    struct raft_image *image = &content->image;
    snprintf(folder->path, sizeof folder->path, "%s", path);
    if (!folder_is_used(path)) { /* creates nothing in a foreign folder */
        snprintf(folder->problem, sizeof folder->problem, "%s", no_data_error);
        return false;
    }
    if (!folder_open(folder, path) ||
        (!folder_load(folder, content) && folder->n_lost == 0 &&
         !folder->is_uncounted && content->n_damaged == 0)) {
        return false;
    }
    if (image->n_entries > 0 &&
        last_position(image).index < image->snapshot.position.index) {
        image->n_entries = 0; /* the rest of the log is damaged */
    }
    return true;
}

static void encode_recover_batch(const struct table_metadata *metadata,
                                 struct buffer *command)
{
    batch_begin(command, 1);
    batch_command(command, BATCH_RECOVER, 0, 3);
    buffer_add_slice(command, slice_of_text(metadata->address));
    batch_number(command, metadata->identity);
    batch_number(command, metadata->id);
}

/* Appends to the stored log what makes this server the only one. */
static bool save_alone(struct folder *folder, struct table_content *content)
{
    struct raft_image *image = &content->image;
    const struct raft_member self = {.id = content->metadata.id,
                                     .flags = RAFT_MEMBER_VOTER};
    uint8_t members[RAFT_MEMBER_SIZE];
    struct buffer command = {0};
    uint64_t next = last_position(image).index + 1;
    uint64_t term = image->hard_state.current_term;
    uv_random(NULL, NULL, &content->metadata.cluster,
              sizeof content->metadata.cluster, 0, NULL);
    content->metadata.others[0] = '\0';
    raft_configuration_encode(&self, 1, members);
    encode_recover_batch(&content->metadata, &command);
    const struct raft_entry added[N_ADDED_ENTRIES] = {
        {.term = term,
         .kind = RAFT_ENTRY_CONFIGURATION,
         .data = members,
         .size = sizeof members},
        {.term = term, .kind = RAFT_ENTRY_SESSION, .sequence = SERVER_SESSIONS},
        {.term = term,
         .kind = RAFT_ENTRY_COMMAND,
         .session = next + 1,
         .sequence = 1,
         .data = command.bytes,
         .size = (uint32_t)command.size},
    };
    content->entries = memory_resize(
        content->entries, (image->n_entries + N_ADDED_ENTRIES) * sizeof *added);
    memcpy(content->entries + image->n_entries, added, sizeof added);
    image->first_index = image->n_entries == 0 ? next : image->first_index;
    image->entries = content->entries;
    image->n_entries += N_ADDED_ENTRIES;
    content->commits += folder->n_lost; /* they cannot be recovered */
    bool saved = folder_save(folder, content);
    buffer_free(&command);
    return saved;
}

static int print_failure(const struct folder *folder, const char *problem)
{
    fprintf(stderr, "raftkv: %s: %s\n", folder->path, problem);
    return 1;
}

static void print_last_entry(const struct folder *folder,
                             const struct table_content *content)
{
    struct raft_position last = last_position(&content->image);
    printf("The data of server %" PRIu64 " end in term %" PRIu64
           " with entry %" PRIu64 ".\n",
           content->metadata.id, last.term, last.index);
    bool has_lost = folder->n_lost > 0 || content->n_damaged > 0;
    if (has_lost || folder->is_uncounted) {
        printf("Its disk %s lost what came after that. Prefer another server "
               "only if its\ndata end at the same place or later.\n",
               has_lost ? "has" : "may have");
    }
}

static int recover(const struct options *options, struct table_content *content)
{
    struct folder folder;
    if (!load_intact(&folder, options->folder, content)) {
        return print_failure(&folder, folder.problem);
    }
    if (content->metadata.id == RAFT_NONE ||
        last_position(&content->image).index == 0) {
        return print_failure(&folder, no_data_error);
    }
    print_last_entry(&folder, content);
    if (!options->alone) {
        return 0;
    }
    int code = set_addresses(&content->metadata, options);
    if (code != 0) {
        return code;
    }
    if (!save_alone(&folder, content)) {
        return print_failure(&folder, folder.problem);
    }
    puts("It is a cluster of its own now. Start it with 'raftkv serve' and its "
         "folder, and\nlet others join with new folders.");
    return 0;
}

int command_recover(int argc, char **argv)
{
    struct options options = {0};
    struct table_content content = {0};
    int code = read_options(argc, argv, &options);
    if (code != 0) {
        return code;
    }
    if (access(options.folder, F_OK) != 0) {
        return usage_error("there is no such folder", options.folder);
    }
    signal(SIGXFSZ, SIG_IGN); /* a file that grows too large is an error */
    code = recover(&options, &content);
    table_content_free(&content);
    return code;
}
