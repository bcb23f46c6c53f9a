command_sources += files(
  'blocks.c',
  'guard.c',
  'leaks.c',
  'loop.c',
  'lsan.c',
  'prints.c',
  'sanitizer.c',
  'stack.c',
  'ubsan.c',
)
