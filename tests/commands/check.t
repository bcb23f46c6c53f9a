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

## Of many problems, the first are printed, and --json has all

  $ scenario "$(seq -f '"key%g": 1' -s , 1000)" >many.json
  $ refused raftsim check many.json | sed -n '$p;$='
  many.json: 980 more messages are not shown
  21
  $ raftsim check many.json --json | grep -o pointer | wc -l
  1000
  [2]

## A space may stand before a unit, as raftsim prints it

  $ hash() { scenario "$1" | raftsim run - --json | members hash; }
  $ keys='"network": {"delay": "1.5ms", "drop": "2%", "bandwidth": "10MB/s"}, "workload": {"rate": "50/s"}'
  $ [ "$(hash "$keys")" = "$(hash "$(sed 's/\([0-9]\)\([mM%/]\)/\1 \2/g' <<<"$keys")")" ]
  $ scenario '"network": {"delay": "1  ms"}' | refused raftsim check - | pick -o 'is not a duration'
  is not a duration

## The native kit's file is not taken for a scenario

  $ echo '{"command": "./server", "addresses": []}' | refused raftsim check -
  standard input:1:1: this is a server's file for the native kit, not a scenario; use 'raftsim test --node FILE'

## A want of memory is not a mistake in the file

  $ { printf '['; yes '[],' | head -n 1600000; printf '[]]'; } >large.json
  $ unless_sanitized
  $ (ulimit -v 100000 && raftsim check - <large.json)
  raftsim: out of memory
  [3]
  $ truncate -s 1G large.json; (ulimit -v 100000 && raftsim check large.json)
  raftsim: large.json: the file does not fit into memory
  raftsim: out of memory
  [3]

## Each shipped scenario has a description

  $ find -L ../scenarios -name '*.json' ! -path '*/schema/*' ! -path '*/recipes/paper/*' >all
  $ [ "$(wc -l <all)" -gt 100 ]
  $ xargs grep -zLE '"description":\s*"[^"]' <all
