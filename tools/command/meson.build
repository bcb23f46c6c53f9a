# The programs that 'raftsim help' and 'raftsim init' write out.
samples = []
foreach name, file : {
  'template': '../nodes/template.py',
  'example': '../nodes/python/example/my_raft.py',
  'example_node': '../nodes/python/example/my_node.py',
  'example_c': '../nodes/example/my_raft.c',
  'example_c_header': '../nodes/example/my_raft.h',
  'example_c_node': '../nodes/example/my_node.c',
}
  samples += custom_target(name,
    input: file,
    output: name + '.c',
    command: [find_program('cli/embed.py'), '@INPUT@', 'help_' + name + '_text'],
    capture: true,
  )
endforeach

subdir('view')

command_sources = [samples, view_sources]
subdir('cli')
subdir('process')
subdir('guard')
subdir('schema')
subdir('history')
subdir('program')
subdir('load')
subdir('compose')
subdir('runner')
subdir('stepper')
subdir('diagnosis')
subdir('failure')
subdir('report')
subdir('jobs')
subdir('shrink')
subdir('statistics')
subdir('causes')
subdir('verdict')
subdir('subcommands/build_go')
subdir('subcommands/check')
subdir('subcommands/compare')
subdir('subcommands/explain')
subdir('subcommands/help')
subdir('subcommands/history')
subdir('subcommands/hunt')
subdir('subcommands/init')
subdir('subcommands/measure')
subdir('subcommands/merge')
subdir('subcommands/replay')
subdir('subcommands/run')
subdir('subcommands/shrink')
subdir('subcommands/sweep')
subdir('subcommands/test')
