# The parts that need neither a network nor a disk.
if criterion.found()
  test('server_machine',
    executable('test_server_machine', 'test_server_machine.c', raftkv_machine,
      c_args: '-D_GNU_SOURCE',
      link_whole: runner,
      dependencies: [raft, criterion],
    ),
    suite: ['server', 'counts'],
  )
endif

foreach name : ['server', 'server_clients', 'server_folders', 'server_limits',
    'server_pipelines', 'server_users']
  test(name, name == 'server_clients' ? python_with.get('redis', python) : python,
    args: [files('test_' + name + '.py'), raftkv],
    suite: 'server',
    timeout: 120,
  )
endforeach

faults = [files('test_server_faults.py'), raftkv, raftsim]
test('server_faults', python, args: faults + '15',
  priority: 10,
  suite: 'server',
  timeout: 120,
)
if not sanitizes
  test('server_disks', python,
    args: [files('test_server_disks.py'), raftkv,
      shared_module('failing_disk', 'failing_disk.c',
        name_prefix: '',
        c_args: '-D_GNU_SOURCE',
        dependencies: dl,
      )],
    suite: 'server',
    timeout: 120,
  )
  test('server_faults_hour', python, args: faults + '3600',
    priority: 10,
    suite: ['server_long', 'long'],
    timeout: 4500,
  )
endif

# The binary in the simulator, and copies of it with a defect in one file each.
if has_native
  raftkv_defects = []
  foreach name, changed : patch.found() ? {
    'out-of-order': 'requests.c',
    'reply-before-sync': 'store.c',
    'stale-read': 'requests.c',
  } : {}
    others = []
    foreach file : raftkv_sources
      others += import('fs').name(file) == changed ? [] : file
    endforeach
    raftkv_defects += executable('raftkv-' + name,
      custom_target(
        input: ['../../tools/server' / changed, 'defects' / name + '.patch'],
        output: name + '.c',
        command: [patch, '--batch', '--silent', '--fuzz=0', '--reject-file=-',
          '--no-backup-if-mismatch', '--output=@OUTPUT@', '@INPUT@'],
      ),
      objects: raftkv.extract_objects(others),
      c_args: raftkv_args,
      dependencies: raftkv_libraries,
    )
  endforeach

  test('server_simulated', cram, args: [transcripts, '--tier', files('simulated.t')],
    depends: [raftsim, native_kit, native_inside, raftkv, raftkv_defects],
    suite: ['server', 'counts'],
    timeout: 600,
  )
endif
