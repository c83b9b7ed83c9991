// A placeholder for your server. Each key holds a list, and each change is synced to a log.
package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"time"
)

var bug = os.Getenv("ASSAY_SET_BUG")
var lists = map[string][]string{}
var mutex sync.Mutex
var log *os.File

// for lock
var holders = map[string]net.Conn{} // A lock is released when its holder disconnects.

// end
// must stops the server on an error: the state of the disk is then unknown until a restart.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func apply(record []string) {
	if len(record) == 4 && record[0] == "push" {
		lists[record[1]] = append(lists[record[1]], record[2])
	} else if len(record) == 3 && record[0] == "pop" && len(lists[record[1]]) > 0 {
		lists[record[1]] = lists[record[1]][1:]
	} else if len(record) == 3 && record[0] == "clear" {
		delete(lists, record[1])
	}
}

func change(record ...string) {
	// Clock faults apply only to a server that reads the wall clock, as for this timestamp.
	record = append(record, fmt.Sprint(time.Now().Unix()))
	must(fmt.Fprintln(log, strings.Join(record, " ")))
	must(0, log.Sync())
	apply(record)
}

func at(list []string, index int) string {
	if index < 0 || index >= len(list) {
		return ""
	}
	return list[index]
}

func answer(connection net.Conn, f, key string, values []string) string {
	held := lists[key]
	switch f {
	// for registers kv
	case "read":
		if bug == "stale-read" && len(held)%5 == 0 {
			return "ok " + at(held, len(held)-2)
		}
		return "ok " + at(held, len(held)-1)
	case "write", "cas":
		if f == "cas" && at(held, len(held)-1) != values[0] {
			return "no mismatch"
		}
		change("push", key, values[len(values)-1])
	case "delete":
		change("clear", key)
	// end
	// for kv
	case "add", "append":
		if !(bug == "lost-append" && values[0] == "9") {
			change("push", key, values[0])
		}
	case "elements", "list":
		return "ok " + strings.Join(held, " ")
	case "increase":
		change("push", key, "1")
	case "count":
		return fmt.Sprint("ok ", len(held))
	// end
	// for queue
	case "enqueue":
		if bug == "taken-twice" && values[0] == "9" {
			change("push", key, values[0])
		}
		change("push", key, values[0])
	case "dequeue":
		if len(held) > 0 {
			change("pop", key)
		}
		return "ok " + at(held, 0)
	// end
	// for lock
	case "acquire":
		if holders[key] != nil && !(bug == "held-twice" && len(held)%3 == 0) {
			return "no held"
		}
		holders[key] = connection
		change("push", key, values[0])
		return fmt.Sprint("ok ", len(held)+1)
	case "alive":
	case "release":
		if holders[key] == connection {
			delete(holders, key)
		}
	case "fence":
		var highest, token int64
		fmt.Sscan(at(held, len(held)-1), &highest)
		fmt.Sscan(values[0], &token)
		if highest > token {
			return "no fenced"
		}
		change("push", key, values[0])
	// end
	default:
		return "no unknown"
	}
	return "ok"
}

func serve(connection net.Conn) {
	defer connection.Close()
	lines := bufio.NewReader(connection)
	for line, err := lines.ReadString('\n'); err == nil; line, err = lines.ReadString('\n') {
		words := strings.Fields(line)
		mutex.Lock()
		said := answer(connection, words[0], words[1], words[2:])
		mutex.Unlock()
		fmt.Fprintln(connection, said)
	}
	// for lock
	mutex.Lock()
	defer mutex.Unlock()
	for key, holder := range holders {
		if holder == connection {
			delete(holders, key)
		}
	}
	// end
}

func main() {
	data := os.Getenv("ASSAY_DATA")
	log = must(os.OpenFile(data+"/log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644))
	stored := must(io.ReadAll(log))
	stored = stored[:bytes.LastIndexByte(stored, '\n')+1] // A crash may have torn the last record.
	must(0, log.Truncate(int64(len(stored))))
	must(0, log.Sync())
	must(0, must(os.Open(data)).Sync())
	for _, record := range strings.Split(string(stored), "\n") {
		apply(strings.Fields(record))
	}
	listener := must(net.Listen("tcp", os.Getenv("ASSAY_ADDRESS")))
	for {
		go serve(must(listener.Accept()))
	}
}
