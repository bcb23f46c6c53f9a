# A run as a page: its files are embedded in the command, so that it needs none of
# them when it runs.
zlib = dependency('zlib', required: get_option('view'))
view_modules = []
foreach name : [
  'axis',
  'bursts',
  'captions',
  'cause',
  'chips',
  'clients',
  'descriptions',
  'diagram',
  'dom',
  'evidence',
  'facts',
  'find',
  'grid',
  'keys',
  'labels',
  'lanes',
  'logs',
  'main',
  'messages',
  'overview',
  'panels',
  'pointer',
  'recording',
  'records',
  'scene',
  'sequence',
  'source',
  'spans',
  'summary',
  'theme',
  'traffic',
]
  view_modules += files(name + '.js')
endforeach
view_sources = files('without_zlib.c')
if zlib.found()
  view_page = custom_target('view_page',
    output: 'view_page.html',
    command: find_program('assemble.py'),
    depend_files: files('page.html', 'page.css', 'cause.css') + view_modules,
    capture: true,
  )
  view_sources = [files('page.c', 'page_text.c', 'view.c'), view_page]
endif
view_sources = [view_sources, files('cmd_view.c', 'help.c')]
subdir('playground')
