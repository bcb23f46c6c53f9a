command_sources += files(
  'cmd_explain.c',
  'explain_mermaid.c',
  'explain_stall.c',
  'explain_step.c',
  'explain_table.c',
  'help.c',
)
