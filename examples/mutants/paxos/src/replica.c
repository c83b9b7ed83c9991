// The learner: applies chosen commands in order, answers this node's clients, and catches up with other nodes.
#include "paxos.h"
#include <inttypes.h>
#include <stdlib.h>

Entry *entry_at(Paxos *p, uint64_t slot) {
  Entry *entry = &p->log[slot % RING];
  return entry->slot == slot ? entry : NULL;
}

static Entry *chosen_at(Paxos *p, uint64_t slot) {
  Entry *entry = entry_at(p, slot);
  return entry && entry->ballot == CHOSEN ? entry : NULL;
}

bool in_window(const Paxos *p, uint64_t slot) { return slot > p->applied && slot <= p->applied + WINDOW; }

// A decision needs no sync, because it can be derived again from the votes.
void choose(Paxos *p, Entry entry) {
  if (!in_window(p, entry.slot) || chosen_at(p, entry.slot)) return;
  entry.ballot = CHOSEN;
  p->log[entry.slot % RING] = entry;
  journal_entry(p, &entry);
}

void take_snapshot(Paxos *p) {
  store_save(&p->store, &p->snapshot);
  p->snapshot_slot = p->applied;
  journal_rewrite(p);
  io_log(p, "saved a snapshot at slot %" PRIu64 " (%zu bytes)", p->applied, p->snapshot.size);
}

static void finish(Paxos *p, int client, const char *line) {
  p->requests[client].active = false;
  io_answer(p, client, line);
}

static void answer_if_done(Paxos *p, int client) {
  const Request *request = &p->requests[client];
  if (!request->active) return;
  const Session *session = &p->store.sessions[request->command.session];
  if (session->serial == request->command.serial) {
    finish(p, client, session->succeeded ? "ok" : "fail mismatch");
  } else if (request->read_point <= p->applied) {
    Buffer line = {0};
    store_read(&p->store, &request->command, &line);
    finish(p, client, line.bytes);
    free(line.bytes);
  }
}

static void answer_clients(Paxos *p) {
  for (int client = 0; client < MAX_CLIENTS; client++) answer_if_done(p, client);
}

void apply_chosen(Paxos *p) {
  uint64_t before = p->applied;
  for (const Entry *entry; (entry = chosen_at(p, p->applied + 1));) {
    store_execute(&p->store, &entry->command);
    p->applied++;
    if (p->applied - p->snapshot_slot >= SNAPSHOT_EVERY) take_snapshot(p);
  }
  if (p->applied > before) answer_clients(p);
}

static void forward(Paxos *p, Request *request) {
  request->retry_at = p->now + RETRY_MS;
  if (p->leader == NO_NODE || request->read_point != NO_SLOT) return;
  send_to(p, p->leader, (Message){.type = FORWARD, .size = sizeof(Entry)}, &(Entry){.command = request->command});
}

void paxos_submit(Paxos *p, int client, Command command) {
  command.session = p->id * MAX_CLIENTS + client;
  command.serial = p->incarnation << 40 | ++p->serial;
  Request *request = &p->requests[client];
  *request = (Request){.active = true, .command = command, .read_point = NO_SLOT, .deadline = p->now + REQUEST_MS};
  forward(p, request);
}

void retry_requests(Paxos *p, bool all) {
  for (int client = 0; client < MAX_CLIENTS; client++) {
    Request *request = &p->requests[client];
    if (!request->active) continue;
    if (p->now >= request->deadline) finish(p, client, is_read(&request->command) ? "fail timeout" : "info timeout");
    else if (all || p->now >= request->retry_at) forward(p, request);
  }
}

void on_read_point(Paxos *p, const Entry *point) {
  int client = point->command.session % MAX_CLIENTS;
  Request *request = &p->requests[client];
  if (request->command.serial != point->command.serial) return;
  request->read_point = point->slot;
  answer_if_done(p, client);
}

static void fetch(Paxos *p, int source) {
  p->fetch_at = p->now + HEARTBEAT_MS;
  send_to(p, source, (Message){.type = FETCH, .number = p->download_slot, .offset = p->download.size}, NULL);
}

// Asks a node that is ahead, unless an answer may be on its way.
void catch_up(Paxos *p, int source) {
  if (p->now >= p->fetch_at) fetch(p, source);
}

void on_fetch(Paxos *p, const Message *m) {
  if (m->applied >= p->applied) return;
  Entry entries[WINDOW];
  size_t count = 0;
  for (const Entry *entry; count < WINDOW && (entry = chosen_at(p, m->applied + 1 + count));) entries[count++] = *entry;
  if (count > 0) {
    send_to(p, m->from, (Message){.type = DECISIONS, .size = count * sizeof(Entry)}, entries);
    return;
  }
  Message part = {.type = SNAPSHOT, .number = p->snapshot_slot, .total = p->snapshot.size};
  if (m->number == part.number && m->offset < part.total) part.offset = m->offset;
  part.size = part.total - part.offset < CHUNK ? part.total - part.offset : CHUNK;
  if (part.offset == 0) io_log(p, "sending the snapshot of slot %" PRIu64 " to node %u", part.number, m->from + 1);
  send_to(p, m->from, part, p->snapshot.bytes + part.offset);
}

void on_decisions(Paxos *p, const Message *m, const Entry *entries) {
  uint64_t before = p->applied;
  for (size_t i = 0; i < m->size / sizeof(Entry); i++) choose(p, entries[i]);
  apply_chosen(p);
  if (p->applied == before) return;
  io_log(p, "caught up from slot %" PRIu64 " to %" PRIu64 " with node %u", before, p->applied, m->from + 1);
  if (p->applied < m->applied) fetch(p, m->from);
}

static void install_download(Paxos *p) {
  io_log(p, "installing the snapshot of slot %" PRIu64 " at slot %" PRIu64, p->download_slot, p->applied);
  store_restore(&p->store, &p->download);
  p->applied = p->download_slot;
  p->download.size = p->download_slot = 0;
  take_snapshot(p);
  apply_chosen(p);
  answer_clients(p);
}

// All nodes' snapshots of one slot are identical, so the parts may come from different nodes.
void on_snapshot(Paxos *p, const Message *m, const void *bytes) {
  if (m->number <= p->applied) return;
  if (m->number != p->download_slot && m->offset == 0) {
    p->download_slot = m->number;
    p->download.size = 0;
  }
  if (m->number != p->download_slot || m->offset != p->download.size) return;
  buffer_add(&p->download, bytes, m->size);
  if (p->download.size == m->total) install_download(p);
  if (p->applied < m->applied) fetch(p, m->from);
}
