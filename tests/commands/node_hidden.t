Nodes that show less than raft/ does: their timer is no timeout, or their messages
cannot be read. Both are the template with a few lines changed.

  $ raftsim help template >sound.py
  $ sed -e 's/self.answer\["deadline_us"\] = self.now + self.random.*/self.due = self.now + self.random.randint(least, most); self.poll()/' \
  >     -e 's/^        self.role, self.leader, self.votes = "candidate"/        if self.now < self.due: return self.poll()\n&/' \
  >     -e 's/^    def term_at/    def poll(self): self.answer["deadline_us"] = self.now + 10000\n&/' sound.py >polls.py

## The timeout of a node that only looks at the time can expire (all)

  $ raftsim run ../scenarios/figure-[78].json --node 'python3 polls.py' --seeds 1..2 2>&1 | tail -n 1
  4 of 4 runs as expected (--node 'python3 polls.py')

## A candidate's look at the time is no campaign (all)

  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "0s", "isolate": 1, "for": "1s"}]' >alone.json
  $ raftsim run alone.json --node 'python3 polls.py' --trace - | pick -o '1 +timer.*in term [0-9]+'
  1 timer: heard from no leader, campaigns in term 1
  1 timer: too few votes, campaigns in term 2
  1 timer: too few votes, campaigns in term 3
  1 timer: too few votes, campaigns in term 4
  1 timer: too few votes, campaigns in term 5

## Votes and copies are counted although no message can be read (all)

  $ sed -e 's/if self.term_at(index) == self.term:/if True:/' -e 's/m\["kind"\]/m["name"]/' \
  >     -e 's/"kind": kind/"kind": "other", "name": kind/' sound.py >opaque.py
  $ raftsim explain ../scenarios/figure-8.json --set other_rafts=null --node 'python3 opaque.py' | unwrap | pick -o 'elected by [^)]*\)|commits up to[^[]*leads term 4|Node 1 breaks it in step 25'
  elected by 1, 2, 3 (3 of 5 voters)
  commits up to entry 2 of term 2, acknowledged by 1, 2, 3 (3 of 5 voters), though it leads term 4
  elected by 3, 4, 5 (3 of 5 voters)
  Node 1 breaks it in step 25

## A term that is lost in a crash is told with the crash

  $ sed 's/= start\["term"\], start\["vote"\]/= 0, 0/' sound.py >forgets.py
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "800ms", "crash": "leader", "for": "10ms"}]' >crash.json
  $ raftsim explain crash.json --node 'python3 forgets.py' | pick -o 'crashes as leader|restarts from its disk|becomes follower in term 0'
  crashes as leader
  restarts from its disk
  becomes follower in term 0

A clean stop is not called a crash.

  $ sed 's/"crash"/"stop"/' crash.json >stop.json
  $ raftsim explain stop.json --node 'python3 forgets.py' | pick -o '(is shut down|crashes) as leader'
  is shut down as leader
