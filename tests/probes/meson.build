# Linux is the judge of the kits; table.txt says how.
foreach kit : ['python', 'go'] + (has_native ? ['native'] : [])
  test('probes_' + kit, python, args: [files('run.py'), meson.project_build_root(), kit],
    depends: [raftsim, kit == 'native' ? native_programs : []],
    suite: ['commands', 'slower', 'counts'],
    timeout: 3600,
  )
endforeach
