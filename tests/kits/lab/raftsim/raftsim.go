// Package raftsim is a stub of raftsim's Go API: the log entry, message and gob helpers that the
// lab adapter's unit tests need.
package raftsim

import (
	"bytes"
	"encoding/gob"
)

type Entry struct {
	Term    uint64
	Command string
}

type Message struct {
	Kind, Label string
	Body        []byte
	Entries     int

	Term, LastIndex, LastTerm, PrevIndex, PrevTerm, Commit uint64
}

func Encode(value interface{}) ([]byte, error) {
	var out bytes.Buffer
	err := gob.NewEncoder(&out).Encode(value)
	return out.Bytes(), err
}

func Decode(b []byte, value interface{}) error {
	return gob.NewDecoder(bytes.NewReader(b)).Decode(value)
}
