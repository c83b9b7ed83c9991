// A node for PatchedClocksIT. It appends its wall clock and its monotonic one to the file "clocks",
// and panics if the monotonic clock goes back.
package main

import (
	"fmt"
	"net"
	"os"
	"time"
)

func main() {
	listener, err := net.Listen("tcp", "127.0.0.1:"+os.Args[1])
	if err != nil {
		panic(err)
	}
	log, err := os.OpenFile("clocks", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		panic(err)
	}
	began := time.Now()
	go func() {
		for last := time.Since(began); ; {
			now := time.Since(began)
			if now < last {
				panic("the monotonic clock went back")
			}
			last = now
		}
	}()
	go func() {
		for range time.Tick(10 * time.Millisecond) {
			now := time.Now()
			fmt.Fprintf(log, "%f %f\n", float64(now.UnixNano())/1e9, now.Sub(began).Seconds())
		}
	}()
	for {
		if link, err := listener.Accept(); err == nil {
			link.Read(make([]byte, 4))
			link.Write([]byte("Mode: standalone"))
			link.Close()
		}
	}
}
