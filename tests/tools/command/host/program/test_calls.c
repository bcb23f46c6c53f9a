/* Tests how raftsim checks the simulated system calls that a program requests.
 * Here it is a shell that makes one call. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/engine/linux/kernel.h"
#include "tests/tools/command/host/program/node_harness.h"
#include "tools/command/host/program/child.h"

/* Returns the node after a step with this call. */
static struct program_node step_with(const char *call)
{
    char *const argv[] = {"sh", "-c",
                          "read x; echo \"$0\"; read x; echo {}; read x",
                          (char *)call, NULL};
    struct node_harness harness;
    struct program_node *node = &harness.node;
    struct sim_kernels *kernels = sim_kernels_new(3, NULL);
    char *output;
    harness_begin(&harness, "'storage': 'files', 'calls': true");
    node->kernel = sim_kernel_of(kernels, 1);
    node->child.timeout_s = 600;
    sim_kernel_start(node->kernel, 0);
    cr_assert(program_child_start(&node->child, argv));
    harness_send(&harness);
    program__exchange(node, &output);
    struct program_node after = *node;
    program_child_end(&node->child);
    sim_kernels_free(kernels);
    harness_end(&harness);
    return after;
}

Test(program_calls, refuses_a_call_that_is_unknown_or_has_wrong_arguments)
{
    static const char *const wrong[] = {
        "[\"close\"]",         "[\"close\", 0, 0]",
        "[\"close\", \"30\"]", "[\"provide\", \"abc\"]",
        "[\"close\", 1.5]",    "[\"close\", 10000000000000000000]"};
    struct program_node node = step_with("[\"close\", 0]");
    cr_expect_str_empty(node.child.problem);
    node = step_with("[\"fork\"]");
    cr_expect_not_null(
        strstr(node.child.problem, "made an unknown call: [\"fork\"]; see"));
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        struct sim_phrase part =
            sim_phrase("made a call with wrong arguments: %s; see", wrong[i]);
        node = step_with(wrong[i]);
        cr_expect_not_null(strstr(node.child.problem, part.text), "%s",
                           wrong[i]);
    }
}

Test(program_calls, notes_that_a_program_listens)
{
    cr_expect_not(step_with("[\"socket\", 1]").has_listened);
    cr_expect(step_with("[\"listen\", 0, 1]").has_listened);
}
