/* libFuzzer target for `raftsim check-history`, the linearizability checker.
 * The input is a history in any of its formats. It is read, checked, and
 * reported in text and in JSON. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/utf8.h"
#include "sim/checks/history_formats/operations.h"
#include "tools/command/report/histories/verdict.h"

/* The limit on the checker's search steps. It is enough for most inputs to get
 * a verdict, and keeps the fuzzer fast. */
#define STEPS 2000u

/* Asserts that the output is printable UTF-8 that ends a line, and frees it. */
static void check_is_text(struct sim_text *text)
{
    assert(text->size > 0);
    assert(text->bytes[text->size - 1] == '\n');
    for (size_t i = 0; i < text->size; i++) {
        if (text->bytes[i] == '\n') {
            text->bytes[i] = ' ';
        }
    }
    char *clean = sim_strdup(text->bytes);
    sim_utf8_clean(clean);
    assert(strcmp(clean, text->bytes) == 0);
    free(clean);
    free(text->bytes);
}

/* Asserts that the fields of the checker's result are consistent. */
static void check_verdict(const struct verdict *verdict)
{
    const struct operations *operations = &verdict->operations;
    if (operations->problem != NULL) {
        assert(operations->problem_at <= operations->size);
        return;
    }
    assert(operations_count(operations, SIM_HISTORY_RETURNED) > 0);
    if (verdict->found.verdict == SIM_NOT_LINEARIZABLE) {
        assert(verdict->found.n_window > 0);
        assert(verdict->proof.n_operations >= verdict->found.n_window);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char one[] = "1";
    char *file = sim_calloc(size + 1, 1);
    memcpy(file, data, size);
    struct verdict_options options = {.max_steps = STEPS};
    if (size % 4 == 3) {
        options.initial = (struct data_value){
            .begin = one, .end = one + 1, .kind = DATA_WORD};
    }
    struct verdict verdict;
    struct sim_text text = {0};
    verdict_check(&verdict, file, size, &options);
    check_verdict(&verdict);
    verdict_add_text(&text, &verdict, "file");
    struct sim_text json = {.bytes = verdict_json(&verdict, "file")};
    json.size = strlen(json.bytes);
    check_is_text(&text);
    check_is_text(&json);
    verdict_free(&verdict);
    free(file);
    return 0;
}
