/* Implements `raftkv status` and `raftkv remove`, which query a server. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "tools/server/call.h"
#include "tools/server/command.h"
#include "tools/server/options.h"
#include "tools/server/resp.h"

/* Copies the value of a line "name:value" of INFO, or "" if there is none. */
static void value_of(const char *info, const char *name, char *value,
                     size_t size)
{
    char line[64];
    snprintf(line, sizeof line, "\n%s:", name);
    const char *begin = strstr(info, line);
    begin = begin == NULL ? "" : begin + strlen(line);
    snprintf(value, size, "%.*s", (int)strcspn(begin, "\r\n"), begin);
}

static void print_server(const char *id, const char *address, const char *kind)
{
    char values[6][32];
    static const char *const names[] = {
        "role", "term", "commit_index", "applied_index", "process_id", "disk"};
    struct buffer info = {0};
    if (!call_server(address, CALL_ANY_USER, &info, "INFO")) {
        printf("%6s  %-21s  %-8s  no answer: %s\n", id, address, kind,
               (const char *)info.bytes);
        buffer_free(&info);
        return;
    }
    for (size_t i = 0; i < 6; i++) {
        value_of((const char *)info.bytes, names[i], values[i],
                 sizeof values[i]);
    }
    printf("%6s  %-21s  %-8s  %-9s  %5s  %9s  %9s  %7s  %s\n", id, address,
           kind, values[0], values[1], values[2], values[3], values[4],
           values[5]);
    buffer_free(&info);
}

int command_status(int argc, char **argv)
{
    const char *address = argc > 1 ? argv[1] : DEFAULT_ADDRESS;
    struct buffer info = {0};
    if (argc > 2) {
        return usage_error("'status' takes one address", NULL);
    }
    if (options_check_address(address) != 0) {
        return 2;
    }
    if (!call_server(address, CALL_ANY_USER, &info, "INFO")) {
        fprintf(stderr, "raftkv: %s: %s\n", address, (const char *)info.bytes);
        return 1;
    }
    printf("%6s  %-21s  %-8s  %-9s  %5s  %9s  %9s  %7s  %s\n", "server",
           "address", "member", "role", "term", "committed", "applied",
           "process", "disk");
    for (const char *line = strstr((const char *)info.bytes, "\nmember");
         line != NULL; line = strstr(line + 1, "\nmember")) {
        char id[16];
        char member[64];
        char kind[16];
        if (sscanf(line, "\nmember%15[0-9]:%63s %15s", id, member, kind) == 3) {
            print_server(id, member, kind);
        }
    }
    buffer_free(&info);
    return 0;
}

int command_remove(int argc, char **argv)
{
    const char *address = argc > 2 ? argv[2] : DEFAULT_ADDRESS;
    struct buffer reply = {0};
    uint64_t id;
    if (argc < 2 || argc > 3) {
        return usage_error(
            "'remove' takes the number of a server, and an address", NULL);
    }
    if (!resp_unsigned(slice_of_text(argv[1]), &id)) {
        return usage_error("not the number of a server", argv[1]);
    }
    if (options_check_address(address) != 0) {
        return 2;
    }
    if (!call_server(address, CALL_ANY_USER, &reply, "RAFTKV REMOVE %" PRIu64,
                     id)) {
        fprintf(stderr, "raftkv: %s\n", (const char *)reply.bytes);
        return 1;
    }
    printf("server %" PRIu64 " leaves the cluster\n", id);
    buffer_free(&reply);
    return 0;
}
