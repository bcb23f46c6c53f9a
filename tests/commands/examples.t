The examples that errors, `raftsim help KEY` and the README print.

  $ examples() { raftsim help --table scenario examples | cut -s -d'`' -f2 | sed 's/^{.*/"faults": [&]/; s/.*/{&}/'; }
  $ actions() { echo '{"faults": [{"at": "1s"}]}' | refused raftsim check - | pick -o '"[a-z_]+"' | tr -d '"'; }
  $ shown() { echo "{$1}" | refused raftsim check - | sed '1,/^Examples/d'; }

## Each example runs, and its last fault has the effect that it claims (all)

With --strict, a part without effect fails the run. The built-in Raft has no new version for "upgrade".

  $ plain=$(echo '{}' | raftsim run - --json | members steps)
  $ examples | while read -r example; do
  >   echo "$example" | raftsim run - --strict --json --trace trace >result || echo "fails: $example"
  >   case $example in
  >   *'}, {"at"'*) grep -m1 ' -- .*/faults/1' <trace ;;
  >   *'"faults"'* | *'"nemeses"'*) grep -m1 ' -- .*/0)' trace ;;
  >   *) [ "$(members steps <result)" != "$plain" ] || echo "changes no step: $example" ;;
  >   esac
  > done
  [   2.000000] -- crash: node 1, leader of term 1 (/faults/0)
  [   2.000000] -- crash: node 1, leader of term 1 (/faults/0)
  [   2.000000] -- crash: node 2, follower of term 1 (/faults/0)
  [   2.000000] -- stop: node 1 transfers its leadership first (/faults/0)
  fails: {"faults": [{"at": "2s", "upgrade": "a node", "for": "3s"}]}
  [   2.000000] -- fail_calls: 1 2 3 (/faults/0)
  [   1.871851] -- pause: node 2 (/faults/0)
  [   2.000000] -- resume: node 2 (/faults/1)
  [   2.000000] -- partition: 1->3, 2->3, 3->1, 3->2 (/faults/0)
  [   2.000000] -- isolate: 1 1->2, 1->3, 2->1, 3->1 (/faults/0)
  [   2.000000] -- cut: 2->1, 3->1 (/faults/0)
  [   2.000000] -- bridge: 3 2->1, 1->2 (/faults/0)
  [   2.000000] -- mesh: 1->3, 3->1 (/faults/0)
  [   2.000000] -- clog: 1->2, 1->3 (/faults/0)
  [   2.000000] -- link: another delay of messages: 2->1, 2->3 (/faults/0)
  [   2.000000] -- link: 50% of append_request lost: 1->2, 1->3 (/faults/0)
  [   2.000000] -- heal: all (/faults/1)
  [   2.000000] -- disk: 1 2 (/faults/0)
  [   2.000000] -- disk: 1 (/faults/0)
  [   2.000000] -- corrupt: 2 (/faults/0)
  [   2.000000] -- clock: 1 (/faults/0)
  [   2.000000] -- clock: 1 (/faults/0)
  [   0.000000] -- expire_timer: 2 (/faults/0)
  [   2.000000] -- request: transfer any (/faults/0)
  [   2.000000] -- propose: 1 (/faults/0)
  [   2.000000] -- read: 2 (/faults/0)
  [   2.000000] -- compact: 1 2 3 (/faults/0)
  [   0.184171] -- crash: node 1, leader of term 1 (/faults/0)
  [   0.296790] -- crash: node 1, leader of term 1 (/faults/0)
  [   2.000000] -- request: add 4 as voter (/faults/0)
  [   2.000000] -- request: remove 2 (/faults/0)
  [   2.000000] -- request: promote 3 (/faults/0)
  [   2.000000] -- request: demote 2 (/faults/0)
  [   2.000000] -- request: replace 2 by 4 (/faults/0)
  [   2.000000] -- request: members 3 4 5 (/faults/0)
  [   3.729970] -- crash: node 2, follower of term 1, unfinished writes partly lost (/nemeses/0)
  [   1.000000] -- crash: node 1, leader of term 1, unfinished writes partly lost (/faults/0)
  [   0.329496] -- crash: node 3, follower of term 1, unfinished writes partly lost (/nemeses/0)
  changes no step: {"expect": {"elections_at_least": 1, "commits_at_least": 100, "leader_within": "2s"}}

## Each example is valid

  $ examples | split -l 1 --additional-suffix .json
  $ raftsim check x*.json | cut -d: -f2- | uniq
   ok

## Each action has an example, which its errors and its help print (all)

  $ for action in $(actions); do
  >   raftsim help $action | sed -n "/^faults.$action:/,\$p" | grep -E "^    .*\"$action\": " | sed -n 1p >line
  >   shown "\"faults\": [{\"at\": \"1s\", \"$action\": null}]" | grep -cFf line >count || echo "$action"
  > done

## A key is described by its name or its path

  $ raftsim help cut
  faults.cut: {"from": "rest", "to": "leader"}
    No message passes on these links; either end can be the clients. [object]
    Keys in it:
      from       The senders. [nodes or "clients"; required]
      to         The receivers. [nodes or "clients"; required]
      both_ways  Also in the opposite direction. [boolean; default: false]
    The leader can send, but not receive (in "faults"):
      {"at": "2s", "cut": {"from": "rest", "to": "leader"}, "for": "3s"}
  $ raftsim help link.drop
  faults.link.drop
    The chance that a message is lost. [chance; default: unchanged]
    Half of the AppendEntries are lost (in "faults"):
      {"at": "2s", "link": {"from": "leader", "to": "rest",
       "messages": "append_request", "drop": "50%"}}
  $ raftsim help disk | grep -oE '^[a-z.]+'
  disk
  faults.disk
  $ refused raftsim help ink.drop | sed -n 1p
  raftsim: unknown help page 'ink.drop'

## The help of each key fits on a screen (all)

The names that are left out also name pages or a property, except for `expect`, which has a line for each of its keys.
An option of the same name may follow.

  $ sed -nE 's/^\| `"?([a-z_.]+)[`"].* \| .* \| .* \|$/\1/p' ../tools/manual/format.md | sort -u >names
  $ for name in $(grep -vxE 'nodes|seed|set|progress|expect' names); do
  >   raftsim help $name | awk -v name=$name '/^An option of/ { exit } length > 80 || NR > 23 && NF { print name; exit }'
  > done; wc -l <names
  \d{3} (re)

## An error is followed by the form that works

  $ echo '{"faults": [{"at": "2s", "add": 4}, {"at": "3s", "add": 5}]}' | refused raftsim run -
  standard input:1:33: /faults/0/add: 4 is not a node; nodes are numbered from 1 to 3, the default of "nodes"
  standard input:1:57: /faults/1/add: 5 is not a node; nodes are numbered from 1 to 3, the default of "nodes"
  Examples that work:
    A fourth node joins three members (top level):
      "nodes": 4, "members": [1, 2, 3], "faults": [{"at": "2s", "add": 4}]
  $ echo '{"faults": [{"at": "1s", "elect": 1}, {"at": "2s", "write": 1}]}' | refused raftsim check - | cut -c-140
  standard input:1:13: /faults/0: this fault has no action; add one: "crash", "restart", "pause", "resume", "partition", "isolate", "cut", "br
  standard input:1:26: /faults/0/elect: unknown key "elect"; possible here: one action, and "at", "after", "when", "for" or "optional"
  standard input:1:39: /faults/1: the same problem as at 1:13
  standard input:1:52: /faults/1/write: unknown key "write"; possible here: one action, and "at", "after", "when", "for" or "optional"
  Examples that work:
    Node 2 starts the first election (in "faults"):
      {"at": "0s", "expire_timer": 2}
    The leader hands its leadership over (in "faults"):
      {"at": "2s", "transfer": "any"}
    A client writes (in "faults"):
      {"at": "2s", "propose": {"to": "leader", "key": "k", "value": "a"}}

## A guess gets the examples that it can mean

  $ for guess in '"partition": {"from": 1, "to": 2}' '"slow": 1' '"slow_disk": 1' '"disk_full": 1' '"clock_skew": 1' \
  >   '"drop": "AppendEntries"' '"wipe": 1' '"snapshot": 1' '"step_down": 1' '"crash": 1, "every": "1s"' \
  >   '"crash": 1, "on": "commit"' '"byzantine": 1'; do
  >   echo "$guess"; shown "\"events\": [{\"at\": \"1s\", $guess}]" | sed '/^    /d'
  > done
  "partition": {"from": 1, "to": 2}
    The network splits in two (in "faults"):
    The leader can send, but not receive (in "faults"):
  "slow": 1
    A follower's messages are slow (in "faults"):
    Two disks are slow (in "faults"):
  "slow_disk": 1
    Two disks are slow (in "faults"):
  "disk_full": 1
    The leader's disk is full (in "faults"):
  "clock_skew": 1
    The leader's clock runs fast (in "faults"):
    A clock jumps ahead (in "faults"):
  "drop": "AppendEntries"
    Half of the AppendEntries are lost (in "faults"):
  "wipe": 1
    The leader's disk is wiped, which Raft need not survive (in "faults"):
  "snapshot": 1
    All nodes make a snapshot (in "faults"):
  "step_down": 1
    The leader crashes, and restarts 3 s later (in "faults"):
    The leader hands its leadership over (in "faults"):
  "crash": 1, "every": "1s"
    Random crashes, again and again (top level):
  "crash": 1, "on": "commit"
    A new leader crashes 10 ms after it wins (in "faults"):
    The leader crashes when entry 10 is committed (in "faults"):
  "byzantine": 1
  $ for guess in '"chaos": true' '"clients": {"count": 3}' '"expect": {"leader_changes": 5}' \
  >   '"raft": {"snapshot_threshold": 9}' '"network": {"links": [{"between": [1, 2]}]}' '"": {"": 1}'; do
  >   echo "$guess"; shown "$guess" | sed '/^    /d'
  > done
  "chaos": true
    Random crashes, again and again (top level):
  "clients": {"count": 3}
    Clients write and read in the ratio 1 to 3 (top level):
  "expect": {"leader_changes": 5}
    Besides being safe, the run must achieve this (top level):
  "raft": {"snapshot_threshold": 9}
    The nodes have other settings (top level):
    Nodes make a snapshot every 100 entries (top level):
  "network": {"links": [{"between": [1, 2]}]}
    All links are slow and lossy (top level):
    Two nodes are far apart (top level):
  "": {"": 1}
