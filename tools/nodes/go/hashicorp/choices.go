package main

import (
	"encoding/binary"
	"math/rand"
	"raftsim"
)

// choices are the ways to use the library for which a scenario has no key. Each node draws its own.
type choices struct {
	// the most requests in flight in a pipeline; 0: the transport has no pipelines
	pipelineDepth int
	batchesInput  bool // the library's BatchApplyCh
	batchesApply  bool // whether the state machine is a BatchingFSM
	isMonotonic   bool // whether the log store is a MonotonicLogStore
	verifiesReads bool // whether reads use VerifyLeader, and not a Barrier each
}

// choicesKey holds the seed of the choices on the node's disk. They must outlast a restart, because
// raftsim compares a cluster's speed before and after one.
const choicesKey = "choices"

func drawChoices(n *raftsim.Node) choices {
	if n.Load(choicesKey) == nil { // the library's own generator starts from n.Seed
		n.Store(raftsim.Set(choicesKey, binary.BigEndian.AppendUint64(nil, ^n.Seed)))
	}
	random := rand.New(rand.NewSource(int64(binary.BigEndian.Uint64(n.Load(choicesKey)))))
	return choices{
		pipelineDepth: []int{0, 2, 128}[random.Intn(3)], // NetworkTransport has had both limits
		batchesInput:  random.Intn(2) == 0,
		batchesApply:  random.Intn(2) == 0,
		isMonotonic:   random.Intn(3) == 0,
		verifiesReads: random.Intn(3) != 0,
	}
}
