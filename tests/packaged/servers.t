Servers as they are packaged. tools/test unpacks them into build/packaged. A case is left out
if its server is neither there nor on the PATH.

  $ root=$(cd ../build && pwd -P)/packaged
  $ export PATH=$root/usr/bin:$root/usr/sbin:$root/hashicorp/bin:$PATH XDG_CACHE_HOME=$PWD/.cache
  $ export LD_LIBRARY_PATH=$root/usr/lib/x86_64-linux-gnu:$root/lib/x86_64-linux-gnu
  $ needs() { command -v "$1" >/dev/null || exit 80; }
  $ scenario '"workload": {"clients": 2, "rate": "20/s", "sessions": false},
  >   "faults": [{"at": "600ms", "crash": "leader", "for": "100ms"}]' >short.json

`hashes` prints one line if all runs of the server are the same.

  $ hashes() { for _ in $(seq $(effort 2 30)); do raftsim run short.json --portable --node "$1" --json | members verdict hash | xargs; done | uniq; }
  $ verdict() { raftsim test --no-shrink --node "$@" 2>/dev/null | pick -o '^(PASSED|FAILED|UNDECIDED)'; }
  $ go_client() { CGO_ENABLED=0 GO111MODULE=off GOPATH=/usr/share/gocode go "$@"; }
  $ needs_client() {
  >   needs etcd; needs go; [ -d /usr/share/gocode/src/go.etcd.io/etcd/clientv3 ] || exit 80
  >   go_client build -o bin/etcd-client ../tools/nodes/servers/etcd-client; PATH=$PWD/bin:$PATH
  > }
  $ lone_node() { raftsim run test/acknowledged-unsynced --seed 2 --portable -q --set expect.progress_within=5s --node "$1" | pick -o 'as expected|^FAILED: [^(]* was violated'; }

## etcd repeats its run, and survives a power failure only if it syncs its log

  $ needs etcd
  $ hashes etcd-server
  verdict:as_expected hash:* (glob)
  $ lone_node etcd-server
  as expected
  $ sed 's/data-dir: data/&\\nunsafe-no-fsync: true/' ../tools/nodes/servers/etcd-server.json >unsafe.json
  $ lone_node unsafe.json
  FAILED: Progress was violated
  [1]

## The required runs show the stale read of etcd 3.4.23

  $ needs etcd; [ "$(etcd --version | sed -n 1p)" = 'etcd Version: 3.4.23' ] || exit 80
  $ raftsim test --no-shrink --node etcd-server --runs required --stop-after 1 -qv 2>/dev/null | pick -o '^\[1\] [^,]*|^FAILED'
  [1] UNSAFE: linearizability.no_valid_order
  FAILED
  [1]

## A follower of etcd that has missed some writes installs a snapshot

  $ needs etcd
  $ scenario '"workload": {"clients": 2, "rate": "100/s", "sessions": false},
  >   "faults": [{"at": "1s", "crash": 3, "for": "1s"}]' | sed 's/"duration": "1s"/"duration": "3s"/' >behind.json
  $ RAFTSIM_PRINTS=1 raftsim run behind.json --portable --node etcd-server 2>&1 | pick -o 'restored snapshot|^AS EXPECTED' | uniq
  restored snapshot
  AS EXPECTED

## etcd's client program repeats its run, and reports writes only if they work

  $ needs_client
  $ hashes etcd-with-client || true # A known defect may fail the run.
  verdict:* hash:* (glob)
  $ scenario '"workload": {"clients": 0}' >calm.json
  $ calm() { RAFTSIM_PRINTS=1 raftsim run calm.json --details --portable --set expect.progress_within=1s --node "$1" >told 2>&1; }
  $ calm etcd-with-client; pick -o 'made revision|printed no line' <told | uniq
  made revision
  $ sed 's/data-dir: data/&\\nquota-backend-bytes: 1/' ../tools/nodes/servers/etcd-with-client.json >full.json
  $ calm full.json; pick -o 'made revision|printed no line' <told
  printed no line

Its own tests show that it finds values that were not sent, and revisions in parts.

  $ go_client test -vet=off ../tools/nodes/servers/etcd-client | cut -f 1 | squeeze
  ok

## etcd's client program sees the watches of 3.4.23 lose events (long)

  $ needs_client; [ "$(etcd --version | sed -n 1p)" = 'etcd Version: 3.4.23' ] || exit 80
  $ raftsim sweep test/elections --seeds 1..40 --portable --stop-after 1 --node etcd-with-client \
  >   --allow='client_programs.exit_code: '{10,12,13,15,16} >/dev/null 2>&1
  [1]
  $ grep -oh 'client_programs.exit_code: 14' raftsim-failures/*.json | uniq
  client_programs.exit_code: 14

## etcd 3.4.16 answers before its log is synced (long)

  $ needs "$root/old-etcd/bin/etcd"; PATH=$root/old-etcd/bin:$PATH
  $ verdict etcd-server --runs 90
  FAILED
  [1]
  $ ls raftsim-failures | pick -o unsynced-2.json
  unsynced-2.json

## Consul repeats its run

  $ needs consul; hashes consul
  verdict:as_expected hash:* (glob)

## Nomad repeats its run

  $ needs nomad; hashes nomad
  verdict:as_expected hash:* (glob)

## NATS repeats its run

  $ needs nats-server; hashes nats-server
  verdict:as_expected hash:* (glob)

## ovsdb-server repeats its run

  $ needs ovsdb-server; hashes ovsdb-server
  verdict:as_expected hash:* (glob)

## dqlite-demo repeats its run

  $ needs dqlite-demo; hashes dqlite-demo
  verdict:as_expected hash:* (glob)

## A follower of Consul or Nomad that has missed some writes installs a snapshot

  $ needs consul; needs nomad
  $ scenario '"workload": {"clients": 2, "rate": "100/s", "sessions": false},
  >   "faults": [{"at": "1s", "crash": 3, "for": "1500ms"}]' | sed 's/"duration": "1s"/"duration": "3s"/' >behind.json
  $ for server in consul nomad; do
  >   RAFTSIM_PRINTS=1 raftsim run behind.json --portable --node $server 2>&1 | pick -o 'Installed remote snapshot|^AS EXPECTED' | uniq
  > done
  Installed remote snapshot
  AS EXPECTED
  Installed remote snapshot
  AS EXPECTED

## ZooKeeper repeats its run

The unpacked libraries come first, and Java skips those that are installed instead.

  $ needs java; [ -e "$root/usr/share/java/zookeeper.jar" ] || [ -e /usr/share/java/zookeeper.jar ] || exit 80
  $ jars=$(printf '%s:' "$root"/usr/share/java/{zookeeper{,-jute},slf4j-{api,simple},commons-io,metrics-core,snappy-java,netty-{buffer,common,handler,transport}}.jar)
  $ sed "s#-cp #&$jars#" ../tools/nodes/servers/zookeeper.json >zookeeper.json
  $ hashes zookeeper.json
  verdict:as_expected hash:* (glob)
