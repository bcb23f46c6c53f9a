// Command etcd-client sends random requests to the members of an etcd cluster, and
// checks the replies against etcd's API guarantees, until its standard input ends.
package main

import (
	"context"
	cryptorand "crypto/rand"
	"fmt"
	"log"
	"math/big"
	"math/rand"
	"os"
	"strings"
	"time"

	etcd "go.etcd.io/etcd/clientv3"
	pb "go.etcd.io/etcd/etcdserver/etcdserverpb"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

// Each run uses only some features, so that a frequent defect does not end every run
// before a rare one can show.
var uses struct{ deletes, mixedWrites, futureWatches, progress bool }
var padding string // makes the values of some runs large

func oneIn(n int) bool { return rand.Intn(n) == 0 }

// drawTime returns the least time, doubled at random up to three times.
func drawTime(leastMs time.Duration) time.Duration {
	return leastMs * time.Millisecond << rand.Intn(4)
}

var members []*etcd.Client // each talks to one member alone

func connect(address string) *etcd.Client {
	client, err := etcd.New(etcd.Config{
		Endpoints: []string{address},
		LogConfig: &zap.Config{Level: zap.NewAtomicLevelAt(zap.FatalLevel), Encoding: "json"},
		// With a window of fixed size, a slow reader soon holds up the server.
		DialOptions: []grpc.DialOption{grpc.WithInitialWindowSize(1 << 16),
			grpc.WithBackoffMaxDelay(time.Second)},
	})
	if err != nil {
		panic(err)
	}
	return client
}

// transact sends a transaction that reads all keys, and then makes the changes if a
// comparison holds. It may also read all keys at a past revision.
func transact(ctx context.Context, m *etcd.Client, name string, changes []etcd.Op, readsPast bool) {
	name += " on " + m.Endpoints()[0]
	latest, past := drawRevision()
	get := etcd.OpGet(prefix, etcd.WithPrefix())
	ops := append([]etcd.Op{get}, changes...)
	if readsPast {
		ops = append(ops, etcd.OpGet(prefix, etcd.WithPrefix(), etcd.WithRev(past)))
	}
	comparison := etcd.Compare(etcd.ModRevision(keys[0]), "!=", past)
	if reply, err := m.Txn(ctx).If(comparison).Then(ops...).Else(get).Commit(); err == nil {
		checkTransaction(name, ops, reply, latest, past)
	} else if len(changes) > 0 {
		log.Printf("%s has an unknown outcome: %v", name, err)
	}
}

func read(ctx context.Context, m *etcd.Client) {
	transact(ctx, m, "a read", nil, oneIn(4))
}

func write(ctx context.Context, m *etcd.Client) {
	value := newValue() + padding
	var ops []etcd.Op
	for _, i := range rand.Perm(len(keys))[:1+rand.Intn(2)] {
		if uses.deletes && oneIn(2) {
			ops = append(ops, etcd.OpDelete(keys[i]))
		} else {
			ops = append(ops, etcd.OpPut(keys[i], value))
		}
	}
	noteSent(ops)
	transact(ctx, m, "write "+value[:7], ops, uses.mixedWrites && oneIn(8))
}

func compact(ctx context.Context, m *etcd.Client) {
	_, revision := drawRevision()
	if _, err := m.Compact(ctx, revision); err == nil {
		log.Printf("compacted up to revision %d", revision)
		known.Lock()
		known.compacted = revision
		known.Unlock()
	}
}

func defragment(ctx context.Context, m *etcd.Client) {
	pb.NewMaintenanceClient(m.ActiveConnection()).Defragment(ctx, &pb.DefragmentRequest{})
}

// repeat starts requests at random members, on average one in each period. It does not
// wait for replies, so a member that hangs does not keep requests from the others.
func repeat(request func(context.Context, *etcd.Client), period time.Duration) {
	for {
		time.Sleep(time.Duration(rand.ExpFloat64() * float64(period)))
		go func() {
			ctx, cancel := context.WithTimeout(context.Background(), 8*time.Second)
			defer cancel()
			request(ctx, members[rand.Intn(len(members))])
		}()
	}
}

func main() {
	log.SetOutput(os.Stderr) // etcd's packages redirect it
	log.SetFlags(0)          // raftsim gives each line its time
	if len(os.Args) != 2 {
		log.Fatal("usage: etcd-client HOST:PORT,...")
	}
	seed, _ := cryptorand.Int(cryptorand.Reader, big.NewInt(1<<62)) // from the run's seed
	rand.Seed(seed.Int64())
	uses.deletes, padding = !oneIn(4), strings.Repeat(" ", 2000*rand.Intn(2))
	uses.mixedWrites, uses.futureWatches, uses.progress = oneIn(8), oneIn(4), oneIn(4)
	log.Printf("uses %+v", uses)

	for i, address := range strings.Split(os.Args[1], ",") {
		members = append(members, connect(address))
		go keepWatching(members[i], 250)
		go keepWatching(members[i], 4000)
	}
	go repeat(write, drawTime(50))
	go repeat(read, drawTime(50))
	if !oneIn(4) {
		go repeat(compact, drawTime(500))
	}
	if oneIn(3) {
		go repeat(defragment, drawTime(250))
	}
	fmt.Scanln()                // raftsim ends the input when the faults are over
	time.Sleep(3 * time.Second) // for the last reads and watches
	exit()
}
