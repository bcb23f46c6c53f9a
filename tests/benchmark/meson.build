test('bench', python, args: [files('test_bench.py'), source],
  suite: 'benchmark',
  timeout: 60,
)

# A slow-down is seen at once.
if counts_instructions
  test('instructions', find_program('check_instructions.py'),
    args: [measure, '-'.join([cc.get_id(), cc.version().split('.')[0],
      'O' + get_option('optimization'), host_machine.cpu_family()])],
    depends: raftsim,
    suite: 'benchmark',
    timeout: 120,
    workdir: source,
  )
  test('script_cost', find_program('check_script.py'), args: measure,
    suite: ['benchmark_long', 'long'],
    timeout: 300,
    workdir: source,
  )
endif
