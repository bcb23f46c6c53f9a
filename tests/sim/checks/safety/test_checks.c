/* Tests the table of checks, which lists each way in which a run can fail.
 * Saved failures hold the checks' identifiers, so these must not change. */
#include <criterion/criterion.h>
#include <ctype.h>
#include <string.h>

#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"

/* Returns the name of the check's property, or "contract" if it checks the
 * interface between a node and the simulator. */
static const char *owner_of(enum sim_check check)
{
    enum sim_property property = sim_check_property(check);
    return property == SIM_CONTRACT ? "contract" : sim_property_name(property);
}

Test(checks, are_named_after_their_property)
{
    for (int i = 0; i < SIM_CHECK_COUNT; i++) {
        const char *name = sim_check_name((enum sim_check)i);
        const char *owner = owner_of((enum sim_check)i);
        if (strcmp(owner, "contract") == 0 && name[0] == 'n') {
            owner = "node";
        }
        size_t size = strlen(owner);
        cr_assert_not_null(name, "check %d has no name", i);
        cr_expect(strncmp(name, owner, size) == 0 && name[size] == '.', "%s",
                  name);
        cr_expect(islower((unsigned char)name[size + 1]), "%s", name);
        cr_expect_eq(strspn(name + size + 1, "abcdefghijklmnopqrstuvwxyz_"),
                     strlen(name + size + 1), "%s", name);
    }
}

Test(checks, have_a_name_each)
{
    for (int i = 0; i < SIM_CHECK_COUNT; i++) {
        for (int j = 0; j < i; j++) {
            cr_expect_str_neq(sim_check_name((enum sim_check)i),
                              sim_check_name((enum sim_check)j));
        }
    }
}

Test(checks, exist_for_each_property)
{
    for (int property = 0; property < SIM_PROPERTY_COUNT; property++) {
        int count = 0;
        for (int i = 0; i < SIM_CHECK_COUNT; i++) {
            count += (int)sim_check_property((enum sim_check)i) == property;
        }
        cr_expect_gt(count, 0, "property %d", property);
    }
}

/* The number of characters that fit a phone's screen. A headline is measured
 * with its placeholders, which are longer than most of their values. */
#define LONGEST_HEADLINE 56u

Test(checks, each_violation_has_a_short_headline)
{
    for (int i = 0; i < SIM_CHECK_COUNT; i++) {
        const char *headline = sim_check_headline((enum sim_check)i);
        const char *name = sim_check_name((enum sim_check)i);
        if (sim_check_property((enum sim_check)i) != SIM_CONTRACT) {
            cr_assert_not_null(headline, "%s", name);
            cr_expect_leq(strlen(headline), LONGEST_HEADLINE, "%s", name);
        }
    }
}
