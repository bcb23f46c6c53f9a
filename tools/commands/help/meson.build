command_sources += files(
  'cmd_help.c',
  'help_checks.c',
  'help_nodes.c',
  'help_protocol.c',
  'help_scenario.c',
  'help_schema.c',
  'help_situations.c',
  'help_template.c',
  'key_tables.c',
  'key_words.c',
  'pages.c',
  'schema_parts.c',
)
