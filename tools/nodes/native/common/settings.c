#include "tools/nodes/native/common/settings.h"

#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/command/cli/text_file.h"
#include "tools/nodes/native/linux/kit.h"

struct sim_server_file settings;
struct settings_source source;
struct incarnation incarnation;

/* raftsim has checked the file, but it may have been changed since. */
void settings_read(const char *path)
{
    struct sim_scenario_problems problems;
    size_t size = 0;
    source.text = text_file_read(path, &size);
    source.path = source.text != NULL ? realpath(path, NULL) : NULL;
    source.formed_into = getenv("RAFTSIM_FORMED_INTO");
    char *copy = source.path != NULL ? sim_strdup(source.path) : NULL;
    if (copy == NULL || chdir(dirname(copy)) != 0) {
        kit_fail("%s: %s", path, strerror(errno));
    }
    free(copy);
    if (!sim_server_file_read(source.text, size, &settings, &problems)) {
        const struct sim_scenario_problem *first = &problems.items[0];
        kit_fail("%s%s%s", first->pointer,
                 first->pointer[0] != '\0' ? ": " : "", first->message);
    }
}

uint64_t settings_longest_timeout_ns(void)
{
    return settings.election_timeout_ms[1] * NS_PER_MS;
}
