//go:build raftsim

package raft

// State is for ../sockets.
var State = (*Server).state
