command_sources += files(
  'key_tables.c',
  'key_text.c',
  'schema.c',
  'schema_parts.c',
  'spellings.c',
)
