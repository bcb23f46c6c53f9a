/* The simulated kernel predicts the results of some system calls, so that a
 * node's child process need not wait for them. Such calls change no events of
 * other descriptors. Asking for a prediction changes nothing. */
#ifndef SIM_KERNEL_FORESIGHT_H
#define SIM_KERNEL_FORESIGHT_H

#include "sim/engine/linux/kernel.h"

/* Predicted reads and writes of a socket, valid until its next poll() event or
 * a call that is not such a read or write. */
struct sim_socket_foresight {
    bool has_datagrams; /* Otherwise it is a stream. */
    /* Bytes that can be written without an error or an event. For datagrams,
     * that holds only if they are addressed to a port of another machine. */
    size_t room;
    /* A read of at least `size` bytes gives these, and clears POLLIN. If `size`
     * is 0, nothing is known of reads. */
    const uint8_t *bytes;
    size_t size;
    uint32_t node, port; /* The sender of those bytes. */
};

/* Predicted writes and syncs of a file, valid until any other call or the end
 * of the step, which is the process's reaction to one input. */
struct sim_file_foresight {
    size_t room;    /* Bytes that can be written without an error. */
    size_t offset;  /* The file's offset, which writes advance. */
    int64_t ticket; /* The next fsync's id; each later one adds 1. */
};

/* Fills `foreseen` for a socket, or returns false if it cannot predict. */
bool sim_kernel_foresee_socket(const struct sim_kernel *kernel,
                               int64_t descriptor,
                               struct sim_socket_foresight *foreseen);
/* Does the same for a file. */
bool sim_kernel_foresee_file(const struct sim_kernel *kernel,
                             int64_t descriptor,
                             struct sim_file_foresight *foreseen);

/* Returns the last file that "write" was called for, which may be closed. */
int64_t sim_kernel_last_written(const struct sim_kernel *kernel);

#endif
