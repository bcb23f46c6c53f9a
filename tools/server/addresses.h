/* Parses and classifies socket addresses: IP:PORT, or [IP]:PORT for IPv6. */
#ifndef SERVER_ADDRESSES_H
#define SERVER_ADDRESSES_H

#include <stdbool.h>
#include <sys/socket.h>

/* Returns false if the text is not an address. */
bool address_parse(const char *text, struct sockaddr_storage *address);

/* Returns whether only this machine can reach the address. */
bool address_is_loopback(const struct sockaddr_storage *address);

/* Returns whether it stands for all addresses of a machine, as 0.0.0.0 does. */
bool address_is_wildcard(const struct sockaddr_storage *address);

#endif
