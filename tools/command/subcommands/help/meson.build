command_sources += files(
  'cmd_help.c',
  'help_checks.c',
  'help_example.c',
  'help_key.c',
  'help_native.c',
  'help_nodes.c',
  'help_option.c',
  'help_protocol.c',
  'help_scenario.c',
  'help_situations.c',
  'manual.c',
  'markdown.c',
  'pages.c',
)

include_directory = prefix / get_option('includedir') / 'raftsim'
configure_file(output: 'installed_headers.h', configuration: {
  'RAFTSIM_INCLUDE_DIRECTORY': '"@0@"'.format(include_directory),
})
