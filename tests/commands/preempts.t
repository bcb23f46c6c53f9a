The key host.preempts, which lets a kit hold up threads that have no lock.

`held` prints until when it may do that. It then says that it has held one up.

  $ cat >held <<'END'
  > #!/bin/sh
  > while read -r line; do
  >     until=${line#*'"preempts_until_us":'} more=
  >     case $line in
  >     *'"stop"'*) echo '{}'; continue ;;
  >     *'"preempts_until_us"'*) echo "until ${until%%[,\}]*}" >&2; more=', "held": "raft.go:7"' ;;
  >     *'"life"'*) echo 'until never' >&2 ;;
  >     *'"start"'*) echo '{"declare": {"stays_alive": true}}'; continue ;;
  >     esac
  >     echo "{\"role\": \"follower\", \"term\": 0, \"vote\": 0$more}"
  > done
  > END
  $ chmod +x held
  $ lives() {
  >     scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}, '"$1" >s.json
  >     raftsim run s.json --node ./held --trace - 2>&1 | pick -o '^until.*|a thread is held.*' | sort
  > }

## A program is told when the pauses have to end, and the trace shows where they were

  $ lives '"host": {"preempts": true}, "clocks": [{"nodes": 1, "offset": "5s"}]'
  a thread is held up at raft.go:7
  until 6000000
  $ lives '"host": {"preempts": false}'
  until never
