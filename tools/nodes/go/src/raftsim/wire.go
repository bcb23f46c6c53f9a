package raftsim

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"strconv"
)

// This file encodes messages, and parses frequent inputs, without encoding/json, which is too slow.
// A message has the keys that raftsim reads, and then under packetKey the whole packet in base 64.
const packetKey = `,"packet":"`

// A packet is a message on raftsim's network.
type packet struct {
	To int // the receiving node
	Message

	Call     uint64 // the RPC's number, also in its reply; 0 if no reply is awaited
	CalledAt int    // when the request was sent, in microseconds of the caller's clock
	IsReply  bool   // whether it is the reply to an RPC
	Invokes  bool   // whether the receiver is to call the exported method that Message.Label names

	requestTerm uint64 // in a reply: the request's term; it is not sent
}

// reportedTerm returns the term that raftsim reads. A caller knows to which request a reply
// belongs, so a grant counts for that term, even if the Raft has put an older one into its reply.
func (p *packet) reportedTerm() uint64 {
	if p.Granted && p.Term < p.requestTerm && p.Kind != "pre_vote_response" {
		return p.requestTerm
	}
	return p.Term
}

// wire encodes fields to b, or with reads decodes them from b, so that one list of fields serves
// both.
type wire struct {
	b     []byte
	reads bool
}

// counts, numbers, flags, bytes, texts and packet each encode or decode fields of their type.
func (w *wire) counts(fields ...*uint64) {
	for _, field := range fields {
		if w.reads {
			value, size := binary.Uvarint(w.b)
			*field, w.b = value, w.b[size:]
		} else {
			w.b = binary.AppendUvarint(w.b, *field)
		}
	}
}

func (w *wire) numbers(fields ...*int) {
	for _, field := range fields {
		value := uint64(*field)
		w.counts(&value)
		*field = int(value)
	}
}

func (w *wire) flags(fields ...*bool) {
	var bits uint64
	for i, field := range fields {
		if *field {
			bits |= 1 << i
		}
	}
	w.counts(&bits)
	for i, field := range fields {
		*field = bits>>i&1 != 0
	}
}

func (w *wire) bytes(field *[]byte) {
	size := len(*field)
	if w.numbers(&size); !w.reads {
		w.b = append(w.b, *field...)
	} else if size > 0 {
		*field, w.b = w.b[:size:size], w.b[size:]
	}
}

func (w *wire) texts(fields ...*string) {
	for _, field := range fields {
		value := []byte(*field)
		if w.bytes(&value); w.reads {
			*field = string(value)
		}
	}
}

func (w *wire) packet(p *packet) {
	w.texts(&p.Kind, &p.Label, &p.Text)
	w.counts(&p.Term, &p.LastTerm, &p.LastIndex, &p.PrevTerm, &p.PrevIndex, &p.Commit, &p.Match, &p.Call)
	w.numbers(&p.Entries, &p.CalledAt)
	w.flags(&p.Granted, &p.Transfer, &p.IsReply, &p.Invokes)
	w.bytes(&p.Body)
}

// key includes its JSON punctuation
func appendNumber(line []byte, key string, value uint64) []byte {
	return strconv.AppendUint(append(line, key...), value, 10)
}

func appendText(line []byte, key, text string) []byte { // appends nothing for an empty text
	for _, c := range []byte(text) {
		if c < ' ' || c > '~' || c == '"' || c == '\\' {
			quoted, _ := json.Marshal(text)
			return append(append(line, key...), quoted...)
		}
	}
	if text == "" {
		return line
	}
	return append(append(append(append(line, key...), '"'), text...), '"')
}

// appendPacket appends p to line, as the JSON object that raftsim expects.
func (w *wire) appendPacket(line []byte, p *packet) []byte {
	line = appendNumber(line, `{"to":`, uint64(p.To))
	line = appendText(line, `,"kind":`, p.Kind)
	line = appendText(line, `,"label":`, p.Label)
	line = appendText(line, `,"text":`, p.Text)
	line = appendNumber(line, `,"term":`, p.reportedTerm())
	switch p.Kind {
	case "append_request":
		line = appendNumber(line, `,"prev_term":`, p.PrevTerm)
		line = appendNumber(line, `,"prev_index":`, p.PrevIndex)
		line = appendNumber(line, `,"entries":`, uint64(p.Entries))
		line = appendNumber(line, `,"commit":`, p.Commit)
	case "vote_request", "pre_vote_request", "install_request":
		line = appendNumber(line, `,"last_term":`, p.LastTerm)
		line = appendNumber(line, `,"last_index":`, p.LastIndex)
		line = strconv.AppendBool(append(line, `,"transfer":`...), p.Transfer)
	case "append_response", "install_response", "vote_response", "pre_vote_response":
		line = strconv.AppendBool(append(line, `,"granted":`...), p.Granted)
		line = appendNumber(line, `,"match":`, p.Match)
	}
	w.b = w.b[:0]
	w.packet(p)
	line = append(line, packetKey...)
	start := len(line)
	line = append(line, make([]byte, base64.RawStdEncoding.EncodedLen(len(w.b)))...)
	base64.RawStdEncoding.Encode(line[start:], w.b)
	return append(line, `"}`...)
}

// after returns the rest of line after the first occurrence of key.
func after(line []byte, key string) lineReader { return line[bytes.Index(line, []byte(key))+len(key):] }

func numberIn(line []byte, key string) int { // returns the number after key
	rest := after(line, key)
	return rest.number()
}

// textIn returns the text between the key and the next quote.
func textIn(line []byte, key string) []byte {
	text := after(line, key)
	return text[:bytes.IndexByte(text, '"')]
}

// parse reads the frequent inputs without encoding/json.
func (in *input) parse(line []byte) error {
	switch {
	case bytes.HasPrefix(line, []byte(`{"input":"timer"`)):
		in.Input = "timer"
	case bytes.HasPrefix(line, []byte(`{"input":"ready"`)):
		lists := lineReader(line)
		in.Input, in.ready = "ready", lists.between('[', ']')
		for done := lists.between('[', ']'); len(done) > 0; {
			in.done = append(in.done, done.number())
		}
	case bytes.HasPrefix(line, []byte(`{"input":"synced"`)):
		in.Input, in.Sync = "synced", uint64(numberIn(line, `"sync":`))
	case bytes.HasPrefix(line, []byte(`{"input":"command"`)):
		in.Input, in.Command = "command", string(textIn(line, `,"command":"`))
	case bytes.HasPrefix(line, []byte(`{"input":"message"`)):
		text := textIn(line, packetKey)
		w := wire{make([]byte, base64.RawStdEncoding.DecodedLen(len(text))), true}
		if _, err := base64.RawStdEncoding.Decode(w.b, text); err != nil {
			return err
		}
		in.Input, in.from, in.packet = "message", numberIn(line, `"from":`), new(packet)
		w.packet(in.packet)
	default:
		return json.Unmarshal(line, in)
	}
	rest := after(line, `"now_us":`)
	if in.Now = int64(rest.number()); bytes.HasPrefix(rest, []byte(`,"day_us":`)) {
		rest = after(rest, ":")
		in.Day = int64(rest.number())
	}
	return nil
}
