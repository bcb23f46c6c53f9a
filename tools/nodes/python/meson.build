# The Python kit. raftsim puts this folder, in the build or installed, on PYTHONPATH.
python_directory = node_directory / 'python'
foreach name : ['raftsim', 'pysyncobj_node.py']
  run_command('ln', '-sfn', meson.current_source_dir() / name,
    meson.current_build_dir() / name, check: true)
endforeach
install_subdir('raftsim',
  install_dir: python_directory,
  exclude_directories: '__pycache__',
  install_tag: 'runtime',
)
install_data('pysyncobj_node.py', install_dir: python_directory, install_tag: 'runtime')
