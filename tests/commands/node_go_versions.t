A build without modules keeps what go.mod says about the version of Go.

  $ ! newer=$(command -v go-newer) || PATH=$(dirname "$(readlink "$newer")"):$PATH
  $ minor=$(go env GOVERSION 2>/dev/null | cut -d. -f2); [ "${minor:-0}" -ge 23 ] 2>/dev/null || exit 80
  $ export GOPATH=$PWD/libraries
  $ loop() { # FOLDER: a package that tells whether the turns of a loop share its variable
  >   mkdir -p "$1"; cat >"$1/loop.go" <<END
  > package ${1##*/}
  > func Shares() bool { var all []*int; for i := 0; i < 2; i++ { all = append(all, &i) }; return all[0] == all[1] }
  > END
  > }
  $ loop mine/own; loop libraries/src/example.invalid/library; mkdir mine/node
  $ printf 'module example.invalid/library\ngo 1.19\n' >libraries/src/example.invalid/library/go.mod
  $ cat >mine/node/main.go <<'END'
  > package main
  > import ("example.invalid/library"; "example.invalid/mine/own"; "net/http"; "net/http/httptest"; "raftsim")
  > func main() {
  >     raftsim.Run(raftsim.Options{}, func(n *raftsim.Node) raftsim.Raft {
  >         mux, answer := http.NewServeMux(), httptest.NewRecorder()
  >         mux.HandleFunc("POST /vote", func(http.ResponseWriter, *http.Request) {})
  >         mux.ServeHTTP(answer, httptest.NewRequest("POST", "/vote", nil))
  >         raftsim.Fail("status %d, own loop shares: %t, library's: %t", answer.Code, own.Shares(), library.Shares())
  >         return raftsim.Raft{}
  >     })
  > }
  > END
  $ tell() { refused raftsim run first-election --portable --node "./${1:-mine/node}" | pick -o 'status .*'; }
  $ with() { printf '%s\n' 'module example.invalid/mine' 'require example.invalid/library v1.0.0' "$@" >mine/go.mod; tell; }

## Each module keeps its language, and the main one decides the defaults of GODEBUG (all)

  $ with 'go 1.22.0'
  status 200, own loop shares: false, library's: true
  $ with 'go 1.21'
  status 404, own loop shares: true, library's: true
  $ with 'go 1.23' 'godebug (' 'httpmuxgo121=1' ')'
  status 404, own loop shares: false, library's: true

A workspace takes the module's place, and a comment in the program comes before both.

  $ printf 'go 1.22\nuse ./mine\n' >go.work; with 'go 1.21'
  status 200, own loop shares: true, library's: true
  $ sed -i '1i//go:debug httpmuxgo121=1' mine/node/main.go; tell
  status 404, own loop shares: true, library's: true

## Without a go.mod, the defaults are those of the Go that builds (all)

  $ mv mine libraries/src/example.invalid; tell libraries/src/example.invalid/mine/node
  status 200, own loop shares: false, library's: true
