/* Scenarios that miss what they expect, and what is told about it. */
#ifndef TESTS_TALES_H
#define TESTS_TALES_H

#include <stddef.h>

#define MAX_LINES 6u

struct tale {
    const char *body;             /* of the scenario, as harness_parse() */
    const char *obstacle;         /* to the first that is unmet; or NULL */
    const char *rule;             /* of the story; or NULL */
    const char *lines[MAX_LINES]; /* of the story, in their order */
};

void expect_tales(const struct tale *tales, size_t count);

/* The obstacle to the first expectation that is unmet has no such words. */
void expect_untold(const char *body, const char *words);

#define EXPECT_TALES(tales) expect_tales(tales, sizeof(tales) / sizeof *(tales))

#endif
