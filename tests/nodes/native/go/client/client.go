// A client program: each write that was acknowledged has to be read back.
package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
	"time"
)

func ask(method string, server, key int) int { // Returns the HTTP status, or 0.
	url := fmt.Sprintf("http://%s/keys/mine%d", os.Args[1+server%(len(os.Args)-1)], key)
	request, _ := http.NewRequest(method, url, strings.NewReader("yes"))
	reply, err := (&http.Client{Timeout: time.Second}).Do(request)
	if err != nil {
		return 0
	}
	reply.Body.Close()
	return reply.StatusCode
}

func main() {
	go func() { io.ReadAll(os.Stdin); os.Exit(0) }() // The faults are over.
	for key := 0; ; key++ {
		if ask("PUT", key, key) == 200 {
			fmt.Println("wrote key", key)
			if ask("GET", key+key/7, key) == 404 {
				log.Fatalf("key %d was written, but is missing", key)
			}
		}
		time.Sleep(20 * time.Millisecond)
	}
}
