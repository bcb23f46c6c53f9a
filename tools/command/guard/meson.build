command_sources += files(
  'guard.c',
  'prints.c',
  'sanitizer.c',
  'stack.c',
)
