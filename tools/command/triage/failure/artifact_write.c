/* Writes saved failures, the JSON files that reproduce a run (artifact.h). */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/json.h"
#include "sim/base/json_pretty.h"
#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/run/recording_json.h"
#include "sim/scenario/expand.h"
#include "sim/scenario/parsed.h"
#include "sim/simulation.h"
#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/load/server_copy.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/machine.h"
#include "tools/command/workers/runner/runner.h"

/* Longer decisions are left out. Those of a million steps take about 70 MiB. */
#define MAX_DECISIONS_BYTES ((size_t)128 << 20)

/* How many of the steps that led to a failure are saved. */
#define TRACE_STEPS 40u

/* Only so many steps are put into words, which takes longer than making them.
 * Some steps have no line. */
#define WORDED_STEPS 20000u

#ifdef __clang__
#define COMPILER "clang " __clang_version__
#else
#define COMPILER "gcc " __VERSION__
#endif

/* --- the trace ------------------------------------------------------------ */

/* A trace sink that keeps the lines about faults, and the last lines. */
struct trace_tail {
    struct sim_trace_sink base;
    struct sim_json_writer faults; /* items of a list */
    char *last[TRACE_STEPS * 4];   /* lines, the latest at `next` - 1 */
    size_t next;
    const struct sim_simulation *simulation; /* NULL if no run is traced */
    uint64_t last_step; /* lines of later steps are left out */
};

static void add_line(struct trace_tail *tail, const char *line)
{
    size_t index = tail->next++ % (sizeof tail->last / sizeof(char *));
    free(tail->last[index]);
    tail->last[index] = sim_strdup(line);
    if (tail->simulation != NULL &&
        sim_simulation_traces_fault(tail->simulation)) {
        sim_json_put_text(&tail->faults, NULL, line);
    }
}

static void add_lines(struct sim_trace_sink *base, const char *text,
                      size_t size)
{
    struct trace_tail *tail = (struct trace_tail *)base;
    if (tail->simulation != NULL &&
        sim_simulation_whereabouts(tail->simulation).step > tail->last_step) {
        return;
    }
    while (size > 0) {
        const char *end = memchr(text, '\n', size);
        size_t length = end == NULL ? size : (size_t)(end - text);
        char *line = sim_format("%.*s", (int)length, text);
        add_line(tail, line);
        free(line);
        length += end == NULL ? 0 : 1;
        text += length;
        size -= length;
    }
}

static void put_last_steps(const struct trace_tail *tail,
                           struct sim_json_writer *writer)
{
    size_t room = sizeof tail->last / sizeof(char *);
    size_t first = tail->next > room ? tail->next - room : 0;
    sim_json_open_list(writer, "last_steps");
    for (size_t i = first; i < tail->next; i++) {
        sim_json_put_text(writer, NULL, tail->last[i % room]);
    }
    sim_json_close_list(writer);
}

static void clear_tail(struct trace_tail *tail)
{
    for (size_t i = 0; i < sizeof tail->last / sizeof(char *); i++) {
        free(tail->last[i]);
    }
    sim_json_writer_clear(&tail->faults);
}

/* --- the file ------------------------------------------------------------- */

static bool make_directory(const char *directory)
{
    struct stat there;
    if (mkdir(directory, 0777) == 0 ||
        (errno == EEXIST && stat(directory, &there) == 0 &&
         S_ISDIR(there.st_mode))) {
        return true;
    }
    return complain("cannot make the directory %s: %s", directory,
                    strerror(errno));
}

bool artifact_check_folder(const char *directory)
{
    struct stat there;
    bool is_there = stat(directory, &there) == 0;
    if (is_there && !S_ISDIR(there.st_mode)) {
        errno = ENOTDIR;
    } else if (is_there) {
        if (access(directory, W_OK | X_OK) == 0) {
            return true;
        }
    } else if (errno == ENOENT) {
        char *parent = sim_strdup(directory);
        bool good =
            *directory != '\0' && access(dirname(parent), W_OK | X_OK) == 0;
        int error = errno;
        free(parent);
        errno = *directory == '\0' ? ENOENT : error;
        if (good) {
            return true;
        }
    }
    return complain("cannot keep failures in '%s': %s", directory,
                    strerror(errno));
}

/* Writes the file, with the arguments of artifact_path(). Returns its path, or
 * NULL. The lock keeps two workers or shards from choosing the same name. */
static char *write_file(struct sim_json_writer *writer, const char *directory,
                        const char *file, const struct input_text *text,
                        uint64_t seed, const struct failure *failure,
                        uint64_t hash)
{
    sim_json_close_object(writer);
    char *pretty = sim_json_pretty(writer->text, writer->size);
    char *path = NULL;
    if (make_directory(directory)) {
        int lock = open(directory, O_RDONLY | O_CLOEXEC);
        flock(lock, LOCK_EX);
        path = artifact_path(directory, file, text, seed, failure, hash);
        if (!atomic_file_write(path, pretty, strlen(pretty))) {
            free(path);
            path = NULL;
        }
        close(lock);
    }
    free(pretty);
    sim_json_writer_clear(writer);
    return path;
}

static void put_exemptions(struct sim_json_writer *writer,
                           const struct sim_node_type *type)
{
    struct sim_text names = {0};
    const char *name;
    for (uint32_t i = 0; (name = sim_exemption_of(type, i).name) != NULL; i++) {
        sim_text_add(&names, "%s%s", i > 0 ? " " : "", name);
    }
    sim_json_put_text(writer, "exemptions",
                      names.size > 0 ? names.bytes : "none");
    free(names.bytes);
}

/* Writes the version, the run's seed, node and limits, and the failure. */
static void put_header(struct sim_json_writer *writer, const char *file,
                       uint64_t seed, const struct runner_options *options,
                       const struct server_copy *server,
                       const struct failure *failure, const char *text,
                       const char *error)
{
    const struct sim_run_options *limits = &options->simulation;
    sim_json_open_object(writer, NULL);
    sim_json_put_text(writer, "format", ARTIFACT_FORMAT);
    sim_json_put_text(writer, "version", RAFTSIM_VERSION);
    char *revision = self_revision();
    json_put_if_any(writer, "revision", revision);
    free(revision);
    sim_json_put_text(writer, "compiler", COMPILER);
    sim_json_put_text(writer, "file", file);
    sim_json_put_seed(writer, "seed", seed);
    if (!node_is_builtin(options->node)) {
        sim_json_put_text(writer, "node",
                          server->name != NULL ? server->name : options->node);
        put_exemptions(writer, limits->node_type);
    }
    sim_json_put_number(writer, "machine_version", MACHINE_VERSION);
    if (program_declared(limits->node_type).binary != NULL) {
        sim_json_put_text(writer, "binary",
                          program_declared(limits->node_type).binary);
    }
    if (limits->max_steps != SIM_UNLIMITED) {
        sim_json_put_number(writer, "max_steps", limits->max_steps);
    }
    json_put_if_nonzero(writer, "max_time_us", limits->max_time_us);
    sim_json_open_object(writer, "failure");
    failure_put(writer, failure, FAILURE_OF_FILE);
    json_put_if_any(writer, "error", error);
    if (failure->is_crash) {
        json_put_if_any(writer, "fingerprint",
                        program_fingerprint(limits->node_type));
    }
    sim_json_put_text(writer, "text", text);
    sim_json_close_object(writer);
}

/* Frees `server`. */
static void put_server_file(struct sim_json_writer *writer,
                            struct server_copy *server)
{
    if (server->text != NULL) {
        sim_json_put_text(writer, "server_file", server->text);
    }
    server_copy_clear(server);
}

static void put_scenario(struct sim_json_writer *writer,
                         const struct input_text *text, uint64_t seed)
{
    char *expanded = sim_scenario_expand(text->bytes, text->size, seed);
    sim_json_put_raw(writer, "scenario", expanded, strlen(expanded));
    free(expanded);
}

/* Repeats the run to record its decisions and its trace, for at most 1,000
 * steps more than the `first` time. Returns its root cause. */
static struct root_cause record_rerun(const struct sim_scenario *scenario,
                                      const struct runner_options *options,
                                      const struct sim_run_result *first,
                                      struct sim_recording *recording,
                                      struct trace_tail *tail,
                                      struct sim_run_result *result)
{
    struct sim_run_options rerun = options->simulation;
    rerun.recording = recording;
    rerun.trace = &tail->base;
    rerun.trace_format = SIM_TRACE_STORY;
    rerun.trace_from_step = first->steps - sim_min(first->steps, WORDED_STEPS);
    rerun.explain = root_cause_is_affordable(scenario, first);
    rerun.max_steps = sim_min(rerun.max_steps, first->steps + 1000);
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &rerun);
    sim_simulation_trace_all_events(simulation);
    /* The requests after a run matter only if something was broken there. */
    bool broken = first->violated || first->verdict == SIM_VERDICT_CONTRACT;
    program_follow(rerun.node_type, simulation);
    tail->simulation = simulation;
    tail->last_step = broken ? UINT64_MAX : first->steps;
    while (sim_simulation_advance(simulation, UINT64_MAX) ==
           SIM_VERDICT_RUNNING) {
    }
    program_end_notes(rerun.node_type);
    *result = *sim_simulation_run_result(simulation);
    struct root_cause root_cause =
        rerun.explain ? root_cause_find(simulation) : (struct root_cause){0};
    runner_free(simulation);
    return root_cause;
}

static void put_root_cause(struct sim_json_writer *writer,
                           const struct root_cause *root_cause)
{
    sim_json_open_object(writer, "guilty");
    sim_json_put_number(writer, "step", root_cause->step);
    json_put_if_any(writer, "rule", root_cause->rule);
    if (root_cause->shown_in > root_cause->step) {
        sim_json_put_number(writer, "shown_in", root_cause->shown_in);
    }
    sim_json_close_object(writer);
}

/* Writes where a program has crashed or hung, for people who read the file. */
static void put_program_stack(struct sim_json_writer *writer,
                              const struct sim_node_type *type,
                              const struct sim_run_result *result)
{
    struct diagnosis diagnosis = diagnosis_of_notes(type, result);
    if (diagnosis.statement.location.n_frames > 0) {
        diagnosis_put(writer, &diagnosis);
    }
    diagnosis_clear(&diagnosis);
}

/* Writes the decisions, unless they are too long to be read back. The run is
 * then repeated from its seed. */
static void put_decisions(struct sim_json_writer *writer,
                          const struct sim_recording *recording)
{
    struct sim_json_writer decisions = {.text = NULL};
    sim_json_open_object(&decisions, NULL);
    sim_recording_write(recording, &decisions);
    sim_json_close_object(&decisions);
    if (decisions.size < MAX_DECISIONS_BYTES) {
        sim_json_put_raw(writer, "decisions", decisions.text, decisions.size);
    }
    sim_json_writer_clear(&decisions);
}

char *artifact_save(const char *directory, const char *file,
                    const struct input_text *text,
                    const struct runner_options *options,
                    const struct runner_outcome *outcome, bool differs)
{
    uint64_t seed = options->simulation.seed;
    struct sim_scenario *scenario =
        sim_scenario_parse(text->bytes, text->size, &seed, NULL);
    struct sim_recording *recording = sim_recording_new();
    struct trace_tail tail = {.base.line = add_lines};
    struct sim_json_writer writer = {.text = NULL};
    struct sim_run_result result;
    struct failure failure;
    struct root_cause root_cause = record_rerun(
        scenario, options, &outcome->result, recording, &tail, &result);
    if (program_report_refusal(options->simulation.node_type)) {
        clear_tail(&tail);
        sim_recording_free(recording);
        sim_scenario_free(scenario);
        return NULL;
    }
    bool repeats = !differs && (result.hash == outcome->result.hash ||
                                runner_is_ended_by_node(&outcome->result));
    failure_of(&failure, &outcome->result, !repeats);
    struct server_copy server = server_copy_to_save(options->node);
    bool has_error =
        failure.is_crash || runner_is_ended_by_node(&outcome->result);
    put_header(&writer, file, seed, options, &server, &failure,
               !repeats ? "the run does not repeat"
                        : failure_message(&outcome->result),
               has_error ? program_reported_error(options->simulation.node_type)
                         : "");
    sim_json_put_number(&writer, "steps", result.steps);
    sim_json_put_number(&writer, "time_us", result.time_us);
    sim_json_put_hash(&writer, "hash", result.hash);
    if (repeats && root_cause.step > 0) {
        put_root_cause(&writer, &root_cause);
    }
    put_program_stack(&writer, options->simulation.node_type, &result);
    sim_json_open_list(&writer, "faults");
    if (tail.faults.size > 0) {
        sim_json_put_raw(&writer, NULL, tail.faults.text, tail.faults.size);
    }
    sim_json_close_list(&writer);
    put_last_steps(&tail, &writer);
    put_server_file(&writer, &server);
    put_scenario(&writer, text, seed);
    put_decisions(&writer, recording);
    clear_tail(&tail);
    sim_recording_free(recording);
    sim_scenario_free(scenario);
    return write_file(&writer, directory, file, text, seed, &failure,
                      result.hash);
}

char *artifact_save_unrecorded(const char *directory, const char *file,
                               const struct input_text *text, uint64_t seed,
                               const struct runner_options *limits,
                               const struct failure *failure,
                               const char *message, const char *last_steps,
                               const struct diagnosis *diagnosis)
{
    struct trace_tail tail = {.base.line = add_lines};
    struct sim_json_writer writer = {.text = NULL};
    add_lines(&tail.base, last_steps, strlen(last_steps));
    struct server_copy server = server_copy_to_save(limits->node);
    put_header(&writer, file, seed, limits, &server, failure, message, "");
    diagnosis_put(&writer, diagnosis);
    put_last_steps(&tail, &writer);
    put_server_file(&writer, &server);
    put_scenario(&writer, text, seed);
    clear_tail(&tail);
    return write_file(&writer, directory, file, text, seed, failure, 0);
}

/* Inserts a member before "failure", unless the file has it. `value` is JSON.
 */
static void add_member(const char *path, const char *key, const char *value)
{
    size_t size;
    char *bytes = input_read_any(path, &size);
    if (bytes == NULL) {
        return;
    }
    struct sim_json json;
    const struct sim_json_value *failure =
        sim_json_open(&json, bytes, size)
            ? sim_json_member(&json, sim_json_top(&json), "failure")
            : NULL;
    if (failure != NULL &&
        sim_json_member(&json, sim_json_top(&json), key) == NULL) {
        char *text = sim_format("%.*s\"%s\": %s,\n  %s", (int)failure->key,
                                bytes, key, value, bytes + failure->key);
        atomic_file_write(path, text, strlen(text));
        free(text);
    }
    sim_json_close(&json, NULL);
    free(bytes);
}

void artifact_add_rate(const char *path, const struct rate *rate)
{
    if (rate->runs > 0) {
        char *value =
            sim_format("{ \"runs\": %" PRIu64 ", \"failed\": %" PRIu64
                       ", \"steps\": \"%" PRIx64 "\", \"nemeses\": \"%" PRIx64
                       "\", \"timeouts_us\": %" PRIu64 " }",
                       rate->runs, rate->failed, rate->steps, rate->nemeses,
                       rate->timeouts_us);
        add_member(path, "rate", value);
        free(value);
    }
}

static void add_written_member(const char *path, const char *key,
                               struct sim_json_writer *json)
{
    char *value = sim_format("%.*s", (int)json->size, json->text);
    add_member(path, key, value);
    free(value);
    sim_json_writer_clear(json);
}

void artifact_add_place(const char *path, const struct guilty_place *place)
{
    if (guilty_place_is_known(place)) {
        struct sim_json_writer identity = {.text = NULL};
        struct sim_json_writer functions = {.text = NULL};
        identity_put(&identity, NULL, &place->cause);
        guilty_place_put(&functions, NULL, place);
        add_written_member(path, "identity", &identity);
        add_written_member(path, "place", &functions);
    }
}
