#include "tools/server/options.h"

#include <assert.h>
#include <getopt.h>
#include <stdio.h>
#include <string.h>

#include "tools/server/addresses.h"
#include "tools/server/command.h"

int options_read(int argc, char **argv, const struct command_option *options,
                 const char **folder)
{
    struct option known[COMMAND_MAX_OPTIONS + 1] = {{0}};
    char problem[64];
    int at;
    for (size_t i = 0; options[i].name != NULL; i++) {
        assert(i < COMMAND_MAX_OPTIONS);
        known[i].name = options[i].name;
        known[i].has_arg =
            options[i].value != NULL ? required_argument : no_argument;
    }
    opterr = 0;
    for (int key = getopt_long(argc, argv, "", known, &at); key != -1;
         key = getopt_long(argc, argv, "", known, &at)) {
        if (key != 0) {
            return usage_error("unknown option, or one without its argument",
                               argv[optind - 1]);
        }
        if (options[at].value != NULL) {
            *options[at].value = optarg;
        } else {
            *options[at].flag = true;
        }
    }
    if (optind != argc - 1) {
        snprintf(problem, sizeof problem, "'%s' takes one folder", argv[0]);
        return usage_error(problem, NULL);
    }
    *folder = argv[optind];
    return 0;
}

int options_check_address(const char *given)
{
    struct sockaddr_storage address;
    return given == NULL ||
                   (address_parse(given, &address) && strlen(given) < 64)
               ? 0
               : usage_error("not an address, as in 127.0.0.1:7001", given);
}

int options_check_advertised(const char *text)
{
    struct sockaddr_storage address;
    if (address_parse(text, &address) && address_is_wildcard(&address)) {
        fprintf(stderr,
                "raftkv: other servers cannot connect to %s; give the address "
                "at which they reach this one with --advertise\n",
                text);
        return 2;
    }
    return 0;
}

int options_set_address(char *present, const char *given, const char *option)
{
    int code = options_check_address(given);
    if (code != 0 || given == NULL) {
        return code;
    }
    if (present[0] != '\0' && strcmp(present, given) != 0) {
        fprintf(stderr,
                "raftkv: the folder belongs to the server at %s, not %s; leave "
                "%s out, or use another folder\n",
                present, given, option);
        return 2;
    }
    strcpy(present, given);
    return 0;
}
