command_sources += files(
  'blocks.c',
  'chance.c',
  'guard.c',
  'leaks.c',
  'libraries.c',
  'loop.c',
  'lsan.c',
  'prints.c',
  'sanitizer.c',
  'stack.c',
  'statics.c',
  'ubsan.c',
)
