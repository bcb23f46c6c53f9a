/* main() of raftkv, a replicated key-value server: runs a subcommand. */
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "tools/server/command.h"

static const char usage[] =
    "usage: raftkv serve FOLDER [OPTION...]\n"
    "       raftkv status [ADDRESS]\n"
    "       raftkv remove SERVER [ADDRESS]\n"
    "       raftkv recover FOLDER [OPTION...]\n"
    "       raftkv demo [FOLDER]\n"
    "\n"
    "A replicated key-value store that Redis clients can use.\n"
    "\n"
    "serve   Run a server with its data in FOLDER.\n"
    "          --new                Found a cluster.\n"
    "          --join ADDRESS       Join the cluster of this server.\n"
    "          --listen ADDRESS     Accept connections at this address\n"
    "                               (default: 127.0.0.1:7001).\n"
    "          --advertise ADDRESS  Address for other servers, if they\n"
    "                               reach this one at another.\n"
    "          --trusted-network    Allow other users, and addresses that\n"
    "                               other machines can reach. Anyone who can\n"
    "                               reach the server can then read and\n"
    "                               change all data.\n"
    "        A new FOLDER needs --new or --join.\n"
    "status  Show the servers of the cluster.\n"
    "remove  Remove the server with the number SERVER from the cluster.\n"
    "recover For when a majority is lost for good: show where the data of\n"
    "        a stopped server end.\n"
    "          --alone              Let it go on as a cluster of its own.\n"
    "                               Stop all others before, and choose the\n"
    "                               highest term, then the highest entry.\n"
    "          --listen ADDRESS, --advertise ADDRESS\n"
    "                               With --alone: its new addresses.\n"
    "demo    Run three servers on this machine, at the ports 7001 to\n"
    "        7003, with their data in FOLDER (default: raftkv-demo).\n"
    "\n"
    "An ADDRESS is IP:PORT. 'status' and 'remove' ask the server at\n"
    "ADDRESS (default: 127.0.0.1:7001).\n"
    "Exit codes: 0 done, 1 failed, 2 wrong usage.\n";

int usage_error(const char *problem, const char *argument)
{
    fprintf(stderr, "raftkv: %s%s%s\nTry 'raftkv --help'.\n", problem,
            argument == NULL ? "" : ": ", argument == NULL ? "" : argument);
    return 2;
}

/* Opens /dev/null for a closed descriptor 0 to 2, so no data file gets it. */
static bool open_standard_files(void)
{
    for (int file = 0; file <= 2; file++) {
        if (fcntl(file, F_GETFD) < 0 && open("/dev/null", O_RDWR) != file) {
            return false;
        }
    }
    return true;
}

int main(int argc, char **argv)
{
    static const struct {
        const char *name;
        int (*run)(int argc, char **argv);
    } commands[] = {
        {"serve", command_serve},   {"status", command_status},
        {"remove", command_remove}, {"recover", command_recover},
        {"demo", command_demo},
    };
    if (!open_standard_files()) {
        perror("raftkv: cannot open /dev/null");
        return 1;
    }
    if (argc < 2) {
        return usage_error("no command given", NULL);
    }
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (strcmp(argv[1], commands[i].name) == 0) {
            return commands[i].run(argc - 1, argv + 1);
        }
    }
    if (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0 ||
        strcmp(argv[1], "help") == 0) {
        fputs(usage, stdout);
        return 0;
    }
    if (strcmp(argv[1], "--version") == 0) {
        puts("raftkv " RAFTKV_VERSION);
        return 0;
    }
    return usage_error("unknown command", argv[1]);
}
