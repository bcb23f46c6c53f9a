/* A single-node test store on port 7001, whose wire format is configurable.
 * The environment variables WRITTEN, FOUND and MISSING are templates for its
 * replies, with these placeholders:
 *
 *   @v  the value           @n  its size
 *   @h  its first 10 bytes  @t  the rest    @x  the rest's size in hexadecimal
 *   @o  the latest value of any key        @q  the one before it
 *   @i  the number of writes
 *   @0  a zero byte         @b  one byte that has the value's size
 *   @p  a short pause       @w  a wait of WAIT_S seconds    @c  a close
 *
 * A request has "key=KEY;", and a write also a value. The store loses a write
 * to the key "lost", and then answers with LOST. It answers a read of the key
 * "odd" with ODD. It prints its arguments, and its first request, with '~' for
 * a zero.
 *
 * With the variable GLUE, it also reports a Raft state to raftsim: that of a
 * leader whose log has the writes that it has kept. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <netinet/in.h>
#include <pthread.h>
#include <raftsim/native.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define MAX_KEYS 256
#define MAX_WRITES 256
#define MAX_CONNECTIONS 1024
#define HEAD_SIZE 10

static struct entry {
    char key[64], value[512];
} entries[MAX_KEYS], writes[MAX_WRITES];
static uint64_t n_writes, n_connections;

static struct entry *entry_of(const char *key)
{
    for (struct entry *entry = entries; entry < entries + MAX_KEYS; entry++) {
        if (entry->key[0] == '\0' || strcmp(entry->key, key) == 0) {
            snprintf(entry->key, sizeof entry->key, "%s", key);
            return entry;
        }
    }
    abort();
}

static const char *variable(const char *name)
{
    const char *text = getenv(name);
    return text != NULL ? text : "";
}

/* Sends the template `form`. Returns whether the connection stays open. */
static bool reply(int client, const char *form, const char *value)
{
    for (;; form += 2) {
        int size = (int)strcspn(form, "@");
        dprintf(client, "%.*s", size, form);
        form += size;
        switch (form[0] != '\0' ? form[1] : '\0') {
        case 'v':
            dprintf(client, "%s", value);
            break;
        case 'o':
            dprintf(client, "%s", writes[n_writes - (n_writes > 0)].value);
            break;
        case 'q':
            dprintf(client, "%s",
                    n_writes > 1 ? writes[n_writes - 2].value : "");
            break;
        case 'i':
            dprintf(client, "%u", (unsigned)n_writes);
            break;
        case 'n':
            dprintf(client, "%zu", strlen(value));
            break;
        case 'h':
            dprintf(client, "%.*s", HEAD_SIZE, value);
            break;
        case 't':
            dprintf(client, "%s", value + HEAD_SIZE);
            break;
        case 'x':
            dprintf(client, "%zX", strlen(value) - HEAD_SIZE);
            break;
        case '0':
        case 'b':
            dprintf(client, "%c", form[1] == 'b' ? (int)strlen(value) : 0);
            break;
        case 'p':
            usleep(100);
            break;
        case 'w':
            sleep((unsigned)strtoul(variable("WAIT_S"), NULL, 10));
            break;
        default:
            return form[0] == '\0';
        }
    }
}

static bool answer(int client, const char *request)
{
    static bool has_printed;
    if (!has_printed) {
        has_printed = true;
        fprintf(stderr, "%s\n", request);
    }
    struct entry seen = {.key = ""};
    const char *key = strstr(request, "key=");
    if (key == NULL || sscanf(key, "key=%63[^;]", seen.key) != 1) {
        return false;
    }
    struct entry *entry = entry_of(seen.key);
    const char *value = strstr(request, "cmd");
    if (value == NULL) {
        seen = *entry;
        const char *form = seen.value[0] != '\0' ? "FOUND" : "MISSING";
        form = strcmp(seen.key, "odd") == 0 ? "ODD" : form;
        return reply(client, variable(form), seen.value);
    }
    if (strcmp(seen.key, "lost") == 0) {
        return reply(client, variable("LOST"), "");
    }
    sscanf(value, "%511[0-9a-z]", entry->value);
    if (n_writes < MAX_WRITES) {
        writes[n_writes++] = *entry;
    }
    return reply(client, variable("WRITTEN"), "");
}

static void show(void *unused, uint64_t from, struct raftsim_view *view)
{
    (void)unused;
    raftsim_state(view, n_connections > 0 ? RAFTSIM_LEADER : RAFTSIM_FOLLOWER,
                  n_connections > 0, n_connections > 0, n_writes);
    for (; from <= n_writes; from++) {
        const char *value = writes[from - 1].value;
        raftsim_entry(view, from, 1, value, strlen(value));
    }
}

static void *serve(void *argument)
{
    int client = *(int *)argument;
    for (bool is_open = true; is_open;) {
        char request[2048] = "";
        ssize_t size = read(client, request, sizeof request - 1);
        for (ssize_t i = 0; i < size; i++) {
            request[i] = (char)(request[i] != '\0' ? request[i] : '~');
        }
        is_open = size > 0 && answer(client, request);
    }
    close(client);
    return NULL;
}

int main(int argc, char **argv)
{
    static int clients[MAX_CONNECTIONS];
    for (int i = 1; i < argc; i++) {
        fprintf(stderr, "argument %s\n", argv[i]);
    }
    if (variable("GLUE")[0] != '\0') {
        raftsim_serve((struct raftsim_glue){NULL, show, NULL, NULL});
    }
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_port = htons(7001)};
    if (bind(listener, (struct sockaddr *)&address, sizeof address) != 0 ||
        listen(listener, MAX_CONNECTIONS) != 0) {
        return 1;
    }
    for (;; n_connections++) {
        pthread_t thread;
        int *client = &clients[n_connections % MAX_CONNECTIONS];
        *client = accept(listener, NULL, NULL);
        pthread_create(&thread, NULL, serve, client);
        pthread_detach(thread);
    }
}
