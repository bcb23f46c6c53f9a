package main

import (
	"math/rand"
	"sync"
	"unsafe" // go:linkname

	_ "go.etcd.io/etcd/raft" // has globalRand
)

// lockedRand mirrors the library's type of this name, to which globalRand points.
type lockedRand struct {
	mu   sync.Mutex
	rand *rand.Rand
}

// The library draws election time-outs from a variable of its own, which all
// nodes share. It is given the generator of the node whose step it is.
//
//go:linkname globalRand go.etcd.io/etcd/raft.globalRand
var globalRand unsafe.Pointer

func drawFrom(chance *rand.Rand) {
	(*lockedRand)(globalRand).rand = chance
}
