/* Simulates TCP and UDP: packets, retransmissions and keep-alives, and
 * describes packets for traces. An end is one side of a connection, and a
 * segment a TCP packet. A kill may undo a step. An alarm is a timer of the
 * simulator. take_...() handle arrivals. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/linux/internal.h"

/* Linux gives up a connect, or unacknowledged data, after these seconds. */
#define CONNECT_TIMEOUT_S 127u
#define SILENCE_TIMEOUT_S 925u

/* The wait for a retransmission doubles at most this often. */
#define MAX_BACKOFFS 2u

/* A description looks at no more data than this. */
#define MAX_PREVIEWED_BYTES 1000u

enum packet_kind {
    PACKET_CONNECT,
    PACKET_ACCEPT,
    PACKET_DATA,
    PACKET_RESET,
    PACKET_DATAGRAM,
    PACKET_UNREACHABLE, /* No socket has taken a datagram. */
};

/* A packet begins with this header, which has no padding. The data follows. */
struct packet_header {
    uint8_t zero;    /* No other message of a program begins with a zero. */
    uint8_t kind;    /* An enum packet_kind. */
    uint8_t is_last; /* The sender writes no more. */
    uint8_t is_connected; /* The sender of a datagram hears of errors. */
    uint32_t step;        /* Number of the sender's step that made it. */
    uint32_t end;         /* Number of the sender's stream end. */
    uint16_t from_port, to_port;
    uint64_t offset; /* Offset in the stream at which its data ends. */
};

/* An alarm is the number of an end times two, plus one of these. */
enum alarm_kind { ALARM_RETRY, ALARM_KEEPALIVE };

static struct packet_header header_of(const uint8_t *bytes)
{
    struct packet_header header;
    memcpy(&header, bytes, sizeof header);
    return header;
}

struct stream_end *packets__new_stream(struct sim_kernel *kernel, uint32_t port,
                                       uint32_t peer_node, uint32_t peer_port)
{
    struct sim_kernels *all = kernel->all;
    struct stream_end *ends = sim_calloc(2, sizeof *ends);
    uint32_t number = (uint32_t)all->n_ends;
    ends[0] = (struct stream_end){.peer = &ends[1],
                                  .number = number,
                                  .node = kernel->node,
                                  .port = port,
                                  .incarnation = kernel->incarnation,
                                  .state = END_CONNECTING};
    ends[1] = (struct stream_end){.peer = &ends[0],
                                  .number = number + 1,
                                  .node = peer_node,
                                  .port = peer_port};
    all->ends = sim_grow(all->ends, &all->ends_capacity, all->n_ends + 2,
                         sizeof(struct stream_end *));
    all->ends[all->n_ends++] = &ends[0];
    all->ends[all->n_ends++] = &ends[1];
    return &ends[0];
}

void packets__schedule(struct sim_kernel *kernel, struct stream_end *end)
{
    if (!end->has_packet_due) {
        end->has_packet_due = true;
        kernel__add_number(&kernel->due_ends, end->number);
    }
}

void packets__reset(struct sim_kernel *kernel, struct stream_end *end)
{
    if (end->state != END_GONE) {
        end->state = END_GONE;
        packets__schedule(kernel, end);
    }
}

/* Ends a connection at this end, with an error for its socket. */
static void fail_end(struct stream_end *end, enum linux_error error)
{
    end->state = END_GONE;
    end->has_packet_due = end->awaits_retry = false;
    if (end->file != NULL) {
        end->file->error = error;
    }
    kernel__update_events(end->file, true);
}

/* --- alarms --------------------------------------------------------------- */

static void set_alarm(struct sim_kernels *all, const struct stream_end *end,
                      enum alarm_kind kind, uint64_t at_us)
{
    if (!all->is_alone) {
        all->world.set_alarm(all->world.context, end->node, at_us,
                             (uint64_t)end->number * 2 + kind);
    }
}

static void plan_retry(struct sim_kernels *all, struct stream_end *end)
{
    uint64_t now_us = kernel__now_us(all);
    if (end->awaits_retry) {
        return;
    }
    if (end->n_retries == 0) {
        end->lost_since_us = now_us;
    }
    uint32_t n = end->n_retries++;
    end->awaits_retry = true;
    set_alarm(all, end, ALARM_RETRY,
              now_us + (all->world.retry_us
                        << (n < MAX_BACKOFFS ? n : MAX_BACKOFFS)));
}

/* Returns whether the end's next packet would change anything at its peer. */
static bool has_update_for_peer(const struct stream_end *end)
{
    const struct stream_end *peer = end->peer;
    switch (end->state) {
    case END_CONNECTING:
    case END_ACCEPTING:
        return true;
    case END_OPEN:
        return end->arrived < end->written || end->is_shut != end->has_ended ||
               peer->state == END_ACCEPTING ||
               (end->is_full && peer->state == END_GONE) ||
               (peer->is_full && sockets__has_room(peer));
    case END_GONE:
        return peer->state != END_GONE && peer->state != END_UNREACHED;
    case END_UNREACHED:
        break;
    }
    return false;
}

/* Lets an end stop trying. A peer that waits for it has to try from now on, or
 * it would wait for ever. One that still connects has waited just as long. */
static void give_up(struct sim_kernels *all, struct stream_end *end)
{
    struct stream_end *peer = end->peer;
    if (end->state != END_GONE) {
        fail_end(end, LINUX_ETIMEDOUT);
    }
    if (has_update_for_peer(peer)) {
        plan_retry(all, peer);
    }
    if (peer->state == END_CONNECTING) {
        peer->lost_since_us = end->lost_since_us;
    }
}

/* Returns the end's TCP_USER_TIMEOUT, or 0 if it has none. */
static uint64_t user_timeout_us(const struct sim_kernels *all,
                                const struct stream_end *end)
{
    int64_t ms = sockets__option(end->file, LINUX_TCP_USER_TIMEOUT);
    return ms > 0 && ms <= INT32_MAX
               ? (uint64_t)ms * all->world.second_us / 1000
               : 0;
}

static void retransmit(struct sim_kernel *kernel, struct stream_end *end)
{
    uint64_t timeout_us = user_timeout_us(kernel->all, end);
    if (timeout_us == 0) {
        timeout_us =
            (end->state == END_OPEN ? SILENCE_TIMEOUT_S : CONNECT_TIMEOUT_S) *
            kernel->all->world.second_us;
    }
    if (!end->awaits_retry) {
        return;
    }
    end->awaits_retry = false;
    if (!has_update_for_peer(end)) {
        end->n_retries = 0;
    } else if (kernel__now_us(kernel->all) - end->lost_since_us <= timeout_us) {
        end->sent = end->arrived;
        packets__schedule(kernel, end);
    } else {
        give_up(kernel->all, end);
    }
}

static uint64_t option_us(const struct sim_kernels *all,
                          const struct stream_end *end, enum linux_option name)
{
    return (uint64_t)sockets__option(end->file, name) * all->world.second_us;
}

static bool wants_keepalives(const struct stream_end *end)
{
    return end->state == END_OPEN && end->file != NULL && !end->is_local &&
           sockets__option(end->file, LINUX_SO_KEEPALIVE) != 0;
}

static uint64_t next_probe_us(const struct sim_kernels *all,
                              const struct stream_end *end)
{
    return end->heard_us + option_us(all, end, LINUX_TCP_KEEPIDLE) +
           end->n_probes * option_us(all, end, LINUX_TCP_KEEPINTVL);
}

/* Sets an alarm only if it is earlier, because each alarm sets the next. */
void packets__keep_alive(struct sim_kernel *kernel, struct stream_end *end)
{
    struct sim_kernels *all = kernel->all;
    if (!wants_keepalives(end)) {
        return;
    }
    uint64_t now_us = kernel__now_us(all);
    uint64_t at_us = next_probe_us(all, end);
    at_us = at_us > now_us ? at_us : now_us + 1;
    if (end->keepalive_us <= now_us || at_us < end->keepalive_us) {
        end->keepalive_us = at_us;
        set_alarm(all, end, ALARM_KEEPALIVE, at_us);
    }
}

/* Returns whether the keep-alives so far have gone unanswered for too long. */
static bool has_probed_enough(const struct sim_kernels *all,
                              const struct stream_end *end)
{
    uint64_t timeout_us = user_timeout_us(all, end);
    return timeout_us > 0
               ? end->n_probes > 1 &&
                     kernel__now_us(all) - end->heard_us >= timeout_us
               : end->n_probes > sockets__option(end->file, LINUX_TCP_KEEPCNT);
}

/* Sends a due keep-alive. It takes no time, and no random loss affects it. */
static void send_keepalive(struct sim_kernel *kernel, struct stream_end *end)
{
    struct sim_kernels *all = kernel->all;
    const struct stream_end *peer = end->peer;
    uint64_t now_us = kernel__now_us(all);
    if (wants_keepalives(end) && now_us >= next_probe_us(all, end)) {
        bool gets_reply =
            all->of[peer->node].has_power &&
            (peer->node == end->node ||
             all->world.is_linked(all->world.context, end->node, peer->node));
        if (gets_reply && peer->state == END_GONE) {
            fail_end(end, LINUX_ECONNRESET);
        } else if (gets_reply) {
            end->heard_us = now_us;
            end->n_probes = 0;
        } else {
            end->n_probes++;
            if (has_probed_enough(all, end)) {
                give_up(all, end);
            }
        }
    }
    packets__keep_alive(kernel, end);
}

void sim_kernels_fire_alarm(struct sim_kernels *kernels, uint64_t alarm)
{
    struct stream_end *end = kernels->ends[alarm / 2];
    struct sim_kernel *kernel = &kernels->of[end->node];
    if (alarm % 2 == ALARM_RETRY) {
        retransmit(kernel, end);
    } else {
        send_keepalive(kernel, end);
    }
    packets__flush(kernel, false);
}

void sim_kernels_lose(struct sim_kernels *kernels, const uint8_t *bytes)
{
    struct packet_header header = header_of(bytes);
    if (header.kind < PACKET_DATAGRAM) {
        struct stream_end *end = kernels->ends[header.end];
        /* An end that is gone repeats only its reset. */
        if (kernels->of[end->node].has_power &&
            (end->state != END_GONE || header.kind == PACKET_RESET)) {
            plan_retry(kernels, end);
        }
    }
}

void packets__abandon(struct sim_kernel *kernel, bool is_silent)
{
    for (size_t i = 0; i < kernel->all->n_ends; i++) {
        struct stream_end *end = kernel->all->ends[i];
        struct stream_end *peer = end->peer;
        if (end->node != kernel->node || end->state == END_UNREACHED ||
            (!is_silent && (end->has_ended || end->is_abandoned))) {
            continue;
        }
        end->state = END_GONE;
        end->is_abandoned = true;
        end->has_packet_due = end->awaits_retry = false;
        if (peer->node == kernel->node || !has_update_for_peer(end)) {
            continue;
        }
        if (!is_silent) {
            packets__schedule(kernel, end);
        } else if (has_update_for_peer(peer)) {
            plan_retry(kernel->all, peer);
        }
    }
}

/* --- arriving ------------------------------------------------------------- */

static struct open_file *listener_of(const struct sim_kernel *kernel,
                                     const struct stream_end *end)
{
    return sockets__at_port(kernel, OPEN_STREAM, end->port, 0, 0);
}

static void take_connect(struct sim_kernel *kernel, struct stream_end *end)
{
    const struct open_file *listener = listener_of(kernel, end);
    end->incarnation = kernel->incarnation;
    if (listener != NULL && listener->n_waiting > listener->backlog) {
        plan_retry(kernel->all, end->peer);
        return;
    }
    end->state = listener != NULL ? END_ACCEPTING : END_GONE;
    packets__schedule(kernel, end);
}

/* Takes the peer's bytes up to the packet's offset. Returns whether there were
 * new ones. */
static bool take_bytes(struct stream_end *end,
                       const struct packet_header *header)
{
    struct stream_end *peer = end->peer;
    bool is_new = header->offset > peer->arrived;
    peer->arrived = is_new ? header->offset : peer->arrived;
    peer->sent = peer->sent > peer->arrived ? peer->sent : peer->arrived;
    return is_new;
}

static void take_data(struct sim_kernel *kernel, struct stream_end *end,
                      const struct packet_header *header)
{
    if (end->state == END_ACCEPTING) {
        struct open_file *listener = listener_of(kernel, end);
        if (listener == NULL || end->incarnation != kernel->incarnation) {
            packets__reset(kernel, end);
            return;
        }
        end->state = END_OPEN;
        sockets__queue(listener, end);
    }
    /* Data is refused after close() or a full shutdown(), because it would
     * never be read. */
    if (header->offset > end->peer->arrived &&
        (end->file == NULL ||
         (end->is_shut && end->file->reads_nothing && !end->is_local))) {
        fail_end(end, LINUX_ECONNRESET);
        packets__schedule(kernel, end);
        return;
    }
    bool is_new = take_bytes(end, header);
    end->peer->has_ended = end->peer->has_ended || header->is_last;
    end->is_full = end->is_full && !sockets__has_room(end);
    kernel__update_events(end->file, is_new);
}

static void take_reset(struct stream_end *end,
                       const struct packet_header *header)
{
    if (end->state == END_OPEN) {
        take_bytes(end, header);
        end->peer->has_ended = end->peer->has_ended || header->is_last;
    }
    enum linux_error error =
        end->peer->has_ended ? LINUX_EPIPE : LINUX_ECONNRESET;
    fail_end(end, end->state == END_CONNECTING ? LINUX_ECONNREFUSED : error);
}

static void take_segment(struct sim_kernel *kernel,
                         const struct packet_header *header)
{
    struct stream_end *end = kernel->all->ends[header->end]->peer;
    if (end->state == END_GONE) {
        if (header->kind != PACKET_RESET) {
            packets__schedule(kernel, end);
        }
        return;
    }
    end->heard_us = kernel__now_us(kernel->all);
    end->n_probes = 0;
    if (header->kind == PACKET_RESET) {
        take_reset(end, header);
    } else if (header->kind == PACKET_CONNECT && end->state == END_UNREACHED) {
        take_connect(kernel, end);
    } else if (header->kind == PACKET_ACCEPT && end->state == END_CONNECTING) {
        end->state = END_OPEN;
        packets__schedule(kernel, end);
        kernel__update_events(end->file, true);
    } else if (header->kind == PACKET_DATA) {
        take_data(kernel, end, header);
    }
    if (!end->peer->awaits_retry) {
        end->peer->n_retries = 0;
    }
    packets__keep_alive(kernel, end);
}

static void queue_packet(struct sim_kernel *kernel, uint32_t node,
                         const struct packet_header *header,
                         const struct sim_call_value *data)
{
    size_t size = sizeof *header + data->size;
    struct datagram *packet = sim_calloc(1, sizeof *packet + size);
    *packet = (struct datagram){.node = node, .size = size};
    memcpy(packet->bytes, header, sizeof *header);
    if (data->size > 0) {
        memcpy(packet->bytes + sizeof *header, data->bytes, data->size);
    }
    *(kernel->outgoing == NULL ? &kernel->outgoing
                               : &kernel->last_outgoing->next) = packet;
    kernel->last_outgoing = packet;
}

/* Returns false if no socket takes it. */
static bool take_datagram(struct sim_kernel *kernel, uint32_t from,
                          const struct packet_header *header,
                          const uint8_t *bytes, size_t size)
{
    struct open_file *file = sockets__at_port(
        kernel, OPEN_DATAGRAMS, header->to_port, from, header->from_port);
    if (file != NULL && header->kind == PACKET_DATAGRAM) {
        sockets__take_datagram(file, from, header->from_port, bytes, size);
    } else if (file != NULL && file->peer_port != 0) {
        file->error = LINUX_ECONNREFUSED;
        kernel__update_events(file, true);
    }
    return file != NULL;
}

static bool is_step_undone(const struct sim_kernel *sender, uint32_t step)
{
    for (size_t i = 0; i < sender->undone_steps.count; i++) {
        if (sender->undone_steps.items[i] == step) {
            return true;
        }
    }
    return false;
}

void sim_kernels_deliver(struct sim_kernels *kernels, uint32_t from,
                         uint32_t to, const uint8_t *bytes, size_t size)
{
    struct packet_header header = header_of(bytes);
    struct sim_kernel *sender = &kernels->of[from];
    struct sim_kernel *kernel = &kernels->of[to];
    if (is_step_undone(sender, header.step)) {
        sim_kernels_lose(kernels, bytes);
        return;
    }
    if (header.step == sender->step) {
        sim_fs_confirm(sender->fs);
    }
    if (header.kind < PACKET_DATAGRAM) {
        take_segment(kernel, &header);
    } else if (!take_datagram(kernel, from, &header, bytes + sizeof header,
                              size - sizeof header) &&
               header.is_connected) {
        queue_packet(kernel, from,
                     &(struct packet_header){.kind = PACKET_UNREACHABLE,
                                             .from_port = header.to_port,
                                             .to_port = header.from_port},
                     &(struct sim_call_value){.size = 0});
    }
    /* With events pending, a step follows and sends the due packets. */
    if (!sim_kernel_has_events(kernel)) {
        packets__flush(kernel, false);
    }
}

/* --- leaving -------------------------------------------------------------- */

void packets__send_datagram(struct open_file *file, uint32_t node,
                            uint32_t port, const struct sim_call_value *data)
{
    struct sim_kernel *kernel = file->kernel;
    struct packet_header header = {.kind = PACKET_DATAGRAM,
                                   .is_connected = file->peer_port != 0,
                                   .step = kernel->step,
                                   .from_port = (uint16_t)file->port,
                                   .to_port = (uint16_t)port};
    if (node != 0 && node != kernel->node) {
        queue_packet(kernel, node, &header, data);
    } else if ((node == 0 || !take_datagram(kernel, node, &header, data->bytes,
                                            data->size)) &&
               header.is_connected) {
        file->error = LINUX_ECONNREFUSED;
    }
}

static uint32_t post(const struct sim_kernels *all,
                     const struct sim_kernel_packet *packet)
{
    return all->is_alone ? 0 : all->world.post(all->world.context, packet);
}

/* Returns whether it sent new data or a connect to another machine. */
static bool send_segment(struct sim_kernel *kernel, struct stream_end *end)
{
    static const uint8_t kinds[] = {[END_CONNECTING] = PACKET_CONNECT,
                                    [END_ACCEPTING] = PACKET_ACCEPT,
                                    [END_OPEN] = PACKET_DATA,
                                    [END_GONE] = PACKET_RESET};
    uint64_t first = end->sent;
    uint64_t last = end->is_abandoned ? 0 : end->written;
    const struct packet_header header = {.kind = kinds[end->state],
                                         .is_last =
                                             end->is_shut && !end->is_abandoned,
                                         .step = kernel->step,
                                         .end = end->number,
                                         .from_port = (uint16_t)end->port,
                                         .to_port = (uint16_t)end->peer->port,
                                         .offset = last};
    size_t size = last > first ? (size_t)(last - first) : 0;
    end->sent = end->written;
    end->has_packet_due = false;
    if (end->peer->node == kernel->node) {
        take_segment(kernel, &header);
        return false;
    }
    uint8_t *bytes = sim_calloc(sizeof header + size, 1);
    memcpy(bytes, &header, sizeof header);
    if (size > 0) {
        memcpy(bytes + sizeof header, end->bytes + (first - end->first), size);
    }
    const struct sim_kernel_packet packet = {.from = kernel->node,
                                             .to = end->peer->node,
                                             .bytes = bytes,
                                             .size = sizeof header + size,
                                             .is_new = last > end->posted,
                                             .is_resent = end->arrived < last,
                                             .last_posted = end->last_posted};
    end->posted = end->written;
    uint32_t number = post(kernel->all, &packet);
    end->last_posted = packet.is_new ? number : end->last_posted;
    free(bytes);
    return (packet.is_new || header.kind == PACKET_CONNECT) &&
           !kernel__is_client(kernel->all, packet.to);
}

void packets__drop_outgoing(struct sim_kernel *kernel)
{
    while (kernel->outgoing != NULL) {
        struct datagram *packet = kernel->outgoing;
        kernel->outgoing = packet->next;
        free(packet);
    }
}

bool packets__flush(struct sim_kernel *kernel, bool is_within_step)
{
    struct kernel_numbers *due_ends = &kernel->due_ends;
    bool has_sent = false;
    bool waits = is_within_step || kernel->defers_sends;
    size_t n_left = waits ? kernel->n_deferred : 0;
    for (size_t i = n_left; i < due_ends->count; i++) {
        struct stream_end *end = kernel->all->ends[due_ends->items[i]];
        if (waits && end->peer->node != kernel->node) {
            due_ends->items[n_left++] = end->number;
        } else if (end->has_packet_due) {
            has_sent = send_segment(kernel, end) || has_sent;
        }
    }
    due_ends->count = kernel->n_deferred = n_left;
    if (waits) {
        return false;
    }
    for (const struct datagram *each = kernel->outgoing; each != NULL;
         each = each->next) {
        bool is_new = header_of(each->bytes).kind == PACKET_DATAGRAM;
        post(kernel->all, &(struct sim_kernel_packet){.from = kernel->node,
                                                      .to = each->node,
                                                      .bytes = each->bytes,
                                                      .size = each->size,
                                                      .is_new = is_new});
        has_sent = has_sent || is_new;
    }
    packets__drop_outgoing(kernel);
    return has_sent;
}

/* --- descriptions --------------------------------------------------------- */

bool sim_kernel_is_packet(const uint8_t *bytes, size_t size)
{
    return size >= sizeof(struct packet_header) && bytes[0] == 0;
}

/* Returns the position of a text in the bytes, or their size. */
static size_t position_of(const uint8_t *bytes, size_t size, const char *text)
{
    size_t length = strlen(text);
    for (size_t at = 0; at + length <= size; at++) {
        if (memcmp(bytes + at, text, length) == 0) {
            return at;
        }
    }
    return size;
}

/* Appends the printable beginning of the data, without the headers of HTTP. */
static void add_preview(struct sim_text *text, const uint8_t *bytes,
                        size_t size, size_t max_length)
{
    char preview[MAX_PREVIEWED_BYTES + 1];
    size_t length = 0;
    size = size < MAX_PREVIEWED_BYTES ? size : MAX_PREVIEWED_BYTES;
    size_t line_end = position_of(bytes, size, "\r\n");
    size_t body = position_of(bytes, size, "\r\n\r\n");
    bool is_http = position_of(bytes, line_end, "HTTP/1.") < line_end;
    for (size_t at = 0; at < size && length < max_length; at++) {
        at = is_http && at == line_end && body < size ? body : at;
        if (bytes[at] > ' ' && bytes[at] <= '~') {
            preview[length++] = (char)bytes[at];
        } else if (length > 0 && preview[length - 1] != ' ') {
            preview[length++] = ' ';
        }
    }
    length -= length > 0 && preview[length - 1] == ' ';
    preview[length] = '\0';
    sim_text_put(text, length > 0 ? preview : sim_count(size, "byte").text);
}

void sim_kernel_describe(struct sim_text *text, const uint8_t *bytes,
                         size_t size, size_t max_length)
{
    struct packet_header header = header_of(bytes);
    sim_text_put(text, header.kind < PACKET_DATAGRAM ? "tcp, " : "udp, ");
    if (header.kind == PACKET_CONNECT) {
        sim_text_add(text, "connects to port %u", (unsigned)header.to_port);
    } else if (header.kind == PACKET_ACCEPT) {
        sim_text_put(text, "accepts the connection");
    } else if (header.kind == PACKET_RESET) {
        sim_text_put(text, "refuses or resets the connection");
    } else if (header.kind == PACKET_UNREACHABLE) {
        sim_text_add(text, "port %u is closed", (unsigned)header.from_port);
    } else if (size > sizeof header || header.kind == PACKET_DATAGRAM) {
        add_preview(text, bytes + sizeof header, size - sizeof header,
                    max_length);
    } else {
        sim_text_put(text, header.is_last ? "closes the connection" : "ack");
    }
}
