/* Simulated system calls that open, configure, connect and close sockets and
 * pipes. An end is one side of a connection. Errors are negated errnos. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/linux/internal.h"

enum linux_socket_type { LINUX_SOCK_STREAM = 1, LINUX_SOCK_DGRAM = 2 };
enum linux_shutdown { LINUX_SHUT_RD, LINUX_SHUT_WR, LINUX_SHUT_RDWR };

/* Linux's defaults and limits. The sizes are bytes of a socket's buffer. */
#define BUFFER_SIZE 212992
#define MIN_BUFFER_SIZE 4608
#define MAX_BACKLOG 4096
#define MAX_PORT 65535
#define TIME_WAIT_S 60u

/* An ephemeral port is this, plus a multiple of 100, plus the node. So nodes
 * that share an IP address have different ones. */
#define FIRST_EPHEMERAL 32800u
#define NODE_PORTS 280u

int64_t sockets__take_error(struct open_file *file)
{
    int64_t error = file->error;
    file->error = 0;
    return error;
}

/* --- options -------------------------------------------------------------- */

static struct socket_option *find_option(const struct open_file *file,
                                         int64_t name)
{
    for (size_t i = 0; i < file->n_options; i++) {
        if (file->options[i].name == name) {
            return &file->options[i];
        }
    }
    return NULL;
}

int64_t sockets__option(const struct open_file *file, int64_t name)
{
    static const struct socket_option defaults[] = {
        {LINUX_SO_SNDBUF, BUFFER_SIZE}, {LINUX_SO_RCVBUF, BUFFER_SIZE},
        {LINUX_SO_LINGER, -1},          {LINUX_TCP_KEEPIDLE, 7200},
        {LINUX_TCP_KEEPINTVL, 75},      {LINUX_TCP_KEEPCNT, 9}};
    const struct socket_option *set =
        file != NULL ? find_option(file, name) : NULL;
    for (size_t i = 0; set == NULL && i < sizeof defaults / sizeof *defaults;
         i++) {
        set = defaults[i].name == name ? &defaults[i] : NULL;
    }
    return set != NULL ? set->value : 0;
}

static void set_option(struct open_file *file, struct socket_option option)
{
    struct socket_option *set = find_option(file, option.name);
    if (set == NULL) {
        SIM_PUSH(file->options, file->n_options, file->options_capacity,
                 option);
    } else {
        *set = option;
    }
}

static int64_t option_key(int64_t level, int64_t option)
{
    return (uint16_t)level * OPTION_LEVEL + (uint8_t)option;
}

int64_t sockets__setsockopt(struct sim_kernel *kernel,
                            const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t level = arguments[1].number;
    int64_t option = arguments[2].number;
    int64_t value = arguments[3].number;
    int64_t name = option_key(level, option);
    bool is_of_tcp = name / OPTION_LEVEL == LINUX_TCP_NODELAY / OPTION_LEVEL;
    if ((is_of_tcp && file->kind != OPEN_STREAM) || name == LINUX_SO_TYPE ||
        name == LINUX_SO_ERROR || name == LINUX_SO_ACCEPTCONN) {
        return -LINUX_ENOPROTOOPT;
    }
    if (name == LINUX_SO_KEEPALIVE || name == LINUX_SO_REUSEADDR ||
        name == LINUX_SO_REUSEPORT || name == LINUX_TCP_NODELAY) {
        value = value != 0;
    }
    if (name >= LINUX_TCP_KEEPIDLE && name <= LINUX_TCP_KEEPCNT &&
        (value < 1 || value > INT16_MAX)) {
        return -LINUX_EINVAL;
    }
    if (name == LINUX_SO_SNDBUF || name == LINUX_SO_RCVBUF) {
        value = 2 * (value >= 0 && value < BUFFER_SIZE ? value : BUFFER_SIZE);
        value = value > MIN_BUFFER_SIZE ? value : MIN_BUFFER_SIZE;
    }
    set_option(file, (struct socket_option){name, value});
    if (file->end != NULL) {
        packets__keep_alive(kernel, file->end);
    }
    return 0;
}

int64_t sockets__getsockopt(struct sim_kernel *kernel,
                            const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t level = arguments[1].number;
    int64_t option = arguments[2].number;
    int64_t name = option_key(level, option);
    int64_t value = sockets__option(file, name);
    if (name == LINUX_SO_ERROR) {
        value = sockets__take_error(file);
    } else if (name == LINUX_SO_TYPE) {
        value =
            file->kind == OPEN_STREAM ? LINUX_SOCK_STREAM : LINUX_SOCK_DGRAM;
    } else if (name == LINUX_SO_ACCEPTCONN) {
        value = file->listens;
    }
    kernel__give_number(kernel, value);
    return 0;
}

/* --- opening -------------------------------------------------------------- */

static bool is_socket_type(int64_t type)
{
    return type == LINUX_SOCK_STREAM || type == LINUX_SOCK_DGRAM;
}

static struct open_file *new_socket(struct sim_kernel *kernel, int64_t type)
{
    assert(is_socket_type(type));
    return kernel__new_file(kernel, type == LINUX_SOCK_STREAM ? OPEN_STREAM
                                                              : OPEN_DATAGRAMS);
}

int64_t sockets__socket(struct sim_kernel *kernel,
                        const struct sim_call_value *arguments)
{
    int64_t type = arguments[0].number;
    return is_socket_type(type)
               ? kernel__add_descriptor(new_socket(kernel, type))
               : -LINUX_ESOCKTNOSUPPORT;
}

/* Connects two new files; their descriptors become the call's values. */
static int64_t join_pair(struct open_file *one, struct open_file *other)
{
    assert(one->kind == other->kind);
    assert(one->kernel == other->kernel);
    struct sim_kernel *kernel = one->kernel;
    if (one->kind == OPEN_DATAGRAMS) {
        one->pair_peer = other;
        other->pair_peer = one;
        one->peer_node = other->peer_node = kernel->node;
    } else {
        one->end = packets__new_stream(kernel, 0, kernel->node, 0);
        other->end = one->end->peer;
        one->end->file = one;
        other->end->file = other;
        one->end->state = other->end->state = END_OPEN;
        one->end->is_local = other->end->is_local = true;
    }
    kernel__give_number(kernel, kernel__add_descriptor(one));
    kernel__give_number(kernel, kernel__add_descriptor(other));
    return 0;
}

int64_t sockets__pair(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    int64_t type = arguments[0].number;
    return is_socket_type(type)
               ? join_pair(new_socket(kernel, type), new_socket(kernel, type))
               : -LINUX_ESOCKTNOSUPPORT;
}

int64_t sockets__pipe(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct open_file *reader = kernel__new_file(kernel, OPEN_PIPE);
    struct open_file *writer = kernel__new_file(kernel, OPEN_PIPE);
    (void)arguments;
    reader->writes_nothing = writer->reads_nothing = true;
    return join_pair(reader, writer);
}

/* --- ports ---------------------------------------------------------------- */

static bool both_enable(const struct open_file *one,
                        const struct open_file *other, enum linux_option name)
{
    return sockets__option(one, name) != 0 && sockets__option(other, name) != 0;
}

/* Returns whether a connection closed since the node's start holds the port. */
static bool is_in_time_wait(const struct sim_kernel *kernel, uint32_t port)
{
    const struct sim_kernels *all = kernel->all;
    uint64_t now_us = kernel__now_us(all);
    for (size_t i = 0; i < all->n_ends; i++) {
        const struct stream_end *end = all->ends[i];
        if (end->lingers && end->number % 2 == 1 && end->node == kernel->node &&
            end->port == port && end->incarnation == kernel->incarnation &&
            end->state == END_OPEN &&
            now_us <= end->closed_us + TIME_WAIT_S * all->world.second_us) {
            return true;
        }
    }
    return false;
}

/* `may_share`: the port is a fixed one, so SO_REUSE... apply, and an ephemeral
 * use by connect() does not block it, because on Linux that clash is rare. */
static bool is_port_taken(const struct open_file *file, uint32_t port,
                          bool may_share)
{
    assert(port != 0);
    const struct sim_kernel *kernel = file->kernel;
    for (size_t i = 0; i < kernel->n_files; i++) {
        const struct open_file *other = kernel->files[i];
        if (other != NULL && other != file && other->kind == file->kind &&
            other->port == port &&
            (other->is_bound || other->listens || !may_share) &&
            !(may_share && (both_enable(file, other, LINUX_SO_REUSEPORT) ||
                            (both_enable(file, other, LINUX_SO_REUSEADDR) &&
                             !other->listens)))) {
            return true;
        }
    }
    return false;
}

/* If all ports are in use, it shares one: streams do not depend on ports. */
void sockets__take_port(struct open_file *file)
{
    struct sim_kernel *kernel = file->kernel;
    for (uint32_t tries = 1; file->port == 0; tries++) {
        uint32_t port = FIRST_EPHEMERAL + kernel->n_ports++ % NODE_PORTS * 100 +
                        kernel->node % 100;
        if (tries == NODE_PORTS || !is_port_taken(file, port, false)) {
            file->port = port;
        }
    }
}

int64_t sockets__bind(struct sim_kernel *kernel,
                      const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t port = arguments[1].number;
    if (file->port != 0 || file->end != NULL || port < 0 || port > MAX_PORT) {
        return -LINUX_EINVAL;
    }
    if (port != 0 && (is_port_taken(file, (uint32_t)port, true) ||
                      (file->kind == OPEN_STREAM &&
                       sockets__option(file, LINUX_SO_REUSEADDR) == 0 &&
                       sockets__option(file, LINUX_SO_REUSEPORT) == 0 &&
                       is_in_time_wait(kernel, (uint32_t)port)))) {
        return -LINUX_EADDRINUSE;
    }
    file->port = (uint32_t)port;
    file->is_bound = true;
    sockets__take_port(file);
    return 0;
}

struct open_file *sockets__at_port(const struct sim_kernel *kernel,
                                   enum open_kind kind, uint32_t port,
                                   uint32_t from_node, uint32_t from_port)
{
    for (size_t i = kernel->n_files; i > 0; i--) {
        struct open_file *file = kernel->files[i - 1];
        if (file != NULL && file->kind == kind && file->port == port &&
            (kind == OPEN_STREAM
                 ? file->listens
                 : file->peer_port == 0 || (file->peer_node == from_node &&
                                            file->peer_port == from_port))) {
            return file;
        }
    }
    return NULL;
}

int64_t sockets__names(struct sim_kernel *kernel,
                       const struct sim_call_value *arguments)
{
    const struct open_file *file = kernel__file_of(kernel, arguments);
    bool is_open = file->end != NULL && file->end->state == END_OPEN;
    kernel__give_number(kernel, file->port);
    kernel__give_number(kernel,
                        is_open ? file->end->peer->node : file->peer_node);
    kernel__give_number(kernel,
                        is_open ? file->end->peer->port : file->peer_port);
    return 0;
}

/* --- connecting ----------------------------------------------------------- */

int64_t sockets__listen(struct sim_kernel *kernel,
                        const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    int64_t backlog = arguments[1].number;
    if (file->kind != OPEN_STREAM || file->end != NULL) {
        return file->end != NULL ? -LINUX_EINVAL : -LINUX_EOPNOTSUPP;
    }
    if (file->port != 0 && !file->listens &&
        is_port_taken(file, file->port, true)) {
        return -LINUX_EADDRINUSE;
    }
    sockets__take_port(file);
    file->listens = true;
    file->backlog =
        (size_t)(backlog >= 0 && backlog < MAX_BACKLOG ? backlog : MAX_BACKLOG);
    return 0;
}

void sockets__queue(struct open_file *listener, struct stream_end *end)
{
    assert(listener->listens);
    assert(end->node == listener->kernel->node);
    struct open_file *file = kernel__new_file(listener->kernel, OPEN_STREAM);
    for (size_t i = 0; i < listener->n_options; i++) {
        set_option(file, listener->options[i]);
    }
    file->port = listener->port;
    file->is_bound = true;
    file->end = end;
    end->file = file;
    SIM_PUSH(listener->waiting, listener->n_waiting, listener->waiting_capacity,
             file);
    kernel__update_events(listener, true);
}

int64_t sockets__accept(struct sim_kernel *kernel,
                        const struct sim_call_value *arguments)
{
    struct open_file *listener = kernel__file_of(kernel, arguments);
    if (listener->kind != OPEN_STREAM) {
        return -LINUX_EOPNOTSUPP;
    }
    if (listener->n_waiting == 0) {
        return listener->listens ? -LINUX_EAGAIN : -LINUX_EINVAL;
    }
    struct open_file *file = listener->waiting[0];
    assert(file->n_descriptors == 0);
    memmove(listener->waiting, listener->waiting + 1,
            --listener->n_waiting * sizeof(struct open_file *));
    kernel__give_number(kernel, file->end->peer->node);
    kernel__give_number(kernel, file->end->peer->port);
    return kernel__add_descriptor(file);
}

/* Returns what connect() says of a connection that it has begun before. */
static int64_t connect_again(struct open_file *file)
{
    struct stream_end *end = file->end;
    bool is_pending = file->is_connect_pending;
    if (end->state == END_CONNECTING) {
        return -LINUX_EALREADY;
    }
    file->is_connect_pending = false;
    if (!is_pending || end->state == END_OPEN) {
        return is_pending ? 0 : -LINUX_EISCONN;
    }
    end->file = NULL;
    file->end = NULL;
    return file->error != 0 ? -sockets__take_error(file) : -LINUX_ECONNABORTED;
}

uint32_t sockets__node_of(const struct sim_kernel *kernel, int64_t number)
{
    return number > 0 && number <= kernel->all->n ? (uint32_t)number : 0;
}

int64_t sockets__connect(struct sim_kernel *kernel,
                         const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    uint32_t node = sockets__node_of(kernel, arguments[1].number);
    uint32_t port = (uint16_t)arguments[2].number;
    if (file->end != NULL || file->listens) {
        return file->listens ? -LINUX_EISCONN : connect_again(file);
    }
    sockets__take_port(file);
    if (file->kind == OPEN_DATAGRAMS) {
        file->peer_node = node;
        file->peer_port = port;
        return 0;
    }
    file->end = packets__new_stream(kernel, file->port, node, port);
    file->end->file = file;
    file->is_connect_pending = true;
    file->dialed_node = node;
    file->dialed_port = port;
    file->reads_nothing = false;
    if (node == 0) {
        file->end->state = END_GONE;
        file->error = LINUX_ECONNREFUSED;
    } else {
        packets__schedule(kernel, file->end);
    }
    return -LINUX_EINPROGRESS;
}

/* --- closing -------------------------------------------------------------- */

static void shut_for_writing(struct sim_kernel *kernel, struct stream_end *end)
{
    if (!end->is_shut && end->state == END_OPEN) {
        end->is_shut = true;
        end->lingers = !end->peer->has_ended;
        end->closed_us = kernel__now_us(kernel->all);
        packets__schedule(kernel, end);
    }
}

static void stop_listening(struct open_file *listener)
{
    for (size_t i = 0; i < listener->n_waiting; i++) {
        struct open_file *file = listener->waiting[i];
        packets__reset(listener->kernel, file->end);
        file->end->file = NULL;
        free(file->options);
        free(file);
    }
    listener->n_waiting = 0;
    listener->listens = false;
}

int64_t sockets__shutdown(struct sim_kernel *kernel,
                          const struct sim_call_value *arguments)
{
    struct open_file *file = kernel__file_of(kernel, arguments);
    struct stream_end *end = file->end;
    int64_t how = arguments[1].number;
    if (how < LINUX_SHUT_RD || how > LINUX_SHUT_RDWR) {
        return -LINUX_EINVAL;
    }
    if (file->listens) {
        if (how != LINUX_SHUT_WR) {
            stop_listening(file);
        }
        return 0;
    }
    if (file->kind == OPEN_DATAGRAMS) {
        file->reads_nothing = file->reads_nothing || how != LINUX_SHUT_WR;
        file->writes_nothing = file->writes_nothing || how != LINUX_SHUT_RD;
        return file->peer_node == 0 ? -LINUX_ENOTCONN : 0;
    }
    if (end == NULL || end->state == END_GONE ||
        (!end->is_local && end->has_ended && end->peer->has_ended)) {
        return -LINUX_ENOTCONN;
    }
    if (end->state == END_CONNECTING) {
        end->state = END_GONE;
        file->error = LINUX_ECONNRESET;
    }
    file->reads_nothing = file->reads_nothing || how != LINUX_SHUT_WR;
    if (how != LINUX_SHUT_RD) {
        shut_for_writing(kernel, end);
    }
    return 0;
}

void sockets__close(struct open_file *file)
{
    assert(file->kind >= OPEN_STREAM);
    struct stream_end *end = file->end;
    stop_listening(file);
    while (file->datagrams != NULL) {
        sockets__drop_datagram(file);
    }
    if (file->pair_peer != NULL) {
        file->pair_peer->pair_peer = NULL;
    }
    if (end != NULL) {
        assert(end->file == file);
        bool aborts = sockets__unread_of(end) > 0 ||
                      sockets__option(file, LINUX_SO_LINGER) == 0;
        end->file = NULL;
        if (end->state == END_CONNECTING) {
            end->state = END_GONE;
        } else if (aborts && file->kind != OPEN_PIPE) {
            packets__reset(file->kernel, end);
        } else {
            shut_for_writing(file->kernel, end);
        }
        kernel__update_events(end->is_local ? end->peer->file : NULL, false);
    }
    free(file->waiting);
    free(file->options);
}
