command_sources += files(
  'cmd_explain.c',
  'explain_mermaid.c',
  'help.c',
)
