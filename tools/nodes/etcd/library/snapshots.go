// Takes, stores, sends and restores snapshots for a node of etcd's Raft library.

package main

// #include "tools/nodes/etcd/node.h"
import "C"

import (
	"encoding/binary"
	"unsafe"

	"go.etcd.io/etcd/raft"
)

// The election timeouts after which a snapshot without a reply counts as lost, as in etcd's own
// transport.
const snapshotTimeouts = 5

// positionSize is the bytes of a position: a term and an index. A snapshot's Data has the position
// of its configuration entry, then the serialized state machine (image). On the disk, that position
// precedes the members in the metadata instead.
const positionSize = 16

func decodePosition(data []byte) C.struct_sim_position {
	return position(binary.LittleEndian.Uint64(data), binary.LittleEndian.Uint64(data[8:]))
}

// loadSnapshot converts a snapshot on raftsim's disk to the library's form.
func loadSnapshot(from *C.struct_sim_snapshot) Snapshot {
	meta := C.GoBytes(unsafe.Pointer(from.meta), C.int(from.meta_size))
	image := C.GoBytes(unsafe.Pointer(from.image), C.int(from.image_size))
	snapshot := Snapshot{
		Data: append(meta[:positionSize:positionSize], image...),
		Metadata: SnapshotMetadata{
			Index: uint64(from.position.index),
			Term:  uint64(from.position.term),
		},
	}
	must(snapshot.Metadata.ConfState.Unmarshal(meta[positionSize:]))
	return snapshot
}

// writeSnapshot writes a snapshot, and drops the log before an index, or all of it for 0.
func (n *node) writeSnapshot(snapshot *Snapshot, dropBefore uint64) {
	members, err := snapshot.Metadata.ConfState.Marshal()
	must(err)
	at := snapshot.Data[:positionSize:positionSize]
	meta, metaSize := cBytes(append(at, members...))
	image, imageSize := cBytes(snapshot.Data[positionSize:])
	C.etcd_snapshot(n.answers, C.uint64_t(snapshot.Metadata.Term),
		C.uint64_t(snapshot.Metadata.Index), meta, metaSize, image, imageSize,
		C.uint64_t(dropBefore))
	n.out.view.snapshot = position(snapshot.Metadata.Term, snapshot.Metadata.Index)
}

// keepSnapshot installs a durable snapshot that is ahead of the state machine.
func (n *node) keepSnapshot(snapshot Snapshot) {
	n.storage.ApplySnapshot(snapshot)
	n.members = nil
	n.setMembers(decodePosition(snapshot.Data), snapshot.Metadata.ConfState)
}

// restore gives the latest snapshot to the state machine.
func (n *node) restore() {
	snapshot, _ := n.storage.Snapshot()
	metadata := &snapshot.Metadata
	if metadata.Index == 0 {
		return
	}
	image, size := cBytes(snapshot.Data[positionSize:])
	C.etcd_restore(n.out, C.uint64_t(metadata.Term), C.uint64_t(metadata.Index), image, size)
	n.out.view.last_applied = C.uint64_t(metadata.Index)
}

func buildSnapshot(term, index uint64, members *membership, image []byte) Snapshot {
	data := make([]byte, positionSize, positionSize+len(image))
	binary.LittleEndian.PutUint64(data, uint64(members.position.term))
	binary.LittleEndian.PutUint64(data[8:], uint64(members.position.index))
	return Snapshot{
		Data:     append(data, image...),
		Metadata: SnapshotMetadata{Index: index, Term: term, ConfState: members.state},
	}
}

// currentSnapshot returns a new snapshot to send, as etcd does. The one on the disk may be
// from before its receiver was a member, and the library would then ignore it.
func (n *node) currentSnapshot() Snapshot {
	index := uint64(n.out.view.last_applied)
	term, err := n.storage.Term(index)
	must(err)
	image := make([]byte, C.etcd_image_size(n.out))
	if len(image) > 0 {
		data, _ := cBytes(image)
		C.etcd_image(n.out, data)
	}
	return buildSnapshot(term, index, n.membersAt(index), image)
}

// --- the node's own snapshots ---------------------------------------------

// ownSnapshot is a snapshot that this node has taken, and that is not yet durable.
type ownSnapshot struct {
	Snapshot
	keepFrom     uint64 // the first log index to keep
	awaitedWrite uint64 // the ID of the write that makes it durable
}

// storeOwnSnapshot writes the snapshot that raftsim has taken of the state machine, and passes as
// the input.
func (n *node) storeOwnSnapshot(input *C.struct_etcd_input) {
	index := uint64(input.index)
	term, err := n.storage.Term(index)
	if err != nil || index <= uint64(n.out.view.snapshot.index) {
		return // a leader's snapshot covers more
	}
	own := ownSnapshot{keepFrom: max(1, uint64(input.keep_from))}
	own.Snapshot = buildSnapshot(term, index, n.membersAt(index), bytesOf(input))
	n.writeSnapshot(&own.Snapshot, own.keepFrom)
	own.awaitedWrite = uint64(n.answers.last_write)
	n.snapshot = &own
}

// compact drops the log once the snapshot is durable, unless a leader's snapshot has replaced it.
func (n *node) compact() {
	metadata := &n.snapshot.Metadata
	if _, err := n.storage.CreateSnapshot(metadata.Index, &metadata.ConfState, n.snapshot.Data); err == nil {
		n.storage.Compact(n.snapshot.keepFrom - 1)
	}
	n.snapshot = nil
}

// giveUpSnapshots reports timed-out snapshots as failed, so that the library sends to their
// receivers again.
func (n *node) giveUpSnapshots() {
	for id := uint64(1); len(n.snapshotsSentAt) > 0 && id <= uint64(n.nNodes); id++ {
		at, sent := n.snapshotsSentAt[id]
		if sent && n.ticks-at >= uint64(snapshotTimeouts*n.config.ElectionTick) {
			delete(n.snapshotsSentAt, id)
			n.raft.ReportSnapshot(id, raft.SnapshotFailure)
		}
	}
}
