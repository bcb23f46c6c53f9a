# Whole runs, judged by other programs.
judged = [variant_nodes.length() > 0 ? ['--variants', variants_folder] : [],
  raftsim, source, mutants_folder]
foreach name, quick : {'second_opinion': true, 'second_opinion_whole': false}
  test(name, python,
    args: [files('test_second_opinion.py'), quick ? '--quick' : [], judged],
    depends: mutant_commands + variant_nodes,
    priority: 10,
    suite: quick ? 'second_opinion' : ['second_opinion_long', 'long'],
    timeout: 600,
  )
endforeach

# The first of these tests the second checker, and not the simulator.
foreach name, suite : {
  'second_opinion_rules': ['second_opinion_long', 'long'],
  'etcd_trace': 'second_opinion',
}
  test(name, python, args: [files('test_' + name + '.py'), raftsim, source],
    suite: suite,
    timeout: 120,
  )
endforeach
