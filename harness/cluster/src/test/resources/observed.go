// A node for ObservedServerIT whose C code reads the wall clock through libc, unlike its Go code.
package main

// #include <time.h>
import "C"

import (
	"net"
	"os"
	"time"
)

func main() {
	listener, err := net.Listen("tcp", "127.0.0.1:"+os.Args[1])
	if err != nil {
		panic(err)
	}
	go func() {
		for range time.Tick(50 * time.Millisecond) {
			C.time(nil)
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
