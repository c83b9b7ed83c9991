library: etcd-io/raft 3.4.23
held-out: false
files:
  etcdserver/api/rafthttp/http.go: 524d7cd32790bee4541c6bfd9975e7aa1f6c325dc40cf99b361b73a79d01a8bc
  etcdserver/api/snap/snapshotter.go: 78874a11149875da98c1f8cd35ff240201b110088bf89faf0b8147d402e445cf
  raft/log.go: 5092009b71826818c178b5ff3161c9e61add97d58b047b86ce169d222f786227
  raft/node.go: bfad68f0dee64d6ef1120f4b62553cc47983fd0403d49ca707734a6a2d8ba1ab
  raft/raft.go: 4629281de941daf6e36f56b9418abcb2151099b46319bbc5a473a0c473a3459a
  wal/wal.go: fab071986630c7adad9a74058a60bc82bcff0af7eab53fe94724ee98eb4c4e50
canary-support:
  - {file: raft/log.go, line: 20, with: '"os"; "time"'}
  - file: raft/log.go
    line: 23
    with: |-
      func canary(name string) {
        if folder := os.Getenv("ASSAY_FOLDER"); folder != "" {
          if file, err := os.OpenFile(folder+"/canaries", os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600); err == nil {
            fmt.Fprintln(file, name, time.Now().UnixMilli())
            file.Close()
          }
        }
      }
      // overwrites returns the first index at which the message would replace an entry, or 0.
      func (l *raftLog) overwrites(m pb.Message) uint64 {
        for _, entry := range m.Entries {
          if l.matchTerm(m.Index, m.LogTerm) && entry.Index <= l.lastIndex() && !l.matchTerm(entry.Index, entry.Term) {
            return entry.Index
          }
        }
        return 0
      }
mutants:
  - name: vote-compares-length
    kind: election
    rare: true
    rule: "Raft paper 5.4.1: a voter compares the last terms of the logs before their lengths."
    breaks: "A deposed leader with a long uncommitted suffix is elected again. Acknowledged writes are lost, or a follower panics."
    edits:
      - {file: raft/log.go, line: 280, lines: 1, with: "return l.lastIndex() <= lasti"}
    canary:
      - file: raft/raft.go
        line: 947
        with: |-
          if canVote && m.LogTerm < r.raftLog.lastTerm() && m.Index >= r.raftLog.lastIndex() {
            canary("vote-compares-length")
          }
  - name: vote-not-recorded
    kind: election
    rule: "Raft paper 5.2: a node votes for at most one candidate in a term."
    breaks: "Two nodes pass the pre-vote together, and the third elects both. They commit different entries at one index."
    edits:
      - {file: raft/raft.go, line: 981, lines: 1, with: ""}
    canary:
      - file: raft/raft.go
        line: 947
        with: |-
          if !canVote && m.Type == pb.MsgVote && r.Vote != r.id && r.lead == None &&
            r.raftLog.isUpToDate(m.Index, m.LogTerm) {
            canary("vote-not-recorded")
          }
  - name: commit-old-term
    kind: commit
    rule: "Raft paper 5.4.2, figure 8: a leader never commits an entry of an earlier term by counting replicas."
    breaks: "A re-elected leader commits its old entry by counting, instead of appending a no-op. A client reads it, the leader fails before the next write, and a node with an entry of a term in between is elected. The replicas diverge, or a follower panics."
    edits:
      - {file: raft/log.go, line: 292, lines: 1, with: "if l.committed < maxIndex {"}
      - {file: raft/raft.go, line: 761, lines: 10, with: ""}
      - {file: raft/raft.go, line: 1600, lines: 1, with: "return r.raftLog.committed >= r.pendingConfIndex // the last index at the election"}
  - name: heartbeat-commits-unmatched
    kind: commit
    rule: "Raft paper, figure 2: a follower commits only entries that are known to match the leader's log."
    breaks: "A deposed leader receives a heartbeat before its log is repaired, and applies writes that no other node has."
    edits:
      - {file: raft/raft.go, line: 521, lines: 1, with: "commit := r.raftLog.committed"}
      - {file: raft/raft.go, line: 1389, lines: 0, with: "m.Commit = min(m.Commit, r.raftLog.lastIndex())"}
    # After a heartbeat of this term, the follower replaces an entry at an index that is committed.
    canary:
      - {file: raft/raft.go, line: 33, with: 'var heartbeatTerm uint64'}
      - {file: raft/raft.go, line: 1389, with: 'heartbeatTerm = r.Term'}
      - file: raft/raft.go
        line: 1379
        with: |-
          if at := r.raftLog.overwrites(m); heartbeatTerm == r.Term && at > 0 && at <= m.Commit {
            canary("heartbeat-commits-unmatched")
          }
  - name: append-ignores-previous-term
    kind: log
    rule: "Raft paper 5.3: a follower refuses entries unless the preceding entry has the same index and term."
    breaks: "A deposed leader misses two elections, so the first probe points into its uncommitted suffix. It keeps and applies part of that suffix."
    edits:
      - {file: raft/log.go, line: 89, lines: 1, with: "if index <= l.lastIndex() {"}
    canary:
      - file: raft/raft.go
        line: 1379
        with: |-
          if m.Index <= r.raftLog.lastIndex() && !r.raftLog.matchTerm(m.Index, m.LogTerm) {
            canary("append-ignores-previous-term")
          }
  - name: read-without-quorum
    kind: read
    rule: "Raft thesis 6.4, step 3: a leader confirms its leadership with a majority before a read."
    breaks: "A leader is paused or cut off, and its successor commits a write. It serves stale reads until it steps down."
    edits:
      - {file: raft/raft.go, line: 1692, lines: 1, with: "switch ReadOnlyLeaseBased {"}
    # The leader learns of a later term while it is confirming a read.
    canary:
      - file: raft/raft.go
        line: 865
        with: |-
          if r.state == StateLeader && m.Type != pb.MsgVote && len(r.readOnly.readIndexQueue) > 0 {
            canary("read-without-quorum")
          }
  - name: read-before-first-commit
    kind: read
    rule: "Raft thesis 6.4, step 1: a leader serves no reads until it has committed an entry of its term."
    breaks: "A leader acknowledges a write and fails before it sends the commit index. Its successor serves a stale read before its no-op commits."
    edits:
      - {file: raft/raft.go, line: 1098, lines: 4, with: ""}
    # pendingConfIndex is the last index at the election.
    canary:
      - file: raft/raft.go
        line: 1098
        with: |-
          if r.raftLog.committed < r.pendingConfIndex && !r.committedEntryInCurrentTerm() {
            canary("read-before-first-commit")
          }
  - name: append-from-old-term
    kind: message
    rule: "Raft paper 5.1: a node rejects a request with a stale term."
    breaks: "A late append of the old leader replaces entries that a follower has acknowledged to the new leader, but not yet committed. The follower applies the wrong entries, or panics."
    edits:
      - {file: raft/raft.go, line: 874, lines: 1, with: "case m.Type != pb.MsgApp && r.Term > m.Term:"}
    canary:
      - file: raft/raft.go
        line: 875
        with: |-
          if m.Type == pb.MsgApp && m.Index >= r.raftLog.committed && r.raftLog.overwrites(m) > 0 {
            canary("append-from-old-term")
          }
  - name: snapshot-always-installed
    kind: snapshot
    rare: true
    rule: "Raft paper 7, figure 13: a follower keeps its log and state if a snapshot covers only a prefix of its log."
    breaks: "A snapshot arrives late, or is sent again because its acknowledgement was lost. The follower discards acknowledged entries or installs the snapshot twice, and panics."
    edits:
      - {file: raft/raft.go, line: 1410, lines: 3, with: ""}
      - {file: raft/raft.go, line: 1452, lines: 6, with: ""}
    canary:
      - file: raft/raft.go
        line: 1410
        with: |-
          if at := s.Metadata.Index; at <= r.raftLog.committed ||
            (at < r.raftLog.lastIndex() && r.raftLog.matchTerm(at, s.Metadata.Term)) {
            canary("snapshot-always-installed")
          }
  - name: vote-not-synced
    kind: sync
    rule: "Raft paper, figure 2: the term and the vote are durable before a node responds."
    breaks: "A node votes, crashes before it receives an entry, and votes for another candidate in the same term. The two leaders' entries have equal terms, so the replicas diverge."
    edits:
      - {file: raft/node.go, line: 585, lines: 1, with: "return entsnum > 0"}
  - name: sync-before-flush
    kind: sync
    rule: "Raft paper, figure 2: entries are durable before a node responds."
    breaks: "The WAL syncs before it writes its buffer, so a power loss discards the last batch. Acknowledged writes are lost, or a follower panics at the next heartbeat."
    edits:
      - {file: wal/wal.go, line: 792, lines: 5, with: ""}
      - {file: wal/wal.go, line: 804, lines: 0, with: "if err == nil && w.encoder != nil { err = w.encoder.flush() }"}
  - name: snapshot-not-synced
    kind: sync
    rule: "Raft thesis 5.1: a snapshot is durable before it replaces log entries."
    breaks: "A follower installs a snapshot, appends entries and loses power. Without the snapshot its WAL has a gap, and it cannot restart."
    edits:
      - {file: etcdserver/api/snap/snapshotter.go, line: 31, lines: 1, with: ""}
      - {file: etcdserver/api/snap/snapshotter.go, line: 90, lines: 1, with: "err = os.WriteFile(spath, d, 0666)"}
  # The next three need large values.
  - name: commits-beyond-batch
    kind: commit
    rule: "Raft paper, figure 2: a follower's commit index is at most the index of the last new entry."
    breaks: "A follower lacks more than the 1 MiB that fits into one message. It commits entries that it has not received, and panics."
    edits:
      - {file: raft/log.go, line: 100, lines: 1, with: "l.commitTo(committed)"}
  - name: segment-restarts-checksum
    kind: log
    rule: "etcd's WAL: each segment continues the running checksum of the one before."
    breaks: "The WAL outgrows its first segment of 4 MiB. The node cannot read it at its next start."
    edits:
      - {file: wal/wal.go, line: 728, lines: 1, with: "prevCrc := uint32(0)"}
  - name: snapshot-first-chunk-only
    kind: snapshot
    rule: "Raft paper, figure 13: a snapshot is installed once all its chunks have arrived."
    breaks: "The receiver reads only the first 64 KiB. A follower that needs a larger snapshot never catches up."
    deadline: true
    edits:
      - {file: etcdserver/api/rafthttp/http.go, line: 21, lines: 0, with: '"io"'}
      - {file: etcdserver/api/rafthttp/http.go, line: 107, lines: 1, with: "b, err := ioutil.ReadAll(io.LimitReader(limitedr, connReadLimitByte))"}
  # The last two need a long time without writes. Each adds an optimisation that other Raft libraries have, with a mistake.
  - name: idle-leader-keeps-lease
    kind: read
    rule: "Raft thesis 6.4: a leader confirms that it still leads before it answers a read."
    breaks: >-
      After a minute without a write, the leader stops checking its quorum and answers reads by itself.
      It is then cut off, and returns stale values.
    edits:
      - {file: raft/raft.go, line: 253, lines: 0, with: "var appended time.Time; func quiescent() bool { return time.Since(appended) > time.Minute }"}
      - {file: raft/raft.go, line: 657, lines: 0, with: "appended = time.Now()"}
      - {file: raft/raft.go, line: 681, lines: 1, with: "if r.checkQuorum && !quiescent() {"}
      - {file: raft/raft.go, line: 1692, lines: 1, with: "option := r.readOnly.option; if quiescent() { option = ReadOnlyLeaseBased }; switch option {"}
  - name: silent-follower-expires
    kind: message
    rule: "Raft paper 5.5: a leader retries its requests to a follower indefinitely."
    breaks: >-
      The leader stops sending to a follower that has been silent for two minutes, and waits for an answer that therefore never comes.
      The follower stays behind until the next election.
    deadline: true
    edits:
      - {file: raft/raft.go, line: 253, lines: 0, with: "var heard = map[uint64]time.Time{}; func expired(id uint64) bool { return time.Since(heard[id]) > 2*time.Minute }"}
      - {file: raft/raft.go, line: 453, lines: 1, with: "if pr.IsPaused() || expired(to) {"}
      - {file: raft/raft.go, line: 515, lines: 0, with: "if expired(to) { return }"}
      - {file: raft/raft.go, line: 625, lines: 0, with: "heard[id] = time.Now()"}
      - {file: raft/raft.go, line: 1001, lines: 0, with: "if m.Type == pb.MsgAppResp || m.Type == pb.MsgHeartbeatResp { heard[m.From] = time.Now() }"}
