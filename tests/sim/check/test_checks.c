/* Tests the table of checks, which lists each way in which a run can fail.
 * Saved failures hold the checks' identifiers, so these must not change. */
#include <criterion/criterion.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "sim/check/checker.h"
#include "sim/check/checks.h"

/* Lines "PROPERTY<tab>KIND": each `failure.kind` that revision 7f2cc16 can
 * write for a violation or a violation of the contract. */
#define RELEASED_KINDS_PATH "tests/failures/kinds.txt"

#define LINE_SIZE 512

/* Returns the name of the check's property, or "contract" if it checks the
 * interface between a node and the simulator. */
static const char *owner_of(enum sim_check check)
{
    enum sim_property property = sim_check_property(check);
    return property == SIM_CONTRACT ? "contract" : sim_property_name(property);
}

/* Returns the first check from index `from` on with this owner and kind, or
 * SIM_CHECK_COUNT if there is none. */
static enum sim_check find_check(int from, const char *owner, const char *kind)
{
    for (int i = from; i < SIM_CHECK_COUNT; i++) {
        enum sim_check check = (enum sim_check)i;
        if (strcmp(owner_of(check), owner) == 0 &&
            strcmp(sim_check_kind(check), kind) == 0) {
            return check;
        }
    }
    return SIM_CHECK_COUNT;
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

/* Failures that revision 7f2cc16 saved are recognised only by these texts. */
Test(checks, know_all_released_texts)
{
    bool is_released[SIM_CHECK_COUNT] = {false};
    char line[LINE_SIZE];
    int count = 0;
    FILE *file = fopen(RELEASED_KINDS_PATH, "r");
    cr_assert_not_null(file);
    for (; fgets(line, sizeof line, file) != NULL; count++) {
        line[strcspn(line, "\n")] = '\0';
        char *kind = strchr(line, '\t');
        cr_assert_not_null(kind, "%s", line);
        *kind++ = '\0';
        int check = (int)find_check(0, line, kind);
        cr_expect_neq(check, SIM_CHECK_COUNT, "no check has \"%s\"", kind);
        for (; check < SIM_CHECK_COUNT;
             check = (int)find_check(check + 1, line, kind)) {
            is_released[check] = true;
        }
    }
    fclose(file);
    cr_expect_eq(count, 85);
    /* The words of a check that is newer are its name. */
    for (int i = 0; i < SIM_CHECK_COUNT; i++) {
        enum sim_check check = (enum sim_check)i;
        cr_expect(is_released[i] ||
                      strcmp(sim_check_kind(check), sim_check_name(check)) == 0,
                  "%s has words that 7f2cc16 does not know",
                  sim_check_name(check));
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
