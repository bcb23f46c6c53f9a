/* A program declares its abilities in its first output. Tests which
 * declarations are refused, and with what message. */
#include <criterion/criterion.h>
#include <criterion/redirect.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tests/tools/command/host/program/node_harness.h"

#define FILES "'storage': 'files', "
#define SERVICE FILES "'service': ['write', 'read'], "

/* Each row has a wrong declaration, the nearest right one, and the message. */
static const char *const rows[][3] = {
    {FILES "'service': ['write'], 'shows': []", SERVICE "'shows': []",
     "shows: a black box is known by its answers alone, so it needs "
     "\"service\": [\"write\", \"read\"]"},
    {SERVICE "'shows': [], 'features': ['snapshots']",
     SERVICE "'shows': [], 'features': ['snapshots'], 'claims': ['leader']",
     "shows: a black box cannot have \"features\", because no check could see "
     "them"},
    {SERVICE "'claims': ['leader']", SERVICE "'claims': []",
     "claims: this is for a black box, which has \"shows\": []"},
    {FILES "'service': ['read']", FILES "'service': ['write']",
     "service: \"read\" needs \"write\", and takes the place of the features "
     "\"reads\" and \"leases\""},
    {"'service': ['write']", "'service': []",
     "service: a service needs its own \"storage\""},
    {FILES "'stale_reads': true", SERVICE "'stale_reads': true",
     "stale_reads: it needs \"read\" in \"service\""},
    {"'calls': true", FILES "'calls': true",
     "calls: it needs a \"storage\", such as \"files\""},
    {FILES "'detects_damage': true",
     FILES "'detects_damage': true, 'calls': true",
     "detects_damage: only files can be corrupted, so it needs \"calls\", and "
     "cannot have \"scratch_files\""},
    {"'shows': ['log'], 'opaque_messages': true",
     "'shows': ['log', 'role'], 'opaque_messages': true",
     "shows: \"opaque_messages\" needs \"role\", or no leader could be seen"},
    {FILES "'shows_variables': true",
     FILES "'shows_variables': true, 'shows': ['role', 'log', 'commit']",
     "shows_variables: it needs a \"storage\", and \"commit\" in \"shows\""},
    {"'min_nodes': 3, 'max_nodes': 2", "'min_nodes': 3, 'max_nodes': 3",
     "max_nodes: it is below \"min_nodes\""},
    {"'max_command_bytes': 4", "'max_command_bytes': 5",
     "max_command_bytes: at least 5"},
    {"'guesses': [7]", "'guesses': ['7']",
     "guesses/0: 7 is not a guess; write it as a string"},
};

Test(program_declare, refuses_what_does_not_fit_together,
     .init = cr_redirect_stderr)
{
    struct sim_text expected = {0};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct node_harness harness;
        cr_expect_not(harness_begin(&harness, rows[i][0]), "%s", rows[i][0]);
        harness_end(&harness);
        cr_expect(harness_begin(&harness, rows[i][1]), "%s", rows[i][1]);
        harness_end(&harness);
        sim_text_add(&expected, "raftsim: --node 'mine': /declare/%s\n",
                     rows[i][2]);
    }
    fflush(stderr);
    cr_expect_stderr_eq_str(expected.bytes);
    free(expected.bytes);
}
