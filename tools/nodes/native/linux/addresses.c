#include "tools/nodes/native/linux/addresses.h"

#include <arpa/inet.h>
#include <assert.h>
#include <netinet/in.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/kit.h"

/* A name gets this address, plus the first node that has it. */
#define NAMED_HOSTS UINT32_C(0x0a630000)

/* From here on, a port's last two digits are its node: see `bind` in
 * tools/nodes/README.md. */
#define FIRST_FREE_PORT 32800u

struct route {
    struct address address;
    uint32_t node;
    char *name; /* NULL if the host is given as a number. */
};

static struct {
    struct route *routes;
    size_t count, capacity;
} table;

static void read_host(struct route *route, const char *host)
{
    struct in_addr number;
    if (strcmp(host, "localhost") == 0 || strcmp(host, "[::1]") == 0) {
        route->address.host = LOOPBACK;
    } else if (inet_pton(AF_INET, host, &number) == 1) {
        route->address.host = ntohl(number.s_addr);
    } else {
        route->name = sim_strdup(host);
        route->address.host = NAMED_HOSTS + route->node;
    }
    for (size_t i = table.count; i-- > 0 && route->name != NULL;) {
        if (table.routes[i].name != NULL &&
            strcmp(table.routes[i].name, host) == 0) {
            route->address.host = table.routes[i].address.host;
        }
    }
}

uint32_t addresses_add(uint32_t node, const char *host, uint16_t port)
{
    struct route route = {.address.port = port, .node = node};
    read_host(&route, host);
    for (size_t i = 0; i < table.count; i++) {
        const struct route *other = &table.routes[i];
        if (other->address.host == route.address.host &&
            other->address.port == port && other->node != node) {
            return other->node;
        }
    }
    table.routes = sim_grow(table.routes, &table.capacity, table.count + 1,
                            sizeof *table.routes);
    table.routes[table.count++] = route;
    return 0;
}

uint32_t addresses_node_at(struct address address)
{
    uint32_t n_at_host = 0;
    uint32_t last = 0;
    address.host = address.host == 0 ? LOOPBACK : address.host;
    bool is_own = address.host == LOOPBACK;
    for (size_t i = 0; i < table.count; i++) {
        const struct route *route = &table.routes[i];
        if (route->address.host != address.host) {
            continue;
        }
        if (route->address.port == address.port) {
            return route->node;
        }
        n_at_host += route->node != last ? 1 : 0;
        last = route->node;
        is_own = is_own || last == machine.node;
    }
    uint32_t owner = address.port % 100u;
    if (is_own && address.port >= FIRST_FREE_PORT && owner >= 1 &&
        owner <= machine.nodes) {
        return owner;
    }
    if (is_own) {
        return machine.node;
    }
    return n_at_host == 1 ? last : 0;
}

static const struct route *route_of(uint32_t node)
{
    assert(node >= 1);
    const struct route *route = table.routes;
    while (route->node != node) {
        route++;
        assert(route < table.routes + table.count);
    }
    return route;
}

struct address addresses_of(uint32_t node)
{
    return route_of(node)->address;
}

const char *addresses_own_name(void)
{
    const char *name = route_of(machine.node)->name;
    return name != NULL ? name : "localhost";
}

void addresses_put_hosts(struct sim_text *text)
{
    sim_text_put(text, "127.0.0.1 localhost\n");
    for (size_t i = 0; i < table.count; i++) {
        const struct route *route = &table.routes[i];
        if (route->name != NULL) {
            struct in_addr number = {htonl(route->address.host)};
            sim_text_add(text, "%s %s\n", inet_ntoa(number), route->name);
        }
    }
}
