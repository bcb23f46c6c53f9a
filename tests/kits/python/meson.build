foreach name : ['observer', 'parts', 'preemption', 'service']
  test('kit_python_' + name, python, args: [files('run.py'), 'test_' + name + '.py'],
    suite: 'unit',
  )
endforeach
