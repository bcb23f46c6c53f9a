/* Tests how --start-from derives the first seed from the hash of a Git
 * commit. */
#include <criterion/criterion.h>
#include <stdint.h>

#include "tools/command/workers/jobs/start_from.h"

Test(start_from, follows_from_the_hash)
{
    static const struct {
        const char *hash;
        uint64_t start;
    } list[] = {
        {"0000000000000000000000000000000000000000", 1},
        {"00000000f424000000000000000000000000000f", 1000001},
        {"00000000f423f000000000000000000000000000", 1},
        {"ab99cf2e1d0c4b5a69788796a5b4c3d2e1f00112",
         UINT64_C(3018833508000001)},
        {"ffffffffffffffffffffffffffffffffffffffff",
         UINT64_C(4503599627000001)},
    };
    for (size_t i = 0; i < sizeof list / sizeof *list; i++) {
        uint64_t start = 0;
        cr_expect(start_from_commit(list[i].hash, &start), "%s", list[i].hash);
        cr_expect_eq(start, list[i].start, "%s: %llu", list[i].hash,
                     (unsigned long long)start);
    }
    uint64_t start;
    cr_expect_not(start_from_commit("", &start));
    cr_expect_not(start_from_commit("abc", &start));
    cr_expect_not(start_from_commit("HEAD", &start));
}
