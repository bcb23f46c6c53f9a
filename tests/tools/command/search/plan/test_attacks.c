/* Tests how an attack is appended to the scenario of a run that broke a rule of
 * Raft. An attack is a list of faults that tries to turn that into harm. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/search/plan/attacks.h"

static const char attack[] =
    "{\"description\": \"Node 1, node 2.\", \"duration\": \"2s\", \"faults\": ["
    "{\"at\": \"0s\", \"crash\": 1}, {\"at\": \"1s\", \"expire_timer\": 2}]}";

/* Returns a scenario with these JSON members and the attack, after node 2 has
 * broken a rule at 1 s. `rival` picks among the other nodes, from 0. Returns
 * NULL if there is no such node. */
static char *append_to(const char *members, uint32_t rival)
{
    const struct rule_violation violation = {.node = 2, .time_us = 999999};
    char *base = sim_format("{\"description\": \"B.\", %s}", members);
    char *text = test_attack_append(base, 1, &violation, attack, rival);
    free(base);
    return text;
}

static void expect_part(char *text, const char *part)
{
    cr_assert_not_null(text);
    cr_expect_not_null(strstr(text, part), "%s", text);
    free(text);
}

Test(attacks, the_steps_and_the_end_count_from_the_violation)
{
    expect_part(append_to("\"nodes\": 3", 0), "{\"crash\":2,\"at\":\"1s\"}");
    expect_part(append_to("\"nodes\": 3", 0), "\"duration\":\"3s\"");
}

Test(attacks, the_description_has_the_nodes_of_the_run)
{
    expect_part(append_to("\"nodes\": 3", 1), "plan: Node 2, node 3.");
}

Test(attacks, each_other_node_is_the_rival_in_turn)
{
    expect_part(append_to("\"nodes\": 3", 0), "\"expire_timer\":1,");
    expect_part(append_to("\"nodes\": 3", 1), "\"expire_timer\":3,");
    cr_expect_null(append_to("\"nodes\": 3", 2));
}

Test(attacks, no_timer_is_tampered_with_if_reads_rely_on_leases)
{
    char *text = append_to(
        "\"raft\": {\"lease_reads\": true, \"check_quorum\": true}", 0);
    cr_assert_not_null(text);
    cr_expect_null(strstr(text, "expire_timer"), "%s", text);
    expect_part(text, "\"crash\":2");
}
