#include "tools/nodes/native/linux/foresight.h"

#include <assert.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/hex.h"
#include "sim/base/memory.h"
#include "tools/nodes/native/linux/kernel.h"

#define MAX_OPTIONS 16u

struct socket_prediction {
    size_t room;
    bool is_unknown;        /* raftsim was asked, and has too little room. */
    struct arrival arrival; /* Its size is 0 if no read is predicted. */
    char *buffer;           /* It holds the data of `arrival`. */
    size_t capacity;
};

struct option {
    int type, level, name, value;
};

static struct {
    struct socket_prediction *sockets; /* by descriptor */
    size_t n_sockets, capacity;

    int file; /* The descriptor for which the next three hold, or -1. */
    size_t room;
    long offset, ticket;
    int unknown_file; /* A descriptor not to ask about again in this step. */

    /* Whether an option can be set depends only on these arguments. */
    struct option accepted[MAX_OPTIONS];
    size_t n_accepted;
} foresight = {.file = -1, .unknown_file = -1};

/* --- what raftsim tells --------------------------------------------------- */

static struct socket_prediction *socket_of(int number)
{
    assert(number >= 0);
    while (foresight.n_sockets <= (size_t)number) {
        SIM_PUSH(foresight.sockets, foresight.n_sockets, foresight.capacity,
                 (struct socket_prediction){.room = 0});
    }
    return &foresight.sockets[number];
}

void foresight_take_socket(int number, size_t room, const char *digits,
                           uint32_t node, uint16_t port)
{
    struct socket_prediction *socket = socket_of(number);
    socket->buffer =
        sim_grow(socket->buffer, &socket->capacity, strlen(digits) / 2 + 1, 1);
    size_t size = sim_hex_read(digits, (uint8_t *)socket->buffer);
    socket->room = room;
    socket->arrival = (struct arrival){socket->buffer, size, node, port};
}

void foresight_take_file(int number, size_t room, long offset, long ticket)
{
    foresight.file = number;
    foresight.room = room;
    foresight.offset = offset;
    foresight.ticket = ticket;
    foresight.unknown_file = -1;
}

void foresight_forget(int number)
{
    struct socket_prediction *socket = socket_of(number);
    socket->room = socket->arrival.size = 0;
    socket->is_unknown = false;
    foresight.file = foresight.file == number ? -1 : foresight.file;
}

void foresight_note_reply(int number)
{
    foresight.file = -1;
    if (number >= 0 && (size_t)number < foresight.n_sockets) {
        foresight.sockets[number].room = 0;
        foresight.sockets[number].arrival.size = 0;
    }
}

/* --- sockets -------------------------------------------------------------- */

bool foresight_read(int number, size_t room, struct arrival *arrival)
{
    struct socket_prediction *socket = socket_of(number);
    if (socket->arrival.size == 0 || socket->arrival.size > room) {
        return false;
    }
    *arrival = socket->arrival;
    socket->arrival.size = 0;
    kernel_post("read", "in", number, (long)arrival->size);
    return true;
}

/* Returns whether a write of this size is sure to succeed, and counts it. */
static bool take_room(int number, size_t size)
{
    struct socket_prediction *socket = socket_of(number);
    if (size == 0 || !kernel_may_post(size)) {
        return false;
    }
    if (size > socket->room && !socket->is_unknown) {
        socket->room = kernel_foresee(number);
        socket->is_unknown = size > socket->room;
    }
    if (size > socket->room) {
        return false;
    }
    socket->room -= size;
    return true;
}

long foresight_write_stream(int number, const void *data, size_t size)
{
    if (!take_room(number, size)) {
        return kernel_call("write", "ib", number, data, size);
    }
    kernel_post("write", "ib", number, data, size);
    return (long)size;
}

long foresight_send(int number, const void *data, size_t size, uint32_t node,
                    uint16_t port)
{
    if (port == 0 || !take_room(number, size)) {
        return kernel_call("send", "ibii", number, data, size, (int)node, port);
    }
    kernel_post("send", "ibii", number, data, size, (int)node, port);
    return (long)size;
}

long foresight_set_option(int number, int type, int level, int name, int value)
{
    const struct option option = {type, level, name, value};
    for (size_t i = 0; i < foresight.n_accepted && kernel_may_post(0); i++) {
        if (memcmp(&foresight.accepted[i], &option, sizeof option) == 0) {
            socket_of(number)->room = 0; /* Its buffer may shrink. */
            kernel_post("setsockopt", "iiii", number, level, name, value);
            return 0;
        }
    }
    long error = kernel_call("setsockopt", "iiii", number, level, name, value);
    if (error == 0 && foresight.n_accepted < MAX_OPTIONS) {
        foresight.accepted[foresight.n_accepted++] = option;
    }
    return error;
}

/* --- files ---------------------------------------------------------------- */

/* A question costs as much as the write, but saves the fsync that follows. */
static void ask_about_file(int number)
{
    size_t room = kernel_foresee(number);
    if (room == 0) {
        foresight.unknown_file = number;
        return;
    }
    long offset = kernel_next_int();
    foresight_take_file(number, room, offset, kernel_next_int());
}

long foresight_write_file(int number, const void *data, size_t size)
{
    bool may_post = size > 0 && kernel_may_post(size);
    if (may_post && foresight.file != number &&
        foresight.unknown_file != number) {
        ask_about_file(number);
    }
    if (!may_post || foresight.file != number || size > foresight.room) {
        return kernel_call("write", "ib", number, data, size);
    }
    foresight.room -= size;
    foresight.offset += (long)size;
    kernel_post("write", "ib", number, data, size);
    return (long)size;
}

long foresight_seek(int number, long offset, int whence)
{
    if (foresight.file != number || offset != 0 || whence != SEEK_CUR ||
        !kernel_may_post(0)) {
        return kernel_call("seek", "ini", number, offset, whence);
    }
    kernel_post("seek", "ini", number, offset, whence);
    return foresight.offset;
}

long foresight_fsync(int number)
{
    if (foresight.file != number) {
        return kernel_call("fsync", "i", number);
    }
    kernel_post("fsync", "i", number);
    return kernel_wait_for_disk(foresight.ticket++);
}
