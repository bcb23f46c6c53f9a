fuzzers = {
  'answers': [],
  'failure': [],
  'history': [],
  'raft_message': [],
  'raft_step': raft_harness,
  'report': [],
  'scenario': [],
}
fuzzer_sources = []
foreach name, more : fuzzers
  fuzzer_sources += 'fuzz_' + name + '.c'
  if get_option('fuzz')
    executable('fuzz_' + name, 'fuzz_' + name + '.c', more,
      dependencies: name.startswith('raft_') ? raft : command_parts,
      link_args: '-fsanitize=fuzzer',
    )
  endif
endforeach

# Most fuzzers run only with --long, but CI should notice one that no longer compiles.
if criterion.found()
  static_library('fuzzers', fuzzer_sources,
    dependencies: command_parts.partial_dependency(compile_args: true, includes: true),
  )
endif

# The objects are known to every build, so that the linter finds their flags.
foreach name : has_server ? ['fuzz_peer_message', 'fuzz_resp'] : []
  objects = static_library(name, name + '.c', 'kv_bare_server.c',
    c_args: raftkv_args,
    dependencies: [raft, libuv, sqlite],
    build_by_default: false,
  )
  if get_option('fuzz')
    executable(name, raftkv_server,
      c_args: raftkv_args,
      link_whole: objects,
      dependencies: [raft, libuv, sqlite],
      link_args: '-fsanitize=fuzzer',
    )
  endif
endforeach
