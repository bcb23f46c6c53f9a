#include "sim/base/utf8.h"

#include <criterion/criterion.h>
#include <stdint.h>
#include <string.h>

static size_t encode(uint32_t point, char *bytes)
{
    if (point < 0x80) {
        bytes[0] = (char)point;
        return 1;
    }
    size_t size = point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
    static const unsigned marks[] = {0, 0, 0xc0, 0xe0, 0xf0};
    for (size_t i = size - 1; i > 0; i--) {
        bytes[i] = (char)(0x80 | (point & 0x3f));
        point >>= 6;
    }
    bytes[0] = (char)(marks[size] | point);
    return size;
}

/* Whole, and cut short; surrogates are none. */
Test(utf8, knows_every_character)
{
    for (uint32_t point = 1; point < 0x120000; point++) {
        char bytes[5] = "";
        size_t size = encode(point, bytes);
        bool is_one = point < 0x110000 && (point < 0xd800 || point > 0xdfff);
        cr_assert_eq(sim_utf8_character(bytes, size), is_one ? size : 0,
                     "U+%04X", (unsigned)point);
        cr_assert_eq(sim_utf8_character(bytes, size - 1), 0, "U+%04X",
                     (unsigned)point);
        bytes[size - 1] = '\0';
        cr_assert_eq(sim_utf8_character(bytes, SIM_UTF8_MAX_SIZE), 0, "U+%04X",
                     (unsigned)point);
    }
}

Test(utf8, refuses_what_is_none)
{
    static const char *const none[] = {
        "",
        "\x80",
        "\xbf",
        "\xc0\x80",
        "\xc1\xbf",
        "\xc2\x7f",
        "\xc2\xc0",
        "\xe0\x9f\xbf",
        "\xed\xa0\x80",
        "\xe1\x80\x7f",
        "\xe1\x80\xc0",
        "\xf0\x8f\xbf\xbf",
        "\xf4\x90\x80\x80",
        "\xf5\x80\x80\x80",
        "\xf1\x80\x80\xc0",
        "\xf8\x88\x80\x80",
        "\xff",
    };
    for (size_t i = 0; i < sizeof none / sizeof *none; i++) {
        cr_assert_eq(sim_utf8_character(none[i], SIM_UTF8_MAX_SIZE), 0, "%zu",
                     i);
    }
}

Test(utf8, cleans_what_is_no_text)
{
    static const char *const texts[][2] = {
        {"", ""},
        {"K\xc3\xb6nig \xe2\x82\xac", "K\xc3\xb6nig \xe2\x82\xac"},
        {"a\tb\n\x1b[2J\x7f", "a?b??[2J?"},
        {"\xc2\x9b 2J \xc2\xa0", "?? 2J \xc2\xa0"},
        {"cut \xe2\x82", "cut ??"},
    };
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        char text[32];
        strcpy(text, texts[i][0]);
        sim_utf8_clean(text);
        cr_expect_str_eq(text, texts[i][1]);
    }
}
