// Command load is a write benchmark for a raftkv (Redis protocol) or etcd cluster. It
// prints the throughput and latencies as a line of JSON. See ../compare_etcd.
//
//	load redis|etcd SECONDS CLIENTS ADDRESS...
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"math/rand"
	"net"
	"os"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	keyCount  = 50000           // distinct keys that are written
	valueSize = 100             // bytes
	timeout   = 5 * time.Second // for a connection attempt or a write
	warmUp    = time.Second     // not measured
)

// A client has one connection, and waits for each answer.
type client struct {
	put   func(key, value string) error
	close func() error
}

func newRedisClient(address string) (client, error) {
	connection, err := net.DialTimeout("tcp", address, timeout)
	answers := bufio.NewReader(connection)
	put := func(key, value string) error {
		if err := connection.SetDeadline(time.Now().Add(timeout)); err != nil {
			return err
		}
		_, err := fmt.Fprintf(connection, "*3\r\n$3\r\nSET\r\n$%d\r\n%s\r\n$%d\r\n%s\r\n",
			len(key), key, len(value), value)
		if err != nil {
			return err
		}
		answer, err := answers.ReadString('\n')
		if err == nil && answer != "+OK\r\n" {
			err = fmt.Errorf("%q", answer)
		}
		return err
	}
	return client{put, func() error { return connection.Close() }}, err
}

func newEtcdClient(address string) (client, error) {
	config := etcdConfig{Endpoints: []string{address}, DialTimeout: timeout}
	connection, err := connectToEtcd(config)
	put := func(key, value string) error {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		_, err := connection.Put(ctx, key, value)
		return err
	}
	return client{put, connection.Close}, err
}

// A write that was answered.
type write struct {
	end  time.Time     // when the answer came
	took time.Duration // its latency
}

// runClient writes until end, and returns its answered writes and its count of errors.
// number picks its seed and first server. After an error it tries the next server.
func runClient(connect func(string) (client, error), addresses []string, number int,
	end time.Time) (writes []write, errors int) {
	chance := rand.New(rand.NewSource(int64(number)))
	value := strings.Repeat("x", valueSize)
	// writeTo writes until end, or until the first error.
	writeTo := func(address string) error {
		c, err := connect(address)
		if err != nil {
			return err
		}
		defer c.close()
		for begin := time.Now(); begin.Before(end); begin = time.Now() {
			if err := c.put(fmt.Sprintf("key-%d", chance.Intn(keyCount)), value); err != nil {
				return err
			}
			now := time.Now()
			writes = append(writes, write{now, now.Sub(begin)})
		}
		return nil
	}
	for time.Now().Before(end) && writeTo(addresses[(number+errors)%len(addresses)]) != nil {
		errors++
		time.Sleep(10 * time.Millisecond)
	}
	return writes, errors
}

// A result is the JSON output. Times are in milliseconds.
type result struct {
	WritesPerSecond float64 `json:"writes_per_second"`
	Median          float64 `json:"median_ms"`
	P99             float64 `json:"p99_ms"`
	LongestGap      float64 `json:"longest_gap_ms"` // without any answer
	Errors          int     `json:"errors"`         // failed connection attempts and writes
}

func milliseconds(d time.Duration) float64 {
	return float64(d.Microseconds()) / 1000
}

// summary computes the result, without Errors, of the writes answered from begin to end.
func summary(writes []write, begin, end time.Time) result {
	sort.Slice(writes, func(i, j int) bool { return writes[i].end.Before(writes[j].end) })
	var r result
	var took []time.Duration
	last := begin
	for _, w := range writes {
		if w.end.Before(begin) || w.end.After(end) {
			continue
		}
		if gap := milliseconds(w.end.Sub(last)); gap > r.LongestGap {
			r.LongestGap = gap
		}
		last = w.end
		took = append(took, w.took)
	}
	if len(took) == 0 {
		return r
	}
	sort.Slice(took, func(i, j int) bool { return took[i] < took[j] })
	r.WritesPerSecond = float64(len(took)) / end.Sub(begin).Seconds()
	r.Median = milliseconds(took[len(took)/2])
	r.P99 = milliseconds(took[len(took)*99/100])
	return r
}

func main() {
	if len(os.Args) < 5 {
		fmt.Fprintln(os.Stderr, "usage: load redis|etcd SECONDS CLIENTS ADDRESS...")
		os.Exit(2)
	}
	connect := newRedisClient
	if os.Args[1] == "etcd" {
		connect = newEtcdClient
	}
	seconds, err := strconv.Atoi(os.Args[2])
	clients, err2 := strconv.Atoi(os.Args[3])
	if err != nil || err2 != nil {
		fmt.Fprintln(os.Stderr, "load: SECONDS and CLIENTS are numbers")
		os.Exit(2)
	}
	begin := time.Now().Add(warmUp)
	end := begin.Add(time.Duration(seconds) * time.Second)
	var mutex sync.Mutex
	var group sync.WaitGroup
	var all []write
	errors := 0
	for i := 0; i < clients; i++ {
		group.Add(1)
		go func(i int) {
			defer group.Done()
			writes, failed := runClient(connect, os.Args[4:], i, end)
			mutex.Lock()
			defer mutex.Unlock()
			all = append(all, writes...)
			errors += failed
		}(i)
	}
	group.Wait()
	r := summary(all, begin, end)
	r.Errors = errors
	if err := json.NewEncoder(os.Stdout).Encode(r); err != nil {
		os.Exit(1)
	}
}
