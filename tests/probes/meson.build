# Linux is the judge of the kits; table.txt says how.
foreach kit : ['python', 'go']
  test('probes_' + kit, python, args: [files('run.py'), meson.project_build_root(), kit],
    depends: raftsim,
    suite: ['commands', 'counts'],
    timeout: 3600,
  )
endforeach
