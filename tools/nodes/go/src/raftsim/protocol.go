// The JSON lines that this process exchanges with the simulator, and the pipe that carries them.

package raftsim

import (
	"bytes"
	"encoding/json"
	"strings"
	"syscall"
	"unsafe"

	"raftsim/sites"
)

const (
	usualCommands   = 200 // the default number of client commands in a run
	usualValueBytes = 64  // the default limit on a client's value

	// A command has a header of 32 bytes and a key of up to 8, and then at most two
	// values: four digits for each byte of a value.
	commandDigits = 80

	// raftsim gives a stand-in for a command that is too long, of at least five bytes.
	minCommandDigits = 10
)

// input is a line from raftsim. Handling one is a step. Times are in microseconds.
type input struct {
	Input string // its kind, such as "start", "timer" or "message"
	Now   int64  `json:"now_us"` // the node's monotonic clock
	Day   int64  `json:"day_us"` // the time of day minus Now; 0: unchanged
	ID    uint64 // identifies a client's request

	// pairs of a descriptor and its poll(2) events; valid until the next system call
	ready    lineReader
	done     []int   // pairs of a finished disk call's number and its result
	from     int     // the node that sent packet
	packet   *packet // the message that arrives
	Command  string  // the command to propose
	Key      string  // the key of a client's read or write
	Value    string  // the value to write or append
	Sync     uint64  // the number of the last sync that is durable
	Lease    bool    // whether a read may rely on a lease
	Members  Members // the wanted members; in "start", the initial ones
	To       int     // the node that is to take over the leadership; 0: any
	Index    uint64  // the last index of the snapshot to take
	KeepFrom uint64  `json:"keep_from"` // the first log index to keep after that snapshot

	// The keys of "start".

	// Nodes: how many; Life: this node's starts; Vote: as stored
	Node, Nodes, Life, Vote int
	Seed, Term              uint64              // Term is the stored term
	Log                     []Entry             // the stored entries
	Data                    map[string][][]byte // for each stored key, the parts of its value
	ElectionMin             int64               `json:"election_timeout_min_us"`
	ElectionMax             int64               `json:"election_timeout_max_us"`
	Heartbeat               int64               `json:"heartbeat_interval_us"`
	MaxEntries              int                 `json:"max_entries_per_message"`
	PreVote                 bool                `json:"pre_vote"`
	CheckQuorum             bool                `json:"check_quorum"`
	// entries between snapshots; 0: never
	SnapshotEvery uint64 `json:"snapshot_every"`
	SnapshotKeep  uint64 `json:"snapshot_keep"`     // entries to keep behind a snapshot
	PreemptsUntil int64  `json:"preempts_until_us"` // when preemptions end; 0: none
}

// output is the node's answer to raftsim at the end of a step. Times are in microseconds.
type output struct {
	Role     string    `json:"role,omitempty"`
	Leads    *bool     `json:"leads,omitempty"` // whether it is the leader, if Role is empty
	Term     uint64    `json:"term"`
	Vote     *int      `json:"vote,omitempty"`
	Snapshot *Position `json:"snapshot,omitempty"` // the end of a new snapshot
	Truncate uint64    `json:"truncate,omitempty"` // the first log index to remove; 0: none
	Append   []Entry   `json:"append,omitempty"`   // new log entries, added after Truncate
	Commit   *uint64   `json:"commit,omitempty"`
	Apply    []applied `json:"apply,omitempty"`    // what the state machine got in this step
	Applied  uint64    `json:"applied,omitempty"`  // the last applied index
	Accepted bool      `json:"accepted,omitempty"` // the command, change or transfer was accepted
	// if not: the leader to ask (0: unknown), or "later"
	Rejected interface{} `json:"rejected,omitempty"`
	Ready    []uint64    `json:"ready,omitempty"`   // the IDs of the reads that may now be served
	Refused  []refusal   `json:"refused,omitempty"` // the reads that the Raft has refused
	// the outcomes of clients' key-value requests
	Results  []result   `json:"results,omitempty"`
	Store    [][]Change `json:"store,omitempty"`       // disk writes, in atomic groups
	Sync     uint64     `json:"sync,omitempty"`        // the number of a sync to begin; 0: none
	Deadline int64      `json:"deadline_us,omitempty"` // the instant of the next timer; 0: none
	// the longest sleep or timeout so far; 0: unchanged
	Longest int64 `json:"longest_wait_us,omitempty"`
	Threads int   `json:"threads,omitempty"` // the number of goroutines; 0: about as before

	// whether a goroutine may be in the middle of changing the Raft's state
	Unfinished bool `json:"unfinished,omitempty"`
	// the receivers of messages that raftsim cannot parse
	SentTo    []int  `json:"sent_to,omitempty"`
	Preempted string `json:"held,omitempty"` // where a goroutine was preempted, or ""

	send []*packet // the messages to send
}

func (a *output) noteSentTo(node int) {
	if isNode(node) && node != theNode.ID && !contains(a.SentTo, node) {
		a.SentTo = append(a.SentTo, node)
	}
}

// applied is a command that was applied at Index, or a restored snapshot that ends at the index
// Restore.
type applied struct {
	Index   uint64  `json:"index,omitempty"`
	Command string  `json:"command,omitempty"`
	Restore *uint64 `json:"restore,omitempty"`
}

type refusal struct {
	ID     uint64 `json:"id"`               // the ID of the read that is refused
	Leader int    `json:"leader,omitempty"` // the node to ask instead; 0: unknown
}

// clientCommand returns the text if it can be a client's command (hexadecimal), and otherwise "".
func clientCommand(command string) string {
	if len(command)%2 != 0 || strings.Trim(command, "0123456789abcdef") != "" {
		return ""
	}
	return command
}

func contains[T comparable](list []T, item T) bool {
	for _, each := range list {
		if each == item {
			return true
		}
	}
	return false
}

// Go has min and max only from 1.21 on.
func min[T ~int | ~int64 | ~uint64](a, b T) T {
	if a < b {
		return a
	}
	return b
}

func max[T ~int | ~int64 | ~uint64](a, b T) T {
	if a > b {
		return a
	}
	return b
}

// substituted describes each library that the build took in place of a module that was not
// downloaded.
var substituted []string

// declaration returns the line that tells raftsim, before any run, what this Raft supports.
func (o *Options) declaration() map[string]interface{} {
	shows := []string{"log"}
	for _, name := range []string{"role", "vote", "commit"} {
		if !contains(o.Hides, name) {
			shows = append(shows, name)
		}
	}
	features, service := splitFeatures(o.Features)
	declared := map[string]interface{}{
		"features":          features,
		"service":           service,
		"assumes":           append([]string{"ticks", "late_messages"}, o.Assumes...),
		"shows":             shows,
		"stays_alive":       true,
		"watches":           true,
		"prints_stack":      true,
		"storage":           "files",
		"calls":             o.Storage != "raftsim",
		"scratch_files":     o.ScratchFiles,
		"detects_damage":    o.DetectsDamage,
		"takes_initial":     o.TakesInitial,
		"usual_commands":    usualCommands,
		"usual_value_bytes": usualValueBytes,
	}
	if o.MaxCommandLength != 0 && o.MaxCommandLength < minCommandDigits {
		Fail("Options.MaxCommandLength is %d, but a command needs %d digits. "+
			"With hex.DecodeString it takes half as many bytes", o.MaxCommandLength, minCommandDigits)
	}
	declareIf := func(isSet bool, key string, value interface{}) {
		if isSet {
			declared[key] = value
		}
	}
	timeout, code := o.ElectionTimeout, sites.Code()
	declareIf(o.MaxCommands != 0, "max_commands", o.MaxCommands)
	declareIf(o.MaxCommandLength >= commandDigits+4, "max_value_bytes", (o.MaxCommandLength-commandDigits)/4)
	declareIf(o.MaxCommandLength != 0, "max_command_bytes", o.MaxCommandLength/2)
	declareIf(o.Name != "", "name", o.Name)
	declareIf(o.Storage != "", "storage", o.Storage)
	declareIf(o.MinNodes != 0, "min_nodes", o.MinNodes)
	declareIf(timeout[0] != 0, "election_timeout_us", []int64{timeout[0].Microseconds(), timeout[1].Microseconds()})
	for key, value := range o.More {
		declared[key] = value
	}
	declareIf(substituted != nil, "substituted", substituted)
	declareIf(code != nil, "lines", json.RawMessage(code))
	return map[string]interface{}{"declare": declared}
}

// pipe is the connection to raftsim. Its allocations do not depend on the pieces in which lines
// arrive.
type pipe struct {
	out  uintptr      // the real descriptor that leads to raftsim
	line []byte       // the buffer for the line being read
	text bytes.Buffer // the buffer for an output's JSON, without packets
	sent []byte       // the buffer for an output with its packets
	wire wire         // encodes the packets

	shadow shadow // the forked process that repeats a step to trace it
}

// open moves the pipe from descriptor 1 to p.out, and sends what the program prints to standard
// error.
func (p *pipe) open() {
	p.out, _, _ = realCall(syscall.SYS_DUP, 1, 0, 0, 0, 0, 0)
	realCall(syscall.SYS_DUP3, 2, 1, 0, 0, 0, 0)
	p.line = make([]byte, 1<<14)
}

// exit ends the process. os.Exit would count as a crash of the Raft.
func exit(code uintptr) { realCall(syscall.SYS_EXIT_GROUP, code, 0, 0, 0, 0, 0) }

// transfer makes one read or write (system call trap), and returns its size. It exits if the pipe
// is closed.
func transfer(trap, fd uintptr, b []byte) int {
	for {
		n, _, err := realCall(trap, fd, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)), 0, 0, 0)
		if err == 0 && n > 0 {
			return int(n)
		} else if err != syscall.EINTR {
			exit(0)
		}
	}
}

// readLine returns an input or a reply. raftsim sends no line before it has got one.
func (p *pipe) readLine() []byte {
	if p.shadow.isSelf {
		return p.shadow.next()
	}
	size := 0
	for size == 0 || p.line[size-1] != '\n' {
		if size == len(p.line) {
			p.line = append(p.line, p.line...)
		}
		size += transfer(syscall.SYS_READ, 0, p.line[size:])
	}
	if p.shadow.exists {
		p.shadow.pass(p.line[:size])
	}
	return p.line[:size]
}

func (p *pipe) read() *input {
	in := new(input)
	if err := in.parse(p.shadow.begin(p.readLine(), p.out)); err != nil {
		Fail("this program is a node for 'raftsim --node', and cannot read its input: %v", err)
	} else if in.Input == "stop" {
		exit(stopped)
	}
	return in
}

func (p *pipe) write(b []byte) {
	if p.shadow.isSelf {
		p.shadow.compare(b)
		return
	} else if p.shadow.exists {
		p.shadow.pass(b)
	}
	for len(b) > 0 {
		b = b[transfer(syscall.SYS_WRITE, p.out, b):]
	}
}

// send writes one line: the value's keys, and the packets if there are any.
func (p *pipe) send(value interface{}, packets ...*packet) {
	p.text.Reset()
	if err := json.NewEncoder(&p.text).Encode(value); err != nil {
		Fail("%v", err)
	}
	if len(packets) == 0 {
		p.writeOutput(p.text.Bytes())
		return
	}
	p.sent = append(append(p.sent[:0], bytes.TrimSuffix(p.text.Bytes(), []byte("}\n"))...), `,"send":[`...)
	for _, each := range packets {
		p.sent = append(p.wire.appendPacket(p.sent, each), ',')
	}
	p.writeOutput(append(p.sent[:len(p.sent)-1], "]}\n"...))
}

// writeOutput writes a step's output, with the newly covered source lines and any trace added.
func (p *pipe) writeOutput(line []byte) {
	if theNode.Life > 0 && !isStandalone() && !bytes.HasPrefix(line, []byte(`{"error":`)) {
		line = sites.WithNewLines(line)
	}
	if p.shadow.isSelf {
		p.shadow.report(line)
	} else if p.shadow.exists {
		p.shadow.complete(line, p)
	} else {
		p.write(line)
	}
}
