The command tells what it is, what it takes, and what was wrong with a line.

## It says what it is

  $ raftsim --version 2>/dev/null
  raftsim *.*.* (glob)
  $ raftsim -V 2>/dev/null
  raftsim *.*.* (glob)
  $ raftsim --help | pick SYNOPSIS
  SYNOPSIS
  $ raftsim --help | pick COMMANDS
  COMMANDS
  $ raftsim help run | pick -o -e '--(max-steps N|seeds A\.\.B)' | sort -u
  --max-steps N
  --seeds A..B
  $ raftsim run --help | pick 'EXIT STATUS'
  EXIT STATUS
  $ raftsim help check | pick '^raftsim check FILE'
  raftsim check FILE... [--set KEY=VALUE] [--json]
  $ raftsim check --help | pick SYNOPSIS
  SYNOPSIS
  $ raftsim help scenario | pick -o election_timeout | uniq
  election_timeout
  $ raftsim help situations | grep -x -e Elections -e '    split_vote'
  Elections
      split_vote
  $ raftsim help --help | pick -o 'raftsim help' | uniq
  raftsim help

## The list of commands fits on a screen

  $ raftsim help | pick -o '^[a-z-]+ |.*:$' | xargs
  raftsim Find failures: test run sweep Understand a failure: explain view shrink replay Other tools: check check-history measure compare merge init build-go help
  $ raftsim help | sed -n 1p
  raftsim is a deterministic simulator for Raft.
  $ raftsim help | awk 'NR == 24 || length > 80'
  $ raftsim -h | cmp - <(raftsim help)
  $ refused raftsim | cmp - <(raftsim help)
  $ for command in $(raftsim help --complete -- '' | cut -f1 | grep -v '^-\|hunt'); do
  >   raftsim help | grep -c "^    $command "
  > done | uniq
  1

## It describes an option, and lists what mentions another word

  $ raftsim help portable | pick -o '^An option of|--portable|Expect only what every correct Raft does' | sed -n 1,3p
  An option of
  --portable
  Expect only what every correct Raft does
  $ raftsim help -- --portable | cmp - <(raftsim help portable)
  $ refused raftsim help Downtime | unwrap | pick -o 'Keys that mention it: [a-z_.]*|format'
  Keys that mention it: expect.answered_within
  format
  $ raftsim help expect | pick '^answered_within'
  answered_within No client waits longer. This limits downtime.
  $ raftsim help expect | awk 'length > 80'

The options of workers come last, and are not in the synopsis.

  $ raftsim help run | pick -o '^EXAMPLES|FOR WORKERS|(\[|^)--per-message'
  EXAMPLES
  FOR WORKERS
  --per-message

## A key for one node lists no word for several

  $ for key in transfer faults.crash; do raftsim help $key | unwrap | pick -o '"(a follower|followers)",'; done
  "a follower",
  "a follower",
  "followers",

## Each option has its help, even if a page or a key has the same name (all)

  $ raftsim help --table | grep -oE -e '--[a-z-]+' | sed -n 's/^--\([a-z]\)/\1/p' | sort -u >names
  $ [ $(wc -l <names) -gt 50 ]
  $ for name in $(cat names); do raftsim help $name | sed -n '/^An option of/,$p' | grep -e --$name >/dev/null || echo $name; done

## Each command has usual options and two examples on one screen, and --help has the rest

  $ for command in $(raftsim help --complete -- '' | cut -f1 | grep -v '^-'); do
  >   raftsim $command -h | awk -v command=$command '
  >     NR == 24 || length > 80 { print command, "does not fit:", $0 }
  >     /^Usual options:$/ { getline; has_options = /^    -/ }
  >     /^[A-Z].*:$/ { is_new = 1 }
  >     is_new && $0 ~ "^    .*raftsim " command "( |$)" { examples++; is_new = 0 }
  >     END { print has_options && examples == 2 ? "good" : command " lacks a part" }'
  >   raftsim $command --help >page; raftsim help $command >whole; cmp -n $(wc -c <page) page whole
  > done | uniq
  good

## Examples keep the tutorial's files apart (all)

my_raft.py is the Raft that knows nothing of raftsim, so --node never names it.

  $ for page in $(raftsim help --complete -- help '' | cut -f1); do raftsim help $page; done >all
  $ cat ../tools/ci/*.* >>all
  $ pick -o 'help [a-z-]+ > my_[a-z]+\.py' <all | sort -u
  help example > my_raft.py
  help example-node > my_node.py
  $ grep -E "(--node|RAFT_NODE:|such as) '?(python3 )?my_raft\.py['.]?( --|$)" all
  [1]

## Each command for CI names the user's Raft

  $ sed -n 's/^\($ \| *\(- \)\?\)\?\(raftsim \(test\|run\|sweep\) \)/\3/p' \
  >   ../tools/manual/ci.md ../tools/ci/*.yml | sed 's/ --against \.[^ ]*//; s/ \\$//' >commands
  $ [ $(wc -l <commands) -ge 6 ]
  $ while read -r line; do RAFT_NODE=./mine.so RAFT_RUNS=1 refused eval "$line" </dev/null; done <commands | uniq
  raftsim: --node ./mine.so: No such file or directory

## It shows each page of the manual as text (all)

Code is indented by eight spaces, and is printed as it is.

  $ for file in ../tools/manual/*.md; do
  >   raftsim help "${file##*/}" | grep -v '^        \|^/' | grep -E '`|\]\(|\*\*|^ *[|#]|<!--|.{81}'
  > done
  [1]

No word is lost, except for the heads of tables and the languages of code.

  $ words() { grep -oE '[A-Za-z0-9]+' | sort -u; }
  $ for file in ../tools/manual/*.md; do
  >   sed '/^<!--.*-->/d; /^<!--/,/-->/d; /```/d; s/\]([^)]*)//g' "$file" | tac | sed '/^|-/,+1d' | words |
  >     comm -23 - <(raftsim help "${file##*/}" | words)
  > done
  $ raftsim --help | unwrap | pick -o 'glossary, '
  glossary,
  $ raftsim help glossary | cmp - <(raftsim help glossary.md#checks)
  $ raftsim help manual | cmp - <(raftsim help readme)
  $ raftsim help --complete -- help tut
  tutorial\tpage of the manual (esc)
  $ refused raftsim help tutorail
  raftsim: unknown help page 'tutorail', did you mean 'tutorial'?
  Try 'raftsim --help', which lists all pages.
  $ refused raftsim help --man tutorial
  raftsim: 'tutorial' has only one format; leave --man out

## Each topic has one name, and its other names print the same page

Only the command `check` and the page on what is checked have nearly the same name.

  $ for page in measure native protocol scenarios; do raftsim help $page | cmp - <(raftsim help $page.md); done
  $ page() { echo "$(raftsim help $1 | sed '/^An option of/,$d')"; }
  $ page scenario | cmp - <(page format)
  $ raftsim help --complete -- help '' | cut -f1 | sed 's/s$//; s/\.md$//' | sort | uniq -d
  check
  $ raftsim help measure | pick '^(OPTIONS|Measuring across settings)$'
  OPTIONS
  Measuring across settings
  $ page seed | cmp - <(page seeds)
  $ raftsim help seed | sed -n 1p
  Seeds
  $ raftsim help run | unwrap | pick -o "See 'raftsim help set'"
  See 'raftsim help set'
  $ page set | grep '^[A-Z]'
  Changing a key with --set

A command without its manual still has the tables.

  $ cp "$(command -v raftsim)" alone; ./alone help scenario | grep -c '^ *election_timeout\b' | sed 's/^[1-9].*/found/'
  found

## A missing adapter comes with the command that adds it

  $ mkdir bin; cp "$(command -v raftsim)" bin; scenario >x.json
  $ [ ! -e "$(pkg-config --variable=nodedir raftsim 2>/dev/null)/etcd.so" ] || exit 80
  $ refused bin/raftsim run x.json --node etcd | tail -n 2
  To add it, run this in a checkout of raftsim:
      tools/dependencies install etcd && tools/install /* (glob)

## It lists the shipped scenarios

The two files that it leaves out are not scenarios.

  $ raftsim help scenarios | sed -n '/^Shipped scenarios/,$p' >list
  $ grep -A1 -x '    leader-crash' list
      leader-crash
          The leader crashes and comes back.
  $ (cd ../scenarios; find . -name '*.json' | sed 's/^..//; s/.json$//' | sort) |
  >   comm -23 - <(sed -n 's/^    \([^ ]*\)$/\1/p' list | sort)
  recipes/paper/figure-16
  schema/scenario.schema

## The page about nodes has every name that works

  $ raftsim help nodes >page
  $ for file in ../tools/nodes/servers/*.json ../tools/nodes/{hashicorp,python/*}.kit etcd libraft; do
  >   name=${file##*/}; grep -cE "^    ([a-z-]+, )*${name%.*}(,| |$)" page
  > done | uniq
  1
  $ mkdir servers; touch servers/nats-server.json
  $ RAFTSIM_NODES=$PWD refused raftsim run wan --node nats
  raftsim: --node nats: unknown name, did you mean 'nats-server'?
  $ refused raftsim run wan --node 5
  raftsim: --node 5: this option chooses which Raft runs; for the size of the cluster, use --set nodes=5

## A Raft in Python that does not start gets a pointer to the kit (all)

  $ raftsim help example >my_raft.py
  $ for node in my_raft.py 'python3 my_raft.py'; do refused raftsim test --node "$node" | tail -n 1; done | uniq
  An ordinary Raft in Python runs with the Python kit: give --node the file that starts it, such as my_node.py. See 'raftsim help python'.

## It describes a check, a property or a rule (all)

  $ raftsim help election_safety.second_leader_in_term | sed -n 1,6p
  CHECK
      election_safety.second_leader_in_term
          Nodes A and B both led one term.
  
  PROPERTY
      election_safety
  $ raftsim help committed_entry_dropped | pick '^[A-Z]+$' | xargs
  CHECK PROPERTY RULES
  $ raftsim help election_safety | pick '^election_safety\.second'
  election_safety.second_leader_in_term
  $ rule=$(raftsim help --table rules | pick -o '^. `[a-z_]+' | sed -n '1s/.*`//p')
  $ raftsim help "$rule" | sed -n 1p
  RULE
  $ for check in $(pick -o '"[a-z_]+\.[a-z_0-9]+"' <../tests/../sim/checks/safety/checks.def | tr -d '"') died; do
  >   raftsim help "$check" | grep -c '^\(PROPERTY\|FAILURE\)$'
  > done | uniq
  1

## Each option on a page is known to its command (all)

A command refuses an option that is on its page and that it does not know, but says
nothing: no other mistake is silent. The last word keeps a command from starting.

  $ for command in $(raftsim help --complete -- '' | cut -f1); do
  >   for option in $(raftsim help --complete -- $command -- | cut -f1); do
  >     count=$((count + 1))
  >     said=$(raftsim $command $option=x --nonsense 2>&1)
  >     case $said in *'takes no argument'*) said=$(raftsim $command $option --nonsense 2>&1) ;; esac
  >     [ -n "$said" ] || echo "$command $option: not known"
  >   done
  > done
  $ [ $count -gt 60 ]

## It completes words

  $ complete() { raftsim help --complete -- "$@" 2>/dev/null | sed 's/\t/ | /; s/ $//'; }
  $ complete sw
  sweep | run many seeds in parallel, isolated from each other
  $ complete run --se | pick -o '^--seeds \|'
  --seeds |
  $ complete run --node '' | pick '^(builtin|<)'
  builtin | Raft implementation
  <file>
  $ complete run --trace-format=e
  --trace-format=etcd-tla |
  $ complete run --trace-format = e
  etcd-tla |
  $ complete run -s 7 '' | pick '^<'
  <json>
  $ complete sweep -f ''
  <directory>
  $ complete help sit
  situations | coverage points: what a run can reach
  $ complete nothing x
  $ raftsim help --complete | grep -c $'^run\t'
  1

## It explains wrong usage

  $ refused raftsim runn
  raftsim: unknown command 'runn', did you mean 'run'?
  $ refused raftsim --verison
  raftsim: unknown option '--verison', did you mean '--version'?
  $ refused raftsim schema
  raftsim: unknown command 'schema'; to print the page of that name, use 'raftsim help schema'
  $ refused raftsim tutorial
  raftsim: unknown command 'tutorial'; to print the page of that name, use 'raftsim help tutorial'
  $ refused raftsim leader-crash
  raftsim: unknown command 'leader-crash'; to run that scenario, use 'raftsim run leader-crash'
  $ refused raftsim ../scenarios/figure-8.json
  raftsim: unknown command '../scenarios/figure-8.json'; to run that scenario, use 'raftsim run ../scenarios/figure-8.json'
  $ refused raftsim help chekc
  raftsim: unknown help page 'chekc', did you mean 'check'?
  Try 'raftsim --help', which lists all pages.
  $ refused raftsim help run check
  raftsim: help shows one page at a time
  $ refused raftsim run
  raftsim: run needs a scenario file, or a folder of them
  $ refused raftsim check
  raftsim: check needs a scenario file, or a folder of them
  $ run() { scenario | raftsim run - "$@"; }
  $ refused run --see 7
  raftsim: option '--see' is ambiguous: --seed --seeds
  $ refused run --sede 7
  raftsim: unknown option '--sede', did you mean '--seed'?
  $ refused run -x
  raftsim: unknown option '-x'
  $ refused run --json=yes
  raftsim: in run, '--json' takes no argument
  --json takes FILE in test, sweep, measure, merge and hunt.
  To save the JSON, redirect it: --json > FILE
  $ refused run --seed
  raftsim: option '--seed' needs an argument: N
  $ refused run --json --trace -
  raftsim: --json and --trace - both write to standard output; give --trace a file

A trace for etcd's specification holds one run; JSON Lines hold many.

  $ refused run --trace-format etcd-tla --seeds 1..2
  raftsim: --trace-format etcd-tla is for a single run; give one FILE, without --seeds and --until-failure
  $ refused run --trace-format etcd-tla --until-failure --max-steps 1
  raftsim: --trace-format etcd-tla is for a single run; give one FILE, without --seeds and --until-failure
  $ refused run - --trace-format etcd-tla
  raftsim: --trace-format etcd-tla is for a single run; give one FILE, without --seeds and --until-failure
  $ run --trace - --trace-format etcd-tla | pick -o InitState | uniq
  InitState
  $ run --trace - --trace-format jsonl --seeds 1..2 | grep -c '"record":"run"'
  2

## Options stand anywhere, and may be shortened

  $ scenario | raftsim run - --seed 7 | pick 'seed 7'
  standard input, seed 7 (raftsim's built-in Raft)
  $ scenario | raftsim run - -s7 | pick 'seed 7'
  standard input, seed 7 (raftsim's built-in Raft)
  $ scenario | raftsim run --seed=7 -- - | pick 'seed 7'
  standard input, seed 7 (raftsim's built-in Raft)
  $ scenario | raftsim run - --max-s=10 | pick UNDECIDED
  UNDECIDED: stopped by --max-steps (raftsim's built-in Raft)
  [1]
  $ refused raftsim run - --see=7
  raftsim: option '--see' is ambiguous: --seed --seeds

## The page about scenarios has several tables

  $ raftsim help --table scenario snapshots | sed 's/| [A-Z].*\. |/| ... |/'
  | key | value | meaning | default |
  |---|---|---|---|
  | `every` | number | ... | required |
  | `keep` | number | ... | `0` |
  | `save` | distribution | ... | `"0s"` |
  | `restore` | distribution | ... | `"0s"` |
  $ raftsim help --table scenario snapshot 2>&1 | cut -d ' ' -f 1-11
  raftsim: name one of the tables of 'scenario': values distributions nodes
  [2]
  $ raftsim help --table scenario raft disk
  raftsim: help shows one page at a time
  Try 'raftsim help'.
  [2]
