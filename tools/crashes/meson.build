# The reader of what runtimes print in a crash, for the command and the native kit.
crashes = declare_dependency(
  link_with: static_library('crashes',
    'error_line.c',
    'marks.c',
    'runtime_report.c',
    'traceback.c',
    implicit_include_directories: false,
    include_directories: top,
  ),
)
