package raftsim

import (
	"bytes"
	"encoding/gob"
	"reflect"
)

// A cache of gob encoders and decoders, because a new one spends ten times as long on type
// definitions as on the value. One is reused only if the value is one gob message: an interface
// that holds a struct puts further definitions into the middle, which a stream has only once.
var (
	encoders = map[reflect.Type]*encoder{} // the key is the type that it encodes
	decoders = map[string]*decoder{}       // the key is the definitions that it has read
)

type encoder struct {
	*gob.Encoder
	out   bytes.Buffer // what the Encoder writes to
	types []byte       // the type definitions that it has already written
}

type decoder struct {
	*gob.Decoder
	in bytes.Reader // what the Decoder reads from
}

// gobNumber returns the number at the start of b, and what follows.
func gobNumber(b []byte) (value uint64, rest []byte) {
	if len(b) == 0 {
		return 0, nil
	} else if b[0] < 0x80 {
		return uint64(b[0]), b[1:]
	}
	for size := -int(int8(b[0])); size > 0 && len(b) > 1; size-- {
		b = b[1:]
		value = value<<8 | uint64(b[0])
	}
	return value, b[1:]
}

// splitGob returns the bytes of type definitions at the start of b, and whether exactly one message
// follows.
func splitGob(b []byte) (types int, isPlain bool) {
	for {
		size, rest := gobNumber(b[types:])
		if id, _ := gobNumber(rest); id%2 == 0 || size >= uint64(len(rest)) { // odd: a negative id
			return types, size == uint64(len(rest))
		}
		types = len(b) - len(rest) + int(size)
	}
}

// Encode returns what a new encoder of package gob would, but much sooner.
func Encode(value interface{}) ([]byte, error) {
	t := reflect.TypeOf(value)
	e := encoders[t]
	if delete(encoders, t); e == nil { // another goroutine may come while gob locks
		e = new(encoder)
		e.Encoder = gob.NewEncoder(&e.out)
	}
	e.out.Reset()
	e.out.Write(e.types)
	if err := e.Encode(value); err != nil {
		return nil, err
	}
	b := *copied(e.out.Bytes())
	if types, isPlain := splitGob(b); isPlain {
		e.types, encoders[t] = append(e.types[:0], b[:types]...), e
	}
	return b, nil
}

// Decode does what a new decoder of package gob would, but much sooner.
func Decode(b []byte, value interface{}) error {
	types, isPlain := splitGob(b)
	key := string(b[:types])
	d := decoders[key]
	if d != nil && isPlain {
		delete(decoders, key)
		d.in.Reset(b[types:])
	} else {
		d = new(decoder)
		d.in.Reset(b)
		d.Decoder = gob.NewDecoder(&d.in)
	}
	err := d.Decode(value)
	if err == nil && isPlain {
		decoders[key] = d
	}
	return err
}
