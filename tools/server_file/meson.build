# The reader of a server's file, for the command and the native kit.
server_file = declare_dependency(
  link_with: static_library('server_file',
    'checks.c',
    'keys.c',
    'server_file.c',
    'values.c',
    include_directories: top,
  ),
)
