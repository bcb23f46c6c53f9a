# Variants of the toy Raft in tests/nodes: wrong ones, which the checks have to
# find, and right ones that do things in another way than raft/, which they must
# not accuse. Each is a patch; variants.t says what is expected.
variants = [
  'alone-without-a-vote',
  'batches',
  'configuration-begins-a-term',
  'empty-acknowledgement',
  'late-acknowledgement',
  'leader-ignores-higher-terms',
  'leader-resigns',
  'logged-twice',
  'members-at-commit',
  'refusal-at-once',
  'role-not-shown',
  'vote-not-saved-and-mute',
]

toy = files('../nodes/tick_node.c', '../nodes/tick_raft.c',
  '../nodes/tick_raft.h', '../../sim/answers.h', '../../sim/node.h',
  '../../sim/configuration.h')
foreach name : variants
  variant_nodes += custom_target('variant-' + name,
    input: ['build.sh', name + '.patch'],
    output: name + '.so',
    depend_files: toy,
    build_by_default: true,
    command: ['sh', '@INPUT0@', patch_of_variants, '@INPUT1@',
      meson.project_source_root(), '@OUTPUT@',
      meson.get_compiler('c').cmd_array()],
  )
endforeach

variants_folder = meson.current_build_dir()

test('variants', cram, args: [transcripts, files('variants.t')],
  depends: [raftsim] + variant_nodes,
  suite: ['variants', 'counts'],
  timeout: 600,
)

test('right_variants', find_program('sh'),
  args: [files('right.sh'), raftsim, variants_folder],
  depends: variant_nodes,
  suite: ['variants_long', 'long'],
  timeout: 1800,
)
