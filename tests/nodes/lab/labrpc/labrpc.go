// Package labrpc stands for the lab's package of that name, so that the Raft
// beside it compiles by itself. raftsim replaces it in the build.
package labrpc

// ClientEnd leads to one server.
type ClientEnd struct{}

// Call reports whether a reply has come.
func (*ClientEnd) Call(method string, request, reply interface{}) bool { return false }

// Network is what only the lab's tester uses.
type Network struct{}
