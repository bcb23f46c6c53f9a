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
  'dialogue.c',
  'info.c',
  'leader.c',
  'members.c',
  'node.c',
  'peers.c',
  'queue.c',
  'reads.c',
  'requests.c',
  'resp_parse.c',
  'server.c',
  'succession.c',
  'writes.c',
)
raftkv_args = ['-D_GNU_SOURCE', '-DRAFTKV_VERSION="@0@"'.format(
  meson.project_version())]
raftkv = executable('raftkv', raftkv_server,
  'ask.c',
  'demo.c',
  'folder.c',
  'main.c',
  'options.c',
  'recover.c',
  'serve.c',
  'status.c',
  'store.c',
  'table.c',
  'table_load.c',
  c_args: raftkv_args,
  dependencies: [raft, libuv, sqlite],
  install: true,
)
install_man('raftkv.1')
