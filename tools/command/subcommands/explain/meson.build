command_sources += files(
  'cmd_explain.c',
  'explain_mermaid.c',
  'explain_state.c',
  'explain_step.c',
  'explain_table.c',
  'help.c',
)
