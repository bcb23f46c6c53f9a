# The parts of the kits for Go and Python that need no cluster. Each test says so if it is
# left out, and fails if it runs no case otherwise.
test('kit_lab', find_program('test_lab.sh'), args: meson.project_build_root(),
  suite: ['unit', 'slower'],
  timeout: 600, # a Go without a compiled standard library has to compile it once
)
subdir('python')
