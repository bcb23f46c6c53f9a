#include "sim/checks/history_formats/formats.h"

#include <string.h>

#include "sim/base/json.h"
#include "sim/checks/history_formats/events.h"

/* Editors on Windows begin a file with it; `cat` puts it between lines. */
#define BYTE_ORDER_MARK "\xef\xbb\xbf"

static bool begins_with(const char *at, const char *end, const char *text)
{
    size_t size = strlen(text);
    return (size_t)(end - at) >= size && memcmp(at, text, size) == 0;
}

static const char *skip_space(const char *at, const char *end)
{
    for (;;) {
        if (at < end && data_is_space(*at)) {
            at++;
        } else if (at < end && *at == BYTE_ORDER_MARK[0] &&
                   begins_with(at, end, BYTE_ORDER_MARK)) {
            at += strlen(BYTE_ORDER_MARK);
        } else {
            return at;
        }
    }
}

bool formats_is_comment(const char *at, const char *end)
{
    return begins_with(at, end, ";") || begins_with(at, end, "//") ||
           begins_with(at, end, "/*") || begins_with(at, end, "# ") ||
           begins_with(at, end, "##");
}

/* Refuses what stands where a map should. */
static bool refuse_other(struct operations *operations, const char *at)
{
    const char *end = operations->text + operations->size;
    const char *problem = "expected an event or an operation in braces";
    if (formats_is_comment(at, end)) {
        problem = "this is a comment, which JSON does not have and EDN begins "
                  "with ';'; remove it";
    } else if (begins_with(at, end, "```") || begins_with(at, end, "~~~")) {
        problem = "this is a fence of Markdown; remove it";
    }
    return operations_refuse(operations, at, "%s", problem);
}

/* --- a map ---------------------------------------------------------------- */

static bool has(const struct fields *fields, enum field field)
{
    return fields->of[field].begin != NULL;
}

/* Returns the format, going by a field that only one format has. A map that
 * lacks it still goes to that format, which then reports what is missing. */
static enum format format_of(const struct fields *fields)
{
    bool is_event = has(fields, FIELD_PROCESS) || has(fields, FIELD_F);
    enum format events = fields->is_json ? FORMAT_JSON : FORMAT_EDN;
    if (has(fields, FIELD_TYPE) && is_event) {
        return events;
    }
    if (has(fields, FIELD_START)) {
        return FORMAT_LINES;
    }
    if (has(fields, FIELD_RECORD)) {
        return FORMAT_TRACE;
    }
    if (has(fields, FIELD_KIND)) {
        return FORMAT_LINES;
    }
    return has(fields, FIELD_TYPE) || is_event ? events : FORMAT_UNKNOWN;
}

static const char *const map_names[] = {
    [FORMAT_LINES] = "an operation with its times",
    [FORMAT_EDN] = "an event in EDN",
    [FORMAT_JSON] = "an event in JSON",
    [FORMAT_TRACE] = "a record of a trace",
};

/* Refuses a map. If it is JSON but for a comment, or for quotes or spaces of
 * another kind, that is the cause, and the reader of JSON names it. */
static bool refuse_map(struct operations *operations,
                       const struct data_value *map, const char *at,
                       const char *problem)
{
    struct sim_json json;
    const char *text = map->begin - 1;
    if (!sim_json_open(&json, text, (size_t)(map->end + 1 - text)) &&
        json.problems[0].offset < json.size) {
        const char *typo = text + json.problems[0].offset;
        if (fields_is_json_typo(*typo)) {
            at = typo;
            problem = json.problems[0].message;
        }
    }
    operations_refuse(operations, at, "%s", problem);
    sim_json_close(&json, NULL);
    return false;
}

static bool take_map(struct operations *operations,
                     const struct data_value *map)
{
    if (operations->format == FORMAT_TRACE && record_skip(operations, map)) {
        return true;
    }
    struct fields fields;
    struct data_reader end = fields_read(map, &fields);
    if (end.problem != NULL) {
        return refuse_map(operations, map, end.at, end.problem);
    }
    enum format format = format_of(&fields);
    if (format == FORMAT_UNKNOWN) {
        return operations_refuse(operations, map->begin,
                                 "this is neither an event, with \"type\", nor "
                                 "an operation, with \"kind\"");
    }
    if (operations->format != FORMAT_UNKNOWN && operations->format != format) {
        return operations_refuse(
            operations, map->begin,
            "this is %s, but the file begins with %s: put them into files of "
            "their own",
            map_names[format], map_names[operations->format]);
    }
    operations->format = format;
    operations->ids.is_json = fields.is_json;
    operations->ids.words_are_text = format == FORMAT_LINES;
    if (format == FORMAT_LINES) {
        return span_take(operations, &fields);
    }
    return format == FORMAT_TRACE ? record_take(operations, &fields)
                                  : event_take(operations, &fields);
}

/* --- one map after the other ---------------------------------------------- */

/* Takes a map, or what is left out with `#_`. */
static bool take_next(struct operations *operations, struct data_reader *reader)
{
    const char *at = reader->at;
    struct data_value value;
    bool is_left_out = begins_with(at, reader->end, "#_");
    if ((*at != '{' && *at != '#') || formats_is_comment(at, reader->end)) {
        return refuse_other(operations, at);
    }
    reader->at += is_left_out ? 2 : 0;
    if (!data_next(reader, &value)) {
        return reader->problem != NULL
                   ? operations_refuse(operations, reader->at, "%s",
                                       reader->problem)
                   : refuse_other(operations, at);
    }
    if (is_left_out) {
        notes_skip(&operations->notes, SKIP_COMMENT, at);
        return true;
    }
    /* What stands between a tag and its map would be lost silently. */
    bool is_whole =
        value.tag == NULL ||
        (value.tag == at &&
         skip_space(at + value.tag_size, reader->end) + 1 == value.begin);
    return value.kind == DATA_MAP && is_whole ? take_map(operations, &value)
                                              : refuse_other(operations, at);
}

/* Takes the maps, which may also be in one list or in several. */
static bool take_maps(struct operations *operations, struct data_reader reader)
{
    const char *open[DATA_MAX_DEPTH];
    size_t depth = 0;
    while ((reader.at = skip_space(reader.at, reader.end)) < reader.end) {
        char next = *reader.at;
        if (next == ';') {
            notes_skip(&operations->notes, SKIP_COMMENT, reader.at);
            reader.at = data_line_end(reader.at, reader.end);
        } else if ((next == '(' || next == '[') && depth < DATA_MAX_DEPTH) {
            open[depth++] = reader.at++;
        } else if (depth > 0 && next == (*open[depth - 1] == '(' ? ')' : ']')) {
            depth--;
            reader.at++;
        } else if (!take_next(operations, &reader)) {
            return false;
        }
    }
    return depth == 0 || operations_refuse(operations, open[depth - 1],
                                           "this bracket is never closed");
}

/* --- which format --------------------------------------------------------- */

/* Returns whether a line begins with a map, perhaps behind brackets or a tag. A
 * line of a log may begin with brackets as well. */
static bool begins_with_map(const char *at, const char *end)
{
    while (at < end && (data_is_space(*at) || *at == '(' || *at == '[')) {
        at++;
    }
    if (at < end && *at == '#') {
        while (at < end && *at != '{' && !data_is_space(*at)) {
            at++;
        }
        at = skip_space(at, end);
    }
    return at < end && *at == '{';
}

/* Returns whether a map comes first, apart from comments and brackets. */
static bool has_maps(const char *at, const char *end)
{
    for (at = skip_space(at, end); at < end; at = skip_space(at, end)) {
        if (formats_is_comment(at, end)) {
            at = data_line_end(at, end);
        } else if (*at == '(' || *at == '[') {
            at++;
        } else {
            return begins_with(at, end, "#_") || begins_with_map(at, end);
        }
    }
    return false;
}

/* Returns whether the second or third line begins with a map: then the first is
 * a title or the like, in a file that has no events of a log. */
static bool has_title(const char *at, const char *end)
{
    for (int i = 0; i < 2; i++) {
        at = skip_space(data_line_end(at, end), end);
        if (begins_with_map(at, end)) {
            return true;
        }
    }
    return false;
}

/* Returns the command that decompresses the file, or NULL. */
static const char *decompressor_of(const char *text, const char *end)
{
    static const struct {
        const char *begin, *unpack;
    } formats[] = {
        {"\x1f\x8b", "gunzip -c"},
        {"\x28\xb5\x2f\xfd", "zstd -dc"},
        {"\3757zXZ", "xz -dc"},
        {"BZh", "bunzip2 -c"},
    };
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
        if (begins_with(text, end, formats[i].begin)) {
            return formats[i].unpack;
        }
    }
    return NULL;
}

static bool take_all(struct operations *operations)
{
    const char *end = operations->text + operations->size;
    const char *begin = skip_space(operations->text, end);
    const char *decompressor = decompressor_of(operations->text, end);
    if (decompressor != NULL) {
        return operations_refuse(operations, operations->text,
                                 "this file is compressed; use '%s FILE | "
                                 "raftsim check-history -'",
                                 decompressor);
    }
    if (has_maps(begin, end)) {
        return take_maps(operations, (struct data_reader){begin, end, NULL});
    }
    if (!log_read(operations, begin)) {
        return false;
    }
    return operations->count > 0 || !has_title(begin, end) ||
           refuse_other(operations, begin);
}

bool formats_read(struct operations *operations,
                  const struct data_value *initial)
{
    bool good = take_all(operations);
    if (good && operations->format == FORMAT_LINES) {
        spans_finish(operations);
    }
    good = good &&
           (!format_is_jepsen(operations->format) || tuples_read(operations)) &&
           normalize_values(operations, initial);
    fields_remark_misspelt(&operations->notes);
    return good;
}
