command_sources += files('field_rows.c')
