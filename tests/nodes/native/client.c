/* A client program for server.cc: `client MODE NODES [ARGUMENT]`. `modes` at
 * the end says what each MODE does. */
#define _GNU_SOURCE
#include <netinet/in.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define FIRST_PORT 8000
#define PAUSE_MS 20

static int n_nodes;
static const char *argument = "";
static char body[256]; /* Body of the last reply. */

static long now_us(void)
{
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static unsigned random_below(unsigned bound)
{
    unsigned number = 0;
    return getrandom(&number, sizeof number, 0) > 0 ? number % bound : 0;
}

/* Sends a request to a random node, and returns the HTTP status, or 0. */
static int ask(const char *method, const char *key, const char *value)
{
    struct sockaddr_in peer = {
        .sin_family = AF_INET,
        .sin_port =
            htons((uint16_t)(FIRST_PORT + 1 + random_below((unsigned)n_nodes))),
        .sin_addr = {htonl(INADDR_LOOPBACK)}};
    const struct timeval limit = {0, 300000};
    char reply[512] = "";
    int stream = socket(AF_INET, SOCK_STREAM, 0);
    setsockopt(stream, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    setsockopt(stream, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    int size = snprintf(reply, sizeof reply,
                        "%s /keys/%s HTTP/1.1\r\nContent-Length: %zu\r\n\r\n%s",
                        method, key, strlen(value), value);
    bool is_sent =
        connect(stream, (struct sockaddr *)&peer, sizeof peer) == 0 &&
        send(stream, reply, (size_t)size, MSG_NOSIGNAL) == size;
    memset(reply, 0, sizeof reply);
    is_sent = is_sent && recv(stream, reply, sizeof reply - 1, MSG_WAITALL) > 0;
    close(stream);
    const char *end = strstr(reply, "\r\n\r\n");
    snprintf(body, sizeof body, "%s", end != NULL ? end + 4 : "");
    return is_sent && end != NULL
               ? (int)strtol(reply + strlen("HTTP/1.1 "), NULL, 10)
               : 0;
}

/* Pauses, and returns false once the faults are over. */
static bool faults_go_on(void)
{
    return poll(&(struct pollfd){STDIN_FILENO, POLLIN, 0}, 1, PAUSE_MS) == 0;
}

static int ask_until_served(const char *method, const char *key,
                            const char *value)
{
    int status;
    while ((status = ask(method, key, value)) != 200 && status != 404) {
        usleep(1000);
    }
    return status;
}

static int check_last_write(void)
{
    char key[32];
    char last[32] = "";
    for (int i = 0; faults_go_on(); i++) {
        snprintf(key, sizeof key, "own%d", i);
        if (ask("PUT", key, "yes") == 200) {
            memcpy(last, key, sizeof last);
            fprintf(stderr, "wrote %s\n", key);
        }
        if (last[0] != '\0' && ask("GET", last, "") == 404) {
            fprintf(stderr, "the key %s is missing\n", last);
            return 10;
        }
    }
    fputs("last check\n", stderr);
    return last[0] != '\0' && ask_until_served("GET", last, "") == 404 ? 11 : 0;
}

static int print_history(void)
{
    const char *client = getenv("RAFTSIM_PROGRAM");
    for (int i = 0; faults_go_on(); i++) {
        char value[32] = "";
        bool writes = i % 2 == 0;
        if (writes) {
            snprintf(value, sizeof value, "%s-%d", client, i);
        }
        long start_us = now_us();
        int status = ask(writes ? "PUT" : "GET", "shared", value);
        if (status != 200 && (!writes || status == 421)) {
            continue;
        }
        printf("{\"client\": %s, \"kind\": \"%s\", \"value\": \"%s\", "
               "\"start\": %ld",
               client, writes ? "write" : "read", writes ? value : body,
               start_us);
        printf(status == 200 ? ", \"end\": %ld}\n" : "}\n", now_us());
    }
    return 0;
}

static int print_history_at_once(void)
{
    setvbuf(stdout, NULL, _IOLBF, BUFSIZ);
    return print_history();
}

static int write_at_first(void)
{
    for (int i = 0; faults_go_on(); i++) {
        if (i == 0) {
            ask_until_served("PUT", "first", "yes");
            fputs("wrote first\n", stderr);
        }
    }
    return 0;
}

static int print_stale_read(void)
{
    puts("{\"client\": 1, \"kind\": \"write\", \"value\": 1, \"start\": 0, "
         "\"end\": 1}");
    puts("{\"client\": 1, \"kind\": \"read\", \"value\": null, \"start\": 2, "
         "\"end\": 3}");
    return 0;
}

static int ask_once(void)
{
    return ask("PUT", "once", "yes") == 200 ? 0 : 1;
}

static int exit_when_served(void)
{
    ask_until_served("GET", "any", "");
    puts("first line");
    puts(argument);
    return (int)strtol(argument, NULL, 10);
}

static int find_and_go_on(void)
{
    ask_until_served("GET", "any", "");
    fprintf(stderr, "before it\n%s\n", argument);
    usleep(300000);
    ask("GET", "later", "");
    fprintf(stderr, "after it\n%s\nwrote more\n", argument);
    return 12;
}

static int crash(void)
{
    abort();
}

static int ignore_input(void)
{
    while (ask("GET", "any", "") >= 0) {
        usleep(100000);
    }
    return 0;
}

static int make_secret(void)
{
    FILE *file = fopen("secret", "w");
    char secret[32];
    snprintf(secret, sizeof secret, "%u", random_below(1000000));
    ask_until_served("PUT", "secret", secret);
    return file == NULL || fputs(secret, file) < 0 || fclose(file) != 0;
}

static int compare_secret(void)
{
    FILE *file = fopen("secret", "r");
    char secret[32] = "";
    bool is_same = file != NULL && fgets(secret, sizeof secret, file) != NULL &&
                   ask_until_served("GET", "secret", "") == 200 &&
                   strcmp(secret, body) == 0;
    fprintf(stderr, "%s secret %s\n", is_same ? "same" : "other", argument);
    return (file != NULL && fclose(file) != 0) || !is_same;
}

static const struct {
    const char *name;
    int (*run)(void);
} modes[] = {
    {"check", check_last_write}, /* exits with 10 or 11 if a write is lost */
    {"history", print_history},  /* only prints its operations */
    {"flush", print_history_at_once}, /* does so without a buffer */
    {"first", write_at_first},        /* writes once, and then asks nothing */
    {"stale", print_stale_read}, /* makes up a history that fits no order */
    {"once", ask_once},          /* exits with 1 unless one write works */
    {"exit", exit_when_served}, /* prints ARGUMENT, and exits with its number */
    {"find", find_and_go_on},   /* prints ARGUMENT twice, and exits with 12 */
    {"crash", crash},
    {"deaf", ignore_input},     /* never ends */
    {"init", make_secret},      /* stores a number, and keeps it in a file */
    {"unseal", compare_secret}, /* exits with 1 unless those two are equal */
};

int main(int argc, char **argv)
{
    for (size_t i = 0; argc >= 3 && i < sizeof modes / sizeof *modes; i++) {
        if (strcmp(argv[1], modes[i].name) == 0) {
            n_nodes = (int)strtol(argv[2], NULL, 10);
            argument = argc > 3 ? argv[3] : argument;
            return modes[i].run();
        }
    }
    fputs("usage: client MODE NODES [ARGUMENT]\n", stderr);
    return 64;
}
