# Only libdw's headers are needed here: libdw.h loads the library when it is used.
libdw = dependency('libdw', method: 'pkg-config', required: get_option('symbols'))
libdw_headers = libdw.partial_dependency(compile_args: true)

symbols = declare_dependency(
  link_with: static_library('symbols',
    'names.c',
    'symbols.c',
    libdw.found() ? ['dwarf.c', 'libdw.c', 'unwind.c'] : 'without_libdw.c',
    c_args: '-D_GNU_SOURCE',
    implicit_include_directories: false,
    # With `sim` here, its -fno-lto would reach the link of the command.
    include_directories: top,
    dependencies: [dl, libdw_headers],
  ),
)
