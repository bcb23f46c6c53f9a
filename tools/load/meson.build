command_sources += files(
  'consent.c',
  'error_line.c',
  'launch.c',
  'node.c',
  'program.c',
  'program_answer.c',
  'program_child.c',
  'program_declare.c',
  'program_input.c',
  'program_log.c',
  'program_repeats.c',
  'program_values.c',
)
