Each row of sim/base/versions.def names a stored failure that needs the earlier behaviour. e927cb26
wrote those of version 8. ad474e2a wrote the others in versions/, and imitated the version that their scenario names.

  $ released=../tests/released
  $ rows() { sed -n 's/^CHANGE(\(.*\))$/\1/p' ../tools/../sim/base/versions.def | tr -d '",'; }

`needs NAME NODE` prints nothing if the row's failure repeats, and no longer does with the row's version.
`shows` is the member of the result that tells so.

  $ shows='"same_hash":true'
  $ repeats() { raftsim replay $1 --node "$2" --search 0 --json >result 2>errors; grep -q "$shows" result; }
  $ needs() {
  >   read -r _ since _ stored < <(rows | grep "^$1 ")
  >   repeats $released/$stored "$2" || echo "$1: $stored does not repeat"
  >   sed -E "s/(\"machine_version\": *)[0-9]+/\1$since/" $released/$stored >newer.json
  >   grep -q machine_version newer.json || sed -i "1s/^{/{\"machine_version\": $since,/" newer.json
  >   ! repeats newer.json "$2" && [ -s result ] || echo "$1: $stored does not need it"
  > }

`probe NAME` writes the file of a server that fails without that change.

  $ native() {
  >   [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  >   export XDG_CACHE_HOME=$PWD/.cache
  >   cc $released/versions/probe.c -o probe "$@"
  > }
  $ client='"client": {"protocol": "redis"}'
  $ probe() {
  >   echo '{"command": "./probe '$1'", "election_timeout_ms": [150, 300], "nodes": [1, 1],
  >     "addresses": ["127.0.0.1:{7000+node}"], '"${2:-$client}}" >probe.json
  > }

## Each change has a case here, unless raftsim cannot imitate what came before it

replay_outdated.t tests what raftsim says about those.

  $ rows | while read -r name since part stored; do
  >   [ -f "$released/$stored" ] && grep -qw $name $released/versions.t $released/versions/probe.c || echo $name
  > done
  LAB_SERVICE
  PYTHON_PREEMPTION

## The adapter for hashicorp/raft has the version of its row

  $ rows | pick -c "^HASHICORP_CHOICES $(sed -n 's/^const choicesSince = //p' ../tools/nodes/go/hashicorp/choices.go) "
  1

## The checks of programs

  $ shows='"end":"same"'
  $ cp $released/failing.sh .; needs PROGRAM_CHECKS 'sh failing.sh exit'

## The probe used to wait for a leader that had left

  $ needs PROBE_FOLLOWS builtin
  $ raftsim shrink $released/versions/probe-8.json --runs 5 --output small.json >/dev/null 2>&1
  $ pick -c '"machine_version"' <small.json
  1

## A partial partition used to heal at once (all)

  $ cc -shared -fPIC -I"$(raftsim --includedir)" $released/ad474e2a/adapter/*.c -o my.so
  $ needs LASTING_FAULTS ./my.so

A shrunk scenario whose faults stay keeps its version, although this adapter has no versions of its own.

  $ cp $released/ad474e2a/adapter/my_* .; sed -i 's|2 \* count > |count == |' my_raft.c
  $ cc -shared -fPIC -I"$(raftsim --includedir)" my_*.c -o all.so
  $ scenario '"machine_version": 8, "workload": {"clients": 0}, "faults": [{"at": "500ms", "crash": 3}],
  >   "expect": {"despite_faults": true, "progress_within": "2s"}' >down.json
  $ raftsim shrink down.json --node ./all.so --runs 30 --output small.json >/dev/null 2>&1
  $ pick -o '"machine_version": 8' <small.json
  "machine_version": 8

## What a native server can see (all)

The hash of such a run may depend on the C library.

  $ native; shows='"end":"same"'
  $ for name in $(rows | awk '/native-/ && !/^(GO|FRESH)_/ { print $1 }'); do probe $name; needs $name probe.json; done
  $ probe FRESH_RANDOM_BYTES '"form": {"turn_ms": 100}, '"$client"; needs FRESH_RANDOM_BYTES probe.json

Linux agrees with the newer behaviour.

  $ for name in SIGNAL_DELIVERY SIGNAL_SENDER PATH_BELOW_FILE; do ./probe $name now || echo $name; done

Two changes are only for programs in Go.

  $ native -DAS_GO
  $ for name in GO_PATH_LENGTH GO_EXECVE; do probe $name; needs $name probe.json; done

## The warning of a thread that spins (all)

  $ native; probe SPIN_WARNING
  $ repeats() { raftsim replay $1 --node $2 --search 0 --trace - >result 2>&1; ! grep -q 'may be spinning' result; }
  $ needs SPIN_WARNING probe.json

## The wait for a client program (all)

  $ native; probe none '"programs": [{"command": "sleep 1000", "success": "wrote *"}]'
  $ needs CLIENT_WAITS probe.json

## The kit for Go (all)

Another version of Go, or of a library below, may give another run.

  $ [[ $(go version 2>&1) = *go1.19.* ]] || exit 80
  $ needs GO_STREAMS ../tests/nodes/go/raft

## The adapter for hashicorp/raft (all)

  $ [[ $(go version 2>&1) = *go1.19.* ]] || exit 80
  $ [[ $(dpkg-query -Wf '${Version}' golang-github-hashicorp-raft-dev 2>&1) = 1.1.2-* ]] || exit 80
  $ needs HASHICORP_CHOICES hashicorp

## The adapter for etcd (all)

  $ [ -z "$(left_out etcd)" ] || exit 80
  $ grep -qs 'Version *= "3\.4\.' /usr/share/gocode/src/go.etcd.io/etcd/version/version.go || exit 80
  $ needs ETCD_CHOICES etcd

## The adapter for libraft (all)

  $ [ -z "$(left_out libraft)" ] && pkg-config --exact-version=0.15.0 raft || exit 80
  $ needs LIBRAFT_CHOICES libraft
  $ needs SUPERVISOR libraft
