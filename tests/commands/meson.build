command_needs = [raftsim, unrepeatable, tick, tick_without_no_op, strange,
  libraft.found() ? libraft_node : [],
  etcd_missing == '' ? [etcd_library, etcd_node] : []]

test('transcripts', cram, args: [transcripts, meson.current_source_dir()],
  depends: command_needs,
  env: transcript_environment,
  priority: 10,
  suite: ['commands', 'counts'],
  timeout: 3600,
)
