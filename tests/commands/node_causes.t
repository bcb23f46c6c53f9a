Crashes of programs: which are the same cause, and what is shown with them.

  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}' >idle.json
  $ cause() { # Prints the check, the node and the innermost function.
  >   raftsim run idle.json --json "$@" 2>/dev/null | pick -o '"check":"[^"]*|In step [0-9]+, node .|"function":"[^"]*' | uniq |
  >     sed -n 's/.*"//; s/contract.program_//; s/In step [0-9]*, //; 1,3p' | paste -s -d '|' || :
  > }

## Each site of a crash in a native server is a cause, whatever its values (all)

  $ [ -z "$(left_out platform)$(left_out native)$(left_out debugger)" ] && command -v c++ >/dev/null || exit 80
  $ cat >sites.cc <<'END'
  > #include <arpa/inet.h>
  > #include <assert.h>
  > #include <stdexcept>
  > #include <unistd.h>
  > static int *nothing;
  > static void store(int value) { nothing[value] = 1; }
  > static int load(int value) { return nothing[value]; }
  > static int recurse(int depth) {
  >     return recurse(depth + 1) + 1;
  > }
  > static void die() { abort(); }
  > int main(int, char **words) {
  >     sockaddr_in own = {AF_INET, htons(7001)};
  >     int listener = socket(AF_INET, SOCK_STREAM, 0), how = words[1][0];
  >     bind(listener, (sockaddr *)&own, sizeof own), listen(listener, 9);
  >     fputs("up\n", stderr), usleep(500000), fputs("awake\n", stderr);
  >     assert(how != 'a');
  >     assert(how != 'b');
  >     if (how == 's') store(words[1][1]);
  >     if (how == 'l') load(0);
  >     if (how == 'r') recurse(0);
  >     if (how == 't') throw std::runtime_error(words[1]);
  >     if (how == 'u') throw std::runtime_error("other");
  >     if (how == 'd') die();
  >     die();
  > }
  > END
  $ c++ -g -w -o sites sites.cc
  $ starts() {
  >     echo '{"command": "./sites '$1'", "nodes": [1, 1], "election_timeout_ms": [150, 300],
  >         "addresses": ["127.0.0.1:{7000+node}"], "client": {"protocol": "lines",
  >         "write": {"request": "put {key} {value}", "ok": "ok"},
  >         "read": {"request": "get {key}", "ok": "is *", "missing": "none"}}}' >mine.json
  > }
  $ for how in a b s1 s2 l r t1 t2 u d e; do starts $how; cause --node mine.json; done
  crashed: sites in sites.cc:17|node 1|main
  crashed: sites in sites.cc:18|node 1|main
  crashed: Segmentation fault at sites.cc:6|node 1|store
  crashed: Segmentation fault at sites.cc:6|node 1|store
  crashed: Segmentation fault at sites.cc:7|node 1|load
  crashed: Segmentation fault at sites.cc:9|node 1|recurse
  crashed: terminate called after throwi... at sites.cc:22|node 1|main
  crashed: terminate called after throwi... at sites.cc:22|node 1|main
  crashed: terminate called after throwi... at sites.cc:23|node 1|main
  crashed: abort at sites.cc:24|node 1|die
  crashed: abort at sites.cc:25|node 1|die

The runtime of C++ is no part of the server, even if it is linked in and has lines of source.

  $ c++ -g -w -static-libstdc++ -static-libgcc -o sites sites.cc
  $ starts u; cause --node mine.json
  crashed: terminate called after throwi... at sites.cc:23|node 1|main

The lines have their steps.

  $ starts s; raftsim run idle.json --node mine.json --failures f 2>/dev/null | pick 'In step|printed last|^ *step [0-9]+: '
  In step 3, node 1 crashes:
  Node 1 printed last:
  step 1: up
  step 3: awake
  [3]

The names of earlier releases, which lack the site, still match. Another site does not.

  $ allows() { raftsim run idle.json --node mine.json --allow "contract.program_crashed: $1" >/dev/null 2>&1; }
  $ allows 'Segmentation fault'
  $ allows 'Segmentation fault at sites.cc:7'
  [3]
  $ sed -i 's/ at sites.cc:6"/"/; s/ (at sites.cc:6, in store)//' f/*.json
  $ raftsim replay f 2>&1 | pick -o 'STILL FAILING in the same way'
  STILL FAILING in the same way
  [3]
  $ starts t; allows 'terminate called after throwing an instance of'

Without debug information, the address tells them apart.

  $ strip sites; for how in s1 s2 l; do starts $how; cause --node mine.json; done | uniq -c | sed 's/0x.*/ADDRESS/'
        2 crashed: Segmentation fault at ADDRESS
        1 crashed: Segmentation fault at ADDRESS

## Two assertions in one function of a plain program are two causes (all)

  $ sed 's/^    def on_timer.*/&\n        assert sys.argv[1] != "a"\n        assert False, sys.argv[1]/' ../tools/nodes/template.py >t.py
  $ for how in a b c; do cause --node "python3 t.py $how"; done | uniq -c | sed 's/py:[0-9]*/py:N/'
        1 crashed: AssertionError in on_timer at t.py:N|node 1|on_timer
        2 crashed: AssertionError in on_timer at t.py:N|node 1|on_timer

## Of a flood of lines, the last ones are kept and cut

  $ export DOES='case $input in *\"timer\"*) seq 30000 >&2; printf %01000d 7 >&2; exit 1;; esac'
  $ raftsim run idle.json --node 'sh ../tests/nodes/follower.sh' --json 2>/dev/null | pick -o '"printed":[^}]*' | sed 's/0\{240\}/ZEROS/'
  "printed":[{"node":1,"lines":["29996","29997","29998","29999","30000","ZEROS..."],"steps":[2,2,2,2,2,2]
  [3]

## With the Python kit, an assertion has its node and its stack (all)

  $ cp ../tools/nodes/python/example/*.py .
  $ sed -i 's/^    def campaign.*/&\n        assert False, self.term/' my_raft.py
  $ cause --node my_node.py | sed 's/py:[0-9]*/py:N/'
  crashed: AssertionError in my_raft.py:N|node 1|campaign

## With the Python kit, a test ends at the first hang, and shows its stack and its lines (all)

  $ cp ../tools/nodes/python/example/*.py .
  $ sed -i 's/^    def on_request_vote.*/&\n        print("asked")\n        for _ in iter(int, 1): pass/' my_raft.py
  $ RAFTSIM_STEP_SECONDS=1 raftsim test --node my_node.py -j 1 --runs 5 -q --junit junit.xml >screen 2>&1
  [3]
  $ for file in screen junit.xml; do pick -o ' hangs:|for _ in iter|: asked' <$file | sort -u; done
  : asked
  for _ in iter
  hangs:
  : asked
  for _ in iter
  hangs:
  $ pick -o '^FAILED.* runs?' <screen
  FAILED: 1 cause in 1 run

## In Go, two panics and a fatal error of the runtime each have their site (all)

  $ command -v go >/dev/null || exit 80
  $ raftsim build-go ../tests/nodes/go/odd -o odd 2>/dev/null
  $ for deed in panics asserts recurses; do cause --node "./odd $deed"; done | cut -d '|' -f 1,2 | uniq | sed 's/go:[0-9]*/go:N/'
  crashed: panic in main.go:N|node 1
  crashed: panic in main.go:N|node 1
  crashed: fatal error at main.go:N|node 1

## A hang has its stack although the caller blocks signals, as perf does (all)

  $ cp ../tools/nodes/python/example/*.py .
  $ sed -i 's/^    def on_request_vote.*/&\n        for _ in iter(int, 1): pass/' my_raft.py
  $ scenario >three.json
  $ RAFTSIM_STEP_SECONDS=1 env --block-signal raftsim run three.json --node my_node.py 2>&1 | pick -o 'for _ in iter' | uniq
  for _ in iter
  [3]
