// A native server that crashes in the way that its first argument names. The second is its port.
package main

import (
	"log"
	"net"
	"os"
	"sync"
	"time"
)

type ownLogger struct{}

func (*ownLogger) Panic(text string) {
	log.Panic(text)
}

func crash(way string) {
	switch way {
	case "index":
		println(os.Args[len(way)])
	case "logger":
		new(ownLogger).Panic("no entry 7")
	case "again":
		defer func() { panic(recover()) }()
		panic("no entry 7")
	case "fatal":
		new(sync.Mutex).Unlock()
	}
}

func main() {
	net.Listen("tcp", "127.0.0.1:"+os.Args[2])
	time.Sleep(500 * time.Millisecond)
	go crash(os.Args[1])
	time.Sleep(time.Hour)
}
