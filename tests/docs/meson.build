# What the pages show is what comes out, and their links lead somewhere.
test('readme', find_program('check_readme.py'), args: raftsim,
  depends: [tick] + variant_nodes,
  suite: ['docs', 'slower'],
  timeout: 300,
  workdir: source,
)
test('links', find_program('check_links.py'), suite: 'docs', workdir: source)
test('guide', find_program('check_guide.py'), suite: 'docs')
test('manual', find_program('check_manual.py'), suite: 'docs', workdir: source)
test('findings', find_program('check_findings.py'), suite: 'docs')
test('summary', find_program('check_summary.py'), args: [raftsim, tick],
  suite: 'docs',
  workdir: source,
)

# CI has a test for each kind of node, and for each claim of the README.
test('evidence', find_program('check_evidence.py'), suite: 'docs')

# Sources use only the modules below their own.
test('layers', find_program('check_layers.py'), suite: 'docs')

# The schema and the loader are held to the same verdict: this is the schema's
# half, and is skipped without python3-jsonschema.
test('schema', python_with.get('jsonschema', python),
  args: [files('check_schema.py'), '--tree'],
  env: {'RAFTSIM_SOURCE': source},
  suite: 'docs',
)

# The pages about scenarios cover the whole format, and their examples are valid.
test('scenario-pages', find_program('check_scenario_pages.py'), args: raftsim,
  suite: 'docs',
  workdir: source,
)
