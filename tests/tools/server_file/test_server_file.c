/* Tests the reader of a server's file: the JSON settings that say how raftsim
 * runs a native server. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/scenario/scenario.h"
#include "tools/server_file/server_file.h"

/* The beginning of each file, with two required keys. */
#define REQUIRED                                                               \
    "{\"election_timeout_ms\": [1.505e2, 300], \"addresses\": [\"a:1\"], "

/* The values are never freed, so they have to stay reachable. */
static struct sim_server_file file;

static void read_file(const char *text)
{
    struct sim_scenario_problems problems;
    cr_assert(sim_server_file_read(text, strlen(text), &file, &problems), "%s",
              problems.count > 0 ? problems.items[0].message : "");
}

Test(server_file, a_key_that_is_left_out_has_its_default)
{
    read_file(REQUIRED "\"command\": \"./a\", \"state\": true}");
    cr_assert_eq(file.election_timeout_ms[0], 150);
    cr_assert_eq(file.nodes[0], 3);
    cr_assert_eq(file.nodes[1], 0);
    cr_assert(file.shows_vote);
    cr_assert_not(file.client.is_given);
    cr_assert_not(file.form.is_given);
    cr_assert_eq(file.environment.n_items, 0);
}

Test(server_file, a_list_of_features_sets_only_their_flags)
{
    read_file(REQUIRED "\"command\": \"./a\", \"state\": true, "
                       "\"features\": [\"joint\", \"members\"]}");
    cr_assert(file.features.members && file.features.joint);
    cr_assert_not(file.features.transfer || file.features.learners);
}

Test(server_file, nested_keys_reach_their_fields)
{
    read_file(REQUIRED
              "\"command\": \"./a\", \"restart_on_exit\": [1, 7], \"client\": "
              "{\"protocol\": \"raw\", "
              "\"frame\": {\"length\": \"le16\", \"extra\": -2}, "
              "\"write\": {\"request\": \"{key}{value}\", \"ok\": \"+\"}, "
              "\"read\": {\"request\": \"{key}\", \"ok\": \"*\", "
              "\"encoding\": \"hex\"}}}");
    cr_assert_eq(file.restart_on_exit.n_items, 2);
    cr_assert_eq(file.restart_on_exit.items[1], 7);
    cr_assert_eq(file.client.protocol, SIM_SERVER_RAW);
    cr_assert_eq(file.client.frame.extra, -2);
    cr_assert_str_eq(file.client.frame.length, "le16");
    cr_assert_str_eq(file.client.framing_key, "frame");
    cr_assert_str_eq(file.client.encoding, "hex");
    cr_assert_str_eq(file.client.calls[SIM_SERVER_WRITE].ok, "+");
    cr_assert_not(file.client.calls[SIM_SERVER_APPEND].is_given);
}

Test(server_file, what_is_not_json_is_refused_with_its_place)
{
    static const char *const commands[] = {"\"a\tb\"", "\"\xe4\""};
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        char text[256];
        struct sim_scenario_problems problems;
        snprintf(text, sizeof text, REQUIRED "\n\"command\": %s}", commands[i]);
        cr_assert_not(
            sim_server_file_read(text, strlen(text), NULL, &problems));
        cr_expect_eq(problems.items[0].line, 2, "%s",
                     problems.items[0].message);
        sim_scenario_problems_free(&problems);
    }
}
