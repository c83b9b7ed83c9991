// A Multi-Paxos key-value store. Each node is proposer, acceptor and learner. The core (paxos.c, replica.c,
// journal.c and store.c) does no IO: its host calls the paxos_ functions, and implements the io_ functions.
// Messages and files hold these structs as they are, so all nodes need the same architecture.
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
  MAX_NODES = 5,
  MAX_CLIENTS = 64, // per node
  SESSIONS = MAX_NODES * MAX_CLIENTS,
  KEY_SIZE = 64,
  WINDOW = 32, // a node proposes and votes only in this many slots after the last applied one
  SNAPSHOT_EVERY = 64,
  RING = 128,   // slots in memory
  CHUNK = 8192, // the largest payload
  HEARTBEAT_MS = 100,
  ELECTION_MS = 500, // the timeout is random, up to twice as long
  RETRY_MS = 300,
  REQUEST_MS = 2000,
  NO_NODE = -1,
};
_Static_assert(RING >= SNAPSHOT_EVERY + WINDOW, "the ring must hold every slot after the snapshot");

// The ballot of an entry that is known to be chosen. It outranks every vote.
#define CHOSEN UINT64_MAX
#define NO_SLOT UINT64_MAX

typedef struct {
  char *bytes;
  size_t size, capacity;
} Buffer;

typedef enum { NOOP, WRITE, CAS, ADD, READ, ELEMENTS } Operation;

// A session is one client position of one node. Its serials increase, also across restarts.
typedef struct {
  uint32_t operation, session;
  uint64_t serial;
  int64_t value, expected;
  char key[KEY_SIZE];
} Command;

typedef struct {
  uint64_t slot, ballot;
  Command command;
} Entry;

typedef enum {
  PREPARE,    // phase 1a, for all open slots
  PROMISE,    // phase 1b; payload: the votes after `applied`
  ACCEPT,     // phase 2a; payload: one entry
  ACCEPTED,   // phase 2b, for the slot `number`
  REJECT,     // the sender has promised a higher ballot
  COMMIT,     // the leader's proposals up to `applied` are chosen
  HEARTBEAT,  // a COMMIT that asks for an answer; `number` is its round
  ALIVE,      // that answer
  FORWARD,    // payload: one entry with a client's command
  READ_POINT, // payload: one entry with a read, and the slot after which it may run
  FETCH,      // asks for the slots after `applied`; the sender has `offset` bytes of the snapshot `number`
  DECISIONS,  // payload: chosen entries
  SNAPSHOT,   // payload: the bytes at `offset` of the snapshot of slot `number`, which has `total` bytes
  MESSAGE_TYPES,
} MessageType;

// Every message has the sender's promised ballot and last applied slot. A payload of `size` bytes follows.
typedef struct {
  uint32_t type, from;
  uint64_t ballot, applied, number, offset, total, size;
} Message;

typedef struct {
  uint64_t serial, succeeded;
} Session;

typedef struct {
  Session sessions[SESSIONS]; // the last executed command of each
  Buffer cells;
} Store;

typedef struct {
  bool active;
  Command command;
  uint64_t read_point;
  int64_t retry_at, deadline;
} Request;

typedef struct {
  Entry entry;
  unsigned voters; // a set of nodes
} Proposal;

typedef struct {
  Entry point;
  uint64_t round; // the heartbeat that a majority must answer
} PendingRead;

typedef enum { FOLLOWER, CANDIDATE, LEADER } Role;

typedef struct {
  int id, nodes;
  int64_t now; // monotonic milliseconds; the host sets it before each call

  // Durable state. Slot N is at log[N % RING], until a later slot replaces it.
  uint64_t promised, incarnation;
  Entry log[RING];
  Buffer snapshot;
  uint64_t snapshot_slot;

  // Proposer. The ballot of a candidate or leader is `promised`.
  Role role;
  int leader;
  int64_t election_at, resend_at;
  unsigned promisers;
  Proposal proposals[RING];
  uint64_t recovered, next_slot; // `recovered` is the last slot that an earlier ballot may have decided
  uint64_t round, answered[MAX_NODES];
  PendingRead reads[SESSIONS];
  int read_count;

  // Replica.
  Store store;
  uint64_t applied;
  Request requests[MAX_CLIENTS];
  uint64_t serial;
  int64_t fetch_at;
  Buffer download;
  uint64_t download_slot;
} Paxos;

// Starts a node from its journal, which may be empty. `p` is zeroed, except for id, nodes and now.
// Returns false if the journal's snapshot is damaged.
bool paxos_start(Paxos *p, const Buffer *journal);
// Messages may be lost, late, repeated and reordered.
void paxos_receive(Paxos *p, const Message *m, const void *payload);
// Call it several times per heartbeat.
void paxos_tick(Paxos *p);
// The client gets exactly one io_answer, and must not submit another command until then.
void paxos_submit(Paxos *p, int client, Command command);

// The host's functions. They must not call the core, and must not return after a disk error.
void io_send(Paxos *p, int to, const Message *m, const void *payload);
void io_answer(Paxos *p, int client, const char *line);
void io_append(Paxos *p, const void *bytes, size_t size);
void io_sync(Paxos *p);
void io_replace(Paxos *p, const Buffer *journal); // atomic and durable
uint32_t io_random(Paxos *p);
void io_log(Paxos *p, const char *format, ...) __attribute__((format(printf, 2, 3)));

// paxos.c
void send_to(Paxos *p, int to, Message m, const void *payload);

// replica.c
Entry *entry_at(Paxos *p, uint64_t slot);
bool in_window(const Paxos *p, uint64_t slot);
void choose(Paxos *p, Entry entry);
void apply_chosen(Paxos *p);
void take_snapshot(Paxos *p);
void catch_up(Paxos *p, int source);
void retry_requests(Paxos *p, bool all);
void on_read_point(Paxos *p, const Entry *point);
void on_fetch(Paxos *p, const Message *m);
void on_decisions(Paxos *p, const Message *m, const Entry *entries);
void on_snapshot(Paxos *p, const Message *m, const void *bytes);

// journal.c
uint64_t checksum(const void *bytes, size_t size);
void journal_promise(Paxos *p);
void journal_entry(Paxos *p, const Entry *entry);
void journal_rewrite(Paxos *p);
bool journal_load(Paxos *p, const Buffer *journal);

// store.c
void buffer_add(Buffer *buffer, const void *bytes, size_t size);
bool is_read(const Command *command);
void store_execute(Store *store, const Command *command);
void store_read(const Store *store, const Command *command, Buffer *line);
void store_save(const Store *store, Buffer *snapshot);
void store_restore(Store *store, const Buffer *snapshot);
