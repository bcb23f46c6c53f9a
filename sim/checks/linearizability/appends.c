/* Numbers the values that appends can make, for the linearizability check.
 *
 * A value matters only if it can grow into an observed value: one that an
 * operation reads or compares. So each observed value is walked from its end.
 * Where the bytes before an offset equal an appended string, the value may have
 * grown by that string from the prefix before it, and so on. A value is then a
 * prefix of an observed text. Texts that begin alike share their prefixes: in
 * sorted order, each shares them with the one before it.
 *
 * Usually each string is appended once, and then it is clear which value it
 * extended: a needed value that only one operation can write was written by
 * that operation (linear__place_appends()). The append is then an ordinary
 * compare-and-set. A step says that appending a string to one value gives
 * another. `asked` lists the observed values; `first` is the initial one. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/table.h"
#include "sim/checks/linearizability/internal.h"

struct text {
    const uint8_t *bytes;
    uint32_t size;
    uint64_t value; /* The history's id for these bytes; 0 is nil. */
};

struct builder {
    struct linear_appends *appends; /* The result that is being built. */
    const struct sim_history_contents *contents; /* Each value's bytes. */
    struct sim_table strings; /* from an appended string to its number */
    uint64_t *sizes;          /* the strings' sizes, rising, each once */
    uint32_t n_sizes;
    uint32_t *at;   /* by offset in the text: its prefix's number, or 0 */
    uint32_t *open; /* offsets whose prefixes are yet to be walked */
    uint32_t n_open;
    size_t steps_capacity;
};

/* Orders texts so that each comes before its prefixes. */
static int by_text(const void *x, const void *y)
{
    const struct text *a = x;
    const struct text *b = y;
    return sim_table_compare(b->bytes, b->size, a->bytes, a->size);
}

static int by_step(const void *x, const void *y)
{
    const struct linear_step *a = x;
    const struct linear_step *b = y;
    if (a->appended != b->appended) {
        return a->appended < b->appended ? -1 : 1;
    }
    return a->from < b->from ? -1 : a->from > b->from;
}

/* Sorts the values and drops duplicates. Returns how many are left. */
static uint32_t sort_values(uint64_t *values, uint32_t n)
{
    uint32_t different = 0;
    qsort(values, n, sizeof(*values), sim_compare_numbers);
    for (uint32_t i = 0; i < n; i++) {
        if (different == 0 || values[different - 1] != values[i]) {
            values[different++] = values[i];
        }
    }
    return different;
}

static struct text text_of(const struct sim_history_contents *contents,
                           uint64_t value)
{
    struct text text = {.value = value};
    if (value != 0) {
        text.bytes = contents->bytes(contents, value, &text.size);
    }
    return text;
}

/* --- what is appended, and to what ---------------------------------------- */

static void collect_values(struct linear_appends *appends,
                           const struct history_operation *const *operations,
                           uint32_t n, const uint64_t *asked, uint32_t n_asked,
                           uint64_t first)
{
    uint64_t *known =
        sim_calloc((size_t)n + n_asked + 2, sizeof(*appends->known));
    uint32_t n_known = 0;
    appends->strings = sim_calloc(n, sizeof(*appends->strings));
    known[n_known++] = 0;
    known[n_known++] = first;
    for (uint32_t i = 0; i < n_asked; i++) {
        known[n_known++] = asked[i];
    }
    for (uint32_t i = 0; i < n; i++) {
        const struct sim_history_request *request =
            &operations[i]->told.request;
        if (!request->appends) {
            known[n_known++] = request->value;
        } else if (request->value != 0) {
            appends->strings[appends->n_appended++] = request->value;
        }
    }
    appends->known = known;
    appends->n_known = sort_values(known, n_known);
    appends->n_appended = sort_values(appends->strings, appends->n_appended);
}

static void index_strings(struct builder *builder)
{
    const struct linear_appends *appends = builder->appends;
    uint32_t n = appends->n_appended;
    builder->sizes = sim_calloc(n, sizeof(*builder->sizes));
    for (uint32_t i = 0; i < n; i++) {
        struct text string = text_of(builder->contents, appends->strings[i]);
        uint32_t number = i + 1;
        sim_table_put(&builder->strings, string.bytes, string.size,
                      (const uint8_t *)&number, sizeof(number));
        builder->sizes[i] = string.size;
    }
    builder->n_sizes = sort_values(builder->sizes, n);
}

/* --- how values grow ------------------------------------------------------ */

/* Returns the value of a prefix of the text, and queues it if it is new. */
static uint32_t value_at(struct builder *builder, uint32_t slot)
{
    if (builder->at[slot] == 0) {
        builder->at[slot] = builder->appends->n_values++;
        builder->open[builder->n_open++] = slot;
    }
    return builder->at[slot];
}

static void add_step(struct builder *builder, uint32_t appended, uint32_t from,
                     uint32_t to)
{
    struct linear_appends *appends = builder->appends;
    SIM_PUSH(appends->steps, appends->n_steps, builder->steps_capacity,
             (struct linear_step){
                 .appended = appended,
                 .from = from,
                 .to = to,
             });
}

/* Adds a step for each append by which the text can have grown. */
static void find_prefixes(struct builder *builder, const struct text *text)
{
    value_at(builder, text->size);
    while (builder->n_open > 0) {
        uint32_t slot = builder->open[--builder->n_open];
        for (uint32_t i = 0; i < builder->n_sizes && builder->sizes[i] <= slot;
             i++) {
            uint32_t size = (uint32_t)builder->sizes[i];
            uint32_t from = slot - size;
            const uint8_t *number;
            uint32_t number_size;
            if (sim_table_get(&builder->strings, text->bytes + from, size,
                              &number, &number_size)) {
                uint32_t appended;
                memcpy(&appended, number, sizeof(appended));
                add_step(builder, appended, value_at(builder, from),
                         builder->at[slot]);
            }
        }
    }
}

static uint32_t common_size(const struct text *a, const struct text *b)
{
    uint32_t most = a->size < b->size ? a->size : b->size;
    uint32_t size = 0;
    while (size < most && a->bytes[size] == b->bytes[size]) {
        size++;
    }
    return size;
}

/* Numbers only the observed values, and those that can grow into one. */
static void number_values(struct builder *builder, const uint64_t *asked,
                          uint32_t n_asked)
{
    struct linear_appends *appends = builder->appends;
    uint32_t n = appends->n_known;
    struct text *texts = sim_calloc(n, sizeof(*texts));
    uint32_t longest = 0;
    for (uint32_t i = 0; i < n; i++) {
        texts[i] = text_of(builder->contents, appends->known[i]);
        longest = longest < texts[i].size ? texts[i].size : longest;
    }
    qsort(texts, n, sizeof(*texts), by_text);
    builder->at = sim_calloc((size_t)longest + 1, sizeof(*builder->at));
    builder->open = sim_calloc((size_t)longest + 1, sizeof(*builder->open));
    appends->numbers = sim_calloc(n, sizeof(*appends->numbers));
    for (uint32_t i = 0; i < n; i++) {
        if (i > 0) {
            uint32_t common = common_size(&texts[i - 1], &texts[i]);
            memset(builder->at + common + 1, 0,
                   (texts[i - 1].size - common) * sizeof(*builder->at));
        }
        if (bsearch(&texts[i].value, asked, n_asked, sizeof(*asked),
                    sim_compare_numbers) != NULL) {
            find_prefixes(builder, &texts[i]);
        }
        const uint64_t *slot =
            bsearch(&texts[i].value, appends->known, n, sizeof(*appends->known),
                    sim_compare_numbers);
        appends->numbers[slot - appends->known] = builder->at[texts[i].size];
    }
    free(texts);
}

static void index_steps(struct linear_appends *appends)
{
    uint32_t slot = 0;
    appends->first_step = sim_calloc((size_t)appends->n_appended + 2,
                                     sizeof(*appends->first_step));
    sim_sort(appends->steps, appends->n_steps, sizeof(*appends->steps),
             by_step);
    for (uint32_t appended = 0; appended <= appends->n_appended + 1;
         appended++) {
        while (slot < appends->n_steps &&
               appends->steps[slot].appended < appended) {
            slot++;
        }
        appends->first_step[appended] = slot;
    }
}

struct linear_appends *
linear__appends_new(const struct history_operation *const *operations,
                    uint32_t n, const uint64_t *asked, uint32_t n_asked,
                    uint64_t first, const struct sim_history_contents *contents)
{
    uint32_t i = 0;
    while (i < n && !operations[i]->told.request.appends) {
        i++;
    }
    if (i == n) {
        return NULL;
    }
    struct linear_appends *appends = sim_calloc(1, sizeof(*appends));
    struct builder builder = {.appends = appends, .contents = contents};
    appends->n_values = LINEAR_FIRST_VALUE;
    collect_values(appends, operations, n, asked, n_asked, first);
    index_strings(&builder);
    number_values(&builder, asked, n_asked);
    index_steps(appends);
    sim_table_clear(&builder.strings);
    free(builder.sizes);
    free(builder.at);
    free(builder.open);
    return appends;
}

void linear__appends_free(struct linear_appends *appends)
{
    if (appends == NULL) {
        return;
    }
    free(appends->steps);
    free(appends->first_step);
    free(appends->known);
    free(appends->numbers);
    free(appends->strings);
    free(appends);
}

/* --- lookups -------------------------------------------------------------- */

uint32_t linear__number(const struct linear_appends *appends, uint64_t value)
{
    const uint64_t *found = bsearch(&value, appends->known, appends->n_known,
                                    sizeof(value), sim_compare_numbers);
    return found != NULL ? appends->numbers[found - appends->known]
                         : LINEAR_UNSEEN;
}

uint32_t linear__appended(const struct linear_appends *appends, uint64_t value)
{
    const uint64_t *found =
        bsearch(&value, appends->strings, appends->n_appended, sizeof(value),
                sim_compare_numbers);
    return found != NULL ? (uint32_t)(found - appends->strings) + 1 : 0;
}

uint32_t linear__append(const struct linear_appends *appends, uint32_t value,
                        uint32_t appended)
{
    uint32_t at;
    SIM_BISECT(at, appends->first_step[appended],
               appends->first_step[appended + 1],
               appends->steps[at].from < value);
    return at < appends->first_step[appended + 1] &&
                   appends->steps[at].from == value
               ? appends->steps[at].to
               : LINEAR_UNSEEN;
}

/* --- which value an operation met ----------------------------------------- */

/* The operations that can write a value. */
struct writers {
    uint32_t n;
    uint32_t step; /* index + 1 of the last step to the value; 0: none */
};

/* The operations that append one string: how many, and the last one's index. */
struct appenders {
    uint32_t n;
    uint32_t last;
};

static void count_writers(const struct linear_appends *appends,
                          const struct linear_op *ops, uint32_t n,
                          struct appenders *appenders, struct writers *writers)
{
    for (uint32_t i = 0; i < n; i++) {
        if (ops[i].appended != 0) {
            appenders[ops[i].appended].n++;
            appenders[ops[i].appended].last = i;
        } else if (ops[i].changes) {
            writers[ops[i].given].n++;
        }
    }
    for (uint32_t i = 0; i < appends->n_steps; i++) {
        const struct linear_step *step = &appends->steps[i];
        if (appenders[step->appended].n > 0) {
            writers[step->to].n += appenders[step->appended].n;
            writers[step->to].step = i + 1;
        }
    }
}

bool linear__place_appends(const struct linear_appends *appends,
                           struct linear_op *ops, uint32_t n, uint32_t first)
{
    struct appenders *appenders =
        sim_calloc((size_t)appends->n_appended + 1, sizeof(*appenders));
    struct writers *writers = sim_calloc(appends->n_values, sizeof(*writers));
    count_writers(appends, ops, n, appenders, writers);
    for (uint32_t i = 0; i < n; i++) {
        const struct linear_op *op = &ops[i];
        bool needs = op->certain && op->need == LINEAR_NEED_EQUAL;
        uint32_t value = op->needed;
        /* The writer of that value needed another one, and so on. */
        while (first != LINEAR_NONE && needs && value != first &&
               writers[value].n == 1 && writers[value].step != 0) {
            const struct linear_step *step =
                &appends->steps[writers[value].step - 1];
            struct linear_op *writer = &ops[appenders[step->appended].last];
            if (writer->appended == 0) {
                break;
            }
            writer->appended = 0;
            writer->need = LINEAR_NEED_EQUAL;
            writer->needed = step->from;
            writer->given = step->to;
            value = step->from;
        }
    }
    bool left = false;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t appended = ops[i].appended;
        if (appended != 0 && appends->first_step[appended] ==
                                 appends->first_step[appended + 1]) {
            ops[i].appended = 0; /* it writes a value that is never observed */
        }
        left = left || ops[i].appended != 0;
    }
    free(appenders);
    free(writers);
    return left;
}
