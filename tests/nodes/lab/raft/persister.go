package raft

// Persister stands for the lab's type of that name.
type Persister struct {
	state, image []byte
}

// Save replaces the state and the snapshot at once.
func (p *Persister) Save(state, image []byte) { p.state, p.image = state, image }

// ReadRaftState returns the state that was saved last.
func (p *Persister) ReadRaftState() []byte { return p.state }

// ReadSnapshot returns the snapshot that was saved last.
func (p *Persister) ReadSnapshot() []byte { return p.image }
