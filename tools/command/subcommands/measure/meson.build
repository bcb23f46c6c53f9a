command_sources += files(
  'axes.c',
  'baseline.c',
  'cmd_measure.c',
  'csv.c',
  'help.c',
  'json.c',
  'labels.c',
  'measure.c',
  'page.c',
  'screen.c',
)
command_sources += custom_target('measure_page_style',
  input: 'page.css',
  output: 'page_style.c',
  command: [find_program('../../cli/embed.py'), '@INPUT@', 'measure_page_style'],
  capture: true,
)
