// Calls a solution of MIT's Raft lab by reflection, because the lab's interface differs from year
// to year.

package lab

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"strings"
	"unsafe"

	"raftsim"
)

// ClientEnd takes the place of labrpc's.
type ClientEnd struct {
	call func(method string, args, reply interface{}) bool
}

// Call sends a request and waits for the reply. It returns false if none comes.
func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	return e.call(method, args, reply)
}

// api is what the Rafts of all years of the lab have, beside Start.
type api interface {
	GetState() (term int, leads bool)
}

// server is one Raft, with what the lab's tester gives to it.
type server struct {
	api
	raft    reflect.Value // what Make has returned
	create  reflect.Value // the solution's constructor, Make
	disk    reflect.Value // the lab's *Persister
	applyCh reflect.Value // the channel on which the Raft delivers ApplyMsgs
	made    chan bool     // closed when Make has returned, which may send on applyCh
}

func newServer(create interface{}) *server {
	t := reflect.TypeOf(create)
	return &server{
		create:  reflect.ValueOf(create),
		made:    make(chan bool),
		disk:    reflect.New(t.In(2).Elem()),
		applyCh: reflect.MakeChan(reflect.ChanOf(reflect.BothDir, t.In(3).Elem()), 0),
	}
}

// withSameDisk returns a server that has not started, with a copy of the persister.
func (s *server) withSameDisk() *server {
	other := newServer(s.create.Interface())
	for i, field := range s.saved() {
		*other.saved()[i] = append([]byte(nil), *field...)
	}
	return other
}

// start calls Make for server id, counted from 1 (the lab counts from 0). call sends its RPCs.
func (s *server) start(id, servers int, call func(to int, method string, args, reply interface{}) bool) {
	peers := make([]*ClientEnd, servers)
	for i := range peers {
		to := i + 1
		peers[i] = &ClientEnd{func(method string, args, reply interface{}) bool {
			return call(to, s.methodOf(method), args, reply)
		}}
	}
	made := s.create.Call([]reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(id - 1), s.disk, s.applyCh})
	s.api = made[0].Interface().(api)
	s.raft = reflect.ValueOf(s.api)
	close(s.made)
}

// methodOf returns "RequestVote" for a name such as "Raft.RequestVote". As in labrpc, the first
// part has to be the name of the Raft's type, which is known when Make has returned.
func (s *server) methodOf(name string) string {
	method := name[strings.LastIndex(name, ".")+1:]
	if s.api != nil {
		if wanted := reflect.Indirect(s.raft).Type().Name() + "." + method; name != wanted {
			panic(fmt.Sprintf("unknown service: a call names %q, but labrpc needs %q", name, wanted))
		}
	}
	return method
}

// propose calls Start.
func (s *server) propose(text string) (index, term int, leads bool) {
	results := s.invoke("Start", command(text))
	return int(results[0].Int()), int(results[1].Int()), results[2].Bool()
}

// whenMade waits until Make has returned, and returns the Raft.
func (s *server) whenMade() api {
	<-s.made
	return s.api
}

// fits reports whether the Raft has a method of this name that takes these values.
func (s *server) fits(name string, values ...interface{}) bool {
	method := reflect.ValueOf(s.whenMade()).MethodByName(name)
	fits := method.IsValid() && method.Type().NumIn() == len(values)
	for i := 0; fits && i < len(values); i++ {
		fits = reflect.TypeOf(values[i]).AssignableTo(method.Type().In(i))
	}
	return fits
}

// invoke calls the Raft's method of this name with the values, and returns its results.
func (s *server) invoke(name string, values ...interface{}) []reflect.Value {
	var arguments []reflect.Value
	for _, value := range values {
		arguments = append(arguments, reflect.ValueOf(value))
	}
	return reflect.ValueOf(s.whenMade()).MethodByName(name).Call(arguments)
}

// hasCondInstall reports whether the Raft has CondInstallSnapshot, as in the labs of 2021 and 2022.
func (s *server) hasCondInstall() bool {
	return s.fits(condInstall, 0, 0, []byte{}) && s.raft.MethodByName(condInstall).Type().NumOut() == 1
}

const condInstall = "CondInstallSnapshot"

func (s *server) callCondInstall(d delivery) bool {
	return s.invoke(condInstall, d.term, d.index, d.snapshot)[0].Bool()
}

// snapshotMismatch returns how the Raft differs from the labs' snapshot interface (since 2021), or
// "".
func (s *server) snapshotMismatch() string {
	if !s.fits("Snapshot", 0, []byte{}) {
		return "there is no Snapshot(int, []byte)"
	}
	for _, name := range []string{"SnapshotValid", "Snapshot", "SnapshotTerm", "SnapshotIndex"} {
		if _, has := s.applyCh.Type().Elem().FieldByName(name); !has {
			return "ApplyMsg has no " + name
		}
	}
	if !s.hasCondInstall() && s.raft.MethodByName(condInstall).IsValid() {
		return condInstall + " is not the lab's func(int, int, []byte) bool"
	}
	return ""
}

// takeSnapshot calls Snapshot. Like the lab's tester, it ignores any result.
func (s *server) takeSnapshot(index int, snapshot []byte) { s.invoke("Snapshot", index, snapshot) }

// saved returns the persister's byte slices, which unlike its methods are the same in all years of
// the lab.
func (s *server) saved() (fields []*[]byte) {
	for disk, i := s.disk.Elem(), 0; i < disk.NumField(); i++ {
		if field := disk.Field(i); field.Type() == reflect.TypeOf([]byte(nil)) {
			fields = append(fields, (*[]byte)(unsafe.Pointer(field.UnsafeAddr())))
		}
	}
	return fields
}

// handle gives a request to the Raft's method, and returns its reply.
func (s *server) handle(method string, request []byte) reflect.Value {
	handler := reflect.ValueOf(s.whenMade()).MethodByName(method)
	if !handler.IsValid() || handler.Type().NumIn() != 2 {
		panic("a call names " + method + ", which is not an RPC handler of the Raft")
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	decode(request, args.Interface())
	handler.Call([]reflect.Value{args.Elem(), reply})
	return reply
}

// Requests and replies travel as gobs, as in labrpc: unexported fields are lost,
// and a zero does not overwrite what a reply held before.
func encode(value interface{}) []byte {
	gobs, err := raftsim.Encode(value)
	if err != nil {
		panic(err)
	}
	return gobs
}

func decode(gobs []byte, value interface{}) {
	if err := raftsim.Decode(gobs, value); err != nil {
		panic(err)
	}
}

// delivery is an ApplyMsg. The lab's tester fixes the names of its fields.
type delivery struct {
	isCommand, isSnapshot bool   // CommandValid and SnapshotValid
	index, term           int    // the entry's index, or the snapshot's last index and term
	command               string // empty in an entry of the Raft's own
	snapshot              []byte // the snapshot's data
}

func deliveryOf(message reflect.Value) delivery {
	if valid := message.FieldByName("SnapshotValid"); valid.IsValid() && valid.Bool() {
		return delivery{
			isSnapshot: true,
			index:      int(message.FieldByName("SnapshotIndex").Int()),
			term:       int(message.FieldByName("SnapshotTerm").Int()),
			snapshot:   message.FieldByName("Snapshot").Bytes(),
		}
	}
	valid, index := message.FieldByName("CommandValid"), message.FieldByName("CommandIndex")
	if !index.IsValid() { // before 2018
		index = message.FieldByName("Index")
	}
	return delivery{
		isCommand: !valid.IsValid() || valid.Bool(),
		index:     int(index.Int()),
		command:   commandOf(message.FieldByName("Command")),
	}
}

// command is the type of all values given to Start, which tells them from a Raft's own entries.
type command string

func init() { gob.RegisterName("c", command("")) }

var commandType = reflect.TypeOf(command(""))

func commandOf(v reflect.Value) string {
	if v = dereference(v); v.IsValid() && v.Type() == commandType {
		return v.String()
	}
	return ""
}

// snapshotMark is all that a snapshot holds, because raftsim keeps the state itself. It
// is recognised in any message and in the persister, whatever surrounds it.
type snapshotMark struct {
	index, term uint64 // the position of the last entry
	number      int    // that index as applyCh counts it, which may skip no-ops
}

const markPrefix = "raftsim's snapshot " // begins a snapshotMark's bytes

func (m snapshotMark) bytes() []byte {
	return []byte(fmt.Sprintf("%s%d %d %d.", markPrefix, m.index, m.term, m.number))
}

// markIn finds the first snapshotMark in data.
func markIn(data []byte) (m snapshotMark, found bool) {
	at := bytes.Index(data, []byte(markPrefix))
	if at < 0 {
		return m, false
	}
	_, err := fmt.Fscanf(bytes.NewReader(data[at+len(markPrefix):]), "%d %d %d.", &m.index, &m.term, &m.number)
	return m, err == nil
}

// savedMark returns the snapshot in the persister, and whether there is one.
func (s *server) savedMark() (snapshotMark, bool) {
	if disk, has := s.disk.Interface().(interface{ ReadSnapshot() []byte }); has {
		return markIn(disk.ReadSnapshot())
	}
	return snapshotMark{}, false
}
