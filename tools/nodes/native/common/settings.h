/* The user's JSON file (`--node`), which says how to run the native server. */
#ifndef NATIVE_SETTINGS_H
#define NATIVE_SETTINGS_H

#include "sim/scenario/server_file.h"
#include "tools/nodes/native/common/incarnation.h"
#include "tools/nodes/native/linux/bytes.h"

extern struct sim_server_file settings;

/* The origin of the settings. */
struct settings_source {
    const char *path; /* Absolute path of the file. */
    const char *text; /* Content of the file. */
    /* Where to save the disks, if this run only forms the cluster; or NULL. */
    const char *formed_into;
};

extern struct settings_source source;

/* Reads and checks the file, and makes its folder the real working folder. */
void settings_read(const char *path);

/* Returns the longest election timeout. */
uint64_t settings_longest_timeout_ns(void);

static inline const char *or_default(const char *text, const char *fallback)
{
    return text != NULL ? text : fallback;
}

#endif
