/* The user's JSON file (`--node`), which says how to run the native server. */
#ifndef NATIVE_SETTINGS_H
#define NATIVE_SETTINGS_H

#include "tools/nodes/native/common/incarnation.h"
#include "tools/nodes/native/linux/bytes.h"
#include "tools/server_file/server_file.h"

extern struct sim_server_file settings;

/* The origin of the settings. */
struct settings_source {
    const char *path; /* Absolute path of the file. */
    const char *text; /* Content of the file. */
    /* In a run that only lets the nodes join: the folder for their disks. NULL
     * in other runs. */
    const char *formed_into;
};

extern struct settings_source source;

/* Reads the file into `settings`, and changes to its folder on the host. */
void settings_read(const char *path);

/* Returns the longest election timeout. */
uint64_t settings_longest_timeout_ns(void);

static inline const char *or_default(const char *text, const char *fallback)
{
    return text != NULL ? text : fallback;
}

#endif
