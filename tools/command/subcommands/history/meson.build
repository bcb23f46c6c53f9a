command_sources += files('cmd_check_history.c', 'help.c')
