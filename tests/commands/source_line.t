A finding leads to the statement in the user's source: Python. `raft SCRIPT` changes the
Raft with threads by sed, and `found` prints that part of the explanation of a run.

  $ raft() { cp ../tests/python/threaded.py .; sed "$1" ../tests/python/threaded_raft.py >threaded_raft.py; }
  $ found() { raftsim explain --node threaded.py "$@" 2>/dev/null | sed -n '/^  In the source\|^  The threads/,/^$/p' | plain; }
  $ plain() { sed -E 's/step [0-9]+/step N/; s/py:[0-9]+/py:N/; s/^( +>?) +[0-9]+  /\1 /; /^$/d'; }
  $ churn='test/churn --portable --set host.preempts=false --seed 2'
  $ quiet() { scenario '"workload": {"clients": 0}, "expect": {"progress_within": "2s"}' >quiet.json; }

## The statement that made the guilty change is shown with its callers (all)

  $ raft ''; DEFECT=even_majority found $churn
    In the source
      In step N, node 2 sets its commit index to 2:
        threaded_raft.py:N, in Raft.advance_commit
           def advance_commit(self):
               for index in range(len(self.log), self.commit, -1):
                   if self.term_at(index) != self.term and DEFECT != "figure_8":
                       break
                   if self.is_majority(1 + sum(match >= index for match in self.match.values())):
        >             self.commit = index
                       break
        called from threaded_raft.py:N, in Raft.take_reply
               return
           if reply["ok"]:
               self.match[peer] = request["before"] + len(request["entries"])
               self.next[peer] = self.match[peer] + 1
               self.advance_commit()
        called from threaded_raft.py:N, in Raft.replicate
      Its function last relied on this answer:
        threaded_raft.py:N, in Raft.is_majority
            def is_majority(self, count):
                if DEFECT == "even_majority":
        >         return 2 * count >= len(self.addresses)

## A return within `with` has its own line, also if both are on one line (all)

  $ decision() { DEFECT=even_majority found $churn | sed -n '/relied on/,$s/^ *> *//p'; }
  $ lock='with threading.Lock():'
  $ raft "s/return 2 \\* count >= .*/$lock\\n                &/"; decision
  return 2 * count >= len(self.addresses)
  $ raft "s/return 2 \\* count >= /$lock &/"; decision
  with threading.Lock(): return 2 * count >= len(self.addresses)

## A majority that was not there leads to the other node too, if that has just answered (all)

  $ reply() { found $churn | sed -n '/The last message/,$p' | grep -v '^        ' | sed 's/[0-9]\+/N/g'; }
  $ raft 's/if index == len(self.log) or .*/if False:/'; reply
      The last message before that was sent in step N by node N, which has not
      shown that entry in this term:
        threaded_raft.py:N, in Raft.answer
        > file.flush()
      Its function last relied on this answer:
        threaded_raft.py:N, in Raft.on_append
        >     return True
  $ raft '/self.vote = request/d'; reply
      The last message before that was sent in step N by node N, which shows no
      vote for it in this term:
        threaded_raft.py:N, in Raft.answer
        > file.flush()
      Its function last relied on this answer:
        threaded_raft.py:N, in Raft.on_vote
        >     return True

If that node has the entry, its answer was right, and is not shown.

  $ raft ''; DEFECT=even_majority raftsim explain --node threaded.py $churn --set nodes=4 --json |
  >   pick -o '"(rule":"majority_commits|rule":"majority_elects|reply)"' | sort -u
  "rule":"majority_commits"

Nor is an earlier answer, if the leader commits a command as soon as it has it.

  $ raft 's/if self.is_majority(1 + sum.*/if True:/'
  $ scenario '"workload": {"clients": 0, "sessions": false}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "100ms", "propose": {"to": 1, "key": "k0"}}]' >one.json
  $ found one.json | pick -o 'sets its commit index|The last message'
  sets its commit index

## A restart that loses a change names the statement that made it (all)

  $ raft '/self.vote = request/{n;d}'
  $ found test/second-vote --portable | sed -n '2,3p; />/p'
      In step N, node 4 votes for 3, which its restart then loses:
        threaded_raft.py:N, in Raft.on_vote
        >     self.vote = request["from"]

Nothing was written after that statement, so no write is shown.

  $ found test/second-vote --portable | grep -c 'writes to'
  0
  [1]

## A vote that does not stand is blamed on the statement that cleared it (all)

  $ guilty() { found "$@" | sed -n '2p; /^ *>/{p;q}' | sed -E 's/[0-9]+/N/g'; }
  $ raft 's/if term > self.term:/if term >= self.term:/'; guilty $churn
      In step N, node N clears its vote, but keeps its term:
        >         self.term, self.vote = term, None

If the cleared vote is saved, the restart that comes without it is not to blame.

  $ scenario '"nodes": 3, "workload": {"rate": "50/s"}, "faults": [{"at": "0s", "expire_timer": 1},
  >   {"at": "200ms", "crash": [2, 3]}, {"at": "210ms", "restart": "all"}]' >restart.json
  $ clears='/def on_append/a\        self.vote = None'
  $ raft "$clears"; guilty restart.json
      In step N, node N clears its vote, but keeps its term:
        >     self.vote = None

Node 2 campaigns twice, so that its variable does not change, and then hears from the winner.

  $ scenario '"nodes": 5, "workload": {"clients": 0}, "expect": {"progress_within": "never"}, "faults": [
  >   {"at": "0s", "isolate": "all", "for": "20100us"}, {"at": "0s", "expire_timer": [1, 2, 3]},
  >   {"at": "10ms", "isolate": 2, "for": "50ms"}, {"at": "10ms", "isolate": 3, "for": "130ms"},
  >   {"at": "20ms", "expire_timer": [1, 2]}, {"at": "140ms", "expire_timer": 3}]' >twice.json
  $ guilty twice.json --rules
      In step N, node N clears its vote, but keeps its term:
        >     self.vote = None

A vote that is cleared for a new term is none of these, nor is one that only a log for people follows.

  $ raft 's/self.vote not in (None, request."from".)/False/'; guilty $churn
      In step N, node N votes for N:
        >     self.vote = request["from"]
  $ sed -i 's|"rate": "50/s"}|"clients": 0}, "expect": {"progress_within": "never"}|' restart.json
  $ raft '/self.vote = request/{n;d}'$'\n'"$clears"'; print("cleared", file=open("log", "a"), flush=True)'; guilty restart.json
      In step N, node N votes for N, which its restart then loses:
        >     self.vote = request["from"]

## A lost vote is only a symptom if the node went on to save it (all)

  $ warning() { found test/second-vote --portable | unwrap | pick -o 'then loses:|This may only[^:]*'; }
  $ raft ''; DEFECT=forgotten_vote warning
  This may only be where the harm shows, because the node went on to save it
  $ raft '/self.vote = request/{n;d}'; warning
  then loses:

## A lost change is followed to the disk, and back if the crash lost no write (all)

  $ places() { found "$@" | grep -E '^    [A-Z]|^ +>' | sed -E 's/[0-9]+/N/g; s/^ +>/at/' | squeeze | tail -n +3; }
  $ raft '/size += len(line)/d
  > s/^        self.log.append.*/&; print("added", file=open(f"raft-{self.me}.jsonl.log", "a"))/'
  $ places test/churn --portable --set host.preempts=false
  It then writes to raft-N.jsonl:
  at self.file.flush()
  The crash loses no write, and the restart reads raft-N.jsonl:
  at for line in self.file:
  $ raft ''; DEFECT=no_fsync places test/unsynced --portable
  That reply does not wait for a sync of this write to raft-N.jsonl:
  at self.file.flush()
  $ raft '/self.file.write(json.dumps(.term/{n;d}'; places test/churn --portable --set host.preempts=false
  Without a system call that writes to it, it then syncs raft-N.jsonl:
  at os.fsync(self.file.fileno())

## An entry that a deposed leader appends is blamed on that statement (all)

  $ raft ''; DEFECT=race found ${churn/seed 2/seed 1} | sed -n '2,3p; />/p'
      In step N, node 2 appends to its log at index 11:
        threaded_raft.py:N, in Raft.append
        >     self.log.append([self.term, command])

## A crash names the statement that raised (all)

  $ raft 's/self.votes.add(voter)/self.votes.append(voter)/'
  $ found $churn | sed -n '2,4p; />/p'
      In step N, node 1 raises AttributeError: 'set' object has no attribute
      'append':
        threaded_raft.py:N, in Raft.count_vote
        >     self.votes.append(voter)

## A deadlock shows the thread that holds the lock (all)

  $ raft 's/^        self.vote = request.*/&; threading.Event().wait()/'; quiet
  $ found quiet.json
    The threads at the end
      On nodes 1, 2, a thread is stuck: it waits for a lock:
        threaded_raft.py:N, in Raft.watch_leader
        > with self.lock:
      The thread that holds the lock is here:
        threaded_raft.py:N, in Raft.on_vote
        > self.vote = request["from"]; threading.Event().wait()
        called from threaded_raft.py:N, in Raft.answer
  $ found quiet.json --all | pick -o 'in Raft.answer$|waits in accept' | sort -u
  in Raft.answer
  waits in accept

Node 3 campaigns on, and shows each new term a step before its role.

  $ raftsim explain --node threaded.py quiet.json 2>/dev/null | table Timers | awk '{ print $1, ($3 > 0 ? $3 == "campaigns" ? $3 : "some" : "none") }'
  node campaigns
  1 none
  2 none
  3 some

## A stall shows the exception that a thread keeps catching (all)

  $ raft 's/json.loads(self.file.readline())/json.loads(self.file.readline()[1:])/'; quiet
  $ found quiet.json
    The threads at the end
      On nodes 1, 2, 3, a thread keeps catching JSONDecodeError: Extra data: line
      1 column 7 (char 6):
        threaded_raft.py:N, in Connection.call
        > return json.loads(self.file.readline()[1:])
        called from threaded_raft.py:N, in Raft.ask_for_vote

## Errors of the network are no suspects, because a node is down (all)

  $ raft 's/^                self.commit = index/                pass/'
  $ scenario '"faults": [{"at": "0s", "crash": 3}], "workload": {"clients": 0},
  >   "expect": {"progress_within": "2s", "despite_faults": true}' >down.json
  $ raftsim explain --node threaded.py down.json --json |
  >   python3 -c 'import json, sys
  > for thread in json.load(sys.stdin)["diagnosis"]["threads"]:
  >     if thread["what"] == "catch": print(thread["text"].split(":")[0], thread["suspect"])'
  ConnectionRefusedError False

## A coroutine that waits is shown too (all)

  $ raft 's/^import json/import asyncio, json/
  > s/^    def serve(self):/    async def idle(self):\n        await asyncio.Event().wait()\n\n&\n        threading.Thread(target=asyncio.run, args=(self.idle(),)).start()/
  > s/^        self.votes.add(voter)/        pass/'; quiet
  $ found quiet.json --all | grep -A2 awaits
      On nodes 1, 2, 3, a thread awaits Event.wait():
        threaded_raft.py:N, in Raft.idle
        > await asyncio.Event().wait()

## Nothing is said if watching changes the run (all)

  $ raft 's/^import json/import json, sys/; s/^        self.votes.add(voter)/&; sys.gettrace() and time.sleep(0.001)/'
  $ DEFECT=even_majority raftsim explain --node threaded.py $churn | pick -o 'Guilty step: .*|In the source'
  Guilty step: Node 2 commits without a majority

## The verdict, its JSON and JUnit, GitHub and a merged report have that line (long)

  $ raft 's/self.commit = index/&  # <b>\x1b[31m/'; export DEFECT=even_majority
  $ GITHUB_ACTIONS=true raftsim test --node threaded.py --runs 2 -j 1 --set host.preempts=false -qv --json v.json --junit v.xml >out
  [1]
  $ line=$(grep -n 'self.commit = index' threaded_raft.py | cut -d: -f1)
  $ { grep -E 'Guilty step|^ +> |^::' out; grep -E '<testcase.*file|^ +&gt; ' v.xml; raftsim merge -v v.json | grep '^ *> '; } |
  >   sed "s|$PWD|.|; s/$line/LINE/; s/title=.*//; s/^ *>/at/" | squeeze
  Guilty step: Node 2 commits without a majority
  at LINE self.commit = index # <b>?[31m
  at 100 return 2 * count >= len(self.addresses)
  ::error file=./threaded_raft.py,line=LINE,
  <testcase classname="raftsim.test" name="churn" time="0" file="threaded_raft.py" line="LINE">
  &gt; LINE self.commit = index # &lt;b&gt;?[31m
  &gt; 100 return 2 * count &gt;= len(self.addresses)
  at LINE self.commit = index # <b>?[31m
  at 100 return 2 * count >= len(self.addresses)
  [1]
  $ python3 -c 'import json; print(json.load(open("v.json"))["findings"][0]["diagnosis"]["statement"]["line"])' | grep -c $line
  1

## Findings are one cause only if their explanations agree (all)

`causes` merges a real report, with more findings that differ from its first one so.

  $ raft ''; DEFECT=even_majority raftsim test --node threaded.py --runs 2 -j 1 --set host.preempts=false -qv --no-shrink --json v.json >out
  [1]
  $ members first_rule <v.json
  "first_rule":"majority_commits"
  $ causes() {
  >   python3 -c 'import json, sys
  > report = json.load(open("v.json"))
  > at = lambda line: {"led_there": True, "rule": "majority_commits",
  >     "statement": {"file": "a.py", "line": line, "function": f"f{line}", "text": "x"}}
  > stall = lambda check, runs, headline="x": dict(what="progress", first_rule="",
  >     check="progress." + check, kind="progress." + check, topics={"churn": runs}, headline=headline)
  > first = report["findings"][0]; del first["rule"], first["diagnosis"], first["identity"]
  > report["findings"] = [first | changes for changes in eval(sys.argv[1])]
  > print(json.dumps(report, indent=2))' "$1" >more.json
  >   grep -o '^FAILED: [0-9]* cause' <(raftsim merge more.json)
  > }
  $ causes '[dict(diagnosis=at(1)), dict(first_rule="own_term_commits", diagnosis=at(2))]'
  FAILED: 2 cause
  $ causes '[dict(diagnosis=at(1)), dict(first_rule="own_term_commits", diagnosis=at(1))]'
  FAILED: 1 cause
  $ causes '[{}, dict(first_rule="own_term_commits", diagnosis=at(1))]'
  FAILED: 1 cause

One statement that breaks two rules is one cause, unless it is a setter that two lines call.

  $ called() { echo "dict(diagnosis=dict(at(1), rule='$1', statement=dict(at(1)['statement'], callers=[at($2)['statement']])))"; }
  $ causes "[$(called majority_commits 5), $(called own_term_commits 5)]"
  FAILED: 1 cause
  $ causes "[$(called majority_commits 5), $(called own_term_commits 6)]"
  FAILED: 2 cause

The place of an answer does not join findings, because any defect may show there.

  $ answered='{"led_there": True, "statement": dict(at(1)["statement"], what="answer")}'
  $ causes "[dict(diagnosis=at(1)), dict(stall('no_takeover', 1), diagnosis=$answered)]"
  FAILED: 2 cause

For the same reason, GitHub and JUnit link only to the other finding's line.

  $ causes "[dict(diagnosis=at(7)), dict(stall('no_takeover', 1), topics={'crashes': 1}, diagnosis=$answered)]" >/dev/null
  $ GITHUB_ACTIONS=true raftsim merge more.json --junit more.xml | pick -o '^::error (file=[^,]*,line=[0-9]+|title)'
  ::error file=a.py,line=7
  ::error title
  [1]
  $ pick -o ' line="[0-9]+"' <more.xml | sort -u
  line="7"

A Raft that stalls as often without a lasting fault has shown no lack of fault tolerance.

  $ causes '[stall("not_recovered_in_time", 5), stall("minority_not_tolerated", 3)]'
  FAILED: 1 cause
  $ causes '[stall("not_recovered_in_time", 1), stall("minority_not_tolerated", 3)]'
  FAILED: 2 cause
  $ causes '[stall("not_recovered_in_time", 5), stall("follower_left_behind", 3)]'
  FAILED: 2 cause
  $ causes '[stall("not_recovered_in_time", 5, "A follower did not catch up in time"), stall("follower_left_behind", 3)]'
  FAILED: 1 cause

Clients that wait because there is no leader show nothing new either. Those that wait beside a leader do.

  $ no_leader='"No leader was elected in time"'
  $ causes "[stall('not_recovered_in_time', 5, $no_leader), stall('clients_not_served', 1, $no_leader)]"
  FAILED: 1 cause
  $ causes "[stall('not_recovered_in_time', 5, $no_leader), stall('clients_not_served', 1)]"
  FAILED: 2 cause
  $ causes "[stall('not_recovered_in_time', 5, 'a'), stall('clients_not_served', 1, 'b')]"
  FAILED: 2 cause

Stalls in which the same kind of request keeps failing have one cause.

  $ exchanges() { causes "[stall(check, 1) | {'stall': 'no_commit', 'diagnosis': {'clue': 'x', 'exchange': exchange}}
  >   for check, exchange in (('no_takeover', '$1'), ('slow_after_faults', '$2'))]"; }
  $ exchanges 'append_request rejected' 'append_request rejected'
  FAILED: 1 cause
  $ exchanges 'append_request rejected' 'vote_request rejected'
  FAILED: 2 cause

A known headline gives the kind of a stall only without `stall`, which the reports of early releases lack.

  $ causes "[stall('no_takeover', 1, $no_leader) | {'stall': kind} for kind in ('no_leader', 'no_commit')]"
  FAILED: 2 cause
  $ causes '[stall("no_takeover", 1, text) | {"stall": "no_leader"} for text in "ab"]'
  FAILED: 1 cause
  $ causes '[stall("no_takeover", 1) | {"stall": kind} for kind in ("no_leader", "no_commit")]'
  FAILED: 2 cause
  $ causes '[stall("no_takeover", 1, f"Node {node} never caught up with the leader") for node in (1, 2)]'
  FAILED: 1 cause
  $ causes "[stall('no_takeover', 1, $no_leader), stall('no_takeover', 1, 'A leader committed nothing in time')]"
  FAILED: 2 cause
