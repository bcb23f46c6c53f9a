#include "sim/checks/safety/checks.h"

#include <assert.h>
#include <string.h>

static const struct {
    const char *name;
    enum sim_property property;
    const char *headline;
} checks[SIM_CHECK_COUNT] = {
#define CHECK(constant, identifier, property, headline)                        \
    {identifier, property, headline},
#include "sim/checks/safety/checks.def"
#undef CHECK
};

const char *sim_check_name(enum sim_check check)
{
    assert((unsigned)check < SIM_CHECK_COUNT);
    return checks[check].name;
}

enum sim_check sim_check_named(const char *name)
{
    for (int i = 0; name != NULL && i < SIM_CHECK_COUNT; i++) {
        if (strcmp(checks[i].name, name) == 0) {
            return (enum sim_check)i;
        }
    }
    return SIM_CHECK_COUNT;
}

enum sim_property sim_check_property(enum sim_check check)
{
    assert((unsigned)check < SIM_CHECK_COUNT);
    return checks[check].property;
}

const char *sim_check_headline(enum sim_check check)
{
    assert((unsigned)check < SIM_CHECK_COUNT);
    return checks[check].headline;
}
