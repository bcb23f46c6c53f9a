command_sources += files(
  'consent.c',
  'node.c',
  'program.c',
  'program_answer.c',
  'program_child.c',
  'program_values.c',
)
