#include "tools/server/addresses.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

bool address_parse(const char *text, struct sockaddr_storage *address)
{
    char ip[64];
    char *end;
    const char *colon = strrchr(text, ':');
    if (colon == NULL || colon[1] < '0' || colon[1] > '9') {
        return false;
    }
    unsigned long port = strtoul(colon + 1, &end, 10);
    size_t size = (size_t)(colon - text);
    bool is_bracketed = size > 2 && text[0] == '[' && colon[-1] == ']';
    if (*end != '\0' || port < 1 || port > 65535 || size >= sizeof ip) {
        return false;
    }
    memcpy(ip, is_bracketed ? text + 1 : text, size);
    ip[is_bracketed ? size - 2 : size] = '\0';
    memset(address, 0, sizeof *address);
    return is_bracketed
               ? uv_ip6_addr(ip, (int)port, (struct sockaddr_in6 *)address) == 0
               : uv_ip4_addr(ip, (int)port, (struct sockaddr_in *)address) == 0;
}

bool address_is_loopback(const struct sockaddr_storage *address)
{
    if (address->ss_family == AF_INET6) {
        const struct sockaddr_in6 *ip6 = (const struct sockaddr_in6 *)address;
        return IN6_IS_ADDR_LOOPBACK(&ip6->sin6_addr);
    }
    const struct sockaddr_in *ip4 = (const struct sockaddr_in *)address;
    return ntohl(ip4->sin_addr.s_addr) >> 24 == 127;
}

bool address_is_wildcard(const struct sockaddr_storage *address)
{
    if (address->ss_family == AF_INET6) {
        const struct in6_addr *ip6 =
            &((const struct sockaddr_in6 *)address)->sin6_addr;
        return IN6_IS_ADDR_UNSPECIFIED(ip6) ||
               (IN6_IS_ADDR_V4MAPPED(ip6) && ip6->s6_addr32[3] == 0);
    }
    return ((const struct sockaddr_in *)address)->sin_addr.s_addr == INADDR_ANY;
}
