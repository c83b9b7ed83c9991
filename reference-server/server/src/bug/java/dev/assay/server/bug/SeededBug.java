package dev.assay.server.bug;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** A deliberate bug that can be enabled by name ({@code --bug reply-before-commit}). */
public enum SeededBug {
  ACK_BEFORE_FSYNC(
      "a follower acknowledges a proposal when it is appended, before it is on disk",
      "NATS JetStream 2.12.1 (Jepsen, 2025); ZooKeeper's forceSync=no",
      "an acknowledged write is durable"),
  LEADER_COUNTS_ITSELF_EARLY(
      "the leader counts itself towards the quorum before its own log is on disk",
      "etcd #14370",
      "an acknowledged write is durable"),
  EPOCH_NOT_SYNCED(
      "LEADERINFO and ACKEPOCH leave before the accepted epoch is on disk",
      "ZOOKEEPER-1653, ZOOKEEPER-2307; ClickHouse Keeper #111339",
      "an epoch has one leader"),
  ACCEPTED_EPOCH_VOLATILE(
      "the accepted epoch is forgotten in a restart", "ZOOKEEPER-1291", "an epoch has one leader"),
  EPOCH_REUSE_COUNTS(
      "an ACKEPOCH of a node that had accepted the same epoch before counts towards the quorum, "
          + "however fresh its history is",
      "ZAB, and Learner.registerWithLeader of ZooKeeper",
      "an epoch has one leader"),
  NEWLEADER_ACK_EARLY(
      "a follower acknowledges NEWLEADER before the history is on disk, and logs it after UPTODATE",
      "ZOOKEEPER-3911, ZOOKEEPER-4646",
      "an acknowledged write is durable"),
  EPOCH_BEFORE_HISTORY(
      "a follower writes the current epoch when it has accepted it, before the history that "
          + "belongs to it",
      "ZOOKEEPER-4643",
      "an acknowledged write is durable"),
  SERVES_BEFORE_UPTODATE(
      "a follower applies all that it was sent, and serves, when it has acknowledged NEWLEADER, "
          + "and does not check whether what it must take back was applied",
      "ZOOKEEPER-4394, ZOOKEEPER-1549",
      "what was read stays"),
  SYNC_FORWARD_GAP(
      "proposals are forwarded to a follower only from its acknowledgement of NEWLEADER on, "
          + "and holes are not looked for",
      "ZOOKEEPER-4785, ZOOKEEPER-4925",
      "every server has the same history"),
  NO_TRUNC(
      "a follower with entries that the leader does not have is not told to take them back",
      "ZOOKEEPER-1154",
      "every server has the same history"),
  TRUNC_TOO_MUCH(
      "a follower takes back one entry more than it is told to, and holes are not looked for",
      "ZOOKEEPER-1156",
      "an acknowledged write is durable"),
  SNAPSHOT_MISSES_ENTRIES(
      "a snapshot is named by the last logged entry, though it shows only the applied ones",
      "ZOOKEEPER-2845, etcd #13766",
      "an acknowledged write is durable"),
  SNAPSHOT_NOT_SAVED(
      "a leader's snapshot is kept in memory only, and the log goes on behind it",
      "ZOOKEEPER-3642, ZOOKEEPER-2872",
      "an acknowledged write is durable"),
  TORN_TAIL_KEPT(
      "a torn tail is left in the log, what follows is appended behind it, and the next "
          + "recovery stops there",
      "NATS JetStream 2.12.1 (Jepsen, 2025)",
      "an acknowledged write is durable"),
  CHECKSUM_IGNORED(
      "checksums are not looked at",
      "Protocol-Aware Recovery (FAST 2018)",
      "what is read was written"),
  CORRUPT_AS_EMPTY(
      "a node whose data are damaged starts without any, and votes",
      "ZOOKEEPER-2325; Redis-Raft (Jepsen, 2020)",
      "an acknowledged write is durable"),
  SEGMENT_NAME_NOT_SYNCED(
      "the directory is not synced after a new segment of the log was created",
      "ClickHouse Keeper #111339",
      "an acknowledged write is durable"),
  ESTABLISHED_ALONE(
      "a leader serves, and takes its history for committed, before a quorum has acknowledged "
          + "NEWLEADER, and does not check whether what it must take back was applied",
      "ZAB (DSN 2011), phase 2; ZOOKEEPER-1282",
      "what was read stays"),
  ELECTION_IGNORES_HISTORY(
      "votes are ordered by the node's number alone, and a leader does not ask whether "
          + "a voter has the fresher history",
      "ZOOKEEPER-1082, ZOOKEEPER-335",
      "an acknowledged write is durable"),
  QUORUM_SHORT(
      "half of the nodes, rounded down, count as a majority when the leader commits",
      "Redis-Raft's split brain (Jepsen, 2020)",
      "there is one order of writes"),
  VOTE_IGNORES_HISTORY(
      "votes are ordered by the node's number alone", "ZOOKEEPER-1082", "a quorum elects a leader"),
  FRESHNESS_UNCHECKED(
      "a leader does not ask whether a voter in the quorum has the fresher history",
      "ZAB (DSN 2011), phase 1",
      "an acknowledged write is durable"),
  HOLE_ACCEPTED(
      "a follower does not look whether a proposal follows the last one",
      "ZOOKEEPER-4925",
      "every server has the same history"),
  SYNC_NO_QUORUM(
      "the leader answers a sync without asking a quorum whether it still leads",
      "ZOOKEEPER-1675",
      "a read after a sync sees every write that was acknowledged before it"),
  SYNC_SKIPPED(
      "a server answers a sync at once, from what it has applied itself",
      "etcd 0.4.1 and Consul (Jepsen, 2014)",
      "a read after a sync sees every write that was acknowledged before it"),
  LEASE_BY_WALL_CLOCK(
      "the leader answers syncs by a lease that it measures with the wall clock",
      "etcd #20418; Consul's leases",
      "a read after a sync sees every write that was acknowledged before it"),
  DIRTY_READ(
      "a read without a watch sees the open writes of the same server's clients before they are "
          + "committed",
      "Redis-Raft's aborted reads (Jepsen, 2020)",
      "what was read stays"),
  FOLLOWER_APPLIES_PROPOSALS(
      "a follower applies a proposal when it comes, before it is committed",
      "ZOOKEEPER-4394",
      "what was read stays"),
  REPLY_BEFORE_COMMIT(
      "a write is answered when it is submitted, from the state of the server that was asked",
      "NATS JetStream before 2.10.23; MongoDB with write concern 1",
      "an acknowledged write is durable"),
  WRITE_REPEATED(
      "a server submits an undecided write again each tick, and repeats are not refused",
      "jetcd 0.8.2 (Jepsen, 2024)",
      "a write takes effect once"),
  CAS_IGNORES_VERSION(
      "setData does not look at the expected version",
      "the lost update of any store that compares before it orders",
      "a compare-and-set changes only what it has compared"),
  CAS_CHECKED_LOCALLY(
      "the server that was asked compares the version, before the order is fixed, and it "
          + "is not compared again",
      "the lost update of any store that compares before it orders",
      "a compare-and-set changes only what it has compared"),
  READ_OVERTAKES_WRITES(
      "a read without a watch is made when it comes, before the session's earlier writes are "
          + "decided",
      "ZOOKEEPER-1863",
      "a session's requests take effect in their order"),
  SESSION_GOES_BACK(
      "a server takes up a session that has seen more than the server has",
      "ZooKeeper's connect check",
      "a session never goes back in time"),
  MOVED_SESSION_ACCEPTED(
      "requests of a session's earlier connection are still carried out",
      "ZooKeeper's SESSIONMOVED",
      "a session's requests take effect in their order"),
  EXPIRY_NOT_REPLICATED(
      "a server ends a session whose connection to it has been gone for the timeout, in its own "
          + "tree alone",
      "ZOOKEEPER-1208",
      "every server has the same state"),
  EPHEMERAL_SURVIVES(
      "the end of a session leaves the session's ephemeral nodes in the tree",
      "ZOOKEEPER-1208, ZOOKEEPER-2355",
      "an ephemeral node ends with its session"),
  EPHEMERAL_AFTER_CLOSE(
      "the creation of an ephemeral node that was under way when its session ended is carried "
          + "out all the same",
      "ZOOKEEPER-1208, ZOOKEEPER-4837",
      "an ephemeral node ends with its session"),
  EXPIRY_TOO_EARLY(
      "a new leader expires the sessions that it has not heard of within a tick",
      "ZOOKEEPER-1367, turned round",
      "a session that shows signs of life does not expire"),
  EXPIRY_BY_WALL_CLOCK(
      "the deadlines of sessions are measured with the wall clock",
      "ZOOKEEPER-1366",
      "a session that shows signs of life does not expire"),
  EXPIRY_FORGOTTEN(
      "a new leader does not take over the deadlines of sessions that give no sign of life",
      "ZOOKEEPER-1367",
      "an ephemeral node ends with its session"),
  SNAPSHOT_FORGETS_EPHEMERALS(
      "a session that comes from a snapshot does not know its ephemeral nodes any more",
      "ZOOKEEPER-1367",
      "an ephemeral node ends with its session"),
  WATCH_MISSED(
      "of several who watch a node only the first is told",
      "etcd #18089",
      "a watch tells of the next change"),
  WATCH_BEFORE_DATA(
      "watches at the server that was asked fire when a write is submitted, before it is applied",
      "ZooKeeper's ordering guarantee for watches",
      "a client that was told of a change sees it"),
  WATCH_TWICE("a watch that has fired stays", "etcd #17247", "a watch fires once"),
  WATCH_LOST_ON_RECONNECT(
      "watches that a client sets again are not compared with what has changed meanwhile",
      "ZOOKEEPER-1412; etcd #15271",
      "a watch tells of the next change"),
  SEQUENCE_REUSED(
      "sequence names count the children that are there, and pass over names that are taken",
      "ZOOKEEPER-1046",
      "a sequence name is used once"),
  MULTI_TORN(
      "a multi that fails does not take back what it has done",
      "ZOOKEEPER-965",
      "a multi takes effect as a whole or not at all"),
  MULTI_SPLIT(
      "the requests of a multi are replicated one by one, and one that fails stops none",
      "ZOOKEEPER-3127",
      "a multi takes effect as a whole or not at all"),
  TIME_IN_APPLY(
      "the time of a change is each server's own",
      "the classic mistake with replicated state machines",
      "every server has the same state"),
  HISTORY_IN_MEMORY(
      "all of the log since the last snapshots is kept in memory, however large it is",
      "etcd #12548",
      "a server goes on under load"),
  SNAPSHOT_SENT_AT_ONCE(
      "a follower is sent a whole snapshot and all that follows at once, whether it takes it or"
          + " not",
      "the queue without end of ZooKeeper's LearnerHandler",
      "a server goes on under load"),
  SNAPSHOT_DELAYS_LOG(
      "a snapshot is written and synced as a whole, and the log waits for it",
      "ZOOKEEPER-3657",
      "a majority serves"),
  SLOW_DISK_PILES_UP(
      "a server takes entries in however far its disk is behind",
      "a buffer without a bound, as old as buffers",
      "a server goes on under load"),
  REPLIES_PILE_UP(
      "responses that clients have not read are kept without a bound on their total",
      "a buffer that is bounded for each client and not for all of them",
      "a server goes on under load"),
  OTHERS_IGNORED(
      "a server that starts again does not know who the others are, and serves alone",
      "ZooKeeper's dynamicConfigFile, for servers that do not read it",
      "there is one order of writes"),
  SNAPSHOT_FORGETS_CHILDREN_VERSION(
      "a snapshot does not hold when, and how often, the children of a node changed",
      "ZOOKEEPER-3125, ZOOKEEPER-3145",
      "every server has the same state"),
  OBSERVER_ACK_COUNTS(
      "a leader commits what it and an observer have on disk, as if the observer were a voter",
      "ZOOKEEPER-2959, with entries in the place of epochs",
      "an acknowledged write is durable"),
  OBSERVER_VOTES(
      "observers vote for leaders and for epochs, and no more votes are needed than without them",
      "ZOOKEEPER-2959",
      "there is one order of writes"),
  OBSERVER_CONFIRMS_SYNC(
      "the leader takes an observer's answer for that of a voter when it asks whether it still"
          + " leads",
      "Copycat #155",
      "a read after a sync sees every write that was acknowledged before it"),
  SNAPSHOT_CUT_OFF(
      "a follower takes what has come of a snapshot for all of it when its connection is lost",
      "the mark that ZooKeeper sends behind a snapshot is there against it",
      "an acknowledged write is durable"),
  SNAPSHOT_CHUNK_TWICE(
      "a follower writes each part of a leader's snapshot twice",
      "Raft gives each part its offset, since parts are sent again",
      "a server goes on when nothing is wrong with its machine"),
  READ_ONLY_WRITES(
      "a server that has lost its quorum goes on to serve all clients in read-only mode, and"
          + " carries out their writes on what it has",
      "ZooKeeper's NOTREADONLY",
      "there is one order of writes"),
  ACL_IGNORED_IN_MULTI(
      "the parts of a multi are carried out whoever asks",
      "any check that stands on one of two ways in",
      "only those whom a node's ACL names get at it"),
  ACL_CHECKED_LOCALLY(
      "the server that was asked looks at the ACL, as far as it has applied the history itself, and"
          + " it is not looked at again",
      "ZOOKEEPER-3418, without the second look",
      "only those whom a node's ACL names get at it"),
  SNAPSHOT_FORGETS_ACLS(
      "a snapshot does not hold who may do what, so that everybody may do everything",
      "ZOOKEEPER-3306, ZOOKEEPER-4846",
      "only those whom a node's ACL names get at it"),
  PASSWORD_IGNORED(
      "of what a client proves to be, only the user's name is compared",
      "a hash of the wrong part, as old as hashes",
      "only those whom a node's ACL names get at it"),
  WATCH_IGNORES_ACL(
      "watches tell of nodes that their client may not read",
      "CVE-2024-23944",
      "only those whom a node's ACL names hear of it"),
  PERSISTENT_WATCH_USED_UP(
      "a persistent watch is gone after its first event",
      "ZOOKEEPER-4471, where persistent watches went with others",
      "a persistent watch tells of every change"),
  PERSISTENT_WATCH_LOST_ON_RECONNECT(
      "of the watches that a client sets again, those that stay are left out",
      "ZooKeeper's setWatches, which does not know them",
      "a persistent watch tells of every change"),
  RECURSIVE_WATCH_SHALLOW(
      "a recursive watch tells of a node and its children, and of nothing below them",
      "inotify, which watches one level",
      "a persistent watch tells of every change"),
  CONTAINER_USED_AGAIN(
      "a container that its leader has found empty is deleted with all that was put into it since",
      "the race that ZooKeeper's deleteContainer looks out for",
      "what was created stays until somebody deletes it"),
  TTL_BY_OWN_CLOCK(
      "each server deletes TTL nodes by itself, when its own clock says so",
      "the classic mistake with replicated state machines",
      "every server has the same state"),
  PAXOS_OWN_VALUE(
      "a new leader of Multi-Paxos proposes nothing for a slot in which it has accepted nothing"
          + " itself, whatever others have accepted",
      "Paxos Made Simple, P2c",
      "an acknowledged write is durable"),
  PAXOS_LEARNS_ANY_NUMBER(
      "what a server has accepted is chosen for it when its leader says that the slot is decided,"
          + " under whatever number that was",
      "Paxos Made Simple, on learning",
      "every server has the same history"),
  PAXOS_PROMISE_FORGOTTEN(
      "a promise is forgotten in a restart",
      "Paxos Made Simple, on stable storage",
      "an acknowledged write is durable"),
  PAXOS_NUMBER_REUSED(
      "a server that stands for leader after a restart takes its last number again",
      "Paxos Made Simple, on stable storage",
      "every server has the same history"),
  PAXOS_ACCEPTED_EARLY(
      "a server says that it has accepted a proposal before that is on disk",
      "an acknowledgement without a sync, as old as logs",
      "an acknowledged write is durable"),
  PAXOS_SNAPSHOT_FORGETS_VOTES(
      "what a server has accepted and knows no decision of is forgotten with the log that a"
          + " snapshot makes superfluous",
      "any compaction that knows only what is decided",
      "an acknowledged write is durable"),
  PAXOS_GAP_SKIPPED(
      "a server that lacks a slot goes on behind it",
      "Paxos Made Simple, on the gap that is filled with a no-op",
      "every server has the same history"),
  PAXOS_READS_UNCONFIRMED(
      "a leader of Multi-Paxos answers a sync without asking whether it still leads",
      "ZOOKEEPER-1675, with Paxos below",
      "a read after a sync sees every write that was acknowledged before it"),
  PAXOS_NUMBERS_MIXED(
      "promises that a server got for an earlier number count towards the quorum of its next one",
      "Paxos Made Simple, phase 2",
      "an acknowledged write is durable"),
  RING_STALE_VIEW(
      "a router goes on reading by its view when an ensemble has a newer one",
      "any client that caches who owns what",
      "each key is linearizable"),
  RING_COPY_UNFROZEN(
      "keys are written while they are copied to their next owner",
      "any copy of data in use",
      "an acknowledged write is durable"),
  RING_FLIP_EARLY(
      "the next owner is put in charge when the copy is sent, before it is durable",
      "an acknowledgement without a sync, between two stores",
      "an acknowledged write is durable"),
  RING_WRITE_UNFENCED(
      "a write that was sent under an older view takes effect, however late it comes",
      "the late write that fencing tokens were made for",
      "an acknowledged write is durable"),
  RING_ORDER_OF_JOINING(
      "routers deal out the virtual nodes in the order in which the ensembles joined",
      "rings that hash a member's place in a list",
      "each key has one owner");

  private final String change;
  private final String origin;
  private final String promise;

  SeededBug(String change, String origin, String promise) {
    this.change = change;
    this.origin = origin;
    this.promise = promise;
  }

  /** The command-line name: the constant's name in lower case, with hyphens. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** What the server does wrong, in one sentence. */
  public String change() {
    return change;
  }

  /** Where such a bug was found. */
  public String origin() {
    return origin;
  }

  /** The guarantee that the bug violates. */
  public String promise() {
    return promise;
  }

  /** Looks up a bug by name; the {@link IllegalArgumentException} lists all valid names. */
  public static SeededBug of(String word) {
    for (SeededBug bug : values()) {
      if (bug.word().equals(word)) {
        return bug;
      }
    }
    String words = Arrays.stream(values()).map(SeededBug::word).collect(Collectors.joining(", "));
    throw new IllegalArgumentException("no seeded bug '" + word + "'; there are: " + words);
  }
}
