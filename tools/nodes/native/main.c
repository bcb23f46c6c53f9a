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
#include "tools/nodes/native/admin.h"
#include "tools/nodes/native/answer.h"
#include "tools/nodes/native/clients.h"
#include "tools/nodes/native/forming.h"
#include "tools/nodes/native/glue.h"
#include "tools/nodes/native/kit.h"
#include "tools/nodes/native/leader.h"
#include "tools/nodes/native/loader.h"
#include "tools/nodes/native/machine.h"
#include "tools/nodes/native/process.h"
#include "tools/nodes/native/sanitizers.h"
#include "tools/nodes/native/step.h"
#include "tools/nodes/native/templates.h"

/* Many short runs find more than a few long ones. */
#define USUAL_COMMANDS 200
#define USUAL_VALUE_BYTES 64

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
    char *path = sim_format("%s/inside.so", self != NULL ? dirname(self) : ".");
    life.inside_path = realpath(path, NULL); /* A stack has it by this name. */
    if (life.inside_path == NULL || access(life.inside_path, R_OK) != 0) {
        kit_fail("%s: %s", path, strerror(errno));
    }
    free(path);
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

/* Adds a command's program and files, and returns the program's name. */
static const char *hash_command(struct sim_hash *hash, const char *command)
{
    char **words = template_arguments(command);
    char *program = loader_find(words[0]);
    sanitizers_refuse(program);
    hash_file(hash, program);
    for (char **word = words + 1; *word != NULL; word++) {
        hash_file(hash, *word);
    }
    free(program);
    return basename(words[0]);
}

/* Names the program by the bytes of its versions, and of their files. */
static const char *fingerprint(void)
{
    static char *text;
    if (text == NULL) {
        const struct life own = life;
        struct sim_hash hash = {0};
        life.node = life.nodes = 1;
        const char *name = hash_command(&hash, settings.command);
        if (settings.upgrade != NULL) {
            hash_command(&hash, settings.upgrade);
        }
        text = sim_format("%s %016" PRIx64, name, sim_hash_value(&hash));
        life = own;
    }
    return text;
}

static void put_name(struct sim_json_writer *line)
{
    const char *file = strrchr(source.path, '/') + 1;
    char name[NAME_SIZE + 1] = "";
    for (size_t i = 0; i < lesser(strcspn(file, "."), NAME_SIZE); i++) {
        name[i] = (char)(isalnum((unsigned char)file[i]) != 0 ? file[i] : '-');
    }
    sim_json_put_text(line, "name", name[0] != '\0' ? name : "native");
}

/* Adds a list of the words that are separated by spaces. */
static void put_words(struct sim_json_writer *line, const char *name,
                      const char *words)
{
    sim_json_open_list(line, name);
    for (int size; (size = (int)strcspn(words, " ")) > 0;
         words += size + (words[size] == ' ')) {
        sim_json_put_text(line, NULL, sim_phrase("%.*s", size, words).text);
    }
    sim_json_close_list(line);
}

static void declare(struct sim_json_writer *line)
{
    bool forms = source.formed_into != NULL;
    bool shows = settings.state || forms;
    const char *shown =
        settings.shows_vote ? "role log commit vote" : "role log commit";
    sim_json_open_object(line, "declare");
    put_name(line);
    answer_put_text(line, "binary", fingerprint());
    sim_json_put_bool(line, "stays_alive", true);
    sim_json_put_bool(line, "calls", true);
    sim_json_put_bool(line, "watches_ends", true);
    sim_json_put_bool(line, "prints_stack", true);
    sim_json_put_bool(line, "debugs", true);
    sim_json_put_bool(line, "upgrades", settings.upgrade != NULL);
    sim_json_put_bool(line, "detects_damage", settings.detects_damage);
    sim_json_put_text(line, "storage", "files");
    sim_json_put_bool(line, "opaque_messages", true);
    sim_json_put_bool(line, "shows_variables", shows);
    put_words(line, "assumes",
              sim_phrase("%sticks late_messages%s",
                         settings.features.members_at_commit
                             ? "members_at_commit "
                             : "",
                         settings.leases ? " steady_clocks" : "")
                  .text);
    put_words(line, "offers", "snapshots reads members joint transfer");
    put_words(line, "features",
              settings.state
                  ? sim_phrase("%s%s%s%s",
                               settings.features.members ? "members " : "",
                               settings.features.joint ? "joint " : "",
                               settings.features.transfer ? "transfer " : "",
                               settings.snapshots ? "snapshots" : "")
                        .text
                  : admin_features());
    sim_json_put_bool(line, "learners", settings.features.learners);
    put_words(line, "service",
              settings.client.is_given && !forms ? clients_calls() : "");
    sim_json_put_bool(line, "stale_reads",
                      !forms && settings.client.stale_reads);
    put_words(line, "shows", shows ? shown : "");
    put_words(line, "claims", leader_claims());
    sim_json_open_list(line, "election_timeout_us");
    sim_json_put_number(line, NULL, settings.election_timeout_ms[0] * 1000);
    sim_json_put_number(line, NULL, settings.election_timeout_ms[1] * 1000);
    sim_json_close_list(line);
    sim_json_put_number(line, "usual_commands", USUAL_COMMANDS);
    sim_json_put_number(line, "usual_value_bytes", USUAL_VALUE_BYTES);
    if (settings.max_command_length > 0) {
        sim_json_put_number(line, "max_command_bytes",
                            (settings.max_command_length -
                             strlen(COMMAND_BEGINNING COMMAND_END)) /
                                2);
    }
    sim_json_put_number(line, "min_nodes", settings.nodes[0]);
    sim_json_put_number(line, "max_nodes", settings.nodes[1]);
    sim_json_close_object(line);
}

/* --- lives ---------------------------------------------------------------- */

static char *formed_disks(void)
{
    if (!settings.form.is_given || source.formed_into != NULL) {
        return NULL;
    }
    char *both = sim_format("%s %s", fingerprint(), source.text);
    char *disks = forming_disks(both);
    free(both);
    return disks;
}

static void set_up(const cJSON *start)
{
    int status = 0;
    pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        step_set_up(start);
    }
    if (child < 0 || waitpid(child, &status, 0) < 0) {
        kit_fail("a node cannot be started: %s", strerror(errno));
    }
    if (status != 0) { /* The child has said why. */
        _exit(2);
    }
}

/* Returns when raftsim has stopped the node. If the program ends, this process
 * ends in the same way. */
static void live(const cJSON *start, bool *was_stopped)
{
    int status = 0;
    life.node = (uint32_t)input_number(start, "node");
    life.nodes = (uint32_t)input_number(start, "nodes");
    life.is_upgraded = input_member(start, "upgraded") != NULL;
    char *disks = formed_disks();
    if (settings.setup.others != NULL && disks == NULL &&
        input_number(start, "life") == 1) {
        set_up(start);
    }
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
    if (argc != 2) {
        fputs("raftsim starts this program for --node FILE.json\n", stderr);
        return 2;
    }
    check_machine(argv);
    cJSON *input = cJSON_Parse(machine_receive());
    find_inside();
    settings_read(argv[1]);
    bool *was_stopped = mmap(NULL, sizeof *was_stopped, PROT_READ | PROT_WRITE,
                             MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (was_stopped == MAP_FAILED) {
        kit_fail("the native kit has no memory: %s", strerror(errno));
    }
    for (;; input = cJSON_Parse(machine_receive())) {
        bool starts =
            strcmp(or_default(input_text(input, "input"), ""), "start") == 0;
        if (starts && input_member(input, "life") == NULL) {
            declare(answer_object());
        } else if (starts) {
            live(input, was_stopped);
        }
        answer_send();
        cJSON_Delete(input);
    }
}
