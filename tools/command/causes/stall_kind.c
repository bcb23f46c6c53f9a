#include "tools/command/causes/stall_kind.h"

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/identity.h"

static struct sim_phrase kind_of(const struct failed_run *stall)
{
    return sim_phrase("%s %d", stall->id.check, (int)stall->stall);
}

void stall_kind_note(struct other_build *other,
                     const struct failed_run *failure)
{
    const struct sim_phrase kind = kind_of(failure);
    if (failure_is_stall(&failure->id) &&
        !strvec_has(&other->stall_kinds, kind.text)) {
        strvec_add(&other->stall_kinds, "%s", kind.text);
    }
}

bool stall_kind_is_old(const struct other_build *other,
                       const struct finding *finding)
{
    bool has_stuck_thread =
        identity_has(&finding->identity, IDENTITY_FUNCTION) &&
        !identity_has(&finding->identity, IDENTITY_RULE);
    return failure_is_stall(&finding->id) && !has_stuck_thread &&
           strvec_has(&other->stall_kinds, kind_of(&finding->example.run).text);
}
