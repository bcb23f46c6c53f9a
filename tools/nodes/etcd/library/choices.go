// Draws the ways to use etcd's Raft library for which a scenario has no key.

package main

import "math/rand"

// choices are drawn anew at each start of a node.
type choices struct {
	maxCommittedBytes  uint64 // MaxCommittedSizePerReady, or 0 for no limit
	reportsUnreachable bool   // whether to call ReportUnreachable for a silent follower
	stepsDownOnRemoval bool   // StepDownOnRemoval, from version 3.6 on
	proposesOldType    bool   // whether a single change is a ConfChange, and not a ConfChangeV2
}

func drawChoices(seed uint64) choices {
	// election timeouts are drawn from the seed itself
	random := rand.New(rand.NewSource(int64(^seed)))
	return choices{
		// a Ready has at least one entry
		maxCommittedBytes:  []uint64{0, 0, 1, 256}[random.Intn(4)],
		reportsUnreachable: random.Intn(2) == 0,
		stepsDownOnRemoval: random.Intn(2) == 0,
		proposesOldType:    random.Intn(2) == 0,
	}
}
