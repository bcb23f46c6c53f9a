if get_option('fuzz')
  fuzzers = {
    'answers': [],
    'failure': [],
    'history': [],
    'raft_message': [],
    'raft_step': raft_harness,
    'report': [],
    'scenario': [],
  }
  foreach name, more : fuzzers
    executable('fuzz_' + name, 'fuzz_' + name + '.c', more,
      dependencies: name.startswith('raft_') ? raft : command_parts,
      link_args: '-fsanitize=fuzzer',
    )
  endforeach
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
