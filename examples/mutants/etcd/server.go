// A key-value server on etcd's raft, wal, snap and rafthttp packages. ../client.py defines its protocol.
//
// Usage: server ID DATA CLIENT-ADDRESS PEER-URLS, where ID counts from 1 in the comma-separated URLs.
package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"log"
	"math"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/etcdserver/api/rafthttp"
	"go.etcd.io/etcd/etcdserver/api/snap"
	stats "go.etcd.io/etcd/etcdserver/api/v2stats"
	"go.etcd.io/etcd/pkg/fileutil"
	"go.etcd.io/etcd/pkg/types"
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/wal"
	"go.etcd.io/etcd/wal/walpb"
	"go.uber.org/zap"
)

const (
	tick           = 20 * time.Millisecond
	snapshotEvery  = 300 // entries
	catchUpEntries = 100 // kept before a snapshot, for slow followers
)

var wordsInRequest = map[string]int{"read": 2, "elements": 2, "write": 3, "add": 3, "cas": 4}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func syncDir(path string) {
	dir := must(os.Open(path))
	check(dir.Sync())
	check(dir.Close())
}

// storage is the Raft log, in memory and on disk.
type storage struct {
	*raft.MemoryStorage
	members raftpb.ConfState
	wal     *wal.WAL
	snaps   *snap.Snapshotter
	snapDir string
}

// InitialState supplies the fixed membership, so there is no bootstrap that a crash could interrupt.
func (s *storage) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, s.members, err
}

func (s *storage) open(logger *zap.Logger, dir string) {
	walDir := filepath.Join(dir, "wal")
	s.snapDir = filepath.Join(dir, "snap")
	s.MemoryStorage, s.snaps = raft.NewMemoryStorage(), snap.New(logger, s.snapDir)
	check(os.MkdirAll(s.snapDir, 0o700))
	wal.SegmentSizeBytes = 4 << 20 // the default preallocates two files of 64 MB
	if !wal.Exist(walDir) {
		check(must(wal.Create(logger, walDir, nil)).Close())
	}
	syncDir(walDir)
	syncDir(dir)
	if !wal.Repair(logger, walDir) { // removes a torn last record
		log.Panic("cannot repair the WAL")
	}
	var start walpb.Snapshot
	snapshot, err := s.snaps.LoadNewestAvailable(must(wal.ValidSnapshotEntries(logger, walDir)))
	if err != snap.ErrNoSnapshot {
		check(err)
		check(s.ApplySnapshot(*snapshot))
		start = walpb.Snapshot{Index: snapshot.Metadata.Index, Term: snapshot.Metadata.Term}
	}
	s.wal = must(wal.Open(logger, walDir, start))
	_, state, entries, err := s.wal.ReadAll()
	check(err)
	check(s.wal.Sync()) // the previous process may have been killed between a write and its sync
	// ReadAll returns a discarded suffix if the conflict was at or before the snapshot.
	// That suffix must not lower the last term, on which votes depend.
	if len(entries) > 0 && entries[0].Term < start.Term {
		entries = nil
	}
	check(s.SetHardState(state))
	check(s.Append(entries))
	go func() { check(<-fileutil.PurgeFile(logger, walDir, "wal", 5, 30*time.Second, nil)) }()
	go func() { check(<-fileutil.PurgeFile(logger, s.snapDir, "snap", 5, 30*time.Second, nil)) }()
}

// saveSnapshot makes the file durable before the WAL refers to it.
func (s *storage) saveSnapshot(snapshot raftpb.Snapshot) {
	check(s.snaps.SaveSnap(snapshot))
	syncDir(s.snapDir)
	check(s.wal.SaveSnapshot(walpb.Snapshot{Index: snapshot.Metadata.Index, Term: snapshot.Metadata.Term}))
}

func (s *storage) save(ready raft.Ready) {
	if !raft.IsEmptySnap(ready.Snapshot) {
		s.saveSnapshot(ready.Snapshot)
		// Recovery ignores a snapshot beyond the commit index, so that index must be durable
		// before any later entry. Save does not sync a change of the commit index alone.
		state := ready.HardState
		state.Commit = ready.Snapshot.Metadata.Index
		check(s.wal.Save(state, nil))
		check(s.wal.Sync())
		check(s.ApplySnapshot(ready.Snapshot))
	}
	check(s.wal.Save(ready.HardState, ready.Entries))
	check(s.Append(ready.Entries))
}

func (s *storage) compact(index uint64, data []byte) {
	s.saveSnapshot(must(s.CreateSnapshot(index, &s.members, data)))
	check(s.Compact(index - catchUpEntries))
	check(s.wal.ReleaseLockTo(index))
}

// extend adds an entry to the running hash of the entries before it.
func extend(digest uint64, entry raftpb.Entry) uint64 {
	hash := fnv.New64a()
	fmt.Fprintf(hash, "%d %d %d %s", digest, entry.Index, entry.Term, entry.Data)
	return hash.Sum64()
}

// machine is the replicated state, which is also the content of a snapshot.
type machine struct {
	Values map[string]string // a set is a comma-separated list
	Digest uint64            // the running hash of all applied entries
}

// status is the answer to "leads". Node.Status would show a term that is not yet durable.
type status struct {
	Leads   bool   `json:"leads"`
	Term    uint64 `json:"term"`
	Commit  uint64 `json:"commit"`
	Applied uint64 `json:"applied"`
	Digest  uint64 `json:"digest,string"`
	Last    uint64 `json:"last"`       // the last appended entry: its term times 10^9, plus its index
	Log     uint64 `json:"log,string"` // the running hash of the log up to that entry
}

type server struct {
	raft.Node
	storage storage
	leader  atomic.Uint64
	status  atomic.Pointer[status]
	waiting sync.Map // request ID to the channel for its answer

	// Only the goroutine of run uses these.
	machine
	applied uint64
}

// Process and IsIDRemoved complete the interface rafthttp.Raft.
func (s *server) Process(ctx context.Context, m raftpb.Message) error { return s.Step(ctx, m) }
func (s *server) IsIDRemoved(uint64) bool                             { return false }

func (s *server) restore(snapshot raftpb.Snapshot) {
	if !raft.IsEmptySnap(snapshot) {
		s.machine, s.applied = machine{}, snapshot.Metadata.Index
		check(json.Unmarshal(snapshot.Data, &s.machine))
	}
}

// execute runs "ID OPERATION KEY VALUE...", and answers the client if it waits at this node.
func (s *server) execute(command []byte) {
	words := strings.Fields(string(command))
	key, answer := words[2], "ok"
	switch words[1] {
	case "read":
		answer = "ok " + s.Values[key]
	case "elements":
		answer = "ok [" + strings.TrimPrefix(s.Values[key], ",") + "]"
	case "write":
		s.Values[key] = words[3]
	case "add":
		s.Values[key] += "," + words[3]
	case "cas":
		if s.Values[key] == words[3] {
			s.Values[key] = words[4]
		} else {
			answer = "fail mismatch"
		}
	}
	if client, ok := s.waiting.LoadAndDelete(words[0]); ok {
		client.(chan string) <- answer
	}
}

// publish updates the status from a Ready that has been saved and applied.
func (s *server) publish(ready raft.Ready) {
	next := *s.status.Load()
	if ready.SoftState != nil {
		next.Leads = ready.RaftState == raft.StateLeader
	}
	if !raft.IsEmptyHardState(ready.HardState) {
		next.Term, next.Commit = ready.Term, ready.Commit
	}
	next.Applied, next.Digest = s.applied, s.Digest
	// A log that was only recovered is not reported, because it may end in a discarded suffix (see open).
	if count := len(ready.Entries); count > 0 {
		last := ready.Entries[count-1]
		next.Last, next.Log = last.Term*1e9+last.Index, s.Digest
		if last.Index > s.applied {
			for _, entry := range must(s.storage.Entries(s.applied+1, last.Index+1, math.MaxUint64)) {
				next.Log = extend(next.Log, entry)
			}
		}
	}
	s.status.Store(&next)
}

func (s *server) run(transport *rafthttp.Transport) {
	var reads []raft.ReadState
	ticker := time.NewTicker(tick)
	for {
		select {
		case <-ticker.C:
			s.Tick()
		case err := <-transport.ErrorC:
			log.Panic(err)
		case ready := <-s.Ready():
			if ready.SoftState != nil {
				s.leader.Store(ready.Lead)
			}
			s.storage.save(ready)
			transport.Send(ready.Messages)
			s.restore(ready.Snapshot)
			for _, entry := range ready.CommittedEntries {
				if len(entry.Data) > 0 {
					s.execute(entry.Data)
				}
				s.applied, s.Digest = entry.Index, extend(s.Digest, entry)
			}
			s.publish(ready)
			reads = append(reads, ready.ReadStates...)
			for len(reads) > 0 && reads[0].Index <= s.applied {
				s.execute(reads[0].RequestCtx)
				reads = reads[1:]
			}
			s.Advance()
			if s.applied >= must(s.storage.Snapshot()).Metadata.Index+snapshotEvery {
				s.storage.compact(s.applied, must(json.Marshal(s.machine)))
			}
		}
	}
}

func (s *server) answer(request string) string {
	words := strings.Fields(request)
	switch {
	case len(words) > 0 && words[0] == "leads":
		return "ok " + string(must(json.Marshal(s.status.Load())))
	case len(words) == 0 || len(words) != wordsInRequest[words[0]]:
		return "fail malformed"
	case s.leader.Load() == raft.None:
		return "fail no leader"
	}
	random := make([]byte, 12) // IDs must be unique across nodes and restarts
	must(rand.Read(random))
	id, result := hex.EncodeToString(random), make(chan string, 1)
	s.waiting.Store(id, result)
	defer s.waiting.Delete(id)
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	submit := s.Propose
	if words[0] == "read" || words[0] == "elements" {
		submit = s.ReadIndex
	}
	if submit(ctx, []byte(id+" "+request)) == raft.ErrProposalDropped {
		return "fail dropped"
	}
	select {
	case answer := <-result:
		return answer
	case <-ctx.Done():
		return "info timeout"
	}
}

func (s *server) serve(client net.Conn) {
	defer client.Close()
	for lines := bufio.NewScanner(client); lines.Scan(); {
		fmt.Fprintln(client, s.answer(lines.Text()))
	}
}

func main() {
	id, urls := must(strconv.ParseUint(os.Args[1], 10, 64)), strings.Split(os.Args[4], ",")
	log.SetFlags(log.Ltime | log.Lmicroseconds)
	logging := zap.NewProductionConfig()
	logging.Level.SetLevel(zap.WarnLevel)
	logging.Sampling = &zap.SamplingConfig{Initial: 2, Thereafter: 1000}
	logger := must(logging.Build())

	s := &server{machine: machine{Values: map[string]string{}}}
	for i := range urls {
		s.storage.members.Voters = append(s.storage.members.Voters, uint64(i+1))
	}
	s.storage.open(logger, os.Args[2])
	s.restore(must(s.storage.Snapshot()))
	saved, _, err := s.storage.InitialState()
	check(err)
	s.status.Store(&status{Term: saved.Term, Commit: saved.Commit, Applied: s.applied, Digest: s.Digest})
	s.Node = raft.RestartNode(&raft.Config{
		ID: id, Storage: &s.storage, Logger: &raft.DefaultLogger{Logger: log.Default()},
		ElectionTick: 10, HeartbeatTick: 2, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		CheckQuorum: true, PreVote: true, // without both, a partial partition can prevent progress
	})
	transport := &rafthttp.Transport{
		ID: types.ID(id), ClusterID: 1, URLs: must(types.NewURLs(urls[id-1 : id])), Raft: s,
		Logger: logger, DialTimeout: time.Second, ErrorC: make(chan error, 1),
		ServerStats: stats.NewServerStats("", ""), LeaderStats: stats.NewLeaderStats(""),
	}
	check(transport.Start())
	for _, peer := range s.storage.members.Voters {
		if peer != id {
			transport.AddPeer(types.ID(peer), urls[peer-1:peer])
		}
	}
	peers := must(rafthttp.NewListener(transport.URLs[0], nil))
	go func() { check(http.Serve(peers, transport.Handler())) }()
	go s.run(transport)
	clients := must(net.Listen("tcp", os.Args[3]))
	for {
		go s.serve(must(clients.Accept()))
	}
}
