/* Simulates setsockopt() and getsockopt(). Integer options are stored in the
 * "kernel", which is raftsim's simulated one, not Linux. */
#include <assert.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>
#include <sys/time.h>

#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/foresight.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/sockets_internal.h"

/* The TCP segment size of the simulated network. */
#define SEGMENT_BYTES 1448

/* Combines an option's level and name into one number, for a switch. */
#define OPTION(level, name) ((long)(level) * (1L << 32) + (unsigned)(name))

union value { /* The value of any option. */
    int number;
    struct linger linger;
    struct timeval time;
    struct tcp_info info;
};

static uint64_t *timeout_of(struct socket *socket, int name)
{
    assert(name == SO_RCVTIMEO || name == SO_SNDTIMEO);
    return name == SO_RCVTIMEO ? &socket->base.read_timeout_ns
                               : &socket->base.write_timeout_ns;
}

/* --- setting -------------------------------------------------------------- */

/* Returns the size below which Linux rejects the value of an option. */
static size_t min_option_size(int level, int name)
{
    switch (OPTION(level, name)) {
    case OPTION(SOL_SOCKET, SO_RCVTIMEO):
    case OPTION(SOL_SOCKET, SO_SNDTIMEO):
        return sizeof(struct timeval);
    case OPTION(SOL_SOCKET, SO_LINGER):
        return sizeof(struct linger);
    case OPTION(IPPROTO_IPV6, IPV6_V6ONLY):
        return sizeof(int);
    case OPTION(SOL_SOCKET, SO_BINDTODEVICE):
    case OPTION(IPPROTO_TCP, TCP_CONGESTION):
    case OPTION(IPPROTO_TCP, TCP_ULP):
        return 0; /* These are texts. */
    default:
        return level == SOL_SOCKET || level == IPPROTO_TCP ? sizeof(int) : 0;
    }
}

static long set_timeout(uint64_t *timeout_ns, struct timeval time)
{
    if (time.tv_usec < 0 || time.tv_usec >= (long)(NS_PER_S / NS_PER_US)) {
        return -EDOM;
    }
    /* A negative timeout is over at once. */
    uint64_t ns = time.tv_sec < 0
                      ? 1
                      : clock_ns_of(&(struct timespec){
                            time.tv_sec, time.tv_usec * (long)NS_PER_US});
    *timeout_ns = ns != NEVER ? ns : 0;
    return 0;
}

SYSCALL(setsockopt, int descriptor, int level, int name, const void *bytes,
        int size)
{
    union value value;
    long error = 0;
    struct socket *socket = socket_at(descriptor, &error);
    if (socket == NULL) {
        return error;
    }
    if (size < (int)min_option_size(level, name)) {
        return -EINVAL;
    }
    memset(&value, 0, sizeof value);
    if (size > 0 && bytes == NULL) {
        return -EFAULT;
    }
    if (size > 0) {
        memcpy(&value, bytes, sim_min((size_t)size, sizeof value.time));
    }
    switch (OPTION(level, name)) {
    case OPTION(IPPROTO_IP, IP_ADD_MEMBERSHIP):
        kit_refuse("multicast");
    case OPTION(SOL_SOCKET, SO_RCVTIMEO):
    case OPTION(SOL_SOCKET, SO_SNDTIMEO):
        return set_timeout(timeout_of(socket, name), value.time);
    case OPTION(IPPROTO_IPV6, IPV6_V6ONLY):
        socket->is_six_only = value.number != 0;
        break;
    case OPTION(SOL_SOCKET, SO_LINGER):
        value.number = value.linger.l_onoff != 0 ? value.linger.l_linger : -1;
        break;
    default:
        break;
    }
    return foresight_set_option(socket->base.number, socket->type, level, name,
                                value.number);
}

/* --- getting -------------------------------------------------------------- */

/* Returns the state for TCP_INFO, by which servers detect a closed peer. */
static uint8_t tcp_state_of(const struct socket *socket)
{
    unsigned events = description_events(&socket->base);
    if (socket->listens) {
        return TCP_LISTEN;
    }
    if ((events & POLLHUP) != 0) {
        return TCP_CLOSE;
    }
    if ((events & POLLRDHUP) != 0) {
        return TCP_CLOSE_WAIT;
    }
    kernel_call("names", "i", socket->base.number);
    kernel_next_int();
    return kernel_next_int() != 0 ? TCP_ESTABLISHED : TCP_SYN_SENT;
}

static int get_int_option(const struct socket *socket, int level, int name)
{
    if (level == SOL_SOCKET && name == SO_DOMAIN) {
        return socket->family;
    }
    if (level == SOL_SOCKET && name == SO_PROTOCOL &&
        socket->family != AF_UNIX) {
        return socket->type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
    }
    kernel_call("getsockopt", "iii", socket->base.number, level, name);
    int number = (int)kernel_next_int();
    return level == IPPROTO_TCP && name == TCP_MAXSEG && number == 0
               ? SEGMENT_BYTES
               : number;
}

/* Reads an option into `value`, and returns its size. */
static size_t get_option(struct socket *socket, int level, int name,
                         union value *value)
{
    switch (OPTION(level, name)) {
    case OPTION(SOL_SOCKET, SO_RCVTIMEO):
    case OPTION(SOL_SOCKET, SO_SNDTIMEO): {
        struct timespec span = clock_span_of(*timeout_of(socket, name));
        TIMESPEC_TO_TIMEVAL(&value->time, &span);
        return sizeof value->time;
    }
    case OPTION(SOL_SOCKET, SO_LINGER): {
        int seconds = get_int_option(socket, level, name);
        value->linger =
            (struct linger){seconds >= 0, seconds >= 0 ? seconds : 0};
        return sizeof value->linger;
    }
    case OPTION(IPPROTO_TCP, TCP_INFO):
        value->info.tcpi_state = tcp_state_of(socket);
        value->info.tcpi_snd_mss = value->info.tcpi_rcv_mss = SEGMENT_BYTES;
        return sizeof value->info;
    default:
        value->number = get_int_option(socket, level, name);
        return sizeof value->number;
    }
}

SYSCALL(getsockopt, int descriptor, int level, int name, void *bytes, int *size)
{
    union value value;
    long error = 0;
    struct socket *socket = socket_at(descriptor, &error);
    if (socket == NULL) {
        return error;
    }
    error = bytes == NULL ? -EFAULT : socket_check_room(bytes, size);
    if (error != 0) {
        return error;
    }
    memset(&value, 0, sizeof value);
    *size =
        (int)sim_min((size_t)*size, get_option(socket, level, name, &value));
    memcpy(bytes, &value, (size_t)*size);
    return 0;
}
