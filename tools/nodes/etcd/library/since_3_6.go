//go:build since_3_6

// Adapts to etcd's Raft library from version 3.6 on; before_3_6.go is the counterpart.

package main

import (
	secure "crypto/rand"
	"math/rand"
)

// useRandomSource replaces crypto/rand, from which the library draws election timeouts.
func useRandomSource(source *rand.Rand) { secure.Reader = source }

// lastIndex returns the last log index, durable or not. A leader's own Progress counts only durable
// entries.
func (n *node) lastIndex() uint64 {
	unstable := n.unstableLog()
	return unstable.FieldByName("offset").Uint() + uint64(unstable.FieldByName("entries").Len()) - 1
}

// configureSince36 passes on the settings that earlier versions lack. The limit on the bytes in
// flight also limits each message, because the library refuses a window that is smaller.
func (n *node) configureSince36() {
	n.config.StepDownOnRemoval = n.stepsDownOnRemoval
	n.config.MaxInflightBytes = n.maxInflightBytes
	n.config.MaxSizePerMsg = min(n.config.MaxSizePerMsg, n.maxInflightBytes)
}

func setSnapshot(message *Message, snapshot Snapshot) { message.Snapshot = &snapshot }
