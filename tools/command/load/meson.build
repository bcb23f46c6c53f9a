command_sources += files(
  'consent.c',
  'node.c',
)
