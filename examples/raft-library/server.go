// A key-value server on hashicorp/raft and raft-boltdb. It speaks the line protocol of client.py.
// docs/guides/raft-library.md explains it.
package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"hash/fnv"
	"io"
	"log"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

const (
	electionTimeout = 250 * time.Millisecond
	requestTimeout  = time.Second
	peerTimeout     = 2 * time.Second
)

// wordCounts is the length of each request on a key, including the operation's name.
var wordCounts = map[string]int{"read": 2, "elements": 2, "delete": 2, "write": 3, "add": 3, "cas": 4}

// contents is the replicated state, which is also the content of a snapshot.
type contents struct {
	Registers map[string]string
	Sets      map[string][]string
	Applied   uint64 // the index of the last applied command
	Digest    uint64 // a running hash of all commands up to Applied
}

// machine is the state machine. Each log entry holds one request line. The mutex is never held during IO.
type machine struct {
	mutex sync.Mutex
	contents
}

// execute needs the mutex.
func (m *machine) execute(words []string) string {
	switch key := words[1]; words[0] {
	case "read":
		if value, found := m.Registers[key]; found {
			return "ok " + value
		}
	case "elements":
		return "ok [" + strings.Join(m.Sets[key], ",") + "]"
	case "write":
		m.Registers[key] = words[2]
	case "delete":
		delete(m.Registers, key)
	case "add":
		m.Sets[key] = append(m.Sets[key], words[2])
	case "cas":
		if m.Registers[key] != words[2] {
			return "fail mismatch"
		}
		m.Registers[key] = words[3]
	}
	return "ok"
}

func (m *machine) Apply(entry *raft.Log) any {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	hash := fnv.New64a()
	fmt.Fprintf(hash, "%d %d %d %s", m.Digest, entry.Index, entry.Term, entry.Data)
	m.Applied, m.Digest = entry.Index, hash.Sum64()
	return m.execute(strings.Fields(string(entry.Data)))
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	encoded, err := json.Marshal(m.contents)
	return snapshot(encoded), err
}

func (m *machine) Restore(source io.ReadCloser) error {
	var restored contents
	if err := json.NewDecoder(source).Decode(&restored); err != nil {
		return err
	}
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.contents = restored
	return nil
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

func (snapshot) Release() {}

// serialTransport disables the optional fast path for heartbeats. That path changes the term concurrently
// with the library's main loop, so a deposed leader could append an entry with its successor's term.
type serialTransport struct{ *raft.NetworkTransport }

func (serialTransport) SetHeartbeatHandler(func(raft.RPC)) {}

type server struct {
	node  *raft.Raft
	state *machine
}

// status answers "leads". It waits neither for the library's main loop nor for the disk.
func (s server) status() string {
	// Stats reads the role and the term separately. They belong together if the term was the same before.
	before, stats := s.node.Stats(), s.node.Stats()
	for before["term"] != stats["term"] {
		before, stats = stats, s.node.Stats()
	}
	s.state.mutex.Lock()
	defer s.state.mutex.Unlock()
	return fmt.Sprintf(`ok {"leads":%t,"term":%s,"commit":%s,"applied":%d,"digest":"%016x"}`,
		stats["state"] == "Leader", stats["term"], stats["commit_index"], s.state.Applied, s.state.Digest)
}

// members lists the committed members. GetConfiguration also shows a change that the next leader may discard.
func (s server) members() string {
	list := func() string { return fmt.Sprint(s.node.GetConfiguration().Configuration().Servers) }
	before, last := list(), s.node.LastIndex()
	for end := time.Now().Add(requestTimeout / 2); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		if s.node.AppliedIndex() >= last && list() == before {
			return "ok " + before
		}
	}
	return "fail uncommitted"
}

func (s server) answer(request string) string {
	words := strings.Fields(request)
	switch {
	case len(words) > 0 && words[0] == "leads":
		return s.status()
	case len(words) == 1 && words[0] == "snapshot":
		return maintained(s.node.Snapshot())
	case len(words) == 1 && words[0] == "transfer":
		return maintained(s.node.LeadershipTransfer())
	case len(words) == 1 && words[0] == "members":
		return s.members()
	case len(words) == 2 && words[0] == "leave":
		return maintained(s.node.RemoveServer(raft.ServerID(words[1]), 0, requestTimeout))
	case len(words) == 2 && words[0] == "join":
		return maintained(s.node.AddVoter(raft.ServerID(words[1]), raft.ServerAddress(words[1]), 0, requestTimeout))
	case len(words) == 0 || len(words) != wordCounts[words[0]]:
		return "fail malformed"
	case s.node.State() != raft.Leader:
		return "fail follower"
	case words[0] == "read" || words[0] == "elements":
		// VerifyLeader is cheaper, but it also counts replies to heartbeats that were sent before the read.
		if err := s.node.Barrier(requestTimeout).Error(); err != nil {
			return outcome(err)
		}
		s.state.mutex.Lock()
		defer s.state.mutex.Unlock()
		return s.state.execute(words)
	}
	applied := s.node.Apply([]byte(request), requestTimeout)
	if err := applied.Error(); err != nil {
		return outcome(err)
	}
	return applied.Response().(string)
}

// maintained waits for a maintenance action or a change of members.
func maintained(action raft.Future) string {
	if err := action.Error(); err != nil {
		return "fail " + err.Error()
	}
	return "ok"
}

func outcome(err error) string {
	if errors.Is(err, raft.ErrNotLeader) { // the entry was not appended
		return "fail follower"
	}
	return "info " + err.Error()
}

func (s server) serve(client net.Conn) {
	defer client.Close()
	requests := bufio.NewReader(client)
	for {
		request, err := requests.ReadString('\n')
		if err != nil {
			return
		}
		// The library's timeouts cover only the wait for its main loop, not the commit.
		done := make(chan string, 1)
		go func() { done <- s.answer(request) }()
		timer := time.NewTimer(requestTimeout)
		select {
		case answer := <-done:
			timer.Stop()
			fmt.Fprintln(client, answer)
		case <-timer.C:
			fmt.Fprintln(client, "info timeout")
		}
	}
}

// bootstrap creates the database under a temporary name, because neither its creation nor BootstrapCluster is atomic.
func bootstrap(path string, members []string, config *raft.Config, snapshots raft.SnapshotStore, peers raft.Transport) {
	var cluster raft.Configuration
	for _, member := range members {
		cluster.Servers = append(cluster.Servers, raft.Server{ID: raft.ServerID(member), Address: raft.ServerAddress(member)})
	}
	temporary := path + ".tmp"
	check(os.RemoveAll(temporary))
	store := must(raftboltdb.NewBoltStore(temporary))
	if len(members) > 0 {
		check(raft.BootstrapCluster(config, store, store, snapshots, peers, cluster))
	}
	check(store.Close())
	check(os.Rename(temporary, path))
}

func startNode(config *raft.Config, data, self string, members []string, state *machine) *raft.Raft {
	config.LocalID = raft.ServerID(self)
	config.HeartbeatTimeout = electionTimeout
	config.ElectionTimeout = electionTimeout
	config.LeaderLeaseTimeout = electionTimeout
	config.SnapshotInterval = 100 * time.Millisecond
	config.ShutdownOnRemove = false // a removed leader becomes a follower, and keeps answering
	config.LogLevel = "INFO"

	snapshots := must(raft.NewFileSnapshotStore(data, 2, os.Stderr))
	peers := serialTransport{must(raft.NewTCPTransport(self, nil, 2, peerTimeout, os.Stderr))}
	path := filepath.Join(data, "raft.db")
	if _, err := os.Stat(path); errors.Is(err, os.ErrNotExist) {
		bootstrap(path, members, config, snapshots, peers)
	} else {
		check(err)
	}
	syncDirectory(data)
	syncDirectory(filepath.Dir(data))
	store := must(raftboltdb.NewBoltStore(path))
	return must(raft.NewRaft(config, state, store, store, snapshots, peers))
}

func syncDirectory(path string) {
	directory := must(os.Open(path))
	check(directory.Sync())
	check(directory.Close())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func main() {
	data := flag.String("data", "data", "the data directory")
	listen := flag.String("listen", "", "the address for clients")
	self := flag.String("self", "", "this node's Raft address")
	members := flag.String("members", "", "the comma-separated Raft addresses of all nodes")
	joined := flag.Bool("joined", false, "whether this node joins an existing cluster")
	config := raft.DefaultConfig()
	flag.Uint64Var(&config.SnapshotThreshold, "snapshot-threshold", 300, "the entries between two snapshots")
	flag.Uint64Var(&config.TrailingLogs, "trailing-logs", 300, "the entries that a snapshot leaves in the log")
	flag.Parse()
	log.SetFlags(log.LstdFlags | log.Lmicroseconds)

	state := &machine{contents: contents{Registers: map[string]string{}, Sets: map[string][]string{}}}
	founders := strings.Split(*members, ",")
	if *joined {
		founders = nil // it learns the members from the leader
	}
	node := startNode(config, *data, *self, founders, state)
	listener := must(net.Listen("tcp", *listen))
	for {
		go server{node, state}.serve(must(listener.Accept()))
	}
}
