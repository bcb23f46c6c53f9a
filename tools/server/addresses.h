/* Addresses as text: IP:PORT, [IP]:PORT for IPv6. */
#ifndef SERVER_ADDRESSES_H
#define SERVER_ADDRESSES_H

#include <stdbool.h>
#include <sys/socket.h>

/* False if the text is not an address. */
bool address_parse(const char *text, struct sockaddr_storage *address);

/* Whether only this machine reaches it. */
bool address_is_loopback(const struct sockaddr_storage *address);

/* Whether it stands for all addresses of a machine, as 0.0.0.0 does. */
bool address_is_wildcard(const struct sockaddr_storage *address);

#endif
