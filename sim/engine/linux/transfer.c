/* Simulates reads, writes and poll() events of sockets and pipes, and predicts
 * their results. An end is one side of a connection. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/linux/internal.h"

enum linux_event {
    LINUX_POLLIN = 0x1,
    LINUX_POLLOUT = 0x4,
    LINUX_POLLERR = 0x8,
    LINUX_POLLHUP = 0x10,
    LINUX_POLLRDHUP = 0x2000,
};

#define LINUX_MSG_PEEK 2

/* Linux's limits in bytes: a pipe's buffer, an atomic write, a UDP payload. */
#define PIPE_SIZE 65536
#define ATOMIC_PIPE_SIZE 4096u
#define MAX_DATAGRAM_SIZE 65507u

/* The bytes of the buffer that a datagram takes beside its data. */
#define DATAGRAM_OVERHEAD 768u

#define SEGMENT_SIZE 1448u /* Default bytes of data in a TCP packet. */
#define SPLIT_PPM 250000u  /* Chance per million that a long read is split. */

/* --- events --------------------------------------------------------------- */

size_t sockets__unread_of(const struct stream_end *end)
{
    assert(end->peer->read <= end->peer->arrived);
    return (size_t)(end->peer->arrived - end->peer->read);
}

static int64_t events_of_pipe(const struct open_file *file)
{
    const struct stream_end *end = file->end;
    bool is_alone = end->peer->file == NULL;
    if (file->writes_nothing) {
        return (sockets__unread_of(end) > 0 ? LINUX_POLLIN : 0) |
               (is_alone ? LINUX_POLLHUP : 0);
    }
    return (end->is_full ? 0 : LINUX_POLLOUT) | (is_alone ? LINUX_POLLERR : 0);
}

static int64_t events_of_stream(const struct open_file *file)
{
    const struct stream_end *end = file->end;
    if (file->listens) {
        return file->n_waiting > 0 ? LINUX_POLLIN : 0;
    }
    if (end == NULL || end->state == END_CONNECTING) {
        return end == NULL ? LINUX_POLLOUT | LINUX_POLLHUP : 0;
    }
    bool is_gone = end->state == END_GONE;
    bool is_at_end = is_gone || file->reads_nothing || end->peer->has_ended;
    bool is_shut =
        is_gone || end->is_shut || (end->is_local && end->peer->file == NULL);
    return (is_at_end ? LINUX_POLLIN | LINUX_POLLRDHUP : 0) |
           (sockets__unread_of(end) > 0 ? LINUX_POLLIN : 0) |
           (is_shut || !end->is_full ? LINUX_POLLOUT : 0) |
           (is_at_end && is_shut ? LINUX_POLLHUP : 0);
}

int64_t sockets__events(const struct open_file *file)
{
    assert(file->kind >= OPEN_STREAM);
    if (file->kind == OPEN_PIPE) {
        return events_of_pipe(file);
    }
    bool has_input = file->datagrams != NULL || file->reads_nothing;
    return (file->error != 0 ? LINUX_POLLERR : 0) |
           (file->kind == OPEN_STREAM
                ? events_of_stream(file)
                : LINUX_POLLOUT | (has_input ? LINUX_POLLIN : 0));
}

/* --- data ----------------------------------------------------------------- */

void sockets__take_datagram(struct open_file *file, uint32_t node,
                            uint32_t port, const uint8_t *bytes, size_t size)
{
    assert(file->kind == OPEN_DATAGRAMS);
    assert(size <= MAX_DATAGRAM_SIZE);
    if (file->n_queued_bytes > (size_t)sockets__option(file, LINUX_SO_RCVBUF)) {
        return;
    }
    struct datagram *datagram = sim_calloc(1, sizeof *datagram + size);
    *datagram = (struct datagram){.node = node, .port = port, .size = size};
    memcpy(datagram->bytes, bytes, size);
    *(file->datagrams == NULL ? &file->datagrams : &file->last_datagram->next) =
        datagram;
    file->last_datagram = datagram;
    file->n_queued_bytes += size + DATAGRAM_OVERHEAD;
    kernel__update_events(file, true);
}

void sockets__drop_datagram(struct open_file *file)
{
    struct datagram *datagram = file->datagrams;
    assert(datagram != NULL);
    assert(file->n_queued_bytes >= datagram->size + DATAGRAM_OVERHEAD);
    file->datagrams = datagram->next;
    file->n_queued_bytes -= datagram->size + DATAGRAM_OVERHEAD;
    free(datagram);
}

/* Adds the data and its sender to the call's results. Returns `size`. */
static int64_t give_data(struct sim_kernel *kernel, const uint8_t *bytes,
                         size_t size, uint32_t node, uint32_t port)
{
    uint8_t *copy = kernel__buffer(kernel->all, size);
    if (size > 0) {
        memcpy(copy, bytes, size);
    }
    kernel__give_bytes(kernel, copy, size);
    kernel__give_number(kernel, node);
    kernel__give_number(kernel, port);
    return (int64_t)size;
}

static int64_t read_datagram(struct open_file *file, size_t size, bool peeks)
{
    const struct datagram *first = file->datagrams;
    if (file->error != 0) {
        return -sockets__take_error(file);
    }
    if (first == NULL) {
        return file->reads_nothing ? give_data(file->kernel, NULL, 0, 0, 0)
                                   : -LINUX_EAGAIN;
    }
    int64_t result = give_data(file->kernel, first->bytes,
                               size < first->size ? size : first->size,
                               first->node, first->port);
    if (!peeks) {
        sockets__drop_datagram(file);
    }
    return result;
}

int64_t sockets__segment(struct sim_kernel *kernel,
                         const struct sim_call_value *arguments)
{
    int64_t size = arguments[0].number;
    if (size < 1) {
        return -LINUX_EINVAL;
    }
    kernel->segment_size = (uint32_t)(size < INT32_MAX ? size : INT32_MAX);
    return 0;
}

static size_t segment_size_of(const struct sim_kernel *kernel)
{
    return kernel->segment_size == 0 ? SEGMENT_SIZE : kernel->segment_size;
}

/* Returns how much of `size` bytes a read takes, as if the later segments were
 * still under way. */
static size_t draw_read_size(struct sim_kernel *kernel, size_t size)
{
    size_t segment = segment_size_of(kernel);
    if (size <= segment || !sim_prng_chance(&kernel->prng, SPLIT_PPM)) {
        return size;
    }
    return segment *
           (size_t)sim_prng_between(&kernel->prng, 1, (size - 1) / segment);
}

/* Returns how many more bytes the end can write. */
static size_t room_of(const struct stream_end *end)
{
    int64_t size =
        end->file != NULL && end->file->kind == OPEN_PIPE
            ? PIPE_SIZE
            : sockets__option(end->file, LINUX_SO_SNDBUF) +
                  sockets__option(end->peer->file, LINUX_SO_RCVBUF) / 2;
    int64_t room = size - (int64_t)(end->written - end->read);
    return room > 0 ? (size_t)room : 0;
}

bool sockets__has_room(const struct stream_end *end)
{
    return room_of(end) >= end->written - end->read;
}

static int64_t read_stream(struct open_file *file, size_t size, bool peeks)
{
    struct sim_kernel *kernel = file->kernel;
    struct stream_end *end = file->end;
    struct stream_end *peer = end->peer;
    bool is_at_end =
        peer->has_ended || file->reads_nothing || end->state == END_GONE;
    if (size > 0 && sockets__unread_of(end) == 0 && !peer->has_ended) {
        if (file->error != 0 || !is_at_end) {
            return file->error != 0 ? -sockets__take_error(file)
                                    : -LINUX_EAGAIN;
        }
    }
    size_t wanted = size;
    size = size < sockets__unread_of(end) ? size : sockets__unread_of(end);
    size = end->is_local || peeks ? size : draw_read_size(kernel, size);
    give_data(kernel,
              size > 0 ? peer->bytes + (peer->read - peer->first) : NULL, size,
              peer->node, peer->port);
    peer->read += peeks ? 0 : size;
    if (peer->is_full && end->state == END_OPEN && sockets__has_room(peer)) {
        packets__schedule(kernel, end);
    }
    /* Signals data left by a short read, which epoll(7) takes for the end. */
    kernel__update_events(file, !peeks && size < wanted &&
                                    sockets__unread_of(end) > 0);
    return (int64_t)size;
}

int64_t sockets__read(struct open_file *file, int64_t size, bool peeks)
{
    if (size < 0) {
        return -LINUX_EINVAL;
    }
    if (file->kind == OPEN_PIPE && file->reads_nothing) {
        return -LINUX_EBADF;
    }
    size = size < INT32_MAX ? size : INT32_MAX;
    if (file->kind == OPEN_DATAGRAMS) {
        return read_datagram(file, (size_t)size, peeks);
    }
    return file->end == NULL ? -LINUX_ENOTCONN
                             : read_stream(file, (size_t)size, peeks);
}

int64_t sockets__recv(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t size = arguments[1].number;
    int64_t flags = arguments[2].number;
    return sockets__read(file, size, (flags & LINUX_MSG_PEEK) != 0);
}

int64_t sockets__unread(struct sim_kernel *kernel,
                        const struct sim_call_value *arguments)
{
    const struct open_file *file = kernel__file_of(kernel, arguments);
    if (file->inode != NULL) {
        size_t size = file->inode->live.size;
        return size > file->offset ? (int64_t)(size - file->offset) : 0;
    }
    if (file->listens) {
        return -LINUX_EINVAL;
    }
    if (file->end != NULL) {
        return (int64_t)sockets__unread_of(file->end);
    }
    return file->datagrams != NULL ? (int64_t)file->datagrams->size : 0;
}

static int64_t write_datagram(struct open_file *file,
                              const struct sim_call_value *data, uint32_t node,
                              uint32_t port)
{
    bool is_pair = file->peer_node != 0 && file->peer_port == 0;
    if (port == 0 && file->peer_port == 0 && !is_pair) {
        return -LINUX_EDESTADDRREQ;
    }
    if (data->size > MAX_DATAGRAM_SIZE || file->writes_nothing) {
        return file->writes_nothing ? -LINUX_EPIPE : -LINUX_EMSGSIZE;
    }
    if (file->error != 0 || (is_pair && file->pair_peer == NULL)) {
        return file->error != 0 ? -sockets__take_error(file)
                                : -LINUX_ECONNREFUSED;
    }
    if (is_pair) {
        sockets__take_datagram(file->pair_peer, 0, 0, data->bytes, data->size);
    } else {
        sockets__take_port(file);
        packets__send_datagram(file, port != 0 ? node : file->peer_node,
                               port != 0 ? port : file->peer_port, data);
    }
    return (int64_t)data->size;
}

static void add_bytes(struct stream_end *end, const uint8_t *bytes, size_t size)
{
    assert(!end->is_shut);
    assert(end->first <= end->read);
    assert(end->read <= end->written);
    size_t n_read = (size_t)(end->read - end->first);
    size_t n_kept = (size_t)(end->written - end->read);
    if (n_read > 0 && n_read >= n_kept) {
        memmove(end->bytes, end->bytes + n_read, n_kept);
        end->first = end->read;
        n_read = 0;
    }
    end->bytes =
        sim_grow(end->bytes, &end->capacity, n_read + n_kept + size, 1);
    memcpy(end->bytes + n_read + n_kept, bytes, size);
    end->written += size;
}

static int64_t write_stream(struct open_file *file,
                            const struct sim_call_value *data)
{
    struct stream_end *end = file->end;
    if (file->error != 0) {
        return -sockets__take_error(file);
    }
    if (end == NULL || end->state == END_GONE || end->is_shut ||
        (end->is_local &&
         (end->peer->file == NULL ||
          (file->kind != OPEN_PIPE && end->peer->file->reads_nothing)))) {
        return -LINUX_EPIPE;
    }
    if (end->state == END_CONNECTING || data->size == 0) {
        return end->state == END_CONNECTING ? -LINUX_EAGAIN : 0;
    }
    size_t room = end->is_full ? 0 : room_of(end);
    size_t size = data->size < room ? data->size : room;
    end->is_full = size == room;
    if (size == 0 || (size < data->size && file->kind == OPEN_PIPE &&
                      data->size <= ATOMIC_PIPE_SIZE)) {
        return -LINUX_EAGAIN;
    }
    add_bytes(end, data->bytes, size);
    packets__schedule(file->kernel, end);
    return (int64_t)size;
}

int64_t sockets__write(struct open_file *file,
                       const struct sim_call_value *data, uint32_t node,
                       uint32_t port)
{
    if (file->kind == OPEN_PIPE && file->writes_nothing) {
        return -LINUX_EBADF;
    }
    return file->kind == OPEN_DATAGRAMS ? write_datagram(file, data, node, port)
                                        : write_stream(file, data);
}

int64_t sockets__send(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    const struct sim_call_value *data = &arguments[1];
    uint32_t node = sockets__node_of(kernel, arguments[2].number);
    uint32_t port = (uint16_t)arguments[3].number;
    return sockets__write(file, data, node, port);
}

/* --- predictions ---------------------------------------------------------- */

/* The peer's buffer does not count, because the peer may shrink it. A read of
 * more than a segment may be split, which is drawn only when it is made. */
static bool foresee_stream(const struct open_file *file,
                           struct sim_socket_foresight *foreseen)
{
    const struct stream_end *end = file->end;
    if (end == NULL || end->peer->node == file->kernel->node || end->is_shut) {
        return false;
    }
    const struct stream_end *peer = end->peer;
    int64_t room = sockets__option(file, LINUX_SO_SNDBUF) -
                   (int64_t)(end->written - end->read);
    *foreseen =
        (struct sim_socket_foresight){.room = room > 0 ? (size_t)room : 0};
    size_t size = sockets__unread_of(end);
    if (size > 0 && size <= segment_size_of(file->kernel)) {
        foreseen->bytes = peer->bytes + (peer->read - peer->first);
        foreseen->size = size;
        foreseen->node = peer->node;
        foreseen->port = peer->port;
    }
    return true;
}

static bool foresee_datagrams(const struct open_file *file,
                              struct sim_socket_foresight *foreseen)
{
    const struct datagram *first = file->datagrams;
    bool is_pair = file->peer_node != 0 && file->peer_port == 0;
    if (is_pair || file->reads_nothing || file->writes_nothing) {
        return false;
    }
    *foreseen = (struct sim_socket_foresight){.has_datagrams = true,
                                              .room = MAX_DATAGRAM_SIZE};
    if (first != NULL && first->next == NULL) {
        foreseen->bytes = first->bytes;
        foreseen->size = first->size;
        foreseen->node = first->node;
        foreseen->port = first->port;
    }
    return true;
}

bool sim_kernel_foresee_socket(const struct sim_kernel *kernel,
                               int64_t descriptor,
                               struct sim_socket_foresight *foreseen)
{
    const struct open_file *file = kernel__file(kernel, descriptor);
    if (file == NULL || file->n_descriptors > 1 ||
        (file->events & ~LINUX_POLLIN) != LINUX_POLLOUT) {
        return false;
    }
    return file->kind == OPEN_DATAGRAMS ? foresee_datagrams(file, foreseen)
                                        : foresee_stream(file, foreseen);
}
