/* The command `build-go` compiles a Raft in Go into a program for --node. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tools/command/cli/adapters.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"

struct option_values {
    const char *output_path; /* The program to write. */
    struct strvec fields;    /* Values of --field, each "MEANING=NAME". */
};

static const struct option_row options[] = {
    {.name = "output",
     .letter = 'o',
     .value = "FILE",
     OPTION_FIELD(struct option_values, output_path),
     .preset = "raftsim-node",
     .hint = HINT_FILE,
     .help = "Write the program to FILE. A regular file is replaced only if it "
             "is empty or such a program."},
    {.name = "field",
     .value = "MEANING=NAME",
     OPTION_FIELD(struct option_values, fields),
     .help = "Name a field of a Raft for the MIT 6.5840 labs that raftsim does "
             "not find by itself. May be repeated."},
    {0},
};

/* Executes the build script of raftsim's adapter for Go, as --node does. */
static enum exit_code cmd_build_go(const struct command_line *line)
{
    const struct option_values *values = line->values;
    char *kit = adapters_file("go", ".kit");
    if (kit == NULL) {
        fputs("raftsim: this raftsim was installed without its kit for Go\n",
              stderr);
        return EXIT_BAD_INPUT;
    }
    struct strvec words = {0};
    strvec_add(&words, "%s", kit);
    strvec_add(&words, "--output=%s", values->output_path);
    for (size_t i = 0; i < values->fields.count; i++) {
        strvec_add(&words, "--field=%s", values->fields.items[i]);
    }
    strvec_add(&words, "--");
    strvec_add(&words, "%s", line->operands[0]);
    execv(kit, (char *const *)words.items);
    complain("cannot run %s: %s", kit, strerror(errno));
    strvec_free(&words);
    free(kit);
    return EXIT_BAD_INPUT;
}

static const struct help_line description[] = {
    {NULL, "Build the Go package in FOLDER, module or not, as a program for "
           "--node. Its goroutines, timers, random numbers, sockets and files "
           "are then simulated. Nothing is downloaded, and nothing in FOLDER "
           "is changed. '--node FOLDER' does the same, and keeps the program "
           "in the cache."},
    {NULL, "A module that is not downloaded is substituted by its source in "
           "GOPATH or among Debian's packages, and every verdict names it. One "
           "that go.mod or go.work replaces is never substituted, nor is a "
           "Raft library by another version from Debian."},
    {NULL, "A file with a line such as '//go:build raft.WithPreVote' is built "
           "only if an imported package of that name declares that name."},
    {NULL, "The first build with a version of Go compiles its standard library "
           "with a simulated runtime, and runs a probe twice. If the two runs "
           "differ, that version is refused."},
    {NULL, "A Raft for the MIT 6.5840 labs needs no more. Any other package "
           "needs one added file, which starts the Raft and shows its state:"},
    {"//go:build raftsim", NULL},
    {"package raft", NULL},
    {"import \"raftsim\"", NULL},
    {"func init() { raftsim.Run(raftsim.Options{}, start) }", NULL},
    {"func start(n *raftsim.Node) raftsim.Raft { ... }", NULL},
    {NULL,
     "'raftsim help go' has a whole example and the library's interface."},
    {0},
};

static const struct help_line field_meanings[] = {
    {"log", "The slice of entries. With 'none', only terms, leaders and "
            "applyCh are checked."},
    {"log-end", "The last index or the one after it, if the log is shortened "
                "by that alone."},
    {"vote, commit", "votedFor and commitIndex."},
    {"snapshot-index, snapshot-term",
     "lastIncludedIndex and lastIncludedTerm."},
    {"entry-term", "The term of an entry."},
    {"term", "The sender's term, in requests."},
    {"last-index, last-term", "lastLogIndex and lastLogTerm."},
    {"prev-index, prev-term, leader-commit",
     "prevLogIndex, prevLogTerm and leaderCommit."},
    {"granted, success",
     "voteGranted and success: a bool, a number or a string."},
    {"match", "In the reply to entries, the last index that was taken or the "
              "one after it."},
    {0},
};

static const struct help_line exit_status[] = {
    {"0", "The program was built."},
    {"2", "The package does not compile, Go is missing or refused, or the "
          "command line is wrong."},
    {0},
};

static const struct help_line files[] = {
    {"~/.cache/raftsim/go",
     "Programs, and the versions of Go that were confirmed; below "
     "XDG_CACHE_HOME if that is set. It can be deleted at any time."},
    {0},
};

static const struct help_line examples[] = {
    {NULL, "Build the package in the folder raft, and test it:"},
    {"raftsim build-go raft -o raft-node", NULL},
    {"raftsim test --node ./raft-node", NULL},
    {NULL, "Name a field that raftsim does not find by itself:"},
    {"raftsim build-go raft --field log=entries", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"output", "write the program to FILE"},
    {"field", "name a field of a Raft for the MIT labs"},
    {NULL, NULL},
};

static const struct help_section sections[] = {
    {"DESCRIPTION", description},
    {help_usual_options, common_options},
    {"MEANINGS OF --field", field_meanings},
    {"EXIT STATUS", exit_status},
    {"FILES", files},
    {"WITH YOUR CODE", examples},
    {0},
};

const struct help_page help_build_go = {
    .name = "build-go",
    .purpose = "build a Raft in Go as a node",
    .run = cmd_build_go,
    .usage = "FOLDER",
    .options = options,
    .size = sizeof(struct option_values),
    .operands = OPERANDS_FOLDER,
    .needs = "the folder of one package in Go",
    .needs_one = true,
    .sections = sections,
};
