/* The kernel can tell the results of some calls before they are made, so that a
 * program does not have to wait for them. Such calls give no news of other
 * descriptors. To ask changes nothing. */
#ifndef SIM_KERNEL_FORESIGHT_H
#define SIM_KERNEL_FORESIGHT_H

#include "sim/kernel/kernel.h"

/* This holds until the descriptor has news, or gets any other call. */
struct sim_stream_foresight {
    /* Writes of so many bytes in all succeed, and change no event. */
    size_t room;
    /* A read of at least `size` bytes gives these, and ends POLLIN. If `size`
     * is 0, nothing is known of reads. */
    const uint8_t *bytes;
    size_t size;
};

/* This holds until the step ends, or any other call is made. */
struct sim_file_foresight {
    int64_t descriptor;
    size_t room;    /* Writes of so many bytes in all succeed. */
    size_t offset;  /* The file is at this offset, and they advance it. */
    int64_t ticket; /* Each fsync gives the next ticket, from this one on. */
};

/* These return false if they foresee nothing. The file is the last one that
 * "write" was called for. */
bool sim_kernel_foresee_stream(const struct sim_kernel *kernel,
                               int64_t descriptor,
                               struct sim_stream_foresight *foreseen);
bool sim_kernel_foresee_file(const struct sim_kernel *kernel,
                             struct sim_file_foresight *foreseen);

#endif
