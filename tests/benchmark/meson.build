test('bench', python, args: [files('test_bench.py'), source],
  suite: 'benchmark',
  timeout: 60,
)

# A slow-down is seen at once.
if counts_instructions
  built_by = '-'.join([cc.get_id(), cc.version().split('.')[0],
    'O' + get_option('optimization'), host_machine.cpu_family()])
  foreach name, quick : {'instructions': true, 'instructions_long': false}
    test(name, find_program('check_instructions.py'),
      args: quick ? [measure.full_path(), built_by, '--quick'] : [measure, built_by],
      depends: raftsim_optimized,
      suite: quick ? 'benchmark' : ['benchmark_long', 'long'],
      timeout: 120,
      workdir: source,
    )
  endforeach
  test('rules_cost', find_program('check_rules.py'), args: rules_meter,
    suite: ['benchmark_long', 'long'],
    timeout: 300,
  )
  test('script_cost', find_program('check_script.py'), args: measure,
    suite: ['benchmark_long', 'long'],
    timeout: 300,
    workdir: source,
  )
endif
