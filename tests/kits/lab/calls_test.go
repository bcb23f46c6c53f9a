package lab

// Tests how the adapter for MIT 6.5840 lab Rafts infers the meaning of each field of their RPC
// structs.

import (
	"fmt"
	"reflect"
	"testing"

	"raftsim"
)

// A call is a request and its outcome. For a vote, index and logTerm are those of the
// candidate's last entry. For entries, they are those of the entry before them.
type call struct {
	term, from, index, logTerm, commit int
	yes                                bool
}

var calls = []call{
	{term: 2, from: 4, index: 3, logTerm: 1, commit: 0, yes: true},
	{term: 4, from: 0, index: 7, logTerm: 2, commit: 5},
	{term: 5, from: 2, index: 9, logTerm: 5, commit: 9, yes: true},
	{term: 8, from: 2, index: 14, logTerm: 6, commit: 11},
	{term: 9, from: 1, index: 20, logTerm: 8, commit: 15, yes: true},
}

func (c call) entries() []entry {
	return []entry{{c.term, c.index + 1, command("first")}, {c.term, c.index + 2, command("second")}}
}

type (
	voteArgs  struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }
	voteReply struct {
		Term        int
		VoteGranted bool
	}
	appendArgs struct {
		Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
		Entries                                                 []entry
	}
	appendReply struct {
		Term, ConflictIndex int
		Success             bool
	}
)

func askForVote(c call) interface{}  { return &voteArgs{c.term, c.from, c.index, c.logTerm} }
func replyToVote(c call) interface{} { return &voteReply{c.term, c.yes} }
func sendEntries(c call) interface{} {
	return &appendArgs{c.term, c.from, c.index, c.logTerm, c.commit, c.entries()}
}
func replyToEntries(c call) interface{} { return &appendReply{c.term, 0, c.yes} }

func choose[T any](condition bool, yes, no T) T {
	if condition {
		return yes
	}
	return no
}

// study gives the inference all sample calls of the RPC method `name`, whose kind is "vote" or
// "append".
func (f *findings) study(name, kind string, request, reply func(call) interface{}) {
	f.kinds[name] = kind
	for _, c := range calls {
		args, response := reflect.ValueOf(request(c)), reflect.ValueOf(reply(c))
		f.sample(requestTerm, name, args, uint64(c.term))
		f.sample(choose(kind == "vote", lastIndex, prevIndex), name, args, uint64(c.index))
		f.sample(choose(kind == "vote", lastTerm, prevTerm), name, args, uint64(c.logTerm))
		f.sample(choose(kind == "vote", granted, success), name, response, choose[uint64](c.yes, 1, 0))
		if kind == "append" {
			f.entries[name] = &commandSlices(args)[0]
			f.sample(leaderCommit, name, args, uint64(c.commit))
			if c.yes {
				f.sample(matchIndex, name, response, uint64(c.index+2))
			}
		}
	}
	f.findMethods()
}

const (
	voteRequestFields   = "last-index M: LastLogIndex, last-term M: LastLogTerm, term M: Term"
	appendRequestFields = "prev-index M: PrevLogIndex, prev-term M: PrevLogTerm"
)

var methods = []struct {
	name, kind     string
	request, reply func(call) interface{}
	want           string
}{
	{"the paper's RequestVote", "vote", askForVote, replyToVote, "granted M: VoteGranted, " + voteRequestFields},
	{"the paper's AppendEntries", "append", sendEntries, replyToEntries,
		"leader-commit M: LeaderCommit, " + appendRequestFields + ", success M: Success, term M: Term"},
	{"a refusal in place of a grant", "vote", askForVote, func(c call) interface{} {
		type reply struct{ Refused bool }
		return &reply{!c.yes}
	}, "granted M: Refused, " + voteRequestFields},
	{"a number for the outcome", "vote", askForVote, func(c call) interface{} {
		type reply struct{ Term, Outcome int }
		return &reply{c.term, choose(c.yes, 2, c.term%3*3)}
	}, "granted M: Outcome, " + voteRequestFields},
	{"a text for the outcome", "vote", askForVote, func(c call) interface{} {
		type reply struct{ Err string }
		return &reply{choose(c.yes, "OK", fmt.Sprint("stale ", c.term))}
	}, "granted M: Err, " + voteRequestFields},
	{"a request with the commit index, and the length of the log", "vote", func(c call) interface{} {
		type args struct{ Epoch, LastCommit, Length, Top int }
		return args{c.term, c.commit, c.index + 1, c.logTerm}
	}, replyToVote, "granted M: VoteGranted, last-index M: Length, last-term M: Top, term M: Epoch"},
	{"a header that all requests share, and the last entry as a whole", "vote", func(c call) interface{} {
		type Header struct{ From, Term int }
		type args struct {
			Header
			Last entry
		}
		return &args{Header{c.from, c.term}, entry{Term: c.logTerm, Index: c.index}}
	}, replyToVote, "granted M: VoteGranted, last-index M: Last.Index, last-term M: Last.Term, term M: Header.Term"},
	{"a position in a struct without a name", "vote", func(c call) interface{} {
		type args struct {
			Term int
			Last struct{ Index, Term int }
		}
		return &args{c.term, struct{ Index, Term int }{c.index, c.logTerm}}
	}, replyToVote, "granted M: VoteGranted, last-index M: Last.Index, last-term M: Last.Term, term M: Term"},
	{"a reply with the next index", "append", sendEntries, func(c call) interface{} {
		type reply struct {
			Ok        bool
			NextIndex int
		}
		return &reply{c.yes, c.index + 3}
	}, "leader-commit M: LeaderCommit, match M: NextIndex, " + appendRequestFields + ", success M: Ok, term M: Term"},
	{"a request without the commit index", "append", func(c call) interface{} {
		c.commit = 0
		return sendEntries(c)
	}, replyToEntries, appendRequestFields + ", success M: Success, term M: Term"},
}

func TestMethods(t *testing.T) {
	for _, row := range methods {
		t.Run(row.name, func(t *testing.T) {
			f := newFindings()
			f.hasApplied = true
			f.study("M", row.kind, row.request, row.reply)
			expect(t, "the fields", squeezed(f.summary()), row.want)
			if f.Methods["M"] == nil {
				return
			}
			for _, c := range calls {
				want := raftsim.Message{Kind: row.kind + "_request", Label: "M", Term: uint64(c.term)}
				if row.kind == "vote" {
					want.LastIndex, want.LastTerm = uint64(c.index), uint64(c.logTerm)
				} else {
					want.PrevIndex, want.PrevTerm, want.Entries = uint64(c.index), uint64(c.logTerm), 2
					want.Commit = choose(f.Methods["M"].Commit != nil, uint64(c.commit), 0)
				}
				got := f.request("M", row.request(c))
				got.Body = nil
				expect(t, "the message", *got, want)
				expect(t, "the grant", f.Methods["M"].grants(reflect.ValueOf(row.reply(c))), c.yes)
			}
		})
	}
}

func TestUnreadableMethods(t *testing.T) {
	const noEntries = "no request has a slice of entries, so replies to entries are not checked"
	// It grants a vote in each call.
	always := func(c call) interface{} { return &voteReply{c.term, true} }

	t.Run("a note names the option", func(t *testing.T) {
		f := newFindings()
		f.study("Ask", "vote", askForVote, always)
		expect(t, "the notes", f.notes, []string{"cannot tell which field holds whether a vote is granted, " +
			"so calls of Ask are not checked; name it with --field granted=NAME", noEntries})
		expect(t, "the kind", f.request("Ask", askForVote(calls[0])).Kind, "other")
	})
	t.Run("the option makes it readable", func(t *testing.T) {
		f := newFindings()
		f.parseFieldOptions([]string{"granted=VoteGranted"})
		f.study("Ask", "vote", askForVote, always)
		expect(t, "the notes", f.notes, []string{noEntries})
		expect(t, "a refusal", f.Methods["Ask"].grants(reflect.ValueOf(&voteReply{})), false)
	})
	t.Run("a name that two methods lack is refused with each field once", func(t *testing.T) {
		f := newFindings()
		f.parseFieldOptions([]string{"term=Epoch"})
		f.study("PreVote", "vote", askForVote, replyToVote)
		f.study("Vote", "vote", askForVote, replyToVote)
		expect(t, "the error", fmt.Sprint(f.checkGiven()),
			"--field term=Epoch: there is no such field among CandidateId, LastLogIndex, LastLogTerm, Term")
	})
	t.Run("a reply that is void grants nothing", func(t *testing.T) {
		type reply struct{ Granted, Void bool }
		f := newFindings()
		f.study("Ask", "vote", askForVote, func(c call) interface{} { return &reply{Granted: c.yes} })
		expect(t, "the grant", f.Methods["Ask"].grants(reflect.ValueOf(&reply{true, true})), false)
	})
}

func TestKindsOfRequests(t *testing.T) {
	type marked struct {
		Term, LastLogIndex, LastLogTerm, MessageType int
		IsProbe                                      bool
	}
	type install struct {
		Term int
		Data []byte
	}
	snapshot := snapshotMark{index: 7, term: 2, number: 7}.bytes()

	f := newFindings()
	f.study("Append", "append", sendEntries, replyToEntries)
	f.study("Vote", "vote", func(c call) interface{} { return &marked{c.term, c.index, c.logTerm, 0, false} }, replyToVote)
	f.Methods["Install"] = &method{Kind: "install", Term: &field{Path: []int{0}}}
	f.PreVotes = map[string]bool{
		shapeOf("Vote", reflect.ValueOf(marked{IsProbe: true})):  true,
		shapeOf("Vote", reflect.ValueOf(marked{MessageType: 1})): true,
	}
	for name, row := range map[string]struct {
		method string
		args   interface{}
		want   raftsim.Message
	}{
		"a pre-vote with a flag":   {"Vote", &marked{Term: 3, IsProbe: true}, raftsim.Message{Kind: "other"}},
		"a pre-vote with a number": {"Vote", &marked{Term: 3, MessageType: 1}, raftsim.Message{Kind: "other"}},
		"an unknown method":        {"Ping", &marked{Term: 3}, raftsim.Message{Kind: "other"}},
		"an empty log whose placeholder has a term": {"Vote", &marked{Term: 3, LastLogTerm: 1},
			raftsim.Message{Kind: "vote_request", Term: 3}},
		"a heartbeat after index -1": {"Append", &appendArgs{Term: 3, PrevLogIndex: -1, PrevLogTerm: 1},
			raftsim.Message{Kind: "append_request", Term: 3}},
		"a snapshot": {"Install", &install{3, snapshot},
			raftsim.Message{Kind: "install_request", Term: 3, LastIndex: 7, LastTerm: 2}},
		"a snapshot without its bytes": {"Install", &install{Term: 3}, raftsim.Message{Kind: "other", Term: 3}},
		"a snapshot in an entry": {"Append", &appendArgs{Term: 3, Entries: []entry{{Command: snapshot}}},
			raftsim.Message{Kind: "other", Term: 3}},
	} {
		t.Run(name, func(t *testing.T) {
			got := f.request(row.method, row.args)
			got.Label, got.Body = "", nil
			expect(t, "the message", *got, row.want)
		})
	}
}

func TestDeliveries(t *testing.T) {
	type before2018 struct {
		Index   int
		Command interface{}
	}
	type applyMsg struct {
		CommandValid, SnapshotValid               bool
		Command                                   interface{}
		CommandIndex, SnapshotIndex, SnapshotTerm int
		Snapshot                                  []byte
	}
	for name, row := range map[string]struct {
		message interface{}
		want    delivery
	}{
		"before 2018": {before2018{4, command("x")}, delivery{isCommand: true, index: 4, command: "x"}},
		"a command": {applyMsg{CommandValid: true, CommandIndex: 4, Command: command("x")},
			delivery{isCommand: true, index: 4, command: "x"}},
		"a text of the Raft's own": {applyMsg{CommandValid: true, CommandIndex: 4, Command: "no-op"},
			delivery{isCommand: true, index: 4}},
		"a message that is not valid": {applyMsg{CommandIndex: 4}, delivery{index: 4}},
		"a snapshot": {applyMsg{SnapshotValid: true, SnapshotIndex: 4, SnapshotTerm: 2, Snapshot: []byte("s")},
			delivery{isSnapshot: true, index: 4, term: 2, snapshot: []byte("s")}},
	} {
		t.Run(name, func(t *testing.T) {
			expect(t, "the delivery", deliveryOf(reflect.ValueOf(row.message)), row.want)
		})
	}
}
