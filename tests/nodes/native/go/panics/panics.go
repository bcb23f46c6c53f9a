// A test server for raftsim's adapter for native servers. It panics in a goroutine.
package main

import (
	"net"
	"os"
	"time"
)

func work(log []int) {
	time.Sleep(10 * time.Millisecond)
	println(log[len(os.Args)])
}

func main() {
	net.Listen("tcp", "127.0.0.1:700"+os.Getenv("RAFTSIM_NODE"))
	go work(nil)
	time.Sleep(time.Hour)
}
