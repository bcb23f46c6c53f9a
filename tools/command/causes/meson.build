command_sources += files(
  'baseline.c',
  'baseline_file.c',
  'findings.c',
  'grouping.c',
  'json.c',
  'known.c',
  'report.c',
  'tracer.c',
)
