/* Up to version 4 of the machine (failure/machine.h), the Go kit took all of
 * its scheduler's draws from one stream. It still does for the files of those
 * versions that can repeat. */
#ifndef TOOLS_ONE_STREAM_H
#define TOOLS_ONE_STREAM_H

#include <stdbool.h>
#include <stdint.h>

static inline bool program_has_one_stream(uint64_t machine_version)
{
    return machine_version == 3 || machine_version == 4;
}

#endif
