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

foreach name : ['second_opinion_rules', 'etcd_trace']
  test(name, python, args: [files('test_' + name + '.py'), raftsim, source],
    suite: ['second_opinion_long', 'long'],
    timeout: 120,
  )
endforeach

foreach name, seeds : {'screens': '2', 'screens_of_many_seeds': '30'}
  test(name, python,
    args: [files('test_screens.py'), '--seeds', seeds, raftsim, source, mutants_folder],
    depends: [command_needs, mutant_commands],
    env: transcript_environment,
    suite: seeds == '2' ? 'second_opinion' : ['second_opinion_long', 'long'],
    timeout: 1800,
  )
endforeach
