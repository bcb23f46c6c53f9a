# The server raftkv, with the very library that the simulator runs. Tests link
# the state machine alone, and the server without its disk.
raftkv_machine = files(
  'batch.c',
  'buffer.c',
  'image.c',
  'keys.c',
  'machine.c',
  'map.c',
  'resp.c',
)
raftkv_server = raftkv_machine + files(
  'addresses.c',
  'clients.c',
  'commands.c',
  'connection.c',
  'info.c',
  'leader.c',
  'members.c',
  'node.c',
  'owner.c',
  'peers.c',
  'queue.c',
  'reads.c',
  'requests.c',
  'resp_parse.c',
  'server.c',
  'failover.c',
  'writes.c',
)
raftkv_args = ['-D_GNU_SOURCE', '-DRAFTKV_VERSION="@0@"'.format(
  meson.project_version())]
raftkv_sources = raftkv_server + files(
  'call.c',
  'demo.c',
  'folder.c',
  'main.c',
  'options.c',
  'recover.c',
  'serve.c',
  'inspect.c',
  'status.c',
  'store.c',
  'table.c',
  'table_load.c',
)
raftkv_libraries = [raft, libuv, sqlite, dependency('threads')]
raftkv = executable('raftkv', raftkv_sources,
  c_args: raftkv_args,
  dependencies: raftkv_libraries,
  install: true,
)
install_man('raftkv.1')
