The statements of a Raft in Go that a traced step names: tools/nodes/go/src/raftsim/tracing.

  $ command -v go >/dev/null || exit 80
  $ slow
  $ built() { raftsim build-go ../tests/nodes/go/traced -o traced 2>&1 | without_build_notices; }
  $ steps() { ../tests/support/watch_steps.py ./traced "$@"; }

## A change belongs to the statement that has made it (all)

  $ built
  $ steps +Statements
  send 2 message 0 | r.send(2) | Raft.next Raft.Statements
  term 1 | r.term, r.vote = | Raft.Statements
  vote 1 | r.term, r.vote = | Raft.Statements
  role 3 | if r.leads = true; flag(r.leads) { | Raft.Statements
  term 2 | atomic.AddUint64(&r.term, 1) | Raft.Statements
  append 1 | for r.log = []uint64{1, 1}; r.commit < 2; r.commit++ { | Raft.Statements
  apply 1 | r.apply(r.commit + 1) | Raft.Statements
  commit 1 | for r.log = []uint64{1, 1}; r.commit < 2; r.commit++ { | Raft.Statements
  apply 2 | r.apply(r.commit + 1) | Raft.Statements
  commit 2 | for r.log = []uint64{1, 1}; r.commit < 2; r.commit++ { | Raft.Statements
  role 0 | func() { r.leads = false }() | Raft.Statements Raft.Statements

The statements of a compaction do not count as truncations, in either order.

  $ steps +Log +CutsLogFirst +CutsLogLast
  append 1 | r.log = append(r.log, 1, 1, 2, 2) | Raft.Log
  truncate 4 | r.log = r.log[:3] | Raft.Log
  truncate 2 | r.log[1] = 3 | Raft.Log
  append 2 | r.log[1] = 3 | Raft.Log
  append 4 | r.log, r.missing = append(r.log, 4), 0 | Raft.Log
  snapshot 1 | r.cut++ | Raft.CutsLogFirst
  append 5 | r.log = append(r.log, 5) | Raft.CutsLogFirst
  snapshot 2 | r.cut++ | Raft.CutsLogLast

A reply belongs to the last statement that has set it, or to the return of a handler from an earlier step.

  $ steps +Calls +message | pick send
  send 2 message 0 | func (r *Raft) Calls() { r.call(2) } | Raft.Calls
  send 2 message 0 | func (r *Raft) refuse(reply *Reply) { reply.Granted = false } | Raft.refuse Raft.Vote
  $ steps Leads Calls message +synced | pick send
  send 2 message 0 | return | Raft.Vote
  $ steps +Fails
  raise 0 panic: wrong | func (r *Raft) Fails() { must(r.leads) } | Raft.Fails

## State may take a lock, and a change that was not seen has no statement (all)

  $ built
  $ steps +StateLocks
  term 1 | r.term++ | Raft.StateLocks
  $ steps +StateAsks
  vote 3 | r.vote = 3 | Raft.StateAsks
  $ steps +Elsewhere

The effects of a State do not reach the run.

  $ steps +StateCounts Statements
  no report

## A goroutine that waits for a lock comes with its holder (all)

  $ built
  $ steps SendsLocked +Locks
  wait 1 sends on a channel | r.signal <- true | Raft.SendsLocked
  wait 1 waits for a lock | func (r *Raft) Locks() { r.mu.Lock() } | Raft.Locks
  holds 0 sends on a channel | r.signal <- true | Raft.SendsLocked
  $ steps SleepsReading Locks +Locks
  wait 0 sleeps | time.Sleep(time.Hour) | Raft.SleepsReading
  wait 1 waits for a lock | func (r *Raft) Locks() { r.mu.Lock() } | Raft.Locks
  holds 0 sleeps | time.Sleep(time.Hour) | Raft.SleepsReading
  $ steps Locks +Locks
  wait 1 waits for a lock | func (r *Raft) Locks() { r.mu.Lock() } | Raft.Locks
  holds 0 took it here, and has returned without releasing it | func (r *Raft) Locks() { r.mu.Lock() } | Raft.Locks
  $ steps +LocksTwice
  wait 1 waits for a lock | func (r *Raft) Locks() { r.mu.Lock() } | Raft.Locks Raft.LocksTwice
  holds 0 waits for it again | func (r *Raft) Locks() { r.mu.Lock() } | Raft.Locks Raft.LocksTwice

## A program that does not compile with marks is built without them (all)

  $ cp -r ../tests/nodes/go/traced/ mine; echo 'var raftsimTracing int' >>mine/traced.go
  $ raftsim build-go mine -o traced 2>&1 | without_build_notices
  $ steps +Statements
  $ echo 'func wrong(r *Raft) { r.vote = 1; r.term = nothing }' >>mine/traced.go
  $ refused raftsim build-go mine | pick -o ':[0-9]*: undefined.*'
  :44: undefined: nothing

## A finding in a solution of the lab leads to its statement (all)

  $ wrong() { rm -rf wrong found; cp -r ../tests/nodes/lab/ wrong; sed -i "$2" "wrong/raft/$1"; }
  $ lines() { sed -En 's/^ +> +[0-9]+ +//p; s/^ +(Guilty step: Node) [0-9]/\1/p; s/.*(which its restart|holds the lock).*/\1/p'; }
  $ blamed() {
  >     raftsim run "test/$1" --portable --set host.preempts=false --seeds 1..40 --until-failure --node wrong --failures found >/dev/null 2>&1
  >     raftsim explain found/*.json 2>/dev/null | lines
  > }

A leader does not save its own entries. A follower takes commands. A vote is only in the reply.

  $ wrong raft.go '/record{r.Epoch, command}/{n;d}'; blamed churn
  which its restart
  r.Tail = append(r.Tail, record{r.Epoch, command})
  $ wrong raft.go 's/if r.role != leader {/if false {/'; blamed churn
  Guilty step: Node appends a command although it is not the leader
  r.Tail = append(r.Tail, record{r.Epoch, command})
  $ wrong election.go '/^\tr.Choice = ballot.From/d'; blamed churn
  Guilty step: Node votes a second time in a term
  if verdict.Refused = behind || * (glob)

A follower obeys a deposed leader. It installs an older snapshot, and the idle threads are not listed.

  $ wrong replication.go 's/; epoch < r.Epoch {/; epoch < r.Epoch \&\& r.role == leader {/'; blamed churn | tail -n 2
  r.Tail = append(r.Tail[:index-r.Cut-1], batch.Records[i:]...)
  return true
  $ wrong replication.go 's/installsOld && image.Cut >= r.Cut/image.Cut < r.Cut/'; blamed snapshots
  r.Cut, r.CutEpoch, r.image = index, epoch, image

Each entry gets a goroutine of its own, so they overtake each other on applyCh.

  $ wrong raft.go 's/^\t\tif applyCh <- message; /\t\tgo func() { applyCh <- message }()\n\t\tif /'; blamed churn
  go func() { applyCh <- message }()

A follower clears its vote whenever it hears from the leader.

  $ wrong replication.go 's/^\tr.role, r.heard = .*/&\n\tr.Choice = nobody/'; blamed churn
  Guilty step: Node forgets its vote within a term
  r.Choice = nobody

If Start() never succeeds, the log is not found, so neither its terms nor a statement are named.

  $ wrong raft.go 's/return r.end(), r.Epoch, true/return r.end(), r.Epoch, false/'; blamed churn
  Guilty step: Node logs a request that was not accepted for that index
  $ raftsim explain found/*.json 2>/dev/null | unwrap | pick -o 'entry 1( of term [0-9]+)?' | sort -u
  entry 1

The holder of a lock is shown once, however many threads wait for it.

  $ wrong replication.go 's/^\tr.role, r.heard = .*/&\n\tmake(chan bool) <- true/'; blamed churn | grep -E 'holds|make'
  holds the lock
  make(chan bool) <- true

## A snapshot and a vote are shown in the handler that has mishandled them (all)

  $ wrong() { rm -rf wrong; cp -r ../tests/nodes/lab/ wrong; sed -i "$2" "wrong/raft/$1"; }
  $ told() { raftsim explain "$@" --portable --node wrong 2>/dev/null >out; pick 'Guilty step|^> ' <out | sed -E 's/^> [0-9]+/line:/'; }

A follower keeps entries that conflict with a snapshot. A harmless mutex, which it has held since it led, does not hide that.

  $ wrong raft.go 's/ && r.epochAt(index) == epoch {/ {/; $a var beating sync.Mutex'
  $ sed -i 's/^func (r .Raft) beat(.*/&\n\tbeating.Lock()\n\tdefer beating.Unlock()/' wrong/raft/replication.go
  $ told test/snapshot-over-conflict --seed 2
  Guilty step: Node 1 keeps a log that its snapshot replaced
  line: r.Cut, r.CutEpoch, r.image = index, epoch, image

A follower answers a snapshot that it does not install.

  $ wrong replication.go 's|^\tif image.Cut > r.settled |\tif image.Cut < r.end() {\n\t\treturn // too early\n\t}\n&|'
  $ told test/composed --seed 1
  line: return // too early
  line: return true
  $ unwrap <out | pick -o 'matches up to 0|acknowledged up to|does not install a snapshot'
  does not install a snapshot

A restart does not lose a vote that the node has never recorded.

  $ wrong election.go 's/^\tisLate := .*/&\n\tisNew := ballot.Epoch > r.Epoch/; s/^\tr.Choice = ballot.From/\tif isNew { & }/'
  $ told test/recoveries --seed 3
  Guilty step: Node 1 grants a vote that it does not record
  line: if verdict.Refused = behind || taken || isLate || ballot.Epoch < r.Epoch && !grantsStale; verdict.Refused {
  $ unwrap <out | pick -o 'in this reply, but [^:]*'
  in this reply, but does not record it in durable.Choice

## Packages that Go has compiled for another cache of raftsim hide no guilty step (long)

Go finds a standard package by its content, and keeps the path at which it first compiled it.

  $ export GOCACHE=$PWD/go-build
  $ XDG_CACHE_HOME=$PWD/first built
  $ cp -r ../tests/nodes/lab/ wrong
  $ sed -i 's/^\tisLate := .*/&\n\tisNew := ballot.Epoch > r.Epoch/; s/^\tr.Choice = ballot.From/\tif isNew { & }/' wrong/raft/election.go
  $ XDG_CACHE_HOME=$PWD/second raftsim explain test/recoveries --seed 3 --portable --node wrong 2>/dev/null | pick 'Guilty step'
  Guilty step: Node 1 grants a vote that it does not record

## A commit index beyond the log has its statement (all)

  $ cp -r ../tests/nodes/go/ mine; sed -i 's/^\ts.commitTo(r.Commit)/\ts.commit = len(s.log)/' mine/raft/raft.go
  $ raftsim explain test/churn --portable --node mine/raft 2>/dev/null | pick -o 'committed beyond.*|> [0-9]+ s\.commit.*' | sed -E 's/^> [0-9]+/line:/'
  committed beyond the end of its log
  line: s.commit = len(s.log)

## A setter does not join two defects (all)

With this rate of loss, one of the first runs commits an entry of an old term, and an attack makes that do harm.

  $ cp -r ../tests/nodes/lab/ wrong; sed -i 's/; batch.Settled < end {/; false {/' wrong/raft/replication.go
  $ raftsim build-go wrong -o lab 2>/dev/null
  $ raftsim test --node './lab figure-8' --runs 10 --set network.drop=3% -j 1 -qv --no-shrink |
  >     sed -En '/raftsim held a thread/,/^ +>/d
  >         s/^\[[0-9]\] ([A-Za-z]+).*/\1/p; s/^ +> +[0-9]+ +//p; s/.*called from.* (Raft.(count|Extend))/\1/p'
  UNSAFE
  r.settled = index
  Raft.Extend
  UNSAFE
  r.settled = index
  Raft.count
  [1]

## A refusal is not taken for an acknowledgement if all requests get it (all)

  $ cp -r ../tests/nodes/lab/ wrong; sed -i 's/isChecked && r.epochAt/isChecked || r.epochAt/' wrong/raft/replication.go
  $ raftsim run test/churn --portable --node wrong --json 2>/dev/null | tee report | pick -o '"check":"[a-z_]*' | uniq
  "check":"progress
  [1]
  $ pick -o 'calls of Extend are not checked' <report | uniq
  calls of Extend are not checked
