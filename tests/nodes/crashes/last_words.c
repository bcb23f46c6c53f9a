/* Prints the file "words" on stderr, as a runtime prints its report of a crash.
 * An adapter calls last_words() in place of abort(). As a native server, it
 * exits with 1, as many servers do after a fatal signal. */
#define _DEFAULT_SOURCE
#undef abort

#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

static void print_words(void)
{
    char line[256];
    FILE *words = fopen("words", "r");
    if (words == NULL) {
        exit(9);
    }
    while (fgets(line, sizeof line, words) != NULL) {
        fputs(line, stderr);
    }
    fclose(words);
}

void last_words(void);

void last_words(void)
{
    print_words();
    abort();
}

int main(int argc, char **argv)
{
    uint16_t port = (uint16_t)strtoul(argv[argc - 1], NULL, 10);
    struct sockaddr_in own = {.sin_family = AF_INET, .sin_port = htons(port)};
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    if (bind(listener, (struct sockaddr *)&own, sizeof own) != 0 ||
        listen(listener, 1) != 0) {
        return 9;
    }
    usleep(500000);
    print_words();
    return 1;
}
