# A program of its own, because tools/test builds it with several compilers.
test('golden', executable('test_golden', 'test_golden.c', dependencies: support),
  env: {'RAFTSIM_SOURCE': source},
  suite: ['golden', 'counts'],
  timeout: 1200,
  workdir: source,
)
