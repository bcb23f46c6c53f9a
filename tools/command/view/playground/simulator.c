/* The interface of the simulator as WebAssembly, for the playground: a web page
 * that advances a run and draws it.
 *
 * The page puts text into play_input(), calls a function, and reads the result
 * from play_output(). There is one run at a time. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_pretty.h"
#include "sim/base/json_write.h"
#include "sim/builtin/raft_node.h"
#include "sim/engine/run/records.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/why.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/spellings.h"
#include "tools/command/report/explain_json.h"

/* Exports a function to the page's JavaScript. */
#ifdef __wasm__
#define EXPORT(name) __attribute__((export_name(#name))) name
#else
#define EXPORT(name) name
#endif

char *play_input(size_t size);
const char *play_output(void);
size_t play_open(size_t size);
void play_run(double until_us);
size_t play_data(void);
size_t play_pretty(size_t size);

/* The events that play_run() simulates between two checks of the time. */
#define EVENTS_PER_SLICE 64u

/* The most lines of a failure's explanation, as in 'raftsim view'. */
#define NARRATIVE_LINES 24u

static struct {
    char *text; /* the input buffer, which the page fills */
    struct sim_scenario *scenario;
    struct sim_simulation *simulation;
    struct sim_json_writer output; /* the text for play_output() */
} play;

/* Returns a new input buffer of `size` bytes, and frees the previous one. */
char *EXPORT(play_input)(size_t size)
{
    free(play.text);
    play.text = malloc(size);
    return play.text;
}

/* Returns the output of the last call, whose result was its size in bytes. */
const char *EXPORT(play_output)(void)
{
    return play.output.text;
}

static void free_run(void)
{
    sim_simulation_free(play.simulation);
    sim_scenario_free(play.scenario);
    play.simulation = NULL;
    play.scenario = NULL;
}

static void put_scenario_errors(const struct sim_scenario_problems *problems)
{
    sim_json_rewind(&play.output);
    sim_json_open_list(&play.output, NULL);
    for (uint32_t i = 0; i < problems->count; i++) {
        const struct sim_scenario_problem *problem = &problems->items[i];
        sim_json_open_object(&play.output, NULL);
        sim_json_put_number(&play.output, "line", problem->line);
        sim_json_put_number(&play.output, "column", problem->column);
        sim_json_put_text(&play.output, "pointer", problem->pointer);
        sim_json_put_text(&play.output, "message", problem->message);
        sim_json_close_object(&play.output);
    }
    sim_json_close_list(&play.output);
}

/* Begins the run of the scenario in the input, with its own seed, and returns
 * 0. If it is invalid, keeps the current run, outputs the errors as JSON and
 * returns their size. */
size_t EXPORT(play_open)(size_t size)
{
    struct sim_scenario_problems problems;
    struct sim_scenario *scenario =
        sim_scenario_parse(play.text, size, NULL, &problems);
    if (scenario == NULL) {
        put_scenario_errors(&problems);
        sim_scenario_problems_free(&problems);
        return play.output.size;
    }
    free_run();
    struct sim_run_options options = {.seed = scenario->seed,
                                      .node_type = &sim_raft_node_type,
                                      .checks = true,
                                      .explain = true,
                                      .max_steps = SIM_UNLIMITED};
    play.scenario = scenario;
    play.simulation = sim_simulation_new_run(scenario, &options);
    return 0;
}

/* Lets the run go on up to this virtual time, or to its end. */
void EXPORT(play_run)(double until_us)
{
    while ((double)sim_simulation_whereabouts(play.simulation).time_us <
               until_us &&
           sim_simulation_advance(play.simulation, EVENTS_PER_SLICE) ==
               SIM_VERDICT_RUNNING) {
    }
}

static void put_failure_explanation(const struct sim_run_result *result)
{
    struct runner_outcome *outcome = calloc(1, sizeof *outcome);
    struct sim_why_story narrative;
    outcome->result = *result;
    bool is_explained =
        sim_simulation_tell_why(play.simulation, NARRATIVE_LINES, &narrative) ||
        (result->n_unmet > 0 &&
         sim_simulation_tell_missed(play.simulation, NARRATIVE_LINES,
                                    &narrative));
    for (uint32_t i = 0; i <= SIM_OBSTACLE_TO_PROGRESS; i++) {
        sim_simulation_tell_obstacle(play.simulation, i, outcome->obstacles[i]);
    }
    sim_json_open_object(&play.output, "explanation");
    explain_put_members(&play.output, "this scenario", outcome,
                        is_explained ? &narrative : NULL, NULL, NULL, NULL);
    sim_json_close_object(&play.output);
    if (is_explained) {
        sim_simulation_put_evidence(play.simulation, &narrative, &play.output,
                                    "evidence");
        sim_why_story_free(&narrative);
    }
    free(outcome);
}

/* Outputs the run so far as JSON (events, timers, hash); returns the size. */
size_t EXPORT(play_data)(void)
{
    const struct sim_run_result *result =
        sim_simulation_run_result(play.simulation);
    struct sim_json_writer *json = &play.output;
    char hash[20];
    sim_json_rewind(json);
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "version", RAFTSIM_VERSION);
    sim_json_put_text(
        json, "description",
        play.scenario->description != NULL ? play.scenario->description : "");
    snprintf(hash, sizeof hash, "%016" PRIx64, result->hash);
    sim_json_put_text(json, "hash", hash);
    put_failure_explanation(result);
    sim_simulation_put_records(play.simulation, json, "run");
    sim_simulation_put_timers(play.simulation, json, "timers");
    sim_json_close_object(json);
    return json->size;
}

/* Outputs the input's `size` bytes of JSON, indented; returns the new size. */
size_t EXPORT(play_pretty)(size_t size)
{
    char *normalized = sim_scenario_normalize(play.text, &size);
    char *pretty =
        sim_json_pretty(normalized != NULL ? normalized : play.text, size);
    free(normalized);
    sim_json_rewind(&play.output);
    sim_json_put_raw(&play.output, NULL, pretty, strlen(pretty));
    free(pretty);
    return play.output.size;
}
