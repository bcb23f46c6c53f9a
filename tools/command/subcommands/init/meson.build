command_sources += files('cmd_init.c')
