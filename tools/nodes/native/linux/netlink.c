/* Simulates a netlink socket on which every list is empty. Go's library lists
 * the network interfaces that way, and servers do not start if it fails. */
#include "tools/nodes/native/linux/sockets_internal.h"
#include <fcntl.h>
#include <linux/netlink.h>
#include <string.h>
#include <sys/socket.h>

static const struct description_type netlink_type = {.read = NULL};

long netlink_open(int flags)
{
    return descriptors_add(
        description_new(&netlink_type, sizeof(struct description), O_RDWR),
        flags);
}

static void put_own_address(void *address, int *size)
{
    const struct sockaddr_nl own = {.nl_family = AF_NETLINK};
    if (address != NULL && size != NULL && *size >= (int)sizeof own) {
        memcpy(address, &own, sizeof own);
        *size = sizeof own;
    }
}

static long put_end_of_list(void *data, size_t room)
{
    const struct {
        struct nlmsghdr header;
        int error;
    } end = {
        {.nlmsg_len = sizeof end, .nlmsg_type = NLMSG_DONE, .nlmsg_seq = 1}, 0};
    if (data != NULL) {
        memcpy(data, &end, sim_min(room, sizeof end));
    }
    return sizeof end;
}

bool netlink_take_call(int number, const union argument *a, long *result)
{
    if (number != SYS_bind && number != SYS_sendto &&
        number != SYS_getsockname && number != SYS_recvfrom) {
        return false;
    }
    const struct description *socket = descriptors_get(a[0].integer);
    if (socket == NULL || socket->type != &netlink_type) {
        return false;
    }
    *result = number == SYS_sendto ? a[2].number : 0;
    if (number == SYS_getsockname) {
        put_own_address(a[1].pointer, a[2].pointer);
    } else if (number == SYS_recvfrom) {
        put_own_address(a[4].pointer, a[5].pointer);
        *result = put_end_of_list(a[1].pointer, a[2].size);
    }
    return true;
}
