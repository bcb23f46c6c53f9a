package main

import (
	"testing"

	etcd "go.etcd.io/etcd/clientv3"
	pb "go.etcd.io/etcd/etcdserver/etcdserverpb"
	"go.etcd.io/etcd/mvcc/mvccpb"
)

func event(key, value string, revision int64) *mvccpb.Event {
	return &mvccpb.Event{Kv: &mvccpb.KeyValue{
		Key: []byte(key), Value: []byte(value), ModRevision: revision}}
}

// TestResponses feeds the checks with replies that no known version of etcd gives.
func TestResponses(t *testing.T) {
	first, second := event("p1", "a", 2), event("p2", "a", 2)
	cases := []struct {
		name      string
		responses [][]*mvccpb.Event
		want      guarantee
	}{
		{"all is well", [][]*mvccpb.Event{{first, second}}, 0},
		{"a value that was not sent", [][]*mvccpb.Event{{event("p1", "b", 2)}}, oneHistory},
		{"a value for another key", [][]*mvccpb.Event{{event("p3", "a", 2)}}, oneHistory},
		{"a write applied twice",
			[][]*mvccpb.Event{{first, second}, {event("p1", "a", 3)}}, oneHistory},
		{"a revision in parts", [][]*mvccpb.Event{{first}, {second}}, watchAtomic},
		{"an event twice", [][]*mvccpb.Event{{first, second}, {first}}, watchOrdered},
	}
	for _, each := range cases {
		known.change, known.witness = map[place]string{}, map[place]witness{}
		known.broken = 0
		noteSent([]etcd.Op{etcd.OpPut("p1", "a"), etcd.OpPut("p2", "a")})
		w := watch{name: "a watch", open: true, start: 2, next: 2}
		for _, events := range each.responses {
			w.check(&pb.WatchResponse{Events: events})
		}
		if known.broken != each.want {
			t.Errorf("%s: the code is %d, not %d", each.name, known.broken, each.want)
		}
	}
}
