/* The line that says how far something has come. */
#include <criterion/criterion.h>

#include "tools/command/cli/progress_bar.h"

#define SECOND UINT64_C(1000000)

/* Ten seconds after the start. */
#define BAR_TEST(name, done, all, expected)                                    \
    Test(progress_bar, name)                                                   \
    {                                                                          \
        struct progress_line line =                                            \
            progress_bar_line(10 * SECOND, done, all, "text");                 \
        cr_expect_str_eq(line.text, expected);                                 \
    }

BAR_TEST(few, 1, 4, "[=====>              ]  25%  text  0:30 left")
BAR_TEST(none, 0, 4, "[>                   ]   0%  text  0:00 left")
BAR_TEST(all_of_them, 4, 4, "[====================] 100%  text  0:00 left")
BAR_TEST(unknown, 7, 0, "text")

/* Microseconds of virtual time go by faster than those of the wall clock. */
BAR_TEST(many, 20 * SECOND, 60 * SECOND,
         "[======>             ]  33%  text  0:20 left")
