template = custom_target('template',
  input: '../nodes/template.py',
  output: 'template.c',
  command: [find_program('cli/embed.py'), '@INPUT@', 'help_template_text'],
  capture: true,
)

subdir('view')

command_sources = [template, view_sources]
subdir('cli')
subdir('process')
subdir('load')
subdir('runner')
subdir('diagnosis')
subdir('failure')
subdir('report')
subdir('jobs')
subdir('subcommands/build_go')
subdir('subcommands/check')
subdir('subcommands/compare')
subdir('subcommands/explain')
subdir('subcommands/help')
subdir('subcommands/history')
subdir('subcommands/hunt')
subdir('subcommands/measure')
subdir('subcommands/merge')
subdir('subcommands/replay')
subdir('subcommands/run')
subdir('subcommands/shrink')
subdir('subcommands/sweep')
subdir('subcommands/test')
