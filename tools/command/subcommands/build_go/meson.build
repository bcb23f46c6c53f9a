command_sources += files('cmd_build_go.c')
