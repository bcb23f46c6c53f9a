#!/bin/sh
# usage: test_lab.sh BUILD [OPTION of go test...]
# Runs the tests in lab/ on those files of the lab adapter that need no cluster. The real
# package raftsim needs the simulated runtime, so lab/raftsim/ takes its place.
set -eu
here=$(cd "$(dirname "$0")" && pwd -P)
if ! command -v go >/dev/null; then
    echo "left out: the unit tests of the lab adapter: Go is missing"
    echo "Synthesis: Tested: 0 | Passing: 0"
    exit
fi
while read -r variable; do
    export "${variable?}"
done <<END
$("$here/../support/caches.sh" "$1")
END
root=$(cd "$1" && pwd -P)/tests/kits/gopath
shift

rm -rf "$root"
mkdir -p "$root/src/raftsim/lab"
cd "$root/src/raftsim/lab"
ln -s "$here/lab/raftsim/raftsim.go" ..
ln -s "$here"/lab/*_test.go .
for name in fields findings layout server; do
    ln -s "$here/../../tools/nodes/go/src/raftsim/lab/$name.go" .
done

result=0
GOPATH=$root GO111MODULE=off CGO_ENABLED=0 GOFLAGS='' GOTOOLCHAIN=local \
    go test -count=1 -vet=off -v "$@" >log 2>&1 || result=1
# Each row of a table is a subtest, whose result is indented.
passed=$(grep -c '^ .*--- PASS' log) || result=1
failed=$(grep -c '^ .*--- FAIL' log) || true
grep -v -e '--- PASS' -e '^=== ' log
echo "Synthesis: Tested: $((passed + failed)) | Passing: $passed"
exit "$result"
