`raftsim check`, and files that cannot be read.

## It answers programs in JSON

  $ printf '{"description": "x",\n "nodes": 0}' | raftsim check --json - 2>/dev/null
  {"scenario":"-","valid":false,"problems":[{"line":2,"column":11,"pointer":"/nodes","message":"0 is not a whole number from 1 to 128"}],"remarks":[]}
  [2]
  $ raftsim check --json ../scenarios/figure-8.json /none 2>&-
  {"scenario":"../scenarios/figure-8.json","valid":true,"problems":[],"remarks":[]}
  {"scenario":"/none","valid":false,"problems":[{"line":0,"column":0,"pointer":"","message":"No such file or directory"}],"remarks":[]}
  [2]
  $ raftsim help schema | cmp - ../scenarios/schema/scenario.schema.json

## It complains of files

  $ refused raftsim run /nowhere/x.json
  raftsim: /nowhere/x.json: No such file or directory
  $ printf '{"nodse": 3}' | refused raftsim run -
  standard input:1:1: the key "description" is missing
  standard input:1:2: /nodse: unknown key "nodse"; did you mean "nodes"?
  $ printf '{' | raftsim check - 2>/dev/null
  standard input:1:2: the file ends here, where JSON expects a key in quotation marks
  [2]
  $ printf '' | raftsim check - 2>/dev/null
  standard input:1:1: the file is empty
  [2]
  $ scenario | raftsim check - 2>/dev/null
  standard input: ok
  $ scenario | refused raftsim check /nowhere/x.json - | sort
  raftsim: /nowhere/x.json: No such file or directory
  standard input: ok
  $ refused raftsim check - < <(head -c 67108865 /dev/zero)
  raftsim: standard input: larger than 8 MiB, the limit for a scenario

## A want of memory is not a mistake in the file

  $ { printf '['; yes '[],' | head -n 1600000; printf '[]]'; } >large.json
  $ unless_sanitized
  $ (ulimit -v 100000 && raftsim check - <large.json)
  raftsim: out of memory
  [3]
