#include "tools/nodes/native/client/forming.h"

#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/nodes/native/client/clients.h"
#include "tools/nodes/native/common/cache.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/threads.h"

/* Unless the settings say otherwise, a turn lasts this number of the longest
 * election timeouts. */
#define TURN_TIMEOUTS 4u
#define ATTEMPTS_PER_TURN 8u

#define POLL_US 50000u

#define PART_BYTES ((long)1 << 20)

/* raftsim reads lines of up to 64 MiB, in which each byte takes two digits. */
#define MAX_WRITE_BYTES (((size_t)32 << 20) - PAGE_BYTES)

/* A disk is the id of the process that formed it, and then a list of records: a
 * size, or FOLDER; a path with its 0; the data. */
#define FOLDER ((int64_t)-1)

static uint64_t turn_ms(void)
{
    return settings.form.turn_ms > 0
               ? settings.form.turn_ms
               : TURN_TIMEOUTS * settings.election_timeout_ms[1];
}

static uint64_t turn_begin_ns(uint32_t number)
{
    return incarnation.started_ns + number * turn_ms() * NS_PER_MS;
}

uint64_t forming_day_shift_ns(void)
{
    return source.formed_into != NULL && settings.form.program.command != NULL
               ? (machine.nodes + 4) * turn_ms() * NS_PER_MS
               : 0;
}

static void write_real(const char *path, const struct sim_text *text)
{
    FILE *file = fopen(path, "wb");
    if (file == NULL || fwrite(text->bytes, 1, text->size, file) < text->size ||
        fclose(file) != 0) {
        kit_fail("%s: %s", path, strerror(errno));
    }
}

/* Adds all of a real file. Returns false, with errno, if that fails. */
static bool read_real(struct sim_text *text, const char *path)
{
    FILE *file = fopen(path, "rb");
    struct stat status;
    if (file == NULL || fstat(fileno(file), &status) != 0) {
        return false;
    }
    size_t size = (size_t)status.st_size;
    bool is_whole = fread(bytes_extend(text, size), 1, size, file) == size;
    return fclose(file) == 0 && is_whole;
}

/* --- disks ---------------------------------------------------------------- */

/* Returns the name of this machine's disk. Client programs share one. */
static uint32_t own_disk(void)
{
    return machine.node <= machine.nodes ? machine.node : 0;
}

static void add_record(struct sim_text *disk, int64_t size, const char *path)
{
    bytes_add(disk, &size, sizeof size);
    bytes_add(disk, path, strlen(path) + 1);
}

static void add_file(struct sim_text *disk, const char *path)
{
    struct sim_text data = {0};
    int file = (int)kernel_call("open", "isi", -1, path, O_RDONLY);
    while (kernel_call("read", "in", file, PART_BYTES) > 0) {
        size_t size = 0;
        const char *part = kernel_next_data(&size);
        bytes_add(&data, part, size);
    }
    kernel_call("close", "i", file);
    add_record(disk, (int64_t)data.size, path);
    bytes_add(disk, data.bytes, data.size);
    bytes_free(&data);
}

/* Adds the paths in a folder, each with its 0; a folder's ends with '/'. */
static void list_into(struct sim_text *paths, const char *path)
{
    int folder = (int)kernel_call("open", "isi", -1, path, O_DIRECTORY);
    for (long count = kernel_call("list", "i", folder); count > 0; count--) {
        size_t size = 0;
        const char *name = kernel_next_data(&size);
        kernel_next_int();
        sim_text_add(paths, "%s%s%s", path, name,
                     kernel_next_int() != 0 ? "/" : "");
        bytes_add(paths, "", 1);
    }
    kernel_call("close", "i", folder);
}

void forming_keep_disk(void)
{
    struct sim_text disk = {0};
    struct sim_text paths = {0};
    if (own_disk() == 0 && machine.now_ns >= turn_begin_ns(machine.nodes + 2)) {
        kit_fail("/form/program: it takes too long; raise \"turn_ms\"");
    }
    memory_write_back();
    bytes_add(&disk, &machine.process, sizeof machine.process);
    list_into(&paths, "/");
    for (size_t at = 0; at < paths.size; at += strlen(paths.bytes + at) + 1) {
        char *path = sim_strdup(paths.bytes + at);
        if (path[strlen(path) - 1] == '/') {
            add_record(&disk, FOLDER, path);
            list_into(&paths, path);
        } else {
            add_file(&disk, path);
        }
        free(path);
    }
    char *real = sim_format("%s/%" PRIu32, source.formed_into, own_disk());
    write_real(real, &disk);
    free(real);
    bytes_free(&paths);
    bytes_free(&disk);
}

/* A large file is mostly a preallocated log, whose zeros become a hole. */
static void restore_file(const char *path, const char *data, size_t size)
{
    int file = (int)kernel_call("open", "isi", -1, path, O_WRONLY | O_CREAT);
    if (size > MAX_WRITE_BYTES) {
        kernel_call("truncate", "in", file, (long)size);
        while (size > 0 && data[size - 1] == 0) {
            size--;
        }
    }
    for (size_t at = 0; at == 0 || at < size; at += MAX_WRITE_BYTES) {
        kernel_call("write", "ib", file, data + at,
                    sim_min(size - at, MAX_WRITE_BYTES));
    }
    kernel_call("close", "i", file);
}

void forming_restore(const char *folder)
{
    struct sim_text disk = {0};
    char *real = sim_format("%s/%" PRIu32, folder, own_disk());
    if (!read_real(&disk, real)) {
        kit_fail("%s: %s", real, strerror(errno));
    }
    /* The same id means the same seed, which would repeat the disk's UUIDs. */
    size_t at = sim_min(sizeof machine.process, disk.size);
    if (memcmp(disk.bytes, &machine.process, at) == 0) {
        machine.random.state = ~machine.random.state;
    }
    while (at < disk.size) {
        int64_t size = 0;
        memcpy(&size, disk.bytes + at, sim_min(sizeof size, disk.size - at));
        const char *path = disk.bytes + sim_min(at + sizeof size, disk.size);
        at += sizeof size + strlen(path) + 1;
        if (at > disk.size ||
            (size != FOLDER && (size_t)size > disk.size - at)) {
            kit_fail("%s is damaged. Remove its folder.", real);
        }
        if (size == FOLDER) {
            kernel_call("provide", "s", path);
        } else {
            restore_file(path, disk.bytes + at, (size_t)size);
            at += (size_t)size;
        }
    }
    bytes_free(&disk);
    free(real);
}

/* --- the run that forms the cluster --------------------------------------- */

static const struct sim_server_turn *own_turn(void)
{
    return machine.node == 1 ? &settings.form.first : &settings.form.others;
}

void forming_wait_for_turn(uint32_t number)
{
    threads_wait(SLEEPS, turn_begin_ns(number));
}

static void ask_until_ok(uint32_t node, const char *key,
                         const struct sim_server_request *request)
{
    struct sim_text reply = {0};
    for (uint32_t i = 1; request->is_given; i++) {
        threads_wait(SLEEPS, machine.now_ns +
                                 turn_ms() * NS_PER_MS / ATTEMPTS_PER_TURN);
        reply.size = 0;
        if (clients_ask(node, request, NULL, &reply) == SIM_OUTCOME_OK) {
            break;
        }
        if (i == ATTEMPTS_PER_TURN) {
            kit_fail("/form: \"%s\" of node %" PRIu32
                     " gets no OK, but: %.200s",
                     key, machine.node, reply.bytes);
        }
    }
    bytes_free(&reply);
}

static void run_turn(void *argument)
{
    (void)argument;
    forming_wait_for_turn(machine.node);
    ask_until_ok(machine.node, "ask_itself", &own_turn()->ask_itself);
    ask_until_ok(1, "ask_first", &own_turn()->ask_first);
    forming_wait_for_turn(machine.nodes + 2);
    forming_keep_disk();
}

const char *forming_take_turn(void)
{
    const char *command = own_turn()->command;
    threads_start(run_turn, NULL);
    if (command != NULL) {
        forming_wait_for_turn(machine.node);
    }
    return or_default(command, settings.command);
}

/* --- making that run ------------------------------------------------------ */

/* With this timeout, raftsim does not scale the program's clock. */
static void write_scenario(const char *path)
{
    struct sim_text text = {0};
    uint64_t timeout_us =
        (settings.election_timeout_ms[0] + settings.election_timeout_ms[1]) *
        1000 / 3;
    sim_text_add(&text,
                 "{\"description\": \"The nodes join one by one.\", "
                 "\"nodes\": %" PRIu32 ", \"duration\": \"%" PRIu64 "ms\", "
                 "\"raft\": {\"election_timeout\": \"%" PRIu64 "us\", "
                 "\"heartbeat_interval\": \"%" PRIu64 "us\"}, "
                 "\"workload\": {\"clients\": 0}, "
                 "\"expect\": {\"progress_within\": \"never\"}}",
                 machine.nodes, (machine.nodes + 3) * turn_ms(), timeout_us,
                 timeout_us / 4);
    write_real(path, &text);
    bytes_free(&text);
}

/* Forming may take longer than raftsim waits for a line, so this makes a call
 * that has no effect. The run that forms has that limit for each of its steps.
 */
static void wait_briefly(void)
{
    usleep(POLL_US);
    kernel_call("close", "i", -1);
}

static _Noreturn void become_raftsim(const char *folder, const char *output)
{
    char *scenario = sim_format("%s/forming.json", folder);
    int file = open(output, O_WRONLY | O_CREAT | O_TRUNC, 0666);
    prctl(PR_SET_PDEATHSIG, SIGKILL); /* The lock ends with the kit. */
    write_scenario(scenario);
    dup2(file, STDOUT_FILENO);
    dup2(file, STDERR_FILENO);
    setenv("RAFTSIM_FORMED_INTO", folder, 1);
    setenv("RAFTSIM_PRINTS", "1", 1);
    setenv("XDG_STATE_HOME", folder, 1);
    /* NOLINTNEXTLINE(clang-analyzer-core.*): raftsim sets it for each kit. */
    execl(getenv("RAFTSIM"), "raftsim", "run", scenario, "--node", source.path,
          "--quiet", (char *)NULL);
    perror("raftsim");
    _exit(2);
}

static void form(const char *folder, const char *mark)
{
    char *output = sim_format("%s/output", folder);
    char *last =
        sim_format("%s/%" PRIu32, folder,
                   settings.form.program.command != NULL ? 0 : machine.nodes);
    struct sim_text text = {0};
    int status = 0;
    pid_t child = fork();
    if (child == 0) {
        become_raftsim(folder, output);
    }
    pid_t ended = child;
    while (child > 0 && (ended = waitpid(child, &status, WNOHANG)) == 0) {
        wait_briefly();
    }
    if (ended < 0 || status != 0 || access(last, F_OK) != 0) {
        read_real(&text, output);
        fputs(text.bytes + text.size - sim_min(text.size, PAGE_BYTES), stderr);
        kit_fail("a cluster of %" PRIu32 " nodes did not form. All that they "
                 "printed is in %s.",
                 machine.nodes, output);
    }
    sim_text_put(&text, "");
    write_real(mark, &text);
    bytes_free(&text);
    free(last);
    free(output);
}

char *forming_disks(const char *fingerprint)
{
    struct sim_hash hash = {0};
    sim_hash_bytes(&hash, (const uint8_t *)fingerprint, strlen(fingerprint));
    cache_hash_age(&hash, getenv("RAFTSIM"));
    cache_hash_age(&hash, "/proc/self/exe");
    char *mark = cache_path(sim_phrase("formed/%016" PRIx64 "-%" PRIu32 "/done",
                                       sim_hash_value(&hash), machine.nodes)
                                .text);
    char *folder = sim_format("%.*s", (int)(strrchr(mark, '/') - mark), mark);
    int lock = open(folder, O_RDONLY | O_CLOEXEC);
    while (lock < 0 || flock(lock, LOCK_EX | LOCK_NB) != 0) {
        if (lock < 0 || errno != EWOULDBLOCK) {
            kit_fail("%s: %s. Set XDG_CACHE_HOME to another folder.", folder,
                     strerror(errno));
        }
        wait_briefly();
    }
    if (access(mark, F_OK) != 0) {
        form(folder, mark);
    }
    close(lock);
    free(mark);
    return folder;
}
