raft_sources = files(
  'append.c',
  'change.c',
  'check.c',
  'config.c',
  'configuration.c',
  'create.c',
  'election.c',
  'flow.c',
  'install.c',
  'log.c',
  'membership.c',
  'memory.c',
  'message.c',
  'message_entries.c',
  'output.c',
  'quorum.c',
  'raft.c',
  'reads.c',
  'replication.c',
  'sessions.c',
  'snapshot.c',
  'transfer.c',
)

# What a networked server links as well: nothing in here knows of the simulator.
# (A system library owns the plain name.)
#
# Its public headers are raft.h, io.h, data.h and message.h. Raise the number when
# a struct or an enumerator in them moved or changed since the last release.
raft_soversion = '0'
raft_arguments = {
  'c_args': whole_c_args,
  'include_directories': top,
  'install': true,
}
if get_option('default_library') == 'static'
  raft_installed = static_library('raftsim_raft', raft_sources,
    kwargs: raft_arguments)
  raft_library = raft_installed
else
  raft_map = meson.current_source_dir() / 'libraftsim_raft.map'
  raft_installed = both_libraries('raftsim_raft', raft_sources,
    link_args: '-Wl,--version-script,' + raft_map,
    link_depends: raft_map,
    version: raft_soversion + '.1.0', # The file's name begins with the soname.
    soversion: raft_soversion,
    kwargs: raft_arguments,
  )
  raft_library = raft_installed.get_static_lib()
endif

# In a folder of their own: who includes the simulator's headers may have another
# library's "raft/raft.h".
install_headers('bytes.h', 'data.h', 'io.h', 'message.h', 'raft.h',
  subdir: 'raftsim-raft/raft')

import('pkgconfig').generate(raft_installed,
  name: 'raftsim-raft',
  description: 'The Raft consensus algorithm as a pure state machine',
  subdirs: 'raftsim-raft',
)

meson.override_dependency('raftsim-raft', declare_dependency(
  link_with: raft_installed,
  include_directories: top,
))

raft = declare_dependency(
  link_with: raft_library,
  link_args: plain_link_args,
  include_directories: top,
)
