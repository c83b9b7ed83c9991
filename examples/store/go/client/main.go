// A client for Assay: reads operations from stdin and writes completions to stdout.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"strings"
	"time"
)

var operations = []string{
	// for registers kv
	"read", "write", "delete", "cas",
	// end
	// for kv
	"add", "elements", "increase", "count", "append", "list",
	// end
	// for queue
	"enqueue", "dequeue",
	// end
	// for lock
	"acquire", "alive", "release", "fence",
	// end
}

type operation struct {
	ID     int64
	F, Key string
	Value  any
}

var server net.Conn
var answers *bufio.Reader

func ask(words []any) (answer []string, err error) {
	if server == nil {
		if server, err = net.DialTimeout("tcp", os.Getenv("ASSAY_ADDRESS"), time.Second); err != nil {
			return nil, err
		}
		answers = bufio.NewReader(server)
	}
	server.SetDeadline(time.Now().Add(3 * time.Second))
	if _, err = fmt.Fprintln(server, words...); err != nil {
		return nil, err
	}
	line, err := answers.ReadString('\n')
	return strings.Fields(line), err
}

func carryOut(op operation) map[string]any {
	words := []any{op.F, op.Key}
	if values, several := op.Value.([]any); several {
		words = append(words, values...)
	} else if op.Value != nil {
		words = append(words, op.Value)
	}
	answer, err := ask(words)
	var value any
	switch {
	case err != nil: // The operation may have taken effect, or still may.
		return map[string]any{"id": op.ID, "type": "info", "error": err.Error()}
	case answer[0] == "no":
		return map[string]any{"id": op.ID, "type": "fail", "error": answer[1]}
	case op.F == "elements" || op.F == "list":
		value = answer[1:]
	case len(answer) > 1:
		value = answer[1]
	}
	return map[string]any{"id": op.ID, "type": "ok", "value": value}
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	// Remove largestValue if your server stores only numbers. With it, values may be long strings.
	greeting := map[string]any{"operations": operations, "text": true, "largestValue": 16384}
	// for lock
	greeting["leaseMillis"] = 0 // These locks end with their connection. If yours expire, state the lease.
	// end
	out.Encode(greeting)
	for {
		var op operation
		if in.Decode(&op) != nil {
			return
		}
		out.Encode(carryOut(op))
	}
}
