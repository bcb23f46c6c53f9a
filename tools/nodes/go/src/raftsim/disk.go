package raftsim

import (
	"sort"
	"strings"
)

// A Change is one write to the node's simulated key-value disk. Set, Add and Delete make it, for
// Store.
type Change struct {
	Key    string  `json:"key"`
	Set    *[]byte `json:"set,omitempty"`    // the new value, or nil
	Add    *[]byte `json:"add,omitempty"`    // the bytes to append to the value, or nil
	Delete bool    `json:"delete,omitempty"` // whether to remove the key
}

func copied(value []byte) *[]byte {
	own := append([]byte{}, value...)
	return &own
}

// Set replaces the value of a key.
func Set(key string, value []byte) Change { return Change{Key: key, Set: copied(value)} }

// Add appends to the value of a key.
func Add(key string, value []byte) Change { return Change{Key: key, Add: copied(value)} }

// Delete removes a key.
func Delete(key string) Change { return Change{Key: key, Delete: true} }

// disk is the node's data on the simulated disk, synced or not.
type disk struct {
	data    map[string][]byte // the value of each key
	durable uint64            // the number of the last completed sync; they count from 1
	waiting []chan struct{}   // one for each pending sync, oldest first; closed when it completes
}

// Admit asks whether the disk takes another write. After an error, leave out the Store, and return
// the error to the Raft, which may then go on or end the process. A Sync that fails takes the node
// down in any case.
func (n *Node) Admit() error {
	if n.step.starting || isStandalone() {
		return nil
	} else if _, err := n.kernel.ask("admit"); err != 0 {
		return err
	}
	return nil
}

// Store writes to the simulated disk. A crash leaves all of the changes or none.
func (n *Node) Store(changes ...Change) {
	for _, c := range changes {
		if c.Delete {
			delete(n.disk.data, c.Key)
		} else if c.Set != nil {
			n.disk.data[c.Key] = *c.Set
		} else {
			n.disk.data[c.Key] = append(n.disk.data[c.Key], *c.Add...)
		}
	}
	if len(changes) > 0 {
		n.step.output.Store = append(n.step.output.Store, append([]Change(nil), changes...))
	}
}

// Sync blocks until all that was stored is durable. Other goroutines go on.
func (n *Node) Sync() {
	if d := &n.disk; !n.step.starting {
		done := make(chan struct{})
		d.waiting = append(d.waiting, done)
		n.step.output.Sync = d.durable + uint64(len(d.waiting))
		<-done
	}
}

// synced wakes the callers of Sync whose syncs have this number or a lower one.
func (d *disk) synced(number uint64) {
	for ; d.durable < number; d.durable++ {
		close(d.waiting[0])
		d.waiting = d.waiting[1:]
	}
}

// Load returns a copy of the value of a key, or nil if there is none.
func (n *Node) Load(key string) []byte {
	if value, ok := n.disk.data[key]; ok {
		return *copied(value)
	}
	return nil
}

// Keys returns the keys that begin with a prefix, in order.
func (n *Node) Keys(prefix string) []string {
	var keys []string
	for key := range n.disk.data {
		if strings.HasPrefix(key, prefix) {
			keys = append(keys, key)
		}
	}
	sort.Strings(keys)
	return keys
}
