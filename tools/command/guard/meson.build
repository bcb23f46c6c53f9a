command_sources += files(
  'guard.c',
  'loop.c',
  'prints.c',
  'sanitizer.c',
  'stack.c',
  'ubsan.c',
)
