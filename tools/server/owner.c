#include "tools/server/owner.h"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdbool.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

struct diag_request {
    struct nlmsghdr header;
    struct inet_diag_req_v2 body;
};

/* The attributes that follow these members are cut off. */
struct diag_reply {
    struct nlmsghdr header;
    struct inet_diag_msg body;
};

static void put_end(const struct sockaddr_storage *end, __be32 ip[4],
                    __be16 *port)
{
    if (end->ss_family == AF_INET6) {
        const struct sockaddr_in6 *ip6 = (const struct sockaddr_in6 *)end;
        memcpy(ip, &ip6->sin6_addr, sizeof ip6->sin6_addr);
        *port = ip6->sin6_port;
    } else {
        const struct sockaddr_in *ip4 = (const struct sockaddr_in *)end;
        /* NOLINTNEXTLINE(clang-analyzer-core.*): the kernel has filled it. */
        ip[0] = ip4->sin_addr.s_addr;
        *port = ip4->sin_port;
    }
}

/* Returns false if the connection has ended. */
static bool describe_other_end(int connection, struct inet_diag_req_v2 *request)
{
    struct sockaddr_storage own = {0};
    struct sockaddr_storage other = {0};
    socklen_t own_size = sizeof own;
    socklen_t other_size = sizeof other;
    if (getsockname(connection, (struct sockaddr *)&own, &own_size) != 0 ||
        getpeername(connection, (struct sockaddr *)&other, &other_size) != 0) {
        return false;
    }

    *request = (struct inet_diag_req_v2){
        .sdiag_family = (__u8)own.ss_family,
        .sdiag_protocol = IPPROTO_TCP,
        .id.idiag_cookie = {INET_DIAG_NOCOOKIE, INET_DIAG_NOCOOKIE}};
    put_end(&other, request->id.idiag_src, &request->id.idiag_sport);
    put_end(&own, request->id.idiag_dst, &request->id.idiag_dport);
    return true;
}

/* Linux replies before send() returns, so this never waits. */
static bool look_up_other_end(int connection, struct diag_reply *reply)
{
    struct diag_request request = {.header = {.nlmsg_len = sizeof request,
                                              .nlmsg_type = SOCK_DIAG_BY_FAMILY,
                                              .nlmsg_flags = NLM_F_REQUEST}};
    if (!describe_other_end(connection, &request.body)) {
        return false;
    }
    int diag = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (diag < 0) {
        return false;
    }

    bool is_found =
        send(diag, &request, sizeof request, 0) == sizeof request &&
        recv(diag, reply, sizeof *reply, MSG_DONTWAIT) == sizeof *reply &&
        reply->header.nlmsg_type == SOCK_DIAG_BY_FAMILY;
    close(diag);
    return is_found;
}

const char *owner_check(int socket)
{
    struct diag_reply reply;
    /* A socket that its process has closed has no inode, and seems to be
     * root's. For one that is gone, Linux finds any listener at its port. */
    if (!look_up_other_end(socket, &reply) || reply.body.idiag_inode == 0 ||
        reply.body.idiag_state == TCP_LISTEN) {
        return "the user of this connection is unknown, so the server needs "
               "--trusted-network for it";
    }
    if (reply.body.idiag_uid != geteuid() && reply.body.idiag_uid != 0) {
        return "this connection is to another user, so the server needs "
               "--trusted-network for it";
    }
    return NULL;
}
