command_sources += files(
  'key_tables.c',
  'key_words.c',
  'schema.c',
  'schema_parts.c',
)
