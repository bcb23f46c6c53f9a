//go:build raftsim

package raft

// State exports the method that reports a server's Raft state to raftsim, for use in ../sockets.
var State = (*Server).state
