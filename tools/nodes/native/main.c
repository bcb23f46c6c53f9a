/* The native kit: a program for `--node FILE.json`. It declares what the file
 * says, and then forks for each life of a node. */
#include <ctype.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/nodes/native/clients.h"
#include "tools/nodes/native/forming.h"
#include "tools/nodes/native/kit.h"
#include "tools/nodes/native/loader.h"
#include "tools/nodes/native/machine.h"
#include "tools/nodes/native/process.h"
#include "tools/nodes/native/step.h"

/* Many short runs find more than a few long ones. */
#define MAX_COMMANDS 200
#define MAX_VALUE_BYTES 64

#define HAS_FSGSBASE 2u
#define NAME_SIZE 32

struct life life;

/* --- the machine ---------------------------------------------------------- */

/* With a huge limit for its stack, Linux would put the kit's libraries among
 * the addresses of the program. */
static void check_machine(char **argv)
{
    struct rlimit stack;
    getrlimit(RLIMIT_STACK, &stack);
    if (stack.rlim_cur > PROCESS_STACK_BYTES) {
        stack.rlim_cur = PROCESS_STACK_BYTES;
        setrlimit(RLIMIT_STACK, &stack);
        execv("/proc/self/exe", argv);
    }
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
}

static void find_inside(void)
{
    char *self = realpath("/proc/self/exe", NULL);
    settings.inside =
        sim_format("%s/inside.so", self != NULL ? dirname(self) : ".");
    if (access(settings.inside, R_OK) != 0) {
        kit_fail("%s: %s", settings.inside, strerror(errno));
    }
    if ((getauxval(AT_HWCAP2) & HAS_FSGSBASE) == 0) {
        kit_fail("the native kit needs Linux 5.9 or later, and a processor "
                 "with FSGSBASE");
    }
    free(self);
}

/* --- the declaration ------------------------------------------------------ */

static void hash_file(struct sim_hash *hash, const char *path)
{
    struct stat status;
    int file = open(path, O_RDONLY | O_CLOEXEC);
    bool has_data = fstat(file, &status) == 0 && S_ISREG(status.st_mode) &&
                    status.st_size > 0;
    size_t size = has_data ? (size_t)status.st_size : 0;
    void *data = mmap(NULL, size, PROT_READ, MAP_PRIVATE, file, 0);
    if (data != MAP_FAILED) {
        sim_hash_bytes(hash, data, size);
        munmap(data, size);
    }
    close(file);
}

/* Names the program by its bytes, and by those of the files in its command. */
static const char *fingerprint(void)
{
    static char *text;
    if (text == NULL) {
        const struct life own = life;
        struct sim_hash hash = {0};
        life.node = life.nodes = 1;
        char **words = settings_words(settings.command);
        char *program = loader_find(words[0]);
        hash_file(&hash, program);
        for (char **word = words + 1; *word != NULL; word++) {
            hash_file(&hash, *word);
        }
        text = sim_format("%s %016" PRIx64, basename(words[0]),
                          sim_hash_value(&hash));
        life = own;
        free(program);
    }
    return text;
}

static void put_name(struct byte_buffer *line)
{
    const char *file = strrchr(settings.path, '/') + 1;
    size_t size = lesser(strcspn(file, "."), NAME_SIZE);
    bytes_put(line, "\"name\":\"");
    for (size_t i = 0; i < size; i++) {
        bytes_add(line, isalnum((unsigned char)file[i]) != 0 ? file + i : "-",
                  1);
    }
    bytes_put(line, size == 0 ? "native\"," : "\",");
}

static void declare(struct byte_buffer *line)
{
    bool forms = settings.formed_into != NULL;
    bool shows = settings.shows_state || forms;
    bytes_put(line, "{\"declare\":{");
    put_name(line);
    bytes_put(line, "\"binary\":");
    bytes_put_quoted(line, fingerprint());
    if (settings.max_command_bytes > 0) {
        bytes_format(line, ",\"max_command_bytes\":%zu",
                     settings.max_command_bytes);
    }
    bytes_format(
        line,
        ",\"stays_alive\":true,\"calls\":true,\"storage\":\"files\","
        "\"opaque_messages\":true,\"shows_variables\":%s,"
        "\"assumes\":[\"ticks\",\"late_messages\"%s],"
        "\"offers\":[\"snapshots\",\"reads\"],\"features\":[%s],"
        "\"service\":[%s],\"shows\":[%s%s],"
        "\"election_timeout_us\":[%" PRIu64 "000,%" PRIu64 "000],"
        "\"max_commands\":%d,\"max_value_bytes\":%d,"
        "\"min_nodes\":%" PRIu64 ",\"max_nodes\":%" PRIu64 "}}",
        shows ? "true" : "false",
        settings.has_leases ? ",\"steady_clocks\"" : "",
        settings.has_snapshots && settings.shows_state ? "\"snapshots\"" : "",
        settings.client != NULL && !forms ? "\"write\",\"read\"" : "",
        shows ? "\"role\",\"log\",\"commit\"" : "",
        shows && settings.shows_vote ? ",\"vote\"" : "",
        settings.timeouts_ms[0], settings.timeouts_ms[1], MAX_COMMANDS,
        MAX_VALUE_BYTES, settings.nodes[0], settings.nodes[1]);
}

/* --- lives ---------------------------------------------------------------- */

static char *formed_disks(void)
{
    if (settings.form == NULL || settings.formed_into != NULL) {
        return NULL;
    }
    char *text = cJSON_PrintUnformatted(settings.top);
    char *both = sim_format("%s %s", fingerprint(), text);
    char *disks = forming_disks(both);
    free(both);
    free(text);
    return disks;
}

/* Returns when raftsim has stopped the node. If the program ends, this process
 * ends in the same way. */
static void live(const cJSON *start, bool *was_stopped)
{
    int status = 0;
    life.node = (uint32_t)settings_member(start, "node")->valueint;
    life.nodes = (uint32_t)settings_member(start, "nodes")->valueint;
    char *disks = formed_disks();
    *was_stopped = false;
    pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        step_live(start, disks);
        *was_stopped = true;
        _exit(0);
    }
    if (child < 0 || waitpid(child, &status, 0) < 0) {
        kit_fail("a node cannot be started: %s", strerror(errno));
    }
    if (WIFSIGNALED(status)) {
        signal(WTERMSIG(status), SIG_DFL);
        raise(WTERMSIG(status));
    }
    if (!*was_stopped) {
        _exit(WEXITSTATUS(status));
    }
    free(disks);
}

int main(int argc, char **argv)
{
    struct byte_buffer line = {0};
    if (argc != 2) {
        fputs("raftsim starts this program for --node FILE.json\n", stderr);
        return 2;
    }
    check_machine(argv);
    cJSON *input = cJSON_Parse(machine_receive());
    find_inside();
    settings.formed_into = getenv("RAFTSIM_FORMED_INTO");
    settings_read(argv[1]);
    if (settings.client != NULL) {
        clients_check();
    }
    bool *was_stopped = mmap(NULL, sizeof *was_stopped, PROT_READ | PROT_WRITE,
                             MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (was_stopped == MAP_FAILED) {
        kit_fail("the native kit has no memory: %s", strerror(errno));
    }
    for (;; input = cJSON_Parse(machine_receive())) {
        bool starts = strcmp(settings_text(input, "input", ""), "start") == 0;
        if (starts && settings_member(input, "life") == NULL) {
            declare(&line);
        } else {
            if (starts) {
                live(input, was_stopped);
            }
            bytes_put(&line, "{}");
        }
        machine_send(&line);
        cJSON_Delete(input);
    }
}
