#include "sim/base/text.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/memory.h"

#define US_PER_S UINT64_C(1000000)
#define PPM_PER_PERCENT 10000u
#define CUT "..."

struct sim_text sim_text_in(char *buffer, size_t capacity)
{
    assert(capacity >= sizeof CUT);
    buffer[0] = '\0';
    return (struct sim_text){
        .bytes = buffer, .capacity = capacity, .is_fixed = true};
}

/* Ends the text with "...". Nothing can be added to it afterwards. */
static void cut(struct sim_text *text)
{
    size_t end = text->capacity - sizeof CUT;
    while (end > 0 && ((unsigned char)text->bytes[end] & 0xc0) == 0x80) {
        end--;
    }
    memcpy(text->bytes + end, CUT, sizeof CUT);
    text->size = end + strlen(CUT);
    text->capacity = 0;
}

void sim_text_add_list(struct sim_text *text, const char *format, va_list list)
{
    if (text->is_fixed && text->capacity == 0) {
        return;
    }
    va_list again;
    va_copy(again, list);
    size_t room = text->capacity - text->size;
    int length = vsnprintf(room == 0 ? NULL : text->bytes + text->size, room,
                           format, list);
    assert(length >= 0);
    size_t size = (size_t)length;
    if (size < room) {
        text->size += size;
    } else if (text->is_fixed) {
        cut(text);
    } else {
        text->bytes =
            sim_grow(text->bytes, &text->capacity, text->size + size + 1, 1);
        vsnprintf(text->bytes + text->size, size + 1, format, again);
        text->size += size;
    }
    va_end(again);
}

void sim_text_add(struct sim_text *text, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    sim_text_add_list(text, format, list);
    va_end(list);
}

void sim_text_put(struct sim_text *text, const char *string)
{
    sim_text_add(text, "%s", string);
}

char *sim_format(const char *format, ...)
{
    struct sim_text text = {0};
    va_list list;
    va_start(list, format);
    sim_text_add_list(&text, format, list);
    va_end(list);
    return text.bytes;
}

struct sim_phrase sim_phrase(const char *format, ...)
{
    struct sim_phrase phrase;
    struct sim_text text = sim_text_in(phrase.text, sizeof phrase.text);
    va_list list;
    va_start(list, format);
    sim_text_add_list(&text, format, list);
    va_end(list);
    return phrase;
}

struct sim_phrase sim_count(uint64_t count, const char *noun)
{
    return sim_phrase("%" PRIu64 " %s%s", count, noun, count == 1 ? "" : "s");
}

struct sim_quantity sim_seconds_cut(uint64_t us, unsigned decimals)
{
    assert(decimals >= 1);
    assert(decimals <= 6);
    uint64_t fraction = us % US_PER_S;
    for (unsigned i = decimals; i < 6; i++) {
        fraction /= 10;
    }
    struct sim_quantity quantity;
    struct sim_text text = sim_text_in(quantity.text, sizeof quantity.text);
    sim_text_add(&text, "%" PRIu64 ".%0*" PRIu64 " s", us / US_PER_S,
                 (int)decimals, fraction);
    return quantity;
}

struct sim_quantity sim_seconds(uint64_t us)
{
    return sim_seconds_cut(us, 6);
}

const char *sim_or_separator(size_t index, size_t count)
{
    const char *between = index + 1 == count ? " or " : ", ";
    return index == 0 ? "" : between;
}

/* Returns `value` in a unit that has the size `one`, with all its decimals. */
static struct sim_quantity exactly(uint64_t value, uint64_t one,
                                   const char *unit)
{
    struct sim_quantity quantity;
    struct sim_text text = sim_text_in(quantity.text, sizeof quantity.text);
    sim_text_add(&text, "%" PRIu64 "%s", value / one,
                 value % one == 0 ? "" : ".");
    for (uint64_t rest = value % one; rest > 0; rest = rest * 10 % one) {
        sim_text_add(&text, "%" PRIu64, rest * 10 / one);
    }
    sim_text_add(&text, "%s", unit);
    return quantity;
}

struct sim_quantity sim_duration(uint64_t us)
{
    const char *unit = us >= US_PER_S ? "s" : us >= 1000 ? "ms" : "us";
    uint64_t one = us >= US_PER_S ? US_PER_S : us >= 1000 ? 1000 : 1;
    return exactly(us, one, unit);
}

struct sim_quantity sim_instant(uint64_t us, unsigned decimals)
{
    uint64_t last_digit_us = 1;
    for (unsigned i = decimals; i < SIM_EXACT_DECIMALS; i++) {
        last_digit_us *= 10;
    }
    return sim_seconds_cut(us + last_digit_us / 2, decimals);
}

struct sim_quantity sim_time(uint64_t us)
{
    return sim_instant(us, SIM_USUAL_DECIMALS);
}

struct sim_quantity sim_span(uint64_t us)
{
    return us >= US_PER_S ? exactly(us, US_PER_S, " s")
                          : exactly(us, 1000, " ms");
}

struct sim_quantity sim_span_beside(uint64_t us, uint64_t limit_us)
{
    uint64_t rounded_us = (us + 500) / 1000 * 1000;
    bool compares_alike = (rounded_us < limit_us) == (us < limit_us) &&
                          (rounded_us > limit_us) == (us > limit_us);
    return sim_span(compares_alike && rounded_us > 0 ? rounded_us : us);
}

struct sim_quantity sim_with_commas(uint64_t number)
{
    struct sim_quantity grouped = {""};
    char digits[sizeof grouped.text];
    int size = snprintf(digits, sizeof digits, "%" PRIu64, number);
    size_t end = 0;
    for (int i = 0; i < size; i++) {
        if (i > 0 && (size - i) % 3 == 0) {
            grouped.text[end++] = ',';
        }
        grouped.text[end++] = digits[i];
    }
    return grouped;
}

struct sim_quantity sim_percent(uint32_t ppm)
{
    return exactly(ppm, PPM_PER_PERCENT, "%");
}
