What packaged servers need of the native kit.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/server .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}' >idle.json
  $ scenario '"workload": {"clients": 2, "rate": "40/s", "sessions": false}' >short.json
  $ settings() { sed -e '' "$@" $native/black_box.json >mine.json; }
  $ starts() { settings -e "s#./server {node} {nodes}#$1#" -e '1a"nodes": [1, 5],' "${@:2}"; }
  $ run() { raftsim run --details "$1" --node mine.json "${@:2}" 2>&1; }
  $ prints() { RAFTSIM_PRINTS=1 run idle.json -q | pick '^node 1:'; }

## A static program runs, and no clock of it is real

  $ cat >old.c <<'END'
  > #include <stdio.h>
  > #include <sys/time.h>
  > #include <unistd.h>
  > int main(void) {
  >     struct timeval now;
  >     gettimeofday(&now, NULL);
  >     printf("%ld\n", (long)now.tv_sec / 100000);
  >     fflush(stdout);
  >     pause();
  > }
  > END
  $ cc -static -o old old.c; starts ./old; prints
  node 1: 17000

## A program in Go collects garbage, takes signals, and repeats its run (all)

  $ command -v go >/dev/null || exit 80
  $ cat >main.go <<'END'
  > package main
  > import ("fmt"; "net"; "os"; "os/exec"; "runtime"; "time")
  > var kept []byte
  > func fault() (what interface{}) {
  > 	defer func() { what = recover() }()
  > 	var none *int
  > 	return *none
  > }
  > func main() {
  > 	for i := 0; i < 20; i++ {
  > 		go func() { kept = make([]byte, 1<<20) }()
  > 		runtime.GC()
  > 	}
  > 	_, err := net.Interfaces()
  > 	fmt.Println(time.Now().Year(), err, fault() != nil)
  > 	fmt.Println(exec.Command("/bin/true").Run(), os.Symlink("a", "b"))
  > 	time.Sleep(time.Hour)
  > }
  > END
  $ CGO_ENABLED=0 go build -o in_go main.go; starts ./in_go; prints
  node 1: 2023 <nil> true
  node 1: fork/exec /bin/true: resource temporarily unavailable symlink a b: operation not permitted
  $ run idle.json --double-check 1 --trace - | unwrap | pick -o 'the simulated machine has no [a-z ]*|AS EXPECTED' | uniq
  the simulated machine has no child processes
  AS EXPECTED

## A command sets the disk up, once

  $ scenario '"nodes": 2, "workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >   "disk": {"loses_unsynced": true}, "faults": [{"at": "100ms", "crash": 2, "for": "1ms"}]' >crash.json
  $ starts "sh -c 'for f in made*; do echo \$f; done; exec >/dev/null; read line'" \
  >   -e '1a"setup": {"first": "mkdir made-first", "others": "mkdir made-{node}"},'
  $ RAFTSIM_PRINTS=1 run crash.json -q | pick '^node .:'
  node 1: made-first
  node 2: made-2
  node 2: made-2
  $ starts ./server -e '1a"setup": {"others": "rmdir missing"},'; refused run idle.json
  raftsim: --node 'mine.json': /setup: the command exits with 1. Its last line was: rmdir: failed to remove 'missing': No such file or directory
  $ starts ./server -e '1a"setup": {"others": "sleep 1000"},'; refused run idle.json | pick -o '/setup: .* itself'
  /setup: the command does not end by itself

## Placeholders encode and measure a text

  $ starts "sh -c 'echo {base64:a} {base64:ab} {base64:ab{node}} {hex:n{node}} {length:{all(,)n{node}}} {all(,){hex:{node}}} {hex: a}; read line'"
  $ prints
  node 1: YQ== YWI= YWIx 6e31 2 31 {hex: a}

## A value that a reply has encoded is checked (all)

  $ checked() { run short.json | pick -o 'holds +Linearizability|^AS EXPECTED' | tr -s ' '; }
  $ for form in base64 hex; do
  >   settings -e "s/\"{value}\"/\"{$form:{value}}\"/" -e "s/\"GET [^\"]*\"/&, \"encoding\": \"$form\"/"; checked
  > done
  holds Linearizability
  AS EXPECTED
  holds Linearizability
  AS EXPECTED
  $ settings -e 's/"{value}"/"{hex:{value}}"/'; refused run short.json | unwrap | pick -o 'is "ok", but has no value'
  is "ok", but has no value

## A raw request may frame itself

  $ put='PUT /keys/{key} HTTP/1.1\\r\\nConnection: close\\r\\nContent-Length: {length:{value}}\\r\\n\\r\\n{value}'
  $ get='GET /keys/{key} HTTP/1.1\\r\\nConnection: close\\r\\n\\r\\n'
  $ settings -e 's/"http"/"raw"/' -e 's#"write":.*#"write": {"request": "'"$put"'", "ok": "HTTP/1.1 2*"},#' \
  >   -e 's#"read":.*#"read": {"request": "'"$get"'", "ok": "HTTP/1.1 2*", "missing": "HTTP/1.1 404*"}#'
  $ run short.json | pick -o 'holds +Linearizability|^AS EXPECTED' | tr -s ' '
  holds Linearizability
  AS EXPECTED

## The file of each server is valid, and names its package

  $ for file in ../tools/nodes/servers/*.json; do
  >   refused env PATH= "$(command -v raftsim)" run idle.json --node "$(basename "$file" .json)"
  > done
  raftsim: --node 'consul': there is no program consul on the PATH. Install conda-forge's consul.
  raftsim: --node 'dqlite-demo': there is no program dqlite-demo on the PATH. Install Debian's go-dqlite.
  raftsim: --node 'etcd-server': there is no program etcd on the PATH. Install Debian's etcd-server, or conda-forge's etcd.
  raftsim: --node 'etcd-with-client': there is no program etcd on the PATH. Install Debian's etcd-server, and build the folder etcd-client beside this server's file, as its README.md says.
  raftsim: --node 'nats-server': there is no program nats-server on the PATH. Install Debian's nats-server.
  raftsim: --node 'nomad': there is no program nomad on the PATH. Install conda-forge's nomad.
  raftsim: --node 'ovsdb-server': there is no program ovsdb-server on the PATH. Install Debian's openvswitch-common.
  raftsim: --node 'vault': there is no program vault on the PATH. Install conda-forge's vault, and Python 3.
  raftsim: --node 'zookeeper': there is no program java on the PATH. Install Debian's default-jre-headless and libzookeeper-java.

## A folder that is not synced is a deviation, and a file that is not is a failure (all)

  $ cp ../tests/python/threaded.py .
  $ sed '/os.fsync(folder)/d' ../tests/python/threaded_raft.py >threaded_raft.py
  $ raftsim run test/unsynced --portable --node threaded.py --json | members verdict unsynced_folder
  "verdict":"as_expected"
  "unsynced_folder":"/cwd"
  $ raftsim run test/unsynced --portable --node threaded.py --set disk.fsync_keeps_names=false -q | pick -o '^FAILED'
  FAILED
  [1]
  $ DEFECT=no_fsync raftsim run test/unsynced --portable --node threaded.py -q | pick -o '^FAILED'
  FAILED
  [1]
  $ raftsim test --node threaded.py --runs 16 --no-shrink -j 2 2>/dev/null | unwrap |
  >   pick -o 'DEVIATES: The folder /cwd is not synced|give --allow folder_synced|UNSAFE'
  DEVIATES: The folder /cwd is not synced
  give --allow folder_synced
  [1]

## A node cannot fill more memory than its machine has (all)

  $ slow
  $ cat >greedy.c <<'END'
  > #include <stdlib.h>
  > #include <string.h>
  > #include <unistd.h>
  > int main(int count, char **words) {
  >     for (int i = 0; i < 320; i++) {
  >         memset(malloc(16 << 20), 1, atoi(words[1]));
  >     }
  >     pause();
  > }
  > END
  $ cc -fno-builtin -o greedy greedy.c; starts './greedy 4096'; run idle.json | pick -o '^AS EXPECTED'
  AS EXPECTED
  $ starts './greedy 16777216'; run idle.json 2>&1 | pick -o 'limit of 4096 MiB of memory'
  limit of 4096 MiB of memory
  [2]
