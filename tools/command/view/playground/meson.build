# The playground: the simulator as WebAssembly, within a page. It takes clang, lld,
# wasi-libc and clang's runtime for wasm32.
wasm_clang = find_program('clang-22', 'clang', version: '>=22',
  required: get_option('playground'))
can_compile_wasm = wasm_clang.found() and run_command('sh', '-c', '''
  probe=$(mktemp -d) && trap 'rm -r "$probe"' EXIT
  printf '#include <stdlib.h>\nint main(void) { return abs(1); }\n' >"$probe/probe.c" &&
    "$0" --target=wasm32-wasi "$probe/probe.c" -o "$probe/probe"
''', wasm_clang, check: false).returncode() == 0
get_option('playground').require(can_compile_wasm,
  error_message: 'clang cannot compile for WebAssembly')
if can_compile_wasm
  playground_sources = files(
    'simulator.c',
    '../../report/explain_json.c',
    '../../report/result_json.c',
  ) + sim_sources + builtin_sources + raft_sources
  simulator_module = custom_target('simulator_module',
    input: playground_sources,
    output: 'simulator.wasm',
    depends: sim_library, # which is built again when a header changes
    command: [find_program('build.py'), wasm_clang, meson.project_source_root(),
      meson.project_version(), '@OUTPUT@', '@INPUT@'],
  )
  shipped = run_command('sh', '-c', 'ls "$0"/*.json',
    meson.project_source_root() / 'scenarios', check: true)
  playground_page = custom_target('playground_page',
    input: [simulator_module, files(shipped.stdout().strip().split('\n'))],
    output: 'playground.html',
    command: [find_program('page.py'), '@INPUT@'],
    depend_files: files('page.py', 'controls.html', 'presets.js',
      'playground.css', 'cluster.js', 'main.js', 'script.js', 'simulator.js',
      '../assemble.py', '../page.html', '../page.css', '../cause.css') + view_modules,
    capture: true,
    install: true,
    install_dir: guide_directory,
    install_tag: 'doc',
  )
  alias_target('playground', playground_page)
endif
