command_sources += files(
  'ending.c',
  'explain_json.c',
  'remark_counts.c',
  'report.c',
  'report_difference.c',
  'report_figures.c',
  'report_json.c',
  'report_short.c',
  'report_situations.c',
  'report_waits.c',
  'result_json.c',
)
