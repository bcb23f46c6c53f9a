/* Reads a history from a Jepsen log or history.txt, whose events are lines that
 * end like `0 :invoke :cas [1 2]`. It skips the events that the checker Knossos
 * prints again after the run, which lack the logger's prefix. */
#include <string.h>

#include "sim/checks/history_formats/events.h"
#include "sim/checks/history_formats/formats.h"

#define ESCAPE '\x1b'

static bool is_blank(char character)
{
    return character == ' ' || character == '\t';
}

static bool contains(const char *at, const char *end, const char *text)
{
    size_t size = strlen(text);
    for (; (at = memchr(at, text[0], (size_t)(end - at))) != NULL; at++) {
        if ((size_t)(end - at) >= size && memcmp(at, text, size) == 0) {
            return true;
        }
    }
    return false;
}

/* --- an event in a line --------------------------------------------------- */

struct line {
    const char *begin, *end; /* the line's text, without leading blanks */
    struct event event;      /* what has_event() found in the line */
    const char *event_begin; /* after the logger's words */
    struct data_reader rest; /* the text after the operation, such as :cas */
};

/* Reads the event's client: the word or the string before `at`. */
static bool read_client(struct line *line, const char *at)
{
    while (at > line->begin && is_blank(at[-1])) {
        at--;
    }
    struct data_reader reader = {.at = at, .end = at};
    bool is_string = at > line->begin && at[-1] == '"';
    for (at -= is_string ? 1 : 0;
         at > line->begin && (is_string ? at[-1] != '"' : !is_blank(at[-1]));) {
        at--;
    }
    reader.at = is_string && at > line->begin ? at - 1 : at;
    line->event_begin = reader.at;
    return data_next(&reader, &line->event.client) && reader.at == reader.end;
}

/* Returns whether the line has an event whose type is at `at`. A malformed one
 * counts, so that it is refused; a message that mentions `:ok` does not. */
static bool has_event_at(struct line *line, const char *at)
{
    struct event *event = &line->event;
    struct sim_history_request request;
    *event = (struct event){.at = line->begin};
    line->rest = (struct data_reader){.at = at, .end = line->end};
    if (!data_next(&line->rest, &event->type) ||
        (line->rest.at < line->end && !is_blank(*line->rest.at))) {
        return false;
    }
    bool has_type = events_type(&event->type) != EVENT_OTHER;
    struct data_reader behind = line->rest;
    while (behind.at < behind.end && is_blank(*behind.at)) {
        behind.at++;
    }
    /* No bracket is read before it is known that this is an event. */
    if (behind.at < behind.end && strchr("([{\"#", *behind.at) == NULL &&
        data_next(&behind, &event->function)) {
        line->rest = behind;
    } else {
        event->function = (struct data_value){0};
    }
    bool is_known = operations_parse_kind(&event->function, &request);
    if ((!has_type && !is_known) || !read_client(line, at) ||
        data_is(&event->client, "type")) {
        return false;
    }
    bool invokes = events_type(&event->type) == EVENT_INVOKE &&
                   event->function.kind == DATA_KEYWORD &&
                   events_type(&event->function) == EVENT_OTHER;
    if (has_type &&
        (is_known || invokes || data_is(&event->client, "nemesis"))) {
        return true;
    }
    return events_is_numbered(event) &&
           (event->function.kind == DATA_KEYWORD
                ? !data_is(&event->type, "f")
                : line->event_begin == line->begin ||
                      contains(line->begin, line->event_begin, "jepsen.util"));
}

static bool has_event(struct line *line)
{
    for (const char *at = line->begin + 1; at < line->end; at++) {
        if (*at == ':' && is_blank(at[-1]) && has_event_at(line, at)) {
            return true;
        }
    }
    return false;
}

/* Reads the value of an :invoke or :ok. An error may follow it, behind a tab or
 * the spaces that an editor made of one. Returns false if it is malformed. */
static bool read_value(struct operations *operations, struct line *line)
{
    struct data_reader *rest = &line->rest;
    enum event_type type = events_type(&line->event.type);
    if (line->event.function.begin == NULL) {
        return operations_refuse(operations, line->begin,
                                 "this event does not say which operation it "
                                 "is, such as :read");
    }
    if (type != EVENT_INVOKE && type != EVENT_OK) {
        return true;
    }
    if (!data_next(rest, &line->event.value) && rest->problem != NULL) {
        return operations_refuse(operations, rest->at, "%s", rest->problem);
    }
    const char *value_end = rest->at;
    while (rest->at < rest->end && *rest->at == ' ') {
        rest->at++;
    }
    return rest->at == rest->end || *rest->at == '\t' ||
           rest->at - value_end > 1 ||
           operations_refuse(operations, rest->at,
                             "more than one value follows the operation");
}

/* --- all lines ------------------------------------------------------------ */

static bool ends_run(const struct line *line)
{
    return (contains(line->begin, line->end, "jepsen.core") &&
            (contains(line->begin, line->end, "Run complete") ||
             contains(line->begin, line->end, "Analy"))) ||
           contains(line->begin, line->end, "Linearizable prefix was");
}

/* False on an error. `*run_end` is the line that ended the run, or NULL. */
static bool read_line(struct operations *operations, struct line *line,
                      const char **run_end)
{
    struct notes *notes = &operations->notes;
    if (formats_is_comment(line->begin, line->end)) {
        notes_skip(notes, SKIP_COMMENT, line->begin);
        return true;
    }
    if (!has_event(line)) {
        notes_skip(notes, SKIP_LOG_LINE, line->begin);
        if (*run_end == NULL && operations->count > 0 && ends_run(line)) {
            *run_end = line->begin;
        }
        return true;
    }
    if (*run_end == NULL) {
        return (events_is_fault(&line->event) ||
                read_value(operations, line)) &&
               events_add(operations, &line->event);
    }
    if (!contains(line->begin, line->event_begin, "jepsen")) {
        notes_skip(notes, SKIP_ANALYSIS, line->begin);
        return true;
    }
    return events_is_fault(&line->event)
               ? events_add(operations, &line->event)
               : operations_refuse(
                     operations, line->begin,
                     "this event comes after the run that ended in line %zu; "
                     "put each run into a file of its own",
                     operations_line(operations,
                                     (size_t)(*run_end - operations->text)));
}

/* Returns the end of the line without a terminal's reset of colours. */
static const char *without_colour(const char *begin, const char *end)
{
    const char *at = end > begin && end[-1] == 'm' ? end - 1 : begin;
    while (at > begin && strchr("0123456789;", at[-1]) != NULL) {
        at--;
    }
    return at - begin >= 2 && at[-1] == '[' && at[-2] == ESCAPE ? at - 2 : end;
}

bool log_read(struct operations *operations, const char *begin)
{
    const char *end = operations->text + operations->size;
    const char *run_end = NULL;
    operations->format = FORMAT_LOG;
    for (const char *at = begin; at < end; at++) {
        if (is_blank(*at) || *at == '\n' || *at == '\r') {
            continue;
        }
        struct line line = {.begin = at};
        at = data_line_end(at, end);
        line.end = without_colour(line.begin, at);
        if (!read_line(operations, &line, &run_end)) {
            return false;
        }
    }
    return true;
}
