A black box of the native kit says when it leads: in a line that it prints, or in its reply to a status request.

  $ [ -z "$(left_out platform)$(left_out native)" ] || exit 80
  $ native=../build/tests/nodes/native
  $ ln -s $native/server .
  $ export XDG_CACHE_HOME=$PWD/.cache RAFTSIM_NODES=$PWD/../build/tests/nodes
  $ settings() { # LEADER
  >   sed -e "1a\"leader\": {$1}, \"environment\": {\"VERBOSE\": \"1\", \"DEFECT\": \"$defect\"}," \
  >     $native/black_box.json >mine.json
  > }
  $ run() { raftsim run --details "$1" --node mine.json "${@:2}" 2>&1; }
  $ line='"line": "elected in term {term}"'
  $ status='"status": {"request": "GET /status", "ok": "200 leads {term}"}'
  $ writes='"workload": {"clients": 2, "rate": "10/s", "sessions": false, "operations": {"set": 1}}'
  $ scenario '"nodes": 4, "faults": [{"at": "0s", "partition": [[1, 2], [3, 4]]}], '"$writes" >halves.json
  $ scenario "$writes" | sed 's/"duration": "[^"]*"/"duration": "3s"/' >calm.json

## Two leaders in a term violate Election Safety, and the correct server passes (all)

  $ for leader in "$line" "$status"; do
  >   defect=even_majority settings "$leader"; run halves.json | unwrap | pick -o 'Node . said that it leads term 1, but node . said the same'
  >   settings "$leader"; run halves.json | pick -o '^partly +Election Safety|^AS EXPECTED' | tr -s ' '
  > done
  Node 2 said that it leads term 1, but node 4 said the same
  partly Election Safety
  AS EXPECTED
  Node 2 said that it leads term 1, but node 4 said the same
  partly Election Safety
  AS EXPECTED
  $ defect=even_majority settings "$line"; raftsim explain halves.json --node mine.json 2>&1 | pick -o 'node . says that it leads term 1' | sort -u
  node 2 says that it leads term 1
  node 4 says that it leads term 1

## Without a term, the verdict does not claim that check

  $ settings '"line": "elected *"'; run halves.json >out; pick 'Election Safety' <out | tr -s ' '
  ? Election Safety not evaluated: it is a black box
  $ unwrap <out | pick -o 'hit the node that [a-z ]*'
  hit the node that has last said that it leads

## Faults hit the node that has said so (all)

  $ for leader in "$line" "$status"; do
  >   settings "$leader"; run calm.json --set 'nemeses=[{"crash": "leader", "every": "700ms", "for": "400ms"}]' --trace - |
  >     pick -o 'node . says that it leads|crash: node .' |
  >     awk '/says/ { leader = $2 } /crash/ { print $3 == leader ? "hit" : "missed" }' | paste -sd' '
  > done
  hit hit hit hit
  hit hit hit hit

## A pattern that fits no node, or every node, is a mistake in the file (all)

  $ settings '"line": "elected"'; refused run calm.json | unwrap
  raftsim: --node 'mine.json': writes work, but no node has said that it leads. Check that the pattern matches a whole line that RAFTSIM_PRINTS=1 shows, and that the server flushes its output.
  $ settings "${status/leads/leader}"; refused run calm.json | unwrap
  raftsim: --node 'mine.json': writes work, but no node has said that it leads. Check the status request and its pattern. The last reply was: 200 leads 1
  $ settings "${status/leads/*}"; refused run calm.json | unwrap
  raftsim: --node 'mine.json': without any fault, 2 of 3 nodes say that they lead at once. Let the pattern match only what the leader of one Raft group says of itself. If it does, the server elects several leaders.
  $ for leader in '' "$line, $status" '"status": {"request": "GET /status"}' '"line": "{term} {term}"'; do
  >   settings "$leader"; refused run calm.json
  > done
  mine.json:2:11: /leader: give either "line" or "status"
  mine.json:2:11: /leader: give either "line" or "status"
  mine.json:2:22: /leader/status: give the "request", and in "ok" a pattern that matches only the reply of a leader
  mine.json:2:20: /leader/line: a pattern can have {term} only once

## A claim does not count before it can be durable, or if two threads have printed it (all)

Node 1 claims term 1 and syncs for 50 ms. Node 3 then claims term 2, and node 2 claims term 1 late.

  $ cat >claims.c <<'END'
  > #include <fcntl.h>
  > #include <netinet/in.h>
  > #include <pthread.h>
  > #include <stdlib.h>
  > #include <string.h>
  > #include <unistd.h>
  > static void *say(void *text) { return write(2, text, strlen(text)) > 0 ? NULL : text; }
  > int main(int argc, char **argv) {
  >     int node = atoi(argv[1]), file = open("vote", O_WRONLY | O_CREAT, 0600);
  >     pthread_t other;
  >     struct sockaddr_in at = {AF_INET, htons(7000 + node)};
  >     int port = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  >     if (bind(port, (void *)&at, sizeof at) + listen(port, 1) == 0) accept(port, NULL, NULL);
  >     usleep(node == 1 ? 100000 : node == 3 ? 300000 : 400000);
  >     say("elected in term ");
  >     if (node == 2 && argc > 2) pthread_create(&other, NULL, say, "1\n");
  >     else say(node == 3 ? "2\r\n" : "1\n");
  >     if (write(file, "1", 1) == 1) fsync(file);
  >     pause();
  > }
  > END
  $ cc -pthread -o claims claims.c
  $ crashed() { # TIME [ARGUMENT]
  >   settings "$line"; sed -i "s/server {node} {nodes}/claims {node} $2/" mine.json
  >   scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"}, "disk": {"fsync": "50ms"},
  >     "faults": [{"at": "'$1'", "crash": 1}]' >crash.json
  >   run crash.json | pick -o '^AS EXPECTED|^FAILED: [^(]* was violated'
  > }
  $ crashed 250ms
  FAILED: Election Safety was violated
  [1]
  $ crashed 120ms
  AS EXPECTED
  $ crashed 250ms threads
  AS EXPECTED
