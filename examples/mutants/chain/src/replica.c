// Replication within one configuration (van Renesse and Schneider, 2004).
//
// The head turns each write into an update, which passes down the chain. The tail's acknowledgement passes back
// up, and the head then answers. Nodes apply updates at once and cannot undo them, so a node whose history has
// diverged from its predecessor's gets a state transfer.
#include "chain.h"

#include <inttypes.h>
#include <string.h>

bool is_after(Stamp a, Stamp b) { return a.epoch != b.epoch ? a.epoch > b.epoch : a.seq > b.seq; }
static bool is_same(Stamp a, Stamp b) { return a.epoch == b.epoch && a.seq == b.seq; }

// Whether this node has the update that opened the epoch, and so everything that earlier epochs committed.
static bool is_current(const Node *n) { return n->last.epoch == n->config.epoch; }

static bool extends(const Update *update, Stamp last) {
  return update->stamp.seq == last.seq + 1 && update->previous_epoch == last.epoch;
}

// The predecessor (-1) or successor (+1) of an active node, or -1 if it has none.
static int neighbour(const Node *n, int direction) {
  int i = position(&n->config, n->self) + direction;
  return is_active(n) && i >= 0 && i < n->config.length ? n->config.chain[i] : -1;
}

static bool is_from(const Node *n, const Message *m, int direction) {
  return m->epoch == n->config.epoch && (int)m->from == neighbour(n, direction);
}

void post(Node *n, int to, Message m) {
  m.from = n->self;
  if (to == n->self) {
    node_receive(n, &m, n->now);
  } else {
    buffer_add(&n->outbox, &(Envelope){to, m}, sizeof(Envelope));
  }
}

static void pass(Node *n, int direction, Message m) {
  m.epoch = n->config.epoch;
  int to = neighbour(n, direction);
  if (to >= 0) post(n, to, m);
}

static void reply(Node *n, int origin, Ticket ticket, Outcome outcome, int64_t value) {
  post(n, origin, (Message){.type = REPLY, .reply = {.ticket = ticket, .outcome = outcome, .value = value}});
}

// Updates and acknowledgements

static void commit(Node *n, uint64_t seq) {
  if (!is_current(n) || seq <= n->committed) return;
  n->committed = seq;
  pass(n, -1, (Message){.type = ACK, .ack = seq});
  int done = 0;
  for (; done < n->waiting_count && n->waiting[done].seq <= seq; done++) {
    reply(n, n->waiting[done].origin, n->waiting[done].ticket, n->waiting[done].outcome, 0);
  }
  n->waiting_count -= done;
  memmove(n->waiting, n->waiting + done, n->waiting_count * sizeof(Waiting));
}

void apply(Node *n, const Update *update) {
  store_put(&n->store, &update->item);
  n->last = update->stamp;
  n->history[update->stamp.seq % HISTORY] = *update;
  if (n->history_count < HISTORY) n->history_count++;
}

static void append(Node *n, const Update *update) {
  apply(n, update);
  buffer_add(&n->records, &(Record){.type = RECORD_UPDATE, .update = *update}, sizeof(Record));
  pass(n, +1, (Message){.type = UPDATE, .update = *update});
  if (is_tail(n)) commit(n, n->last.seq);
}

static void originate(Node *n, const Item *item) {
  append(n, &(Update){{n->config.epoch, n->last.seq + 1}, n->last.epoch, *item});
}

// Catch-up

static void fetch_if_behind(Node *n, Stamp predecessor) {
  if (predecessor.epoch != n->config.epoch || !is_after(predecessor, n->last) || n->now < n->next_fetch) return;
  n->next_fetch = n->now + 2 * HEARTBEAT_MS;
  pass(n, -1, (Message){.type = FETCH, .fetch = n->last});
}

static void on_update(Node *n, const Update *update) {
  if (extends(update, n->last)) {
    append(n, update);
  } else {
    fetch_if_behind(n, update->stamp);
  }
}

static void send_state(Node *n) {
  note("sending state %" PRIu64 ".%" PRIu64 " with %zu keys to n%d", n->last.epoch, n->last.seq, n->store.count,
       neighbour(n, +1) + 1);
  for (size_t i = 0; i < n->store.capacity; i++) {
    if (!n->store.slots[i].key[0]) continue;
    pass(n, +1, (Message){.type = TRANSFER_ITEM, .transfer = {.stamp = n->last, .item = n->store.slots[i]}});
  }
  pass(n, +1, (Message){.type = TRANSFER_END, .transfer = {.stamp = n->last, .count = n->store.count}});
}

static void on_fetch(Node *n, Stamp successor) {
  if (!is_current(n) || !is_after(n->last, successor)) return;
  bool retained = successor.seq < n->last.seq && n->last.seq - successor.seq <= n->history_count;
  if (!retained || !extends(&n->history[(successor.seq + 1) % HISTORY], successor)) {
    send_state(n);
    return;
  }
  note("sending updates %" PRIu64 " to %" PRIu64 " to n%d", successor.seq + 1, n->last.seq, neighbour(n, +1) + 1);
  for (uint64_t seq = successor.seq + 1; seq <= n->last.seq; seq++) {
    pass(n, +1, (Message){.type = UPDATE, .update = n->history[seq % HISTORY]});
  }
}

static void install_state(Node *n) {
  store_free(&n->store);
  n->store = n->incoming;
  n->incoming = (Store){0};
  n->last = n->incoming_stamp;
  n->history_count = 0;
  n->needs_snapshot = true;
  note("installed state %" PRIu64 ".%" PRIu64 " with %zu keys", n->last.epoch, n->last.seq, n->store.count);
  if (is_tail(n)) commit(n, n->last.seq);
  send_heartbeats(n); // prompts the successor to fetch
}

static void on_transfer(Node *n, const Message *m) {
  if (!is_after(m->transfer.stamp, n->last)) return;
  if (!is_same(m->transfer.stamp, n->incoming_stamp)) {
    store_free(&n->incoming);
    n->incoming_stamp = m->transfer.stamp;
  }
  if (m->type == TRANSFER_ITEM) {
    store_put(&n->incoming, &m->transfer.item);
  } else if (n->incoming.count == m->transfer.count) {
    install_state(n);
  }
}

// Heartbeats repair the loss of the last update or acknowledgement.
void replica_heartbeat(Node *n, const Message *m) {
  if (is_from(n, m, -1)) fetch_if_behind(n, m->heartbeat.last);
  if (is_from(n, m, +1)) commit(n, m->heartbeat.committed);
}

// Requests

static void serve_read(Node *n, const Message *m) {
  const Item *item = store_get(&n->store, m->request.item.key);
  if (!holds_lease(n) || !is_current(n)) {
    reply(n, m->from, m->request.ticket, UNAVAILABLE, 0);
  } else {
    reply(n, m->from, m->request.ticket, item ? FOUND : DONE, item ? item->value : 0);
  }
}

static void serve_write(Node *n, const Message *m) {
  if (!is_head(n) || n->waiting_count == MAX_WAITING) {
    reply(n, m->from, m->request.ticket, UNAVAILABLE, 0);
    return;
  }
  // A mismatch may rest on an uncommitted value, so its answer also waits for the chain.
  const Item *old = store_get(&n->store, m->request.item.key);
  bool matches = m->request.operation == WRITE || (old && old->value == m->request.expected);
  n->waiting[n->waiting_count++] = (Waiting){n->last.seq + 1, m->from, m->request.ticket, matches ? DONE : MISMATCH};
  originate(n, matches ? &m->request.item : &(Item){0});
}

static void answer(Node *n, uint64_t client, Outcome outcome, int64_t value) {
  post(n, CLIENT, (Message){.type = REPLY, .reply = {.client = client, .outcome = outcome, .value = value}});
}

static void finish_request(Node *n, int i, Outcome outcome, int64_t value) {
  answer(n, n->requests[i].client, outcome, value);
  n->requests[i] = n->requests[--n->request_count];
}

static void on_reply(Node *n, const Message *m) {
  if (m->reply.ticket.incarnation != n->incarnation) return;
  for (int i = n->request_count - 1; i >= 0; i--) {
    if (n->requests[i].serial == m->reply.ticket.serial) finish_request(n, i, m->reply.outcome, m->reply.value);
  }
}

// A request is forwarded once and never repeated, so it takes effect at most once.
void node_request(Node *n, uint64_t client, Operation operation, const Item *item, int64_t expected, Time now) {
  n->now = now;
  if (!is_active(n) || n->request_count == MAX_REQUESTS) {
    answer(n, client, UNAVAILABLE, 0);
    return;
  }
  Ticket ticket = {n->incarnation, ++n->serial};
  n->requests[n->request_count++] = (Request){ticket.serial, client, operation, now + REQUEST_MS};
  int server = n->config.chain[operation == READ ? n->config.length - 1 : 0];
  post(n, server, (Message){.type = REQUEST, .request = {ticket, operation, expected, *item}});
}

// Events

void replica_enter_epoch(Node *n) {
  // The new chain may keep or discard the unacknowledged updates of the old one.
  for (int i = 0; i < n->waiting_count; i++) reply(n, n->waiting[i].origin, n->waiting[i].ticket, UNKNOWN, 0);
  n->waiting_count = 0;
  for (int i = n->request_count - 1; i >= 0; i--) {
    if (n->requests[i].operation == READ) finish_request(n, i, UNAVAILABLE, 0);
  }
  n->committed = 0;
  n->next_fetch = 0;
  if (is_tail(n)) commit(n, n->last.seq);
  send_heartbeats(n);
  if (is_head(n) && !is_current(n)) originate(n, &(Item){0});
}

void node_start(Node *n, Time now) {
  n->now = now;
  membership_start(n);
  replica_enter_epoch(n);
}

void node_receive(Node *n, const Message *m, Time now) {
  n->now = now;
  switch (m->type) {
  case UPDATE:
    if (is_from(n, m, -1)) on_update(n, &m->update);
    break;
  case TRANSFER_ITEM:
  case TRANSFER_END:
    if (is_from(n, m, -1)) on_transfer(n, m);
    break;
  case ACK:
    if (is_from(n, m, +1)) commit(n, m->ack);
    break;
  case FETCH:
    if (is_from(n, m, +1)) on_fetch(n, m->fetch);
    break;
  case REQUEST:
    (m->request.operation == READ ? serve_read : serve_write)(n, m);
    break;
  case REPLY:
    on_reply(n, m);
    break;
  default:
    membership_receive(n, m);
  }
}

void node_tick(Node *n, Time now) {
  n->now = now;
  membership_tick(n);
  for (int i = n->request_count - 1; i >= 0; i--) {
    if (now >= n->requests[i].deadline) finish_request(n, i, UNKNOWN, 0);
  }
}

void node_free(Node *n) {
  store_free(&n->store);
  store_free(&n->incoming);
  buffer_free(&n->records);
  buffer_free(&n->outbox);
}
