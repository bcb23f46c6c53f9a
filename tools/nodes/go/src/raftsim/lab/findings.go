package lab

import (
	"fmt"
	"reflect"
	"regexp"
	"sort"
	"strings"
)

// meaning is something that a field can hold.
type meaning struct {
	option string  // in --field OPTION=NAME
	what   string  // for people
	usual  string  // a pattern of its usual names
	enough float64 // agreement, below 1 because the Raft may be wrong
	isFlag bool
}

var (
	theLog        = &meaning{"log", "the log", "log|entr", 0, false}
	logEnd        = &meaning{"log-end", "the log's last index", "last|next|len", 0.999, false}
	entryTerm     = &meaning{"entry-term", "an entry's term", "term", 0.8, false}
	theVote       = &meaning{"vote", "the vote", "vote", 0.8, false}
	commitIndex   = &meaning{"commit", "the commit index", "commit", 0.999, false}
	snapshotIndex = &meaning{"snapshot-index", "the snapshot's last index", "snap|inclu", 0.9, false}
	requestTerm   = &meaning{"term", "the sender's term", "term", 0.8, false}
	lastIndex     = &meaning{"last-index", "the index of the candidate's last entry", "last", 0.8, false}
	lastTerm      = &meaning{"last-term", "the term of the candidate's last entry", "last", 0.8, false}
	prevIndex     = &meaning{"prev-index", "the index before the entries", "pre", 0.8, false}
	prevTerm      = &meaning{"prev-term", "the term before the entries", "pre", 0.8, false}
	leaderCommit  = &meaning{"leader-commit", "the leader's commit index", "commit", 0.8, false}
	granted       = &meaning{"granted", "whether a vote is granted", "grant", 0.75, true}
	success       = &meaning{"success", "whether entries are taken", "succe", 0.75, true}
	matchIndex    = &meaning{"match", "the last index that is taken", "match|next", 0.98, false}

	meanings = []*meaning{theLog, logEnd, entryTerm, theVote, commitIndex, snapshotIndex, requestTerm, lastIndex,
		lastTerm, prevIndex, prevTerm, leaderCommit, granted, success, matchIndex}
)

// subject is a meaning in the Raft's own fields, or in those of one RPC.
type subject struct {
	*meaning
	method string
}

// findings are the evidence of a survey, and the layout that follows from it.
type findings struct {
	layout
	given    map[*meaning]string // by the user
	evidence map[subject]*samples
	kinds    map[string]string   // of methods
	entries  map[string]*holding // of those that append
	lengths  map[string]int      // of the slices of a new Raft
	notes    []string
}

// give takes the values of --field.
func (f *findings) give(options []string) error {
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

// checkGiven refuses a name that no field has, if there was a chance to see it.
func (f *findings) checkGiven() error {
	for _, m := range meanings {
		var names []string
		name, found := f.given[m], false
		for about, evidence := range f.evidence {
			for i := 0; about.meaning == m && i < len(evidence.places); i++ {
				names = append(names, evidence.places[i].Name)
				found = found || evidence.places[i].isCalled(name)
			}
		}
		if sort.Strings(names); name != "" && names != nil && !found {
			return fmt.Errorf("--field %s=%s: there is no such field among %s", m.option, name, strings.Join(names, ", "))
		}
	}
	return nil
}

func (f *findings) sample(m *meaning, method string, in reflect.Value, fact uint64) {
	about := subject{m, method}
	if f.evidence[about] == nil {
		f.evidence[about] = &samples{}
	}
	f.evidence[about].add(in, fact)
}

func (f *findings) find(m *meaning, method string) *place {
	if evidence := f.evidence[subject{m, method}]; evidence != nil {
		return evidence.best(m, f.given[m])
	}
	return nil
}

// need is find, with a note of what is lost without the field.
func (f *findings) need(m *meaning, method, loss string) *place {
	found := f.find(m, method)
	if found == nil {
		f.notes = append(f.notes, fmt.Sprintf("cannot tell which field holds %s, so %s; name it with --field %s=NAME",
			m.what, loss, m.option))
	}
	return found
}

// findLog looks at a leader that has taken commands: the log has most of them.
func (f *findings) findLog(raft reflect.Value) {
	most := 0
	for _, each := range holdings(raft) {
		each, score := each, 2*len(each.positions)
		if regexp.MustCompile("(?i)" + theLog.usual).MatchString(each.slice.Name) {
			score++
		}
		// A slice that is full from the start does not show where the log ends.
		grows := each.slice.length(raft) > f.lengths[each.slice.Name]
		if name := f.given[theLog]; score > most && grows && (name == "" || each.slice.isCalled(name)) {
			most, f.Log, f.Command = score, &each.slice, &each.command
			f.Dummies[0] = f.lengths[each.slice.Name]
		}
	}
}

// findMethods keeps the RPCs in which all is known that raftsim checks.
func (f *findings) findMethods() {
	var names []string
	for name := range f.kinds {
		names = append(names, name)
	}
	sort.Strings(names)
	f.Methods, f.notes = map[string]*method{}, nil
	for _, name := range names {
		before := len(f.notes)
		need := func(m *meaning) *place { return f.need(m, name, "calls of "+name+" are not checked") }
		m := &method{Kind: f.kinds[name], Term: need(requestTerm)}
		switch m.Kind {
		case "vote":
			m.Index, m.LogTerm, m.Granted = need(lastIndex), need(lastTerm), need(granted)
		case "append":
			m.Index, m.LogTerm, m.Granted = need(prevIndex), need(prevTerm), need(success)
			m.Entries, m.Command = &f.entries[name].slice, &f.entries[name].command
			m.Commit, m.Match = f.find(leaderCommit, name), f.find(matchIndex, name)
			if m.Commit != nil && m.Index != nil && m.Commit.Name == m.Index.Name { // they agree when all is calm
				m.Commit = nil
			}
		}
		if len(f.notes) > before {
			continue
		}
		for _, flag := range []*meaning{granted, success} {
			if evidence := f.evidence[subject{flag, name}]; evidence != nil && m.Granted != nil {
				m.Provisos = append(m.Provisos, evidence.steadyFlags()...)
			}
		}
		f.Methods[name] = m
	}
	if len(f.entries) == 0 {
		f.notes = append(f.notes, "no request has a slice of entries, so replies to entries are not checked")
	}
}

// summary has a line for each field that was found.
func (f *findings) summary() (lines []string) {
	add := func(m *meaning, where string, p *place) {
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
	own := len(lines)
	for name, m := range f.Methods {
		index, term, yes := lastIndex, lastTerm, granted
		if m.Kind == "append" {
			index, term, yes = prevIndex, prevTerm, success
		}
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
