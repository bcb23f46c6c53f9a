command_sources += files(
  'help_nodes.c',
  'help_overview.c',
  'help_scenario.c',
  'help_schema.c',
  'help_situations.c',
  'help_template.c',
)
