/* The simulated kernel predicts the results of some system calls, so that a
 * node's child process need not wait for them. Such calls change no events of
 * other descriptors. Asking for a prediction changes nothing. */
#ifndef SIM_KERNEL_FORESIGHT_H
#define SIM_KERNEL_FORESIGHT_H

#include "sim/kernel/kernel.h"

/* Predicted reads and writes of a socket, valid until its next poll() event or
 * a call that is not such a read or write. */
struct sim_stream_foresight {
    /* Bytes that can be written without an error or an event. */
    size_t room;
    /* A read of at least `size` bytes gives these, and clears POLLIN. If `size`
     * is 0, nothing is known of reads. */
    const uint8_t *bytes;
    size_t size;
};

/* Predicted writes and syncs of a file, valid until any other call or the end
 * of the step, which is the process's reaction to one input. */
struct sim_file_foresight {
    int64_t descriptor;
    size_t room;    /* Bytes that can be written without an error. */
    size_t offset;  /* The file's offset, which writes advance. */
    int64_t ticket; /* The next fsync's id; each later one adds 1. */
};

/* Fills `foreseen` for a socket, or returns false if it cannot predict. */
bool sim_kernel_foresee_stream(const struct sim_kernel *kernel,
                               int64_t descriptor,
                               struct sim_stream_foresight *foreseen);
/* Does the same for the last file that "write" was called for. */
bool sim_kernel_foresee_file(const struct sim_kernel *kernel,
                             struct sim_file_foresight *foreseen);

#endif
