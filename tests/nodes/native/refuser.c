/* A server for client.c that fails its requests: `refuser NODE WAY`. It talks
 * to no other node. answer() says what each WAY does. */
#define _GNU_SOURCE
#include <netinet/in.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define FIRST_PORT 8000
#define WRITES_UNTIL_TIRED 3

static void reply(int stream, const char *status)
{
    char text[128];
    int size = snprintf(text, sizeof text,
                        "HTTP/1.1 %s\r\nContent-Length: 0\r\n\r\n", status);
    send(stream, text, (size_t)size, MSG_NOSIGNAL);
}

static void answer(int stream, const char *way, const char *request)
{
    static int n_writes;
    bool writes = strncmp(request, "PUT", strlen("PUT")) == 0;
    if (strcmp(way, "errors") == 0) {
        reply(stream, "503 No leader");
    } else if (strcmp(way, "full") == 0) { /* Only reads work. */
        reply(stream, writes ? "507 No space" : "200 OK");
    } else if (strcmp(way, "echo") == 0) {
        send(stream, request, strlen(request), MSG_NOSIGNAL);
    } else if (strcmp(way, "late") == 0) { /* The client has given up. */
        usleep(400000);
        reply(stream, "200 OK");
    } else if (strcmp(way, "tired") == 0) { /* Only the first writes work. */
        n_writes += writes;
        reply(stream, n_writes <= WRITES_UNTIL_TIRED && writes ? "200 OK"
                                                               : "503 Tired");
    } /* In any other way, it hangs up without a word. */
}

int main(int argc, char **argv)
{
    if (argc != 3) {
        return 64;
    }
    long port = FIRST_PORT + strtol(argv[1], NULL, 10);
    struct sockaddr_in own = {.sin_family = AF_INET,
                              .sin_port = htons((uint16_t)port),
                              .sin_addr = {htonl(INADDR_LOOPBACK)}};
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    if (bind(listener, (struct sockaddr *)&own, sizeof own) != 0 ||
        listen(listener, 64) != 0) {
        return 1;
    }
    for (;;) {
        char request[512] = "";
        int stream = accept(listener, NULL, NULL);
        if (poll(&(struct pollfd){stream, POLLIN, 0}, 1, 100) > 0 &&
            read(stream, request, sizeof request - 1) > 0) {
            fprintf(stderr, "%.*s\n", (int)strcspn(request, "\r"), request);
            answer(stream, argv[2], request);
        }
        close(stream);
    }
}
