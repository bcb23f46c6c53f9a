// Evaluates the survey: a trial run that shows which fields of a solution of MIT's Raft lab hold
// what.

package lab

import (
	"fmt"
	"reflect"
	"regexp"
	"sort"
	"strings"
)

// A meaning is a part of Raft's state or RPCs that a field can hold, such as the commit index.
type meaning struct {
	option string // its name in the build's option --field MEANING=NAME
	what   string // its description in a warning
	usual  string // a pattern of the usual names of such a field
	// the least share of samples that a field must match; the Raft may be wrong
	minAgreement float64
	isFlag       bool // whether the field holds a yes or no, not a number
}

func (m *meaning) isUsualName(name string) bool {
	matches, _ := regexp.MatchString("(?i)"+m.usual, name)
	return matches
}

var (
	theLog        = &meaning{option: "log", what: "the log", usual: "log|entr"}
	logEnd        = &meaning{option: "log-end", what: "the log's last index", usual: "last|next|len", minAgreement: 0.999}
	entryTerm     = &meaning{option: "entry-term", what: "an entry's term", usual: "term", minAgreement: 0.8}
	theVote       = &meaning{option: "vote", what: "the vote", usual: "vote", minAgreement: 0.8}
	commitIndex   = &meaning{option: "commit", what: "the commit index", usual: "commit", minAgreement: 0.999}
	snapshotIndex = &meaning{option: "snapshot-index", what: "the snapshot's last index", usual: "snap|inclu", minAgreement: 0.9}
	snapshotTerm  = &meaning{option: "snapshot-term", what: "the snapshot's last term"}
	requestTerm   = &meaning{option: "term", what: "the sender's term", usual: "term", minAgreement: 0.8}
	lastIndex     = &meaning{option: "last-index", what: "the index of the candidate's last entry", usual: "last", minAgreement: 0.8}
	lastTerm      = &meaning{option: "last-term", what: "the term of the candidate's last entry", usual: "last", minAgreement: 0.8}
	prevIndex     = &meaning{option: "prev-index", what: "the index before the entries", usual: "pre", minAgreement: 0.8}
	prevTerm      = &meaning{option: "prev-term", what: "the term before the entries", usual: "pre", minAgreement: 0.8}
	leaderCommit  = &meaning{option: "leader-commit", what: "the leader's commit index", usual: "commit", minAgreement: 0.8}
	granted       = &meaning{option: "granted", what: "whether a vote is granted", usual: "grant", minAgreement: 0.75, isFlag: true}
	success       = &meaning{option: "success", what: "whether entries are taken", usual: "succe", minAgreement: 0.75, isFlag: true}
	matchIndex    = &meaning{option: "match", what: "the last index that is taken", usual: "match|next", minAgreement: 0.98}

	meanings = []*meaning{theLog, logEnd, entryTerm, theVote, commitIndex, snapshotIndex, snapshotTerm, requestTerm,
		lastIndex, lastTerm, prevIndex, prevTerm, leaderCommit, granted, success, matchIndex}
)

// meaningsOf returns the meanings of the log index, log term and yes/no reply in a "vote" or
// "append" RPC.
func meaningsOf(kind string) (index, term, yes *meaning) {
	if kind == "vote" {
		return lastIndex, lastTerm, granted
	}
	return prevIndex, prevTerm, success
}

// subject is a meaning in the Raft's own fields, or in those of one RPC.
type subject struct {
	*meaning
	method string // the RPC's name; "": the Raft's own struct
}

// findings are the evidence of a survey, and the layout (which field holds what) that follows from
// it.
type findings struct {
	layout
	given    map[*meaning]string  // the field names that the user gave with --field
	evidence map[subject]*samples // the observed field values, each with the true value
	kinds    map[string]string    // for each RPC's name: "vote", "append" or "install"
	// the slice of entries in each AppendEntries request, by the RPC's name
	entries map[string]*commandSlice
	lengths map[string]int // the length of each slice in a new Raft, by field name
	notes   []string       // warnings for the user about what cannot be checked

	hasApplied bool // whether any server has applied a command
}

func newFindings() findings {
	return findings{given: map[*meaning]string{}, evidence: map[subject]*samples{},
		kinds: map[string]string{}, entries: map[string]*commandSlice{}, lengths: map[string]int{}}
}

// parseFieldOptions takes the values of --field, and returns an error for one that is malformed.
func (f *findings) parseFieldOptions(options []string) error {
	var known []string
	byOption := map[string]*meaning{}
	for _, m := range meanings {
		known, byOption[m.option] = append(known, m.option), m
	}
	for _, option := range options {
		key, name, _ := strings.Cut(option, "=")
		if byOption[key] == nil || name == "" {
			return fmt.Errorf("--field %s: write MEANING=NAME, where MEANING is one of %s", option, strings.Join(known, ", "))
		}
		f.given[byOption[key]] = name
	}
	return nil
}

// checkGiven returns an error for a name from --field that no field has, if its struct was seen.
func (f *findings) checkGiven() error {
	for _, m := range meanings {
		var names []string
		name, found, seen := f.given[m], false, map[string]bool{}
		for about, evidence := range f.evidence {
			for _, p := range evidence.fields {
				if about.meaning == m && !seen[p.Name] {
					names, seen[p.Name], found = append(names, p.Name), true, found || p.nameScore(name) > 0
				}
			}
		}
		if sort.Strings(names); name != "" && names != nil && !found {
			return fmt.Errorf("--field %s=%s: there is no such field among %s", m.option, name, strings.Join(names, ", "))
		}
	}
	return nil
}

// sample records the fields of the struct `in`, at a moment when the true value of m is fact.
func (f *findings) sample(m *meaning, method string, in reflect.Value, fact uint64) {
	about := subject{m, method}
	if f.evidence[about] == nil {
		f.evidence[about] = &samples{}
	}
	f.evidence[about].add(in, fact)
}

// find returns the field that holds m in the named RPC ("": in the Raft itself), or nil if none is
// known.
func (f *findings) find(m *meaning, method string) *field {
	evidence := f.evidence[subject{m, method}]
	if evidence == nil {
		return nil
	}
	best := evidence.best(m, f.given[m])
	// A Raft may refuse each request that fits. Only a commit shows that its usual answer is a yes.
	if m == success && best != nil && !f.hasApplied && f.given[m] == "" && !m.isUsualName(best.Name) {
		return nil
	}
	return best
}

// need is like find, but if no field is found, it adds a note with the consequence (loss) for the
// user.
func (f *findings) need(m *meaning, method, loss string) *field {
	found := f.find(m, method)
	if found == nil {
		f.notes = append(f.notes, fmt.Sprintf("cannot tell which field holds %s, so %s; name it with --field %s=NAME",
			m.what, loss, m.option))
	}
	return found
}

// noteLengths records the lengths of the slices in a new Raft, whose log has only dummy entries.
func (f *findings) noteLengths(raft reflect.Value) {
	walk(raft, func(at field, _ reflect.Value) { f.lengths[at.Name] = at.length(raft) })
}

// findLog takes as the log the slice of a leader that holds the most commands.
func (f *findings) findLog(raft reflect.Value) {
	most := 0
	for _, each := range commandSlices(raft) {
		each, score := each, 2*len(each.positions)
		if theLog.isUsualName(each.slice.Name) {
			score++
		}
		// A slice that is full from the start does not show where the log ends.
		grows := each.slice.length(raft) > f.lengths[each.slice.Name]
		if name := f.given[theLog]; score > most && grows && (name == "" || each.slice.nameScore(name) > 0) {
			most, f.Log, f.Command = score, &each.slice, &each.command
			f.Placeholders[0] = f.lengths[each.slice.Name]
		}
	}
}

// sampleSnapshot records the Raft's fields together with the index and term of its saved snapshot.
func (f *findings) sampleSnapshot(raft reflect.Value, saved snapshotMark) {
	f.sample(snapshotIndex, "", raft, saved.index)
	if saved.index > 0 { // before that, the term may be anything
		f.sample(snapshotTerm, "", raft, saved.term)
	}
}

// findSnapshotTerm keeps each field that has always agreed, or the one that the user has named.
// The log's first element counts only if it is the placeholder for the snapshot.
func (f *findings) findSnapshotTerm() {
	evidence, name := f.evidence[subject{snapshotTerm, ""}], f.given[snapshotTerm]
	for _, p := range evidence.fields {
		p.Add = f.EntryTerm.Add
		isEntry := f.Placeholders[1] != 1 && strings.HasPrefix(p.Name, f.Log.Name+"[")
		if name == "" && !isEntry && evidence.agreement(p, false) == 1 || name != "" && p.nameScore(name) > 0 {
			f.SnapshotTerm = append(f.SnapshotTerm, p)
		}
	}
}

// findMethods keeps the RPCs in which every field that raftsim checks is known.
func (f *findings) findMethods() {
	var names []string
	for name := range f.kinds {
		names = append(names, name)
	}
	sort.Strings(names)
	f.Methods, f.notes = map[string]*method{}, nil
	for _, name := range names {
		before := len(f.notes)
		need := func(m *meaning) *field { return f.need(m, name, "calls of "+name+" are not checked") }
		m := &method{Kind: f.kinds[name], Term: need(requestTerm)}
		index, term, yes := meaningsOf(m.Kind)
		if m.Kind != "install" {
			m.Index, m.LogTerm, m.Granted = need(index), need(term), need(yes)
		}
		if m.Kind == "append" {
			m.Entries, m.Command = &f.entries[name].slice, &f.entries[name].command
			m.Commit, m.Match = f.find(leaderCommit, name), f.find(matchIndex, name)
			// the two are equal without faults
			if m.Commit != nil && m.Index != nil && m.Commit.Name == m.Index.Name {
				m.Commit = nil
			}
		}
		if m.Granted != nil {
			m.Conditions = f.evidence[subject{yes, name}].steadyFlags()
		}
		if len(f.notes) == before {
			f.Methods[name] = m
		}
	}
	if len(f.entries) == 0 {
		f.notes = append(f.notes, "no request has a slice of entries, so replies to entries are not checked")
	}
}

// guessedFields returns a sentence that lists the fields recognised only by their values, or "".
func (f *findings) guessedFields() string {
	var guesses []string
	for i, p := range []*field{f.Log, f.End, f.Vote, f.Commit, f.Snapshot} {
		m := []*meaning{theLog, logEnd, theVote, commitIndex, snapshotIndex}[i]
		if p != nil && f.given[m] == "" && !m.isUsualName(p.Name) {
			guesses = append(guesses, m.option+"="+p.Name)
		}
	}
	if guesses == nil {
		return ""
	}
	return "these fields were recognised only by their values: " + strings.Join(guesses, ", ")
}

// summary returns a line for each field that was found.
func (f *findings) summary() (lines []string) {
	add := func(m *meaning, where string, p *field) {
		if p != nil {
			lines = append(lines, fmt.Sprintf("%-15s%s%s", m.option, where, p.Name))
		}
	}
	add(theLog, "", f.Log)
	add(logEnd, "", f.End)
	add(entryTerm, "", f.EntryTerm)
	add(theVote, "", f.Vote)
	add(commitIndex, "", f.Commit)
	add(snapshotIndex, "", f.Snapshot)
	for i := range f.SnapshotTerm {
		add(snapshotTerm, "", &f.SnapshotTerm[i])
	}
	own := len(lines)
	for name, m := range f.Methods {
		index, term, yes := meaningsOf(m.Kind)
		add(requestTerm, name+": ", m.Term)
		add(index, name+": ", m.Index)
		add(term, name+": ", m.LogTerm)
		add(yes, name+": ", m.Granted)
		add(leaderCommit, name+": ", m.Commit)
		add(matchIndex, name+": ", m.Match)
	}
	sort.Strings(lines[own:])
	return lines
}
