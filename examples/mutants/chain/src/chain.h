// A key-value store with chain replication, whose nodes agree on the chain among themselves.
//
// membership.c  configurations, failure detection and the tail's lease    (no IO)
// replica.c     updates, acknowledgements, catch-up and client requests   (no IO)
// store.c       containers                                                (no IO)
// journal.c     durability, on top of the disk_* functions
// disk.c        the disk_* functions
// server.c      sockets and the main loop
//
// A driver passes events to the node_* functions, and then calls journal_flush. Until then their messages stay in
// the outbox, so no message reveals a change that is not durable. Messages may be lost or late.
#ifndef CHAIN_H
#define CHAIN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
  MAX_NODES = 7,
  KEY_SIZE = 64,      // with the terminator
  HISTORY = 512,      // updates kept for catch-up; a node that lags further gets a state transfer
  MAX_WAITING = 256,  // unacknowledged writes at the head
  MAX_REQUESTS = 256, // open requests of one node's clients
  CLIENT = MAX_NODES, // the destination of answers to clients
};

// Milliseconds on the monotonic clock.
typedef int64_t Time;
enum {
  HEARTBEAT_MS = 100,
  SUSPICION_MS = 600,
  LEASE_MS = 900,
  LEASE_MARGIN_MS = 100, // the tail gives up its lease early, because clocks run at slightly different rates
  CAMPAIGN_MS = 1300,    // includes the wait for a lease to expire
  STAGGER_MS = 70,
  REQUEST_MS = 1500,
};

// A position in the history. Each epoch has one head, so equal stamps imply equal histories.
typedef struct { uint64_t epoch, seq; } Stamp;

// An epoch is the ballot that created the configuration. Epoch 0 has an empty chain.
typedef struct { uint64_t epoch; uint8_t length, chain[MAX_NODES]; } Config;

typedef struct { char key[KEY_SIZE]; int64_t value; } Item;

// An update with an empty key changes nothing. It opens an epoch, or orders a compare-and-set that failed.
typedef struct { Stamp stamp; uint64_t previous_epoch; Item item; } Update;

typedef enum { READ, WRITE, CAS } Operation;
typedef enum { DONE, FOUND, MISMATCH, UNAVAILABLE, UNKNOWN } Outcome;

// The incarnation counts a node's starts, so that no ticket is used twice.
typedef struct { uint64_t incarnation, serial; } Ticket;

typedef enum {
  HEARTBEAT, GRANT, PREPARE, PROMISE, UPDATE, ACK, FETCH, TRANSFER_ITEM, TRANSFER_END, REQUEST, REPLY, MESSAGE_TYPES
} MessageType;

typedef struct {
  Config config;
  uint64_t promised, committed, incarnation;
  Stamp last;
  Time sent;
  uint32_t hears, healthy;
} Heartbeat;

// Messages travel as they lie in memory, so all nodes need the same architecture.
typedef struct {
  uint32_t type, from;
  uint64_t epoch; // the ballot in PREPARE and PROMISE, and otherwise the epoch of the sender's configuration
  union {
    Heartbeat heartbeat;
    struct { uint64_t incarnation; Time sent; } grant;
    struct { Stamp last; Time lease_left; uint64_t lease_holder; } promise;
    Update update;
    uint64_t ack;
    Stamp fetch;
    struct { Stamp stamp; uint64_t count; Item item; } transfer;
    struct { Ticket ticket; uint64_t operation; int64_t expected; Item item; } request;
    struct { Ticket ticket; uint64_t client, outcome; int64_t value; } reply;
  };
} Message;

typedef struct { int to; Message message; } Envelope;

typedef enum { RECORD_META = 1, RECORD_ITEM, RECORD_BASE, RECORD_UPDATE } RecordType;
typedef struct {
  uint64_t type;
  union {
    struct { uint64_t promised, incarnation; Config config; } meta;
    Item item;
    Stamp base;
    Update update;
  };
  uint64_t checksum;
} Record;

typedef struct { char *bytes; size_t size, capacity; } Buffer;
typedef struct { Item *slots; size_t count, capacity; } Store; // a slot with an empty key is free

typedef struct {
  Heartbeat status; // the latest one
  Time heard_until, lease_until;
} Peer;

typedef struct {
  uint64_t ballot; // 0 if there is no campaign
  unsigned invited, answered;
  Stamp last[MAX_NODES];
  Time leases_end;
} Campaign;

typedef struct { uint64_t seq; int origin; Ticket ticket; Outcome outcome; } Waiting;
typedef struct { uint64_t serial, client; Operation operation; Time deadline; } Request;

typedef struct {
  int self, size;
  Time now;

  // Durable.
  uint64_t promised, incarnation;
  Config config;
  Store store; // includes updates that are not yet committed
  Stamp last;

  Peer peers[MAX_NODES];
  Campaign campaign;
  Time next_heartbeat, next_campaign, granted_until;

  Update history[HISTORY]; // indexed by seq, modulo the size
  uint64_t history_count, committed;
  Time next_fetch;
  Store incoming; // the state transfer in progress
  Stamp incoming_stamp;
  Waiting waiting[MAX_WAITING];
  int waiting_count;
  Request requests[MAX_REQUESTS];
  int request_count;
  uint64_t serial;

  // Output for journal_flush.
  Buffer records, outbox;
  bool needs_snapshot;
  size_t log_records;
} Node;

// store.c
void buffer_add(Buffer *buffer, const void *bytes, size_t size);
void buffer_drop(Buffer *buffer, size_t size);
void buffer_free(Buffer *buffer);
uint64_t hash_bytes(const void *bytes, size_t size);
const Item *store_get(const Store *store, const char *key);
void store_put(Store *store, const Item *item);
void store_free(Store *store);

// membership.c
int position(const Config *config, int node); // -1 for a node outside the chain
bool is_active(const Node *n);                // in the chain, and has promised no later ballot
bool is_head(const Node *n);
bool is_tail(const Node *n);
bool is_healthy(const Node *n);
bool are_linked(const Node *n, int a, int b);
bool holds_lease(const Node *n);
Record meta_record(const Node *n);
void send_heartbeats(Node *n);
void membership_start(Node *n);
void membership_receive(Node *n, const Message *m);
void membership_tick(Node *n);

// replica.c. The driver reads the clock after it has received the message or request.
void node_start(Node *n, Time now);
void node_receive(Node *n, const Message *m, Time now);
void node_request(Node *n, uint64_t client, Operation operation, const Item *item, int64_t expected, Time now);
void node_tick(Node *n, Time now);
void node_free(Node *n);
bool is_after(Stamp a, Stamp b);
void post(Node *n, int to, Message m);
void apply(Node *n, const Update *update);
void replica_enter_epoch(Node *n);
void replica_heartbeat(Node *n, const Message *m);

// journal.c
void journal_recover(Node *n); // takes a node that is zero except for self and size
void journal_flush(Node *n);

// The driver provides the rest. A disk function that fails does not return.
bool disk_read(const char *name, Buffer *content); // false if the file does not exist
void disk_create(const char *name);                // an empty file, which becomes the open one
void disk_append(const Buffer *bytes);
void disk_sync(void);
void disk_rename(const char *from, const char *to);
void disk_sync_folder(void);
void transmit(int to, const Message *m);
void note(const char *format, ...) __attribute__((format(printf, 1, 2)));
_Noreturn void die(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
