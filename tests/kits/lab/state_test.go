package lab

// Tests how the adapter for MIT 6.5840 lab Rafts infers which fields of a student's struct hold the
// Raft state.

import (
	"fmt"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// A serverState is the true Raft state from which a test builds a struct. Servers count from 0;
// vote -1 is none.
type serverState struct {
	term, vote, commit, applied, snapshot int
	terms                                 []int // the terms of the entries from index 1 on
}

var (
	atStart = serverState{vote: -1}
	history = []serverState{
		{term: 1, vote: 2, commit: 3, applied: 0, terms: []int{1, 1, 1}},
		{term: 3, vote: 0, commit: 4, applied: 4, terms: []int{1, 1, 1, 1, 3}},
		{term: 4, vote: 4, commit: 7, applied: 5, snapshot: 2, terms: []int{1, 1, 1, 1, 3, 4, 4}},
		{term: 7, vote: 1, commit: 8, applied: 8, snapshot: 6, terms: []int{1, 1, 1, 1, 3, 4, 4, 7, 7, 7}},
	}
)

func (m serverState) last() int { return len(m.terms) }

type entry struct {
	Term, Index int
	Command     interface{}
}

// entries returns the entries after the snapshot, preceded by this number of dummy entries.
func (m serverState) entries(placeholders int) []entry {
	all := make([]entry, placeholders)
	for i := range all {
		all[i].Index = m.snapshot
	}
	for index := m.snapshot + 1; index <= m.last(); index++ {
		all = append(all, entry{m.terms[index-1], index, command(fmt.Sprint("command ", index))})
	}
	return all
}

func convert[T any](entries []entry, to func(entry) T) (all []T) {
	for _, e := range entries {
		all = append(all, to(e))
	}
	return all
}

// infer runs the inference on the struct that build makes of each state in history; fields are
// --field options.
func infer(t *testing.T, build func(serverState) interface{}, fields ...string) *findings {
	f := newFindings()
	if err := f.parseFieldOptions(fields); err != nil {
		t.Fatal(err)
	}
	f.noteLengths(reflect.ValueOf(build(atStart)))
	f.findLog(reflect.ValueOf(build(history[0])))
	for _, m := range history {
		raft := reflect.ValueOf(build(m))
		if n := f.Log.length(raft); n > 0 {
			f.sample(entryTerm, "", f.Log.in(raft).Index(n-1), uint64(m.term))
		}
		f.sample(theVote, "", raft, uint64(m.vote+1))
		f.sample(commitIndex, "", raft, uint64(m.commit))
		f.sample(snapshotIndex, "", raft, uint64(m.snapshot))
	}
	f.EntryTerm, f.Vote = f.find(entryTerm, ""), f.find(theVote, "")
	f.Commit, f.Snapshot = f.find(commitIndex, ""), f.find(snapshotIndex, "")
	f.Placeholders[1] = f.Placeholders[0]
	return &f
}

// squeezed joins the lines with commas, and collapses white space.
func squeezed(lines []string) string {
	return strings.Join(strings.Fields(strings.Join(lines, ", ")), " ")
}

func expect(t *testing.T, what string, got, want interface{}) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s: %s\n got: %+v\nwant: %+v", t.Name(), what, got, want)
	}
}

type paperRaft struct {
	mu                                  sync.Mutex
	me                                  int
	currentTerm, votedFor               int
	log                                 []entry
	lastApplied, commitIndex            int
	nextIndex, matchIndex               []int
	lastIncludedTerm, lastIncludedIndex int
}

func asInPaper(m serverState) *paperRaft {
	return &paperRaft{me: 3, currentTerm: m.term, votedFor: m.vote, log: m.entries(1), lastApplied: m.applied,
		commitIndex: m.commit, lastIncludedIndex: m.snapshot}
}

func paper(m serverState) interface{} { return asInPaper(m) }

const paperFields = "log log, entry-term Term, vote votedFor, commit commitIndex, snapshot-index lastIncludedIndex"

type raftLog struct {
	Base    int
	Entries []entry
}

// common holds the vote, commit index and snapshot index for test cases that vary only the log.
type common struct{ vote, commit, snapshot int }

func (m serverState) common() common { return common{m.vote, m.commit, m.snapshot} }

const commonFields = "vote common.vote, commit common.commit, snapshot-index common.snapshot"

var layouts = []struct {
	name   string
	build  func(serverState) interface{}
	fields []string
	want   string
}{
	{name: "the names of the paper", build: paper, want: paperFields},
	{
		name: "names that say nothing, and no placeholder",
		build: func(m serverState) interface{} {
			type record struct {
				X interface{}
				Y int
			}
			type raft struct {
				a, b, c, d, e int
				f             []record
			}
			return &raft{m.term, m.applied, m.snapshot, m.commit, m.vote,
				convert(m.entries(0), func(e entry) record { return record{e.Command, e.Term} })}
		},
		want: "log f, entry-term Y, vote e, commit d, snapshot-index c",
	},
	{
		name: "names that mislead",
		build: func(m serverState) interface{} {
			type raft struct {
				votes, votedTerm, leader, commitApplied, done, snapshotTerm, offset int
				log                                                                 []entry
			}
			return &raft{3, m.term, m.vote, m.applied, m.commit, m.term, m.snapshot, m.entries(1)}
		},
		want: "log log, entry-term Term, vote leader, commit done, snapshot-index offset",
	},
	{
		name: "a log with a type of its own, behind a pointer",
		build: func(m serverState) interface{} {
			type raft struct {
				votedFor, commitIndex int
				logs                  *raftLog
			}
			return &raft{m.vote, m.commit, &raftLog{m.snapshot, m.entries(0)}}
		},
		want: "log logs.Entries, entry-term Term, vote votedFor, commit commitIndex, snapshot-index logs.Base",
	},
	{
		name: "a log behind an interface",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				storage interface{}
			}
			return &raft{m.common(), &raftLog{Entries: m.entries(1)}}
		},
		want: "log storage.Entries, entry-term Term, " + commonFields,
	},
	{
		name: "the snapshot's index in the placeholder",
		build: func(m serverState) interface{} {
			type raft struct {
				votedFor, commitIndex int
				log                   []entry
			}
			return &raft{m.vote, m.commit, m.entries(1)}
		},
		want: "log log, entry-term Term, vote votedFor, commit commitIndex, snapshot-index log[0].Index",
	},
	{
		name: "pointers to entries, with nil as the placeholder",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				log []*entry
			}
			return &raft{m.common(), append([]*entry{nil}, convert(m.entries(0), func(e entry) *entry { return &e })...)}
		},
		want: "log log, entry-term Term, " + commonFields,
	},
	{
		name: "entries that wrap an ApplyMsg",
		build: func(m serverState) interface{} {
			type applyMsg struct {
				Command      interface{}
				CommandIndex int
			}
			type wrapped struct {
				Message applyMsg
				Term    int32
			}
			type raft struct {
				common
				log []wrapped
			}
			return &raft{m.common(), convert(m.entries(1), func(e entry) wrapped {
				return wrapped{applyMsg{e.Command, e.Index}, int32(e.Term)}
			})}
		},
		want: "log log, entry-term Term, " + commonFields,
	},
	{
		name: "indexes from 0, and -1 for none",
		build: func(m serverState) interface{} {
			raft := asInPaper(m)
			raft.log, raft.commitIndex, raft.lastIncludedIndex = m.entries(0), m.commit-1, m.snapshot-1
			return raft
		},
		want: paperFields,
	},
	{
		name: "the first index in place of the snapshot's last",
		build: func(m serverState) interface{} {
			raft := asInPaper(m)
			raft.lastIncludedIndex++
			return raft
		},
		want: paperFields,
	},
	{
		name: "a vote and a snapshot that are nil while there is none",
		build: func(m serverState) interface{} {
			type snapshot struct{ Index int }
			type raft struct {
				votedFor    *int
				commitIndex uint64
				snapshot    *snapshot
				log         []entry
			}
			r := &raft{commitIndex: uint64(m.commit), log: m.entries(0)}
			if m.vote >= 0 {
				r.votedFor = &m.vote
			}
			if m.snapshot > 0 {
				r.snapshot = &snapshot{m.snapshot}
			}
			return r
		},
		want: "log log, entry-term Term, vote votedFor, commit commitIndex, snapshot-index snapshot.Index",
	},
	{
		name: "atomic fields",
		build: func(m serverState) interface{} {
			type raft struct {
				votedFor    atomic.Int32
				commitIndex atomic.Uint64
				base        atomic.Value
				log         []entry
			}
			r := &raft{log: m.entries(0)}
			r.votedFor.Store(int32(m.vote))
			r.commitIndex.Store(uint64(m.commit))
			r.base.Store(m.snapshot)
			return r
		},
		want: "log log, entry-term Term, vote votedFor.v, commit commitIndex.v, snapshot-index base.v",
	},
	{
		name: "groups of fields in structs without a name",
		build: func(m serverState) interface{} {
			type raft struct {
				persistent struct {
					votedFor, base int
					log            []entry
				}
				volatile struct{ commitIndex int }
			}
			r := new(raft)
			r.persistent.votedFor, r.persistent.base, r.persistent.log = m.vote, m.snapshot, m.entries(0)
			r.volatile.commitIndex = m.commit
			return r
		},
		want: "log persistent.log, entry-term Term, vote persistent.votedFor, commit volatile.commitIndex, " +
			"snapshot-index persistent.base",
	},
	{
		name: "entries without a type name, and a named struct in them",
		build: func(m serverState) interface{} {
			type id struct{ Index, Term int }
			type element = struct {
				ID      id
				Command interface{}
			}
			type raft struct {
				common
				log []element
			}
			return &raft{m.common(), convert(m.entries(1), func(e entry) element { return element{id{e.Index, e.Term}, e.Command} })}
		},
		want: "log log, entry-term ID.Term, " + commonFields,
	},
	{
		name: "a helper that points back to the Raft, and one that points to itself",
		build: func(m serverState) interface{} {
			type ring struct {
				owner interface{}
				next  *ring
			}
			type raft struct {
				helper ring
				common
				log []entry
			}
			r := &raft{common: m.common(), log: m.entries(1)}
			r.helper = ring{r, &r.helper}
			return r
		},
		want: "log log, entry-term Term, " + commonFields,
	},
	{
		name: "a queue that has as many commands as the log",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				queue, log []entry
			}
			return &raft{m.common(), m.entries(0), m.entries(1)}
		},
		want: "log log, entry-term Term, " + commonFields,
	},
	{
		name: "a queue with fewer commands and a better name",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				newEntries, tail []entry
			}
			return &raft{m.common(), m.entries(1)[:m.last()-m.snapshot], m.entries(1)}
		},
		want: "log tail, entry-term Term, " + commonFields,
	},
	{
		name: "copies that a name or a shorter path decides between",
		build: func(m serverState) interface{} {
			type raft struct {
				saved                     common
				leader, vote, commit, cut int
				log                       []entry
			}
			return &raft{m.common(), m.vote, m.vote, m.commit, m.snapshot, m.entries(0)}
		},
		want: "log log, entry-term Term, vote vote, commit commit, snapshot-index saved.snapshot",
	},
	{
		name: "a commit index that is wrong once",
		build: func(m serverState) interface{} {
			raft := asInPaper(m)
			if m.term == 4 {
				raft.commitIndex = 1
			}
			return raft
		},
		want: strings.Replace(paperFields, "commit commitIndex, ", "", 1),
	},
	{
		name: "a log in a map",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				log map[int]entry
			}
			r := &raft{m.common(), map[int]entry{}}
			for _, e := range m.entries(0) {
				r.log[e.Index] = e
			}
			return r
		},
		want: commonFields,
	},
	{
		name: "terms and commands in two slices",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				terms    []int
				commands []interface{}
			}
			return &raft{m.common(), m.terms, convert(m.entries(0), func(e entry) interface{} { return e.Command })}
		},
		want: commonFields,
	},
	{
		name: "a slice that has its full length from the start",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				log []entry
			}
			r := &raft{m.common(), make([]entry, 100)}
			copy(r.log, m.entries(1))
			return r
		},
		want: commonFields,
	},
	{
		name:   "a field that the user names, although it disagrees",
		build:  paper,
		fields: []string{"commit=LASTAPPLIED"},
		want:   strings.Replace(paperFields, "commitIndex", "lastApplied", 1),
	},
	{
		name: "a log that the user names",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				log   []entry
				store raftLog
			}
			return &raft{m.common(), m.entries(0), raftLog{Entries: m.entries(1)}}
		},
		fields: []string{"log=store.Entries"},
		want:   "log store.Entries, entry-term Term, " + commonFields,
	},
	{
		name: "a name of the user's that is also the end of a longer one",
		build: func(m serverState) interface{} {
			type raft struct {
				common
				vote int
				old  common
				log  []entry
			}
			return &raft{m.common(), m.vote, m.common(), m.entries(0)}
		},
		fields: []string{"vote=vote", "commit=common.commit", "snapshot-index=snapshot"},
		want:   "log log, entry-term Term, vote vote, commit common.commit, snapshot-index common.snapshot",
	},
}

func TestLayouts(t *testing.T) {
	for _, row := range layouts {
		t.Run(row.name, func(t *testing.T) {
			f := infer(t, row.build, row.fields...)
			expect(t, "the fields", squeezed(f.summary()), row.want)
			expect(t, "the error", f.checkGiven(), nil)
			for _, m := range append(history, atStart) {
				raft := reflect.ValueOf(row.build(m))
				expect(t, "the vote", f.Vote.number(raft), uint64(m.vote+1))
				expect(t, "the snapshot's index", f.Snapshot.number(raft), uint64(m.snapshot))
				if f.Commit != nil && f.Commit.Name != "lastApplied" {
					expect(t, "the commit index", f.Commit.number(raft), uint64(m.commit))
				}
				if f.Log != nil {
					expectLog(t, f.logOf(raft), m)
				}
			}
		})
	}
}

func expectLog(t *testing.T, view log, m serverState) {
	t.Helper()
	expect(t, "the last index", view.last, uint64(m.last()))
	for _, e := range m.entries(0) {
		got := view.entry(uint64(e.Index))
		expect(t, "an entry", entry{int(got.Term), e.Index, command(got.Command)}, e)
	}
	for _, index := range []int{m.snapshot, m.last() + 1} {
		expect(t, "an entry outside the log", view.has(uint64(index)), false)
	}
}

func TestLeftovers(t *testing.T) {
	type raft struct {
		log  []entry
		free int // the index after the last entry
	}
	m := history[1]
	l := layout{Log: &field{Path: []int{0}}, End: &field{Path: []int{1}, Add: -1}, Placeholders: [2]int{1, 1}}
	for name, row := range map[string]struct{ free, last int }{
		"the end hides what is behind it": {free: 3, last: 2},
		"the end can hide all entries":    {free: 1, last: 0},
		"an end beyond the slice":         {free: 9, last: m.last()},
	} {
		t.Run(name, func(t *testing.T) {
			expect(t, "the last index", l.logOf(reflect.ValueOf(raft{m.entries(1), row.free})).last, uint64(row.last))
		})
	}
}

func TestSnapshotTerm(t *testing.T) {
	type raft struct {
		term, kept, copied int
		log                []entry
	}
	build := func(term, kept, copied int) reflect.Value {
		return reflect.ValueOf(raft{term, kept, copied, []entry{{Term: copied}}})
	}
	for name, row := range map[string]struct {
		placeholders int
		given, want  string
	}{
		"all that agree count, also a placeholder": {1, "", "kept, copied, log[0].Term"},
		"the entry after the snapshot does not":    {0, "", "kept, copied"},
		"the user names one":                       {1, "kept", "kept"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFindings()
			f.Log, f.EntryTerm, f.Placeholders[1], f.given[snapshotTerm] = &field{Name: "log"}, &field{}, row.placeholders, row.given
			f.sampleSnapshot(build(1, 9, 9), snapshotMark{})
			f.sampleSnapshot(build(1, 1, 1), snapshotMark{index: 2, term: 1})
			f.sampleSnapshot(build(4, 3, 3), snapshotMark{index: 6, term: 3})
			f.findSnapshotTerm()
			var names []string
			for _, p := range f.SnapshotTerm {
				names = append(names, p.Name)
			}
			expect(t, "the fields", strings.Join(names, ", "), row.want)
			expect(t, "beside a wrong copy", f.snapshotTerm(build(5, 5, 7), 5), uint64(5))
			expect(t, "if all are wrong", f.snapshotTerm(build(7, 7, 7), 5), uint64(7))
		})
	}
}

func TestGuessedFields(t *testing.T) {
	unusual := func(m serverState) interface{} {
		type raft struct {
			choice, commit, cut int
			log                 []entry
		}
		return &raft{m.vote, m.commit, m.snapshot, m.entries(0)}
	}
	const start = "these fields were recognised only by their values: "
	t.Run("usual names", func(t *testing.T) { expect(t, "the guess", infer(t, paper).guessedFields(), "") })
	t.Run("other names", func(t *testing.T) {
		expect(t, "the guess", infer(t, unusual).guessedFields(), start+"vote=choice, snapshot-index=cut")
	})
	t.Run("a name that the user gives", func(t *testing.T) {
		expect(t, "the guess", infer(t, unusual, "vote=choice").guessedFields(), start+"snapshot-index=cut")
	})
}

func TestOptions(t *testing.T) {
	const usage = ": write MEANING=NAME, where MEANING is one of log, log-end, entry-term, vote, commit, snapshot-index, " +
		"snapshot-term, term, last-index, last-term, prev-index, prev-term, leader-commit, granted, success, match"
	for _, option := range []string{"vote", "vote=", "choice=votedFor"} {
		t.Run(option, func(t *testing.T) {
			f := newFindings()
			expect(t, "the error", fmt.Sprint(f.parseFieldOptions([]string{option})), "--field "+option+usage)
		})
	}
	for option, want := range map[string]string{
		"entry-term=Epoch": "--field entry-term=Epoch: there is no such field among Command, Index, Term",
		"entry-term=erm":   "--field entry-term=erm: there is no such field among Command, Index, Term",
		"entry-term=term":  "<nil>",
		"granted=Unseen":   "<nil>", // no reply was seen, so it may exist
	} {
		t.Run(option, func(t *testing.T) {
			expect(t, "the error", fmt.Sprint(infer(t, paper, option).checkGiven()), want)
		})
	}
}

func TestAgreement(t *testing.T) {
	type sample struct{ value, fact int }
	for name, row := range map[string]struct {
		samples []sample
		want    float64
	}{
		"all agree":                          {[]sample{{1, 1}, {2, 2}}, 1},
		"one fact proves nothing":            {[]sample{{1, 1}, {1, 1}}, 0},
		"a frequent fact counts only once":   {[]sample{{1, 1}, {1, 1}, {1, 1}, {1, 2}}, 0.5},
		"a fact that is right half the time": {[]sample{{1, 1}, {2, 2}, {7, 2}}, 0.75},
		"a negative number stands for none":  {[]sample{{-1, 0}, {2, 2}}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			var s samples
			for _, each := range row.samples {
				s.add(reflect.ValueOf(each), uint64(each.fact))
			}
			expect(t, "the agreement", s.agreement(s.fields[0], false), row.want)
		})
	}
}
