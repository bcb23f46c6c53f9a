package main

import (
	"context"
	"fmt"
	"math/rand"
	"time"

	etcd "go.etcd.io/etcd/clientv3"
	pb "go.etcd.io/etcd/etcdserver/etcdserverpb"
	"go.etcd.io/etcd/mvcc/mvccpb"
	"google.golang.org/grpc"
)

// A watch is on all keys.
type watch struct {
	name  string
	open  bool           // the server has created it, and not canceled it
	start int64          // the first revision that it asked for
	next  int64          // the first revision that it has not heard of
	last  map[place]bool // the events of its latest response that had any
}

// checkAtomic looks for the rest of a revision of which the last response had a part.
func (w *watch) checkAtomic(events []*mvccpb.Event) {
	if len(events) == 0 {
		return
	}
	first := place{events[0].Kv.ModRevision, string(events[0].Kv.Key)}
	for _, key := range keys {
		watchAtomic.require(w.last[first] || !w.last[place{first.revision, key}],
			"%s got revision %d in two responses", w.name, first.revision)
	}
	w.last = map[place]bool{}
	for _, event := range events {
		w.last[place{event.Kv.ModRevision, string(event.Kv.Key)}] = true
	}
}

func (w *watch) check(reply *pb.WatchResponse) {
	w.checkAtomic(reply.Events)
	// After a finding, a watch would only add its consequences.
	if reply.Created || reply.Canceled || !w.open || known.broken != 0 {
		w.open = reply.Created && !reply.Canceled
		return
	}
	gaps, last, changed := witness{w.name, watchReliable}, w.next, map[place]bool{}
	if len(reply.Events) == 0 {
		gaps, last = witness{"the progress of " + w.name, watchBookmarkable}, reply.Header.Revision
	} else if w.next == w.start {
		gaps.guarantee = watchResumable
	}
	for _, event := range reply.Events {
		at := place{event.Kv.ModRevision, string(event.Kv.Key)}
		if event.Type == mvccpb.DELETE {
			witness{w.name, oneHistory}.reports(at, deleted)
		} else {
			witness{w.name, oneHistory}.reportsPut(at, event.Kv)
		}
		watchStart.require(at.revision >= w.start, "%s got revision %d", w.name, at.revision)
		watchOrdered.require(at.revision >= last && !changed[at],
			"%s went back from revision %d to %d", w.name, w.next-1, at.revision)
		changed[at], last = true, at.revision
	}
	gaps.reportsOnly(w.next, last, changed)
	w.next = max(w.next, last+1)
}

// watchOnce opens a stream with some watches, and checks it until it breaks or ctx ends.
// It avoids the library's Watcher, which hides a slow reader and has defects of its own.
func watchOnce(ctx context.Context, m *etcd.Client) {
	stream, err := pb.NewWatchClient(m.ActiveConnection()).Watch(ctx, grpc.WaitForReady(true))
	if err != nil {
		return
	}
	count, slow := 1+rand.Intn(3), oneIn(3)
	if oneIn(12) {
		count = 1 + rand.Intn(200)
	}
	watches := make([]watch, count) // the server numbers them from 0
	for i := range watches {
		latest, past := drawRevision()
		start := latest + 1
		if oneIn(2) {
			start = past
		} else if uses.futureWatches && oneIn(2) {
			start += rand.Int63n(100)
		}
		name := fmt.Sprintf("a watch from %d on %s", start, m.Endpoints()[0])
		watches[i] = watch{name: name, start: start, next: start}
		stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{
			CreateRequest: &pb.WatchCreateRequest{
				Key: []byte(prefix), RangeEnd: []byte(prefix + "~"), StartRevision: start}}})
	}
	go func() {
		for period := drawTime(200); uses.progress && ctx.Err() == nil; time.Sleep(period) {
			stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_ProgressRequest{
				ProgressRequest: &pb.WatchProgressRequest{}}})
		}
	}()
	for reply, err := stream.Recv(); err == nil; reply, err = stream.Recv() {
		known.Lock()
		for i := range watches {
			if reply.WatchId == int64(i) || reply.WatchId == -1 { // -1 stands for all
				watches[i].check(reply)
			}
		}
		known.Unlock()
		if slow && oneIn(10*count) {
			time.Sleep(drawTime(500))
		}
	}
}

// keepWatching opens one stream after the other, each for at least so long.
func keepWatching(m *etcd.Client, leastMs time.Duration) {
	for ; ; time.Sleep(100 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(context.Background(), drawTime(leastMs))
		watchOnce(ctx, m)
		cancel()
	}
}
