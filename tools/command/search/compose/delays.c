#include "tools/command/search/compose/delays.h"

#include "sim/base/text.h"
#include "tools/command/search/compose/data.h"

#define LONGEST_US 150000u /* The default of the shortest election timeout. */
#define LAP 8u
#define BITS 12u /* After 4,096 seeds, the delays come again. */

/* Seeds 1, 2, 3 and 4 give a half, a quarter, three quarters and an eighth of
 * the range, because their bits are read backwards (van der Corput). */
static uint64_t delay_us_of(uint64_t seed)
{
    uint64_t share = 0;
    for (uint32_t bit = 0; bit < BITS; bit++) {
        share = 2 * share + (seed >> bit & 1);
    }
    return share > 0 ? share * LONGEST_US >> BITS : LONGEST_US;
}

uint32_t delays_lap(uint64_t support)
{
    (void)support;
    return LAP;
}

char *delays_describe(uint64_t support, uint64_t seed)
{
    (void)support;
    return sim_format("Every message between two nodes takes %s.",
                      sim_duration(delay_us_of(seed)).text);
}

/* A leader that stays would end the elections, in which late answers do the
 * most harm. So each one restarts after a while. */
void delays_add_scenario(cJSON *scenario, uint64_t support, uint64_t seed)
{
    (void)support;
    data_add(scenario,
             DATA(NUMBER("nodes", 3), TEXT("duration", "4s"),
                  OBJECT("raft", ONE_OF("pre_vote", FLAG(NULL, true),
                                        FLAG(NULL, false))),
                  OBJECT("workload", NUMBER("clients", 1), TEXT("rate", "5/s")),
                  OBJECT("expect", TEXT("progress_within", "never"))));
    data_append(
        cJSON_AddArrayToObject(scenario, "faults"),
        DATA(MS("at", 0), OBJECT("link", TEXT("from", "all"), TEXT("to", "all"),
                                 QUANTITY("delay", delay_us_of(seed), "us"))));
    data_append(cJSON_AddArrayToObject(scenario, "nemeses"),
                DATA(OBJECT("when", TEXT("leader_elected", "any")),
                     TEXT("after", "0ms..400ms"), TEXT("crash", "it"),
                     MS("for", 10)));
}
