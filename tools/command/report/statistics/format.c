#include "tools/command/report/statistics/format.h"

#include <inttypes.h>
#include <string.h>

#include "tools/command/report/report.h"

struct sim_phrase format_exact(uint64_t value)
{
    struct sim_phrase phrase =
        sim_phrase("%" PRIu64 ".%03u", value / 1000, (unsigned)(value % 1000));
    char *end = phrase.text + strlen(phrase.text);
    while (end[-1] == '0') {
        end--;
    }
    end[end[-1] == '.' ? -1 : 0] = '\0';
    return phrase;
}

/* Rounds a lower bound down, so that it remains a lower bound. */
struct sim_phrase format_rounded(struct estimate estimate)
{
    const char *sign = estimate.kind == ESTIMATE_ABOVE ? ">" : "";
    uint64_t step = 1;
    if (estimate.kind == ESTIMATE_NONE) {
        return sim_phrase("-");
    }
    while (step < 1000 && estimate.value >= 1000 * step) {
        step *= 10;
    }
    uint64_t up = estimate.kind == ESTIMATE_ABOVE ? 0 : step / 2;
    uint64_t value = (estimate.value + up) / step * step;
    if (value >= 100000) {
        return sim_phrase("%s%s", sign, sim_with_commas(value / 1000).text);
    }
    if (value ==
        estimate.value) { /* An exact value needs no zeros at its end. */
        return sim_phrase("%s%s", sign, format_exact(value).text);
    }
    return sim_phrase("%s%" PRIu64 ".%0*" PRIu64, sign, value / 1000,
                      step == 10 ? 2 : 1, value % 1000 / step);
}

struct sim_phrase format_interval(const struct estimate *estimates)
{
    struct estimate low = estimates[STATISTIC_MEDIAN_LOW];
    if (low.kind != ESTIMATE_EXACT) {
        return format_rounded(low);
    }
    return sim_phrase("%s..%s", format_rounded(low).text,
                      format_rounded(estimates[STATISTIC_MEDIAN_HIGH]).text);
}
