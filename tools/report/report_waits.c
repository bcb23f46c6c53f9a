/* What clients felt: latencies and the longest wait, for people and programs.
 */
#include "tools/cli/terminal.h"
#include "tools/report/report.h"
#include "tools/report/report_json.h"

/* The width of the label before a line, as in report_figures.c. */
#define INDENT 17u

static bool was_asked_for(const struct sim_result *result, uint32_t kind)
{
    return result->latencies[kind].count > 0 ||
           result->longest_without_us[kind] > 0;
}

/* --- for people ----------------------------------------------------------- */

static void print_time(FILE *out, uint64_t us)
{
    fprintf(out, "%5" PRIu64 ".%06" PRIu64 " s", us / 1000000, us % 1000000);
}

void report_print_waits(const struct sim_result *result, FILE *out)
{
    bool any = false;
    for (uint32_t kind = 0; kind < SIM_WAITS_FOR_COUNT; kind++) {
        const struct sim_latency *latency = &result->latencies[kind];
        if (!was_asked_for(result, kind)) {
            continue;
        }
        if (!any) {
            fprintf(out, "  %-18s%14s%14s%14s%16s\n", "latency", "median",
                    "99%", "longest", "no answer for");
            any = true;
        }
        fprintf(out, "    %-16s", sim_waits_for_name(kind));
        if (latency->count > 0) {
            print_time(out, latency->median_us);
            print_time(out, latency->p99_us);
            print_time(out, latency->longest_us);
        } else {
            fprintf(out, "%14s%14s%14s", "-", "-", "-");
        }
        fputs("  ", out);
        print_time(out, result->longest_without_us[kind]);
        fputc('\n', out);
    }
    if (result->longest_wait.waited_us > 0) {
        char text[SIM_WAIT_TEXT_SIZE];
        fprintf(out, "  %-*s", (int)INDENT - 2, "longest wait");
        terminal_hang(out, TERMINAL_PLAIN,
                      sim_wait_describe(&result->longest_wait, text), INDENT,
                      terminal_width(out));
    }
    if (result->overloaded_waits > 0) {
        char number[REPORT_NUMBER_SIZE];
        char text[256];
        snprintf(
            text, sizeof text,
            "%s entries were still not committed at the end. So it is not "
            "known whether the cluster still makes progress: the command that "
            "would show it waits behind them",
            report_grouped(number, result->backlog));
        fprintf(out, "  %-*s", (int)INDENT - 2, "backlog");
        terminal_hang(out, TERMINAL_PLAIN, text, INDENT, terminal_width(out));
    }
}

/* --- for programs --------------------------------------------------------- */

static void add_latency(cJSON *object, const struct sim_latency *latency)
{
    add_number(object, "median_us", latency->median_us);
    add_number(object, "p99_us", latency->p99_us);
    add_number(object, "longest_us", latency->longest_us);
}

static void add_longest(cJSON *object, const struct sim_wait *wait)
{
    char text[SIM_WAIT_TEXT_SIZE];
    if (wait->waited_us == 0) {
        cJSON_AddNullToObject(object, "longest_wait");
        return;
    }
    cJSON *item = cJSON_AddObjectToObject(object, "longest_wait");
    add_number(item, "client", wait->client);
    add_number(item, "waited_us", wait->waited_us);
    add_number(item, "from_us", wait->from_us);
    add_number(item, "until_us", wait->until_us);
    cJSON_AddStringToObject(item, "operation",
                            sim_waits_for_name(wait->asks_for));
    cJSON_AddStringToObject(item, "key", wait->key);
    cJSON_AddBoolToObject(item, "answered", wait->end == SIM_WAIT_ANSWERED);
    add_number(item, "given_up", wait->given_up);
    add_number(item, "node", wait->node);
    cJSON_AddStringToObject(item, "reason", sim_wait_reason_name(wait->reason));
    add_number(item, "leaderless_us", wait->leaderless_us);
    cJSON_AddStringToObject(item, "text", sim_wait_describe(wait, text));
}

void report_json_add_waits(cJSON *object, const struct sim_result *result,
                           uint32_t nodes)
{
    cJSON *kinds = cJSON_AddObjectToObject(object, "latencies");
    for (uint32_t kind = 0; kind < SIM_WAITS_FOR_COUNT; kind++) {
        if (was_asked_for(result, kind)) {
            cJSON *item =
                cJSON_AddObjectToObject(kinds, sim_waits_for_name(kind));
            add_number(item, "answers", result->latencies[kind].count);
            add_latency(item, &result->latencies[kind]);
            add_number(item, "longest_without_us",
                       result->longest_without_us[kind]);
        }
    }
    cJSON *list = cJSON_AddArrayToObject(object, "latencies_by_node");
    for (uint32_t node = 1; node <= nodes; node++) {
        cJSON *item = cJSON_CreateObject();
        add_number(item, "node", node);
        add_number(item, "requests", result->latencies_of_nodes[node].count);
        add_number(item, "unanswered", result->silent[node]);
        add_latency(item, &result->latencies_of_nodes[node]);
        cJSON_AddItemToArray(list, item);
    }
    add_longest(object, &result->longest_wait);
    add_number(object, "overloaded_waits", result->overloaded_waits);
    add_number(object, "backlog", result->backlog);
}
