/* Tests SIM_BISECT, the macro for binary searches. */
#include <criterion/criterion.h>

#include "sim/base/bisect.h"

Test(bisect, it_finds_each_boundary_of_each_range_and_looks_only_inside)
{
    for (unsigned from = 0; from < 4; from++) {
        for (unsigned end = from; end < 20; end++) {
            for (unsigned boundary = from; boundary <= end; boundary++) {
                unsigned at;
                bool is_inside = true;
                SIM_BISECT(at, from, end,
                           (is_inside &= at >= from && at < end) &&
                               at < boundary);
                cr_assert(is_inside);
                cr_assert_eq(at, boundary);
            }
        }
    }
}
