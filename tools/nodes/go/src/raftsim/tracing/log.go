package tracing

// A log is a copy of the Raft's log. Comparing copies shows which statement has appended or
// truncated.
type log struct {
	snapshot uint64 // the index before the first entry
	entries  []slot
}

// A slot is what a log has at an index.
type slot struct {
	Entry
	isFilled bool // false: the log has no entry at that index
}

func (l *log) last() uint64 { return l.snapshot + uint64(len(l.entries)) } // the last index

func (l *log) at(index uint64) slot {
	if index <= l.snapshot || index > l.last() {
		return slot{}
	}
	return l.entries[index-l.snapshot-1]
}

// readLog returns a copy of the log, or the previous copy if the log is unchanged or cannot be
// read.
func readLog(s *State) *log {
	l := lastLook.log
	if s.Entry == nil || s.Last-s.Snapshot > maxReads {
		return l
	}
	lastLook.reads += s.Last - s.Snapshot
	Attempt(func() {
		isSame := l != nil && l.snapshot == s.Snapshot && l.last() == s.Last
		for index := s.Last; isSame && index > s.Snapshot; index-- {
			isSame = l.at(index).Entry == s.Entry(index)
		}
		if !isSame {
			copied := &log{snapshot: s.Snapshot}
			for index := s.Snapshot + 1; index <= s.Last; index++ {
				copied.entries = append(copied.entries, slot{s.Entry(index), true})
			}
			l = copied
		}
	})
	return l
}

// withLogChanges adds a "truncate" or "append" after each trace item whose copy of the log shows
// one.
//
// A compaction takes several statements, between which all entries seem to have other
// indexes. So if the snapshot has moved, only the first and the last copy are compared.
func withLogChanges(all []*Item) (result []*Item) {
	var changes []*Item
	for _, item := range all {
		if item.log != nil {
			changes = append(changes, item)
		}
	}
	found := map[*Item][]*Item{}
	if len(changes) > 0 && changes[0].log.snapshot != changes[len(changes)-1].log.snapshot {
		attributeChange(changes, found)
	} else {
		for i := 1; i < len(changes); i++ {
			attributeChange(changes[i-1:i+1], found)
		}
	}
	for _, item := range all {
		result = append(append(result, item), found[item]...)
	}
	return result
}

// attributeChange finds the first index at which the first and the last log of changes differ. In
// found, it adds a "truncate" under the change that removed the old entry, and an "append" under
// that of the new one.
func attributeChange(changes []*Item, found map[*Item][]*Item) {
	first, last := changes[0].log, changes[len(changes)-1].log
	index := last.snapshot + 1
	for first.at(index) == last.at(index) {
		if index++; index > first.last() && index > last.last() {
			return
		}
	}
	name := func(what string, isDone func(slot) bool) {
		for _, change := range changes {
			if isDone(change.log.at(index)) {
				found[change] = append(found[change], &Item{What: what, Value: int64(index), Stack: change.Stack})
				return
			}
		}
	}
	if was := first.at(index); was.isFilled {
		name("truncate", func(s slot) bool { return s != was })
	}
	if is := last.at(index); is.isFilled {
		name("append", func(s slot) bool { return s == is })
	}
}
