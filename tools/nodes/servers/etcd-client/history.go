package main

import (
	"fmt"
	"log"
	"math/rand"
	"os"
	"sync"
	"time"

	etcd "go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/mvcc/mvccpb"
)

// A guarantee is one of etcd's promises, and the exit code if it is broken.
type guarantee int

const ( // from the strongest to the weakest
	oneHistory guarantee = 10 + iota
	linearizable
	watchStart
	watchOrdered
	watchResumable
	watchReliable
	watchBookmarkable
	watchAtomic
)

// require notes a finding, which ends the program a little later. That leaves time to
// see what explains it, which is then reported: members that disagree can break any other
// guarantee, and a revision that comes in two parts first looks like a gap.
func (g guarantee) require(holds bool, format string, arguments ...any) {
	isGap := known.broken == watchResumable || known.broken == watchReliable
	explains := g == oneHistory && known.broken != g || g == watchAtomic && isGap
	if !holds && (known.broken == 0 || explains) {
		known.broken, known.finding = g, fmt.Sprintf(format, arguments...)
		log.Print(known.finding)
		time.AfterFunc(3*time.Second, exit)
	}
}

func exit() {
	known.Lock()
	log.Print(known.finding)
	os.Exit(int(known.broken))
}

var prefix, keys = "p", []string{"p1", "p2", "p3"} // raftsim's own clients use k1 and so on

// A change is what a revision did to a key: one of these two, or the result of put().
const unchanged, deleted = "no change", "deleted"

func put(kv *mvccpb.KeyValue) string {
	return fmt.Sprintf("%.7s (version %d since %d)", kv.Value, kv.Version, kv.CreateRevision)
}

// A sentValue is what one write puts. No other write has that value.
type sentValue struct {
	keys     map[string]bool
	revision int64 // where a reply has shown it, 0 if none has, or notApplied
}

const notApplied = -1 // the comparison of its transaction has failed

func newValue() string {
	known.Lock()
	defer known.Unlock()
	known.writes++
	return fmt.Sprintf("v%06d", known.writes)
}

func noteSent(ops []etcd.Op) {
	known.Lock()
	defer known.Unlock()
	sent := &sentValue{keys: map[string]bool{}}
	for _, op := range ops {
		if op.IsPut() {
			sent.keys[string(op.KeyBytes())] = true
			known.sent[string(op.ValueBytes())] = sent
		}
	}
}

// reportsPut records a value. One write must have sent it for that key, and that write
// takes effect at most once, even if it has timed out.
func (w witness) reportsPut(at place, kv *mvccpb.KeyValue) {
	sent := known.sent[string(kv.Value)]
	seen := fmt.Sprintf("%s at revision %d: %s says %.7s", at.key, at.revision, w.name, kv.Value)
	if sent == nil || !sent.keys[at.key] {
		oneHistory.require(false, "%s, but no write has sent that value for it", seen)
	} else if sent.revision == 0 {
		sent.revision = at.revision
	} else if sent.revision == notApplied {
		oneHistory.require(false, "%s, but the comparison of that write has failed", seen)
	} else {
		oneHistory.require(sent.revision == at.revision,
			"%s, but that write has made revision %d", seen, sent.revision)
	}
	w.reports(at, put(kv))
}

type place struct {
	revision int64
	key      string
}

// A witness is a reply that reports changes, with the guarantee that vouches for it.
type witness struct {
	name      string
	guarantee guarantee
}

// known is the part of the store's history that replies have shown. It has nothing on
// a request that failed, until another reply shows its effect.
var known = struct {
	sync.Mutex
	change    map[place]string
	witness   map[place]witness     // the one with the strongest guarantee
	sent      map[string]*sentValue // by value
	writes    int                   // how many have been sent
	latest    int64                 // the highest revision in a reply to a transaction
	compacted int64                 // the revision of the last acknowledged compaction
	broken    guarantee             // the one to report, or 0
	finding   string                // how it was broken
}{change: map[place]string{}, witness: map[place]witness{}, sent: map[string]*sentValue{},
	latest: 1, compacted: 1}

// drawRevision returns the latest revision, and one that is not later. That is often
// at an end of the history that etcd still has, and sometimes compacted.
func drawRevision() (latest, past int64) {
	known.Lock()
	defer known.Unlock()
	recent := known.latest - rand.Int63n(known.latest)%16
	return known.latest, []int64{known.latest, known.compacted, recent}[rand.Intn(3)]
}

// reports records a change, which has to agree with what other witnesses have reported.
func (w witness) reports(at place, change string) {
	first, isKnown := known.witness[at]
	if isKnown && known.change[at] != change {
		broken := max(first.guarantee, w.guarantee) // a gap in a watch is weaker evidence
		broken.require(false, "%s at revision %d: %s says %s, but %s says %s",
			at.key, at.revision, first.name, known.change[at], w.name, change)
	}
	if !isKnown || w.guarantee < first.guarantee {
		known.change[at], known.witness[at] = change, w
	}
}

func max[T ~int | ~int64](a, b T) T {
	if a > b {
		return a
	}
	return b
}

// reportsOnly records that a range of revisions made no changes other than these.
func (w witness) reportsOnly(first, last int64, changed map[place]bool) {
	for revision := first; revision <= last; revision++ {
		for _, key := range keys {
			if at := (place{revision, key}); !changed[at] {
				w.reports(at, unchanged)
			}
		}
	}
}

// shows records which keys existed at a revision, with their values.
func (w witness) shows(revision int64, state map[string]*mvccpb.KeyValue) {
	for _, key := range keys {
		at := place{revision, key}
		if kv := state[key]; kv != nil {
			for ; at.revision > kv.ModRevision; at.revision-- {
				w.reports(at, unchanged)
			}
			w.reportsPut(at, kv)
			continue
		}
		for known.change[at] == unchanged {
			at.revision--
		}
		if known.change[at] != "" {
			w.reports(at, deleted)
		}
	}
}

// checkTransaction works out from its first read what a request of transact() must have
// done. `latest` and `past` are the revisions that were drawn when it was sent.
func checkTransaction(name string, ops []etcd.Op, reply *etcd.TxnResponse, latest, past int64) {
	known.Lock()
	defer known.Unlock()
	result := func(i int) map[string]*mvccpb.KeyValue {
		state := map[string]*mvccpb.KeyValue{}
		for _, kv := range reply.Responses[i].GetResponseRange().Kvs {
			state[string(kv.Key)] = kv
		}
		return state
	}
	w, revision, before := witness{name, oneHistory}, reply.Header.Revision, result(0)
	holds := before[keys[0]] == nil || before[keys[0]].ModRevision != past
	oneHistory.require(reply.Succeeded == holds, "%s took the wrong branch", name)
	linearizable.require(revision >= latest, "%s saw revision %d, after %d had been reached",
		name, revision, latest)
	for _, op := range ops[len(reply.Responses):] {
		if sent := known.sent[string(op.ValueBytes())]; sent != nil {
			oneHistory.require(sent.revision <= 0,
				"the comparison of %s failed, but it has made revision %d", name, sent.revision)
			sent.revision = notApplied
		}
	}
	changed := map[place]bool{}
	for i, op := range ops[1:len(reply.Responses)] {
		at := place{revision, string(op.KeyBytes())}
		kv := mvccpb.KeyValue{Value: op.ValueBytes(), Version: 1, CreateRevision: revision}
		if old := before[at.key]; old != nil {
			kv.Version, kv.CreateRevision = old.Version+1, old.CreateRevision
		}
		if op.IsGet() {
			w.shows(past, result(1+i))
		} else if op.IsPut() {
			w.reportsPut(at, &kv)
			changed[at] = true
		} else if before[at.key] != nil {
			w.reports(at, deleted)
			changed[at] = true
		}
	}
	known.latest = max(known.latest, revision)
	if len(changed) > 0 {
		log.Printf("%s made revision %d", name, revision) // the "success" of the server's file
		w.reportsOnly(revision, revision, changed)
		revision--
	}
	w.shows(revision, before)
}
