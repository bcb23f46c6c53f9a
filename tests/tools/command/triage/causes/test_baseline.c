/* Which findings the entry of a baseline stands for. */
#include <criterion/criterion.h>

#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/triage/failure/migrate.h"

static bool coarse_entry_covers(const char *known, const char *statement)
{
    struct baseline_entry entry = {.is_coarse = true};
    struct finding finding = {};
    identity_set(&entry.identity, IDENTITY_STATEMENT, known);
    identity_set(&finding.identity, IDENTITY_STATEMENT, statement);
    return baseline_covers(&entry, &finding);
}

Test(baseline, only_a_cut_statement_may_be_part_of_a_longer_one)
{
    const char *cut = "abort(); " MIGRATE_CUT;
    cr_expect(coarse_entry_covers(cut, "abort();"));
    cr_expect(coarse_entry_covers(cut, "if (term == 2) abort();"));
    cr_expect_not(coarse_entry_covers(cut, "exit(1);"));
    cr_expect(coarse_entry_covers("a = 0;", "a = 0;"));
    cr_expect_not(coarse_entry_covers("a = 0;", "data = 0;"));
}

Test(baseline, a_cut_statement_may_gain_only_its_rest_and_a_condition)
{
    const char *bare = "abort(); " MIGRATE_CUT;
    cr_expect(coarse_entry_covers(bare, "abort(); from die(1);"));
    cr_expect(coarse_entry_covers(bare, "} else { abort(); from die(1);"));
    cr_expect_not(coarse_entry_covers(bare, "log_and_abort();"));
    cr_expect_not(coarse_entry_covers(bare, "if (n) log_and_abort();"));
    cr_expect_not(coarse_entry_covers(bare, "free(p); abort();"));
    cr_expect_not(coarse_entry_covers(bare, "if (n) exit(1); from abort();"));

    const char *spaced = "n = e->size; " MIGRATE_CUT;
    cr_expect(coarse_entry_covers(spaced, "n = e->size; from copy(e);"));
    cr_expect_not(coarse_entry_covers(spaced, "len = e->size;"));
    cr_expect_not(coarse_entry_covers(spaced, "if (e) n = e->size;"));
}
