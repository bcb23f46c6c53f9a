An adapter that prints, crashes, hangs, leaks or has a sanitizer, in each command that runs it.

  $ unless_sanitized
  $ cp ../tests/nodes/unruly_node.c u.c
  $ build() { ${CC_OF_NODE:-cc} -g -w -shared -fPIC -I../tests/.. u.c "$@" -o u.so; }
  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"}' >s.json
  $ with() { raftsim "$@" --node ./u.so 2>&1 | sed -E 's/u\.c:[0-9]+/u.c:N/g; s/^ +> +[0-9]+ +/=> /'; }
  $ place() { pick '^(In step|When it|The memory|No node|=>)'; }
  $ sites() { with sweep s.json --seeds 1..8 -j 1 --json r.json >/dev/null; members site <r.json | sort -u | sed -E 's/:[0-9]+/:N/g'; }

## What nodes print reaches no report (all)

  $ build; raftsim run s.json --node ./u.so --json --trace quiet | members hash >hash
  $ export UNRULY_PRINTS=1
  $ with run s.json --json | python3 -m json.tool --compact | members hash | cmp - hash
  $ with run s.json --trace - -q | sed '$d' | cmp - quiet
  $ with sweep s.json --seeds 1..30 -q
  PASSED: 30 runs (--node ./u.so)
  $ with run s.json --double-check 1 -q
  1 of 1 scenario as expected (--node ./u.so)

It is shown on request, with its node and its step.

  $ RAFTSIM_PRINTS=1 with run s.json | pick 'step [45]:'
  node 1, step 4: timer 1 of 1
  node 1, step 4: no newline
  node 2, step 5: timer 1 of 2
  node 2, step 5: no newline

## A correct Raft that prints passes the test (all)

  $ sed 's/raft->role = TICK_LEADER;/& __builtin_printf("leads\\n");/' ../tests/nodes/tick_raft.c >toy.c; grep -c leads.n toy.c
  1
  $ cc -shared -fPIC -I../tests/.. -I../tests/nodes ../tests/nodes/tick_node.c toy.c -o u.so
  $ with test --runs required | tail -n 1
  PASSED: 45 runs (--node ./u.so)

## What nodes printed is shown with a failure

  $ build; export UNRULY_PRINTS=1
  $ UNRULY=null with run s.json | pick -A 4 'printed last'
  Node 2 printed last:
  step 8: timer 2 of 2
  step 8: no newline
  step 11: timer 3 of 2
  step 11: no newline
  [3]
  $ scenario '"workload": {"clients": 0}' >stalls.json
  $ with explain stalls.json | pick 'printed last'
  Node 1 printed last:
  Node 2 printed last:
  Node 3 printed last:
  $ with run stalls.json --json | pick -o '"printed":\[\{"node":1'
  "printed":[{"node":1
  [1]

## A flood of output takes no memory, and stays text (all)

  $ build; UNRULY=flood with run s.json --max-memory 96MiB --details | pick 'aborts|: red'
  In step 11, node 2 aborts:
  step 11: red ?]0;title?
  [3]

## A crash has its node, its step and its stack (all)

  $ build; UNRULY=assert with run s.json | pick -v '^[0-9]+ '
  s.json, seed 1: node 2 ended its process in step 11 at 0.600 s: killed by SIGABRT: Assertion `node->random % 2 == 0' failed (--node ./u.so)
  In step 11, node 2 fails an assertion:
  u.c:N, in test_parity
  => assert(node->random % 2 == 0);
  called from u.c:N, in misbehave
  called from u.c:N, in step
  To see the steps before it: raftsim run s.json --seed 1 --node ./u.so --trace -
  [3]
  $ for how in null call recurse exit kill create:null inspect:null destroy:null; do UNRULY=$how with run s.json | place; done
  In step 11, node 2 uses a null pointer:
  => node->id = (uint32_t)strlen(block);
  In step 11, node 2 uses a null pointer:
  => callback(node);
  In step 11, node 2 overflows its stack:
  => pong(node);
  In step 11, node 2 exits:
  => exit(2);
  In step 11, node 2 is killed, perhaps from outside.
  When it is created before step 2, node 2 uses a null pointer:
  => node->id = (uint32_t)strlen(block);
  In step 1, node 2 uses a null pointer:
  => node->id = (uint32_t)strlen(block);
  When it is destroyed after step 15, node 2 uses a null pointer:
  => node->id = (uint32_t)strlen(block);
  [3]
  $ UNRULY=smash with run s.json | pick 'In step|in smash'
  In step 11, node 2 crashes:
  u.c:N, in smash_stack
  [3]

Without -g, it has its functions.

  $ build -g0; UNRULY=null with run s.json | pick -o 'in (use_null|step)$'
  in use_null
  in step
  [3]

## Each command shows the stack (all)

  $ build; export UNRULY=call
  $ with sweep s.json --seeds 1..2 --failures f | pick 'seed [12]:|>'
  s.json, seed 1: killed by SIGSEGV (node 2, step 11, u.c:N)
  => callback(node);
  s.json, seed 2: killed by SIGSEGV (node 2, step 11, u.c:N)
  [3]
  $ for command in replay explain; do with $command f/s-1.json | place; done
  In step 11, node 2 uses a null pointer:
  => callback(node);
  In step 11, node 2 uses a null pointer:
  => callback(node);
  $ with run s.json --json | without_list | members kind site function
  "kind":"killed by SIGSEGV"
  "site":"crash in call_null@u.c:N"
  "function":"call_null"
  "function":"misbehave"
  "function":"step"
  [3]
  $ pick -c '"function": "call_null"' <f/s-1.json
  1
  $ with test --runs 1 --no-shrink --junit j.xml | pick '^BROKEN|>'; pick -c 'in call_null$' <j.xml
  BROKEN: Node 2 uses a null pointer in call_null
  => callback(node);
  3

## Different sites are different causes, and other values are not (all)

  $ build; for how in assert die null recurse exit; do UNRULY=$how sites; done
  "site":"Assertion `node->random % 2 == 0' failed in test_parity@u.c:N"
  "site":"Assertion `node->random % 2 == 1' failed in test_parity@u.c:N"
  "site":"fatal: bad value N in die@u.c:N from give_up@u.c:N"
  "site":"fatal: bad value N in die@u.c:N from give_up@u.c:N"
  "site":"crash in use_null@u.c:N"
  "site":"crash in use_null@u.c:N"
  "site":"stack overflow in ping@u.c:N"
  "site":"exit in leave@u.c:N from misbehave@u.c:N"
  $ export UNRULY=die
  $ for shard in 1 2; do with test --runs 12 --no-shrink --shard $shard/2 --json $shard.json >/dev/null; done
  [3]
  $ raftsim merge 1.json 2.json | pick '^BROKEN'
  BROKEN: Node 2 aborts in die
  BROKEN: Node 2 aborts in die
  BROKEN u.c:51 Node 2 aborts in die
  BROKEN u.c:51 Node 2 aborts in die
  [1]

## A saved crash stays the same when its line moves, and is not another one (all)

  $ build; export UNRULY=assert; with run s.json --failures f >/dev/null
  [3]
  $ sed -i '1i /* a new line */' u.c; build; with replay f/s-1.json | pick '^[A-Z]{4}'
  STILL FAILING in the same way (--node ./u.so)
  [3]
  $ UNRULY=die with replay f/s-1.json | pick '^[A-Z]{4}'
  FAILS DIFFERENTLY (--node ./u.so)
  [3]

Earlier releases saved no site.

  $ sed -i '/"site"/d' f/s-1.json; with replay f/s-1.json | pick '^[A-Z]{4}'
  STILL FAILING in the same way (--node ./u.so)
  [3]

## Shrinking keeps to its own site (all)

  $ build; export UNRULY=die
  $ for seed in 1 2 3 4; do
  >   with shrink s.json --seed $seed --runs 60 --time 10m -o small-$seed.json >/dev/null
  >   for run in "s.json --seed $seed" small-$seed.json; do raftsim run $run --json --node ./u.so; done | without_list | members site | uniq -c | awk '{ print $1 }'
  > done
  2
  2
  2
  2
  [3]

## A step that never ends is a saved finding with its stack (all)

  $ build; export RAFTSIM_STEP_SECONDS=1 UNRULY=sleep
  $ with run s.json --failures f --trace t | pick 'hung|>|saved'; tail -n 1 t
  s.json, seed 1: node 2 hung in step 11 at 0.600 s: no sign of life for 1.000 s (--node ./u.so)
  => sleep(1000 * node->id);
  The failure is saved in f.
  [   0.600000] 2  timer
  $ with replay f/s-1.json | pick '>|^STILL'
  => sleep(1000 * node->id);
  STILL FAILING in the same way (--node ./u.so)
  [3]
  $ with shrink s.json
  raftsim: s.json: cannot shrink this failure, because each try would wait for the node that hangs (--node ./u.so)
  [2]
  $ UNRULY=inspect:sleep with explain s.json | place
  In step 1, node 2 hangs:
  => sleep(1000 * node->id);
  [3]
  $ UNRULY=spin with test --runs 1 | pick '^BROKEN|^Saved'
  BROKEN: Node 2 hangs in spin
  Saved in raftsim-failures/churn-1.json
  [3]

## An endless loop has one stack, although nearly all its time goes to its callees (all)

  $ [ "$(uname -m)" = x86_64 ] || exit 80
  $ sed -i 's/return node->id > 0;/for (volatile int i = 0; i < 5000; i++) {} puts("up"); &/' u.c; build
  $ for try in $(seq $(effort 2 3)); do
  >   RAFTSIM_STEP_SECONDS=1 UNRULY=spin with run s.json --json | without_list | members site function | xargs
  > done | uniq
  site:hang in spin function:spin function:misbehave function:step
  [3]

## A single run waits for a slow step, unless it repeats a hang (all)

  $ sed -i 's/sleep(1000 \* node->id)/static int slept; if (!slept++) sleep(7)/' u.c; build; export UNRULY=sleep
  $ with run s.json -q
  1 of 1 scenario as expected (--node ./u.so)
  $ sed -i 's/sleep(7)/sleep(1000)/' u.c; build; RAFTSIM_STEP_SECONDS=1 with run s.json --failures f >/dev/null
  [3]
  $ with replay f/s-1.json | pick -o 'hung again.*'
  hung again: no sign of life for 5.000 s
  [3]

## A run of too many steps is not blamed on one of them (all)

  $ sed -i 's/input->now_us + 200000;/input->now_us + 1; usleep(1000);/' u.c; build
  $ with test --runs 1 --max-wall-time 1s | unwrap | pick -o 'undecided: A run is too long|still made steps|UNDECIDED'
  undecided: A run is too long
  still made steps
  UNDECIDED
  [1]

## The limit on memory is reported as that, and repeats (all)

  $ build; export UNRULY=leak-all
  $ with sweep s.json --seeds 1..2 -j 1 --max-memory 256MiB | tee out | pick 'limit|>'
  raftsim: a worker: reached the limit on its own memory, which holds the nodes too; raise --max-memory above 256MiB, or look for a leak
  => *block = (char)node->id;
  [2]
  $ $(sed -n 's/^Repeat: //p' out) 2>&1 | pick -o 'the run reached the limit|in leak$'
  the run reached the limit
  in leak
  [2]

A node is not accused of what it does without memory, or of the leaks of earlier runs.

  $ UNRULY=refuse with run s.json --max-memory 256MiB
  raftsim: the run reached the limit on its own memory, which holds the nodes too; raise --max-memory above 256MiB, or look for a leak
  [2]
  $ UNRULY=leak with sweep s.json --seeds 1..12 --max-memory 256MiB -q
  PASSED: 12 runs (--node ./u.so)

It is accused of asking for an absurd size.

  $ UNRULY=huge with sweep s.json --seeds 1..1 -q | pick 'seed 1:'
  s.json, seed 1: killed by SIGSEGV after an allocation had failed, with --max-memory 2048MiB (node 2, step 11, u.c:N)
  [3]

## An adapter with a sanitizer simply runs (all)

  $ build -fsanitize=address,undefined
  $ with sweep s.json --seeds 1..30 -q
  PASSED: 30 runs (--node ./u.so)
  $ UNRULY=freed with explain - <s.json | pick 'Sanitizer:|In step|The memory|^=>'
  standard input, seed 1: node 2 ended its process in step 11 at 0.600 s: killed by SIGABRT: AddressSanitizer: heap-use-after-free, WRITE of size 1 (--node ./u.so)
  In step 11, node 2 misuses memory:
  => block[node->random] = 1;
  The memory was freed here:
  => free(block);
  The memory was allocated here:
  => block = malloc(100);
  [3]
  $ for how in freed integer recurse; do UNRULY=$how sites; done
  "site":"AddressSanitizer: heap-use-after-free in use_freed@u.c:N"
  "site":"runtime error: signed integer overflow: N + N cannot be represented in type 'int' in overflow_integer@u.c:N"
  "site":"stack overflow in ping@u.c:N"
  $ build -fsanitize=undefined; UNRULY=integer with run s.json --failures f | place
  In step 11, node 2 has undefined behaviour:
  => node->random = (node->random + 1) * 2 + most;
  [3]
  $ UNRULY=integer raftsim replay f | pick '^f/s-1.json|^STILL'
  f/s-1.json
  STILL FAILING in the same way (--node ./u.so)
  [3]

raftsim starts anew for ASan before the first file of a folder, however a file is laid out.

  $ build -fsanitize=address; UNRULY=freed with run s.json --failures g >/dev/null
  [3]
  $ mkdir h; cp f/s-1.json h/1.json; sed -i '/^  "node"/d' h/1.json
  $ python3 -m json.tool --compact --sort-keys g/s-1.json >h/2.json
  $ UNRULY=freed raftsim replay h --search 0 | pick -o '^h/..json'
  h/1.json
  h/2.json
  [3]

A build without the sanitizer is no fix.

  $ build -fsanitize=address; UNRULY=integer with replay f/s-1.json | pick '^[A-Z]{4}'
  UNDECIDED: the check is off for this node (--node ./u.so)
  $ build -fsanitize=thread; with run s.json
  raftsim: ./u.so was built with ThreadSanitizer, which needs a whole program; build it with -fsanitize=address,undefined or without a sanitizer
  [2]

## Only a build with the same check of UBSan is searched for its failure (all)

  $ build -fsanitize=undefined; UNRULY=integer with run s.json --failures f >/dev/null
  [3]
  $ verdict() { with replay f/s-1.json --search 1 | pick -o 'the check is off|A search'; }
  $ for flags in '' -g0 -static-libubsan; do build -fsanitize=bounds,null $flags; verdict; done | uniq
  the check is off
  $ build -fsanitize=undefined -fno-sanitize=signed-integer-overflow; verdict
  the check is off
  $ for flags in '' -g0 -static-libubsan -fno-sanitize=null -fsanitize=address; do build -fsanitize=undefined $flags; verdict; done | uniq
  A search
  $ mv u.so libu.so; cc -shared -Wl,--no-as-needed,-rpath,"$PWD" -L. -lu -o u.so; verdict
  A search

## A runtime of UBSan that is linked statically ends the run too (all)

  $ export UNRULY=integer
  $ for flags in '' -Wl,--exclude-libs,ALL; do build -fsanitize=undefined -static-libubsan $flags; sites; done | uniq
  "site":"runtime error: signed integer overflow: N + N cannot be represented in type 'int' in overflow_integer@u.c:N"
  $ mv u.so libu.so; cc -shared -Wl,--no-as-needed,-rpath,"$PWD" -L. -lu -o u.so; with run s.json | place
  In step 11, node 2 has undefined behaviour:
  => node->random = (node->random + 1) * 2 + most;
  [3]

## A sanitizer also works with clang, and in a library of the adapter (all)

  $ export UNRULY=freed
  $ build -fsanitize=address; mv u.so libu.so
  $ cc -shared -Wl,--no-as-needed,-rpath,"$PWD" -L. -lu -o u.so; with run s.json | pick 'In step'
  In step 11, node 2 misuses memory:
  [3]
  $ [ -e "$(clang -print-file-name=libclang_rt.asan-$(uname -m).so)" ] || exit 80
  $ CC_OF_NODE=clang; build -fsanitize=address; with run s.json | place
  In step 11, node 2 misuses memory:
  => block[node->random] = 1;
  The memory was freed here:
  => free(block);
  The memory was allocated here:
  => block = malloc(100);
  [3]
  $ build -fsanitize=undefined; UNRULY=integer with run s.json | place
  In step 11, node 2 has undefined behaviour:
  => node->random = (node->random + 1) * 2 + most;
  [3]

## An exception of C++ is named where it is thrown (all)

  $ printf '#include <vector>\nextern "C" void look_up(int i)\n{\n    try { throw i; } catch (int) {}\n    std::vector<int>().at(i);\n}\n' >v.cc
  $ sed -i 's/exit(2);/void look_up(int); look_up(node->random);/' u.c; build v.cc -lstdc++
  $ UNRULY=exit sites
  "site":"terminate called after throwing an instance of 'std::out_of_range' in look_up@v.cc:N"

ASan has to know of C++ from its start.

  $ build v.cc -lstdc++ -fsanitize=address; UNRULY=exit sites
  "site":"terminate called after throwing an instance of 'std::out_of_range' in look_up@v.cc:N"

## An adapter that ends the process while it is loaded does not pass

  $ echo '__attribute__((constructor)) void start(void) { puts("no config"); exit(0); }' >>u.c; build
  $ with test --runs 1
  no config
  raftsim: cannot load ./u.so: a constructor or a static initializer has ended the process by exit(); gdb shows where
  [3]

## An adapter with a thread of its own is reported alike (all)

  $ cat >t.c <<'END'
  > #include <pthread.h>
  > #include <unistd.h>
  > static void *idle(void *unused) { for (;;) pause(); }
  > __attribute__((constructor)) static void start(void) { pthread_t id; pthread_create(&id, 0, idle, 0); }
  > END
  $ build t.c; export RAFTSIM_STEP_SECONDS=1
  $ for how in assert recurse exit sleep; do UNRULY=$how with run s.json s.json | pick 'In step|scenarios'; done
  In step 11, node 2 fails an assertion:
  In step 11, node 2 fails an assertion:
  0 of 2 scenarios as expected (--node ./u.so)
  In step 11, node 2 overflows its stack:
  In step 11, node 2 overflows its stack:
  0 of 2 scenarios as expected (--node ./u.so)
  In step 11, node 2 exits:
  In step 11, node 2 exits:
  0 of 2 scenarios as expected (--node ./u.so)
  In step 11, node 2 hangs:
  In step 11, node 2 hangs:
  0 of 2 scenarios as expected (--node ./u.so)
  [3]
  $ UNRULY_PRINTS=1 with run s.json s.json -q
  2 of 2 scenarios as expected (--node ./u.so)

Such a thread also prints between two runs.

  $ sed -i 's/pause();/{ write(1, "tick\\n", 5); usleep(100); }/' t.c; build t.c
  $ with sweep s.json --seeds 1..100 -q | pick -o '^PASSED: [0-9]+ runs'
  PASSED: 100 runs
