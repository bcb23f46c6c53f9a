# A Raft in C++ for the native kit, beside its settings.
foreach settings : ['black_box.json', 'changing.json', 'with_state.json']
  configure_file(input: settings, output: settings, copy: true)
endforeach

# The glue includes <raftsim/native.h>, as a user's does.
run_command('ln', '-sfn', source / 'tools/nodes/native',
  meson.current_build_dir() / 'raftsim', check: true)

# C++23, which Meson 1.0 lacks as a value of cpp_std.
native_standard = '-std=c++2b'
native_options = ['b_coverage=false', 'optimization=1', 'debug=false']
native_server = executable('server',
  'connection.cc',
  'glue.cc',
  'raft.cc',
  'server.cc',
  'storage.cc',
  include_directories: top,
  dependencies: dependency('threads'),
  cpp_args: native_standard,
  override_options: native_options,
)
native_programs += native_server

native_programs += executable('service', 'service.cc',
  objects: native_server.extract_objects('connection.cc', 'glue.cc', 'raft.cc', 'storage.cc'),
  include_directories: top,
  dependencies: dependency('threads'),
  cpp_args: native_standard,
  override_options: native_options,
)

native_programs += executable('changing', 'changing.cc',
  objects: native_server.extract_objects('connection.cc', 'raft.cc', 'storage.cc'),
  include_directories: top,
  dependencies: dependency('threads'),
  cpp_args: native_standard,
  override_options: native_options,
)

native_programs += executable('tricks', 'tricks.cc',
  dependencies: dependency('threads'),
  cpp_args: native_standard,
  override_options: native_options,
)

native_programs += executable('client', 'client.c')

native_programs += executable('refuser', 'refuser.c')

native_programs += executable('contained', 'contained.c')

native_programs += executable('ends', 'ends.c',
  dependencies: dependency('threads'),
  override_options: ['b_coverage=false', 'b_lto=false', 'optimization=0', 'debug=true'],
)

native_programs += executable('guilty', 'guilty.c',
  include_directories: top,
  dependencies: dependency('threads'),
  override_options: ['b_coverage=false', 'b_lto=false', 'optimization=0', 'debug=true'],
)

native_programs += executable('needs', 'needs.c',
  dependencies: dependency('threads'),
  override_options: 'b_coverage=false',
)

native_programs += executable('replies', 'replies.c',
  include_directories: top,
  dependencies: dependency('threads'),
)

native_programs += executable('single', 'single.c',
  include_directories: top,
  dependencies: dependency('threads'),
)

# The kit again, for RAFTSIM_NODES. Undefined behaviour traps, because a
# sanitizer's library would take the addresses that are kept for programs.
native_programs += executable('kit', native_sources,
  c_args: native_arguments + ['-fsanitize=undefined', '-fsanitize-undefined-trap-on-error'],
  link_args: '-Wl,-z,now',
  dependencies: [crashes, history_formats, server_file, sim, symbols, cjson, dl],
  override_options: ['optimization=1', 'werror=false'],
  pie: true,
)
run_command('ln', '-sf', native_inside.full_path(), meson.current_build_dir(), check: true)
