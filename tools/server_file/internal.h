/* What the parts of the reader of a server's file share. */
#ifndef TOOLS_SERVER_FILE_INTERNAL_H
#define TOOLS_SERVER_FILE_INTERNAL_H

#include "sim/scenario/reader.h"

#define SERVER_MAX_EXIT_CODE 255

/* --- values.c ------------------------------------------------------------- */

void server__read_string(struct scenario_reader *reader,
                         const struct sim_json_value *value,
                         const struct sim_key *key, void *out);

/* Parses a number, drops its fraction, and limits it to INT32_MAX. */
bool server__parse_number(struct scenario_reader *reader,
                          const struct sim_json_value *value,
                          const struct sim_key *key, uint64_t *number);

/* Parses a number that may be negative, in two's complement. */
bool server__parse_offset(struct scenario_reader *reader,
                          const struct sim_json_value *value,
                          const struct sim_key *key, uint64_t *number);

void server__read_range(struct scenario_reader *reader,
                        const struct sim_json_value *value,
                        const struct sim_key *key, void *out);

/* Reads an object with any keys, whose values are strings. */
void server__read_pairs(struct scenario_reader *reader,
                        const struct sim_json_value *value,
                        const struct sim_key *key, void *out);

/* Sets the flag of each word of a list, whose value is the flag's offset. */
void server__read_flags(struct scenario_reader *reader,
                        const struct sim_json_value *value,
                        const struct sim_key *key, void *out);

/* --- keys.c --------------------------------------------------------------- */

extern const struct sim_key server__top_keys[];
extern const struct sim_key server__client_keys[];
extern const struct sim_key server__request_keys[];
extern const struct sim_key server__leader_keys[];
extern const struct sim_key server__admin_keys[];
extern const struct sim_key server__admin_request_keys[];
extern const struct sim_key_type server__protocol, server__encoding;

/* --- checks.c ------------------------------------------------------------- */

/* Note what is wrong between the keys of a client program, and of the file. */
void server__check_program(struct scenario_reader *reader,
                           const struct sim_json_value *value, void *out);
void server__check_top(struct scenario_reader *reader,
                       const struct sim_json_value *value, void *out);

#endif
