# A run as a page, in a browser if there is one.
if zlib.found()
  test('view', find_program('test_view.py'), args: raftsim,
    suite: 'view',
    timeout: 300,
  )
  test('source', find_program('test_source.py'), args: raftsim,
    suite: 'view',
    timeout: 300,
  )
  test('verdict_page', find_program('test_verdict_page.py'), args: raftsim,
    suite: 'view',
    timeout: 300,
  )
  test('causes', find_program('test_causes.py'),
    args: [raftsim, mutants_folder],
    depends: mutant_commands,
    suite: 'view',
    timeout: 300,
  )
endif

# The playground, which has the simulator in the page.
if can_compile_wasm
  test('playground', find_program('test_playground.py'),
    args: [raftsim, playground_page, source / 'scenarios'],
    depends: playground_page,
    suite: 'view',
    timeout: 300,
  )
endif

# The page of a measurement.
test('measure_page', find_program('test_measure_page.py'), args: raftsim,
  suite: 'view',
  timeout: 300,
)
