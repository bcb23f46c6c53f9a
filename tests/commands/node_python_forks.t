Python is started once, and the processes of the nodes are its forks.

  $ cp ../tests/python/threaded*.py .
  $ scenario '"workload": {"clients": 0}, "faults": [{"at": "300ms", "restart": 2}]' >restart.json

The file `starts` gets a line at each start of counted.py, which is threaded.py with the given code
after its import of raftsim.

  $ counted() {
  >   echo 'with open("starts", "a") as file: print(file=file)' >counted.py
  >   sed "s/^import raftsim\$/&; ${1:-pass}/" threaded.py >>counted.py
  > }
  $ starts() {
  >   rm -f starts
  >   raftsim run restart.json --portable --json --node "${1:-python3 counted.py}" | members hash >>hashes
  >   wc -l <starts
  > }

## The imports run once for all nodes, and the run is the same as without forks (all)

  $ counted 'import socket; socket.setdefaulttimeout(100)'; starts
  1

A wrapper that stays between raftsim and Python is started for each process.

  $ echo 'python3 counted.py; exit' >wrapper; starts 'sh wrapper'
  4
  $ sort -u hashes | wc -l
  1

## Nodes do not share a file or a map that an import has opened (all)

  $ counted 'log = open("threaded.py")'; [ "$(starts)" -ge 3 ]
  $ counted 'import mmap; memory = mmap.mmap(-1, 4096)'; [ "$(starts)" -ge 3 ]
  $ counted 'open("threaded.py").close()'; starts
  1
  $ sed -i '1i early = open("threaded.py")' counted.py; [ "$(starts)" -ge 3 ]

## What an import prints can be seen (all)

  $ counted 'print("imported")'; RAFTSIM_PRINTS=1 starts 2>&1 | pick -o imported | uniq
  imported

## A program that fails to fork is started from its command

The last answer names a process that is not raftsim's child, which is left alone.

  $ cat >node <<'END'
  > while read -r line; do
  >   case $line in
  >     *'"fork"'*) echo >>asked; eval "$ANSWER" ;;
  >     *'"life"'* | *'"timer"'*) echo '{"role": "follower", "term": 0, "vote": 0, "deadline_us": 99000000}' ;;
  >     *) echo '{"declare": {"forks": true}}' ;;
  >   esac
  > done
  > END
  $ scenario '"workload": {"clients": 0}, "expect": {"progress_within": "never"}' >idle.json
  $ setsid sleep 600 >/dev/null 2>&1 & other=$!
  $ for answer in exit 'echo 0' 'echo {}' "echo $other"; do
  >   ANSWER=$answer raftsim run idle.json --node 'sh node' | pick -o '^AS EXPECTED'
  > done | uniq -c | squeeze
  4 AS EXPECTED
  $ wc -l <asked; kill $other
  4
