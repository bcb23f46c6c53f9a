#!/bin/sh
# Servers of the last release and of today work together while a cluster is
# upgraded, while it is taken back, and in any mix.
# usage: test.sh RAFTSIM NODES SEEDS, from the top of the tree
set -eu
raftsim=$1
nodes=$2 # the folder with the adapters
seeds=$3

# works ADAPTER FILE SEEDS: all runs end as expected. What comes out names the
# seeds that do not.
works() {
    printf '%s: ' "$1"
    "$raftsim" run "$2" --seeds "1..$3" --set other_rafts=null --node "$nodes/$1.so" || result=1
}

result=0
for adapter in upgrade downgrade mixed; do
    works $adapter tests/upgrade/rolling.json $((seeds / 10))
    works $adapter scenarios/swarm.json "$seeds"
    works $adapter scenarios/swarm-leases.json "$seeds"
done

# Versions that do not read each other's messages are noticed.
"$raftsim" run tests/upgrade/rolling.json --json --node "$nodes/strangers.so" |
    grep '"verdict":' | grep -vq '"verdict":"as_expected"' || {
    echo "strangers: nothing was noticed"
    result=1
}
exit "$result"
