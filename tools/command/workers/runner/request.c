#include "tools/command/workers/runner/request.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/host/load/node.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/runner/runner.h"

const char *run_request_node(const struct run_request *request)
{
    return request->node != NULL ? request->node : NODE_BUILTIN;
}

struct sim_run_options run_request_simulation(const struct run_request *request)
{
    return (struct sim_run_options){
        .seed = request->seed.value,
        .checks = !request->no_checks,
        .max_steps =
            request->max_steps.given ? request->max_steps.value : SIM_UNLIMITED,
        .max_time_us = request->max_time_us,
    };
}

enum exit_code run_request_load(struct run_request *request, const char *saved,
                                const char *path,
                                const struct command_line *line,
                                const struct sim_node_type **type)
{
    enum exit_code code;
    guard_set_reports_in_json(request->json &&
                              !output_is_stdout(request->trace));
    if (request->node == NULL && saved != NULL) {
        request->node = saved;
        code = node_load_saved(saved, path, line->program, line->command, type);
    } else {
        request->node = run_request_node(request);
        code = node_load(request->node, type);
        request->type = code == EXIT_AS_EXPECTED ? *type : NULL;
    }
    if (request->spares_nodes) {
        runner_keep_failed_nodes();
    }
    if (request->memory_bytes > 0) {
        child_limit_own_memory(request->memory_bytes);
    }
    return code != EXIT_AS_EXPECTED || request->skip_start_check
               ? code
               : node_check_start(*type);
}

bool run_request_is_twice(const struct run_request *request, uint64_t seed)
{
    return request->double_check > 0 && seed % request->double_check == 0;
}

struct run_request run_request_single(const struct run_request *request,
                                      uint64_t seed, bool twice)
{
    struct run_request single = *request;
    single.seed = (struct option_number){.given = true, .value = seed};
    single.double_check = twice ? 1 : 0;
    single.seeds = (struct option_seeds){.given = false};
    single.until_failure = false;
    single.guided = false;
    return single;
}

struct strvec run_request_settings(const struct run_request *request)
{
    struct strvec settings = {0};
    strvec_add_all(&settings, &request->set);
    if (request->only_rule != NULL) {
        strvec_add(&settings, "only_rule=%s", request->only_rule);
    }
    return settings;
}

/* --- command lines -------------------------------------------------------- */

static void add_options(const struct run_request *request, const char *command,
                        enum option_forwarding forwarding,
                        struct strvec *arguments)
{
    struct option_table table;
    struct run_request whole = *request;
    whole.set = run_request_settings(request);
    options_list(&table, run_request_rows, command);
    options_write(&table, &whole, forwarding, arguments);
    strvec_free(&whole.set);
}

bool run_request_fits_failure(const struct run_request *request,
                              const char *path)
{
    struct run_request rest = *request;
    struct strvec options = {0};
    rest.node = NULL;
    add_options(&rest, "run", FORWARD_TO_REPRO, &options);
    bool fits = options.count == 0;
    if (!fits) {
        complain("%s is a saved failure, which already holds the seed, what "
                 "was left out and what was expected; leave %s out",
                 input_name(path), options.items[0]);
    }
    strvec_free(&options);
    return fits;
}

struct strvec run_request_argv(const struct run_request *request,
                               const char *executable, const char *command,
                               const char *const *files, size_t n_files)
{
    struct strvec arguments = {0};
    strvec_add(&arguments, "%s", executable);
    strvec_add(&arguments, "%s", command);
    strvec_add(&arguments, "--json");
    add_options(request, command, FORWARD_TO_WORKERS, &arguments);
    /* That is the default, except for a saved failure. */
    if (strcmp(command, "replay") == 0 && request->node != NULL &&
        strcmp(request->node, NODE_BUILTIN) == 0) {
        strvec_add(&arguments, "--node=" NODE_BUILTIN);
    }
    if (n_files > 0) {
        strvec_add(&arguments, "--");
    }
    for (size_t i = 0; i < n_files; i++) {
        strvec_add(&arguments, "%s", files[i]);
    }
    return arguments;
}

char *run_request_command(const struct run_request *request,
                          const char *program, const char *command,
                          const char *path)
{
    struct strvec options = {0};
    struct sim_text line = {0};
    char *operand = path != NULL ? shipped_operand(path) : NULL;
    char *start = quoting_command(program, command, operand);
    free(operand);
    sim_text_put(&line, start);
    free(start);
    add_options(request, command, FORWARD_TO_REPRO, &options);
    for (size_t i = 0; i < options.count; i++) {
        quoting_add(&line, options.items[i]);
    }
    strvec_free(&options);
    return line.bytes;
}
