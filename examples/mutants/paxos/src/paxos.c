// The acceptor and the proposer. A ballot is a counter times MAX_NODES, plus the id of the node that owns it.
#include "paxos.h"
#include <inttypes.h>
#include <string.h>

static void dispatch(Paxos *p, const Message *m, const void *payload);

void send_to(Paxos *p, int to, Message m, const void *payload) {
  m.from = p->id;
  m.ballot = p->promised;
  m.applied = p->applied;
  if (to == p->id) dispatch(p, &m, payload);
  else io_send(p, to, &m, payload);
}

// Sends to the other nodes, except those in the set `skipped`.
static void broadcast(Paxos *p, unsigned skipped, Message m, const void *payload) {
  for (int node = 0; node < p->nodes; node++)
    if (node != p->id && !(skipped >> node & 1)) send_to(p, node, m, payload);
}

static bool is_majority(const Paxos *p, unsigned nodes) { return __builtin_popcount(nodes) > p->nodes / 2; }

static void postpone_election(Paxos *p) { p->election_at = p->now + ELECTION_MS + io_random(p) % ELECTION_MS; }

// Acceptor

static void promise(Paxos *p, uint64_t ballot) {
  if (p->role == LEADER) io_log(p, "preempted by ballot %" PRIu64, ballot);
  p->role = FOLLOWER;
  p->leader = NO_NODE;
  p->promised = ballot;
  journal_promise(p);
  io_sync(p);
  postpone_election(p);
}

// Returns whether a proposer's message has the highest ballot so far.
static bool admit(Paxos *p, const Message *m) {
  if (m->ballot < p->promised) {
    send_to(p, m->from, (Message){.type = REJECT}, NULL);
    return false;
  }
  if (m->ballot > p->promised) promise(p, m->ballot);
  return true;
}

static size_t open_votes(Paxos *p, Entry votes[WINDOW]) {
  size_t count = 0;
  for (uint64_t slot = p->applied + 1; in_window(p, slot); slot++) {
    const Entry *entry = entry_at(p, slot);
    if (entry) votes[count++] = *entry;
  }
  return count;
}

static void on_prepare(Paxos *p, const Message *m) {
  if (!admit(p, m)) return;
  Entry votes[WINDOW];
  size_t count = open_votes(p, votes);
  send_to(p, m->from, (Message){.type = PROMISE, .size = count * sizeof(Entry)}, votes);
}

// A slot that is already chosen needs no record: a proposal that gets a majority has the chosen command.
static void vote(Paxos *p, int proposer, const Entry *proposed) {
  if (proposed->slot > p->applied + WINDOW) return;
  const Entry *held = entry_at(p, proposed->slot);
  if (proposed->slot > p->applied && (!held || held->ballot < proposed->ballot)) {
    p->log[proposed->slot % RING] = *proposed;
    journal_entry(p, proposed);
    io_sync(p);
  }
  send_to(p, proposer, (Message){.type = ACCEPTED, .number = proposed->slot}, NULL);
}

// A leader's message names no commands, so it decides only the votes that were cast in its ballot.
static void learn(Paxos *p, const Message *m) {
  for (uint64_t slot = p->applied + 1; slot <= m->applied && in_window(p, slot); slot++) {
    const Entry *entry = entry_at(p, slot);
    if (entry && entry->ballot == m->ballot) choose(p, *entry);
  }
  apply_chosen(p);
  if (p->applied < m->applied) catch_up(p, m->from);
}

static void on_leader_message(Paxos *p, const Message *m, const Entry *proposed) {
  if (!admit(p, m)) return;
  postpone_election(p);
  learn(p, m);
  if (m->type == ACCEPT) vote(p, m->from, proposed);
  if (m->type == HEARTBEAT) send_to(p, m->from, (Message){.type = ALIVE, .number = m->number}, NULL);
  if (p->leader == NO_NODE) {
    p->leader = m->from;
    io_log(p, "following node %u in ballot %" PRIu64, m->from + 1, m->ballot);
    retry_requests(p, true);
  }
}

// Phase 2

static Proposal *proposal_at(Paxos *p, uint64_t slot) {
  Proposal *proposal = &p->proposals[slot % RING];
  return proposal->entry.slot == slot ? proposal : NULL;
}

static void request_votes(Paxos *p, const Proposal *proposal) {
  broadcast(p, proposal->voters, (Message){.type = ACCEPT, .size = sizeof(Entry)}, &proposal->entry);
}

// The leader syncs its own vote while the others sync theirs.
static void propose(Paxos *p, uint64_t slot, Command command) {
  Proposal *proposal = &p->proposals[slot % RING];
  *proposal = (Proposal){.entry = {slot, p->promised, command}};
  request_votes(p, proposal);
  vote(p, p->id, &proposal->entry);
}

static void on_accepted(Paxos *p, const Message *m) {
  Proposal *proposal = proposal_at(p, m->number);
  if (p->role != LEADER || m->ballot != p->promised || !proposal) return;
  proposal->voters |= 1u << m->from;
  if (!is_majority(p, proposal->voters)) return;
  uint64_t before = p->applied;
  choose(p, proposal->entry);
  apply_chosen(p);
  if (p->applied > before) broadcast(p, 0, (Message){.type = COMMIT}, NULL);
}

// Reads. The leader notes the last slot that a client may have seen, and confirms with a later heartbeat that no
// higher ballot has a majority. The client's node answers once it has applied that slot.

static void heartbeat(Paxos *p) {
  p->answered[p->id] = ++p->round;
  broadcast(p, 0, (Message){.type = HEARTBEAT, .number = p->round}, NULL);
}

static bool is_confirmed(const Paxos *p, uint64_t round) {
  unsigned nodes = 0;
  for (int node = 0; node < p->nodes; node++)
    if (p->answered[node] >= round) nodes |= 1u << node;
  return is_majority(p, nodes);
}

static void queue_read(Paxos *p, const Command *command) {
  if (p->read_count == SESSIONS) return;
  uint64_t slot = p->applied > p->recovered ? p->applied : p->recovered;
  p->reads[p->read_count++] = (PendingRead){{.slot = slot, .command = *command}, p->round + 1};
  if (is_confirmed(p, p->round)) heartbeat(p);
}

static void on_alive(Paxos *p, const Message *m) {
  if (p->role != LEADER || m->ballot != p->promised) return;
  if (m->number > p->answered[m->from]) p->answered[m->from] = m->number;
  int done = 0;
  for (; done < p->read_count && is_confirmed(p, p->reads[done].round); done++) {
    const Entry *point = &p->reads[done].point;
    send_to(p, point->command.session / MAX_CLIENTS, (Message){.type = READ_POINT, .size = sizeof *point}, point);
  }
  p->read_count -= done;
  memmove(p->reads, p->reads + done, p->read_count * sizeof(PendingRead));
  if (p->read_count > 0 && is_confirmed(p, p->round)) heartbeat(p);
}

// The client's node retries a command that is dropped here.
static void on_forward(Paxos *p, const Command *command) {
  if (p->role != LEADER) return;
  if (is_read(command)) queue_read(p, command);
  else if (in_window(p, p->next_slot)) propose(p, p->next_slot++, *command);
}

// Phase 1

static void campaign(Paxos *p) {
  promise(p, (p->promised / MAX_NODES + 1) * MAX_NODES + p->id);
  io_log(p, "campaigning with ballot %" PRIu64 " after slot %" PRIu64, p->promised, p->applied);
  p->role = CANDIDATE;
  p->promisers = 1u << p->id;
  memset(p->proposals, 0, sizeof p->proposals);
  p->resend_at = p->now;
}

// Keeps the vote with the highest ballot in each slot.
static void merge_votes(Paxos *p, const Entry *votes, size_t count) {
  for (size_t i = 0; i < count; i++) {
    if (!in_window(p, votes[i].slot)) continue;
    const Proposal *known = proposal_at(p, votes[i].slot);
    if (!known || votes[i].ballot > known->entry.ballot) p->proposals[votes[i].slot % RING].entry = votes[i];
  }
}

static void lead(Paxos *p) {
  Entry own[WINDOW];
  merge_votes(p, own, open_votes(p, own));
  p->role = LEADER;
  p->leader = p->id;
  p->recovered = p->applied;
  for (uint64_t slot = p->applied + 1; in_window(p, slot); slot++)
    if (proposal_at(p, slot)) p->recovered = slot;
  p->next_slot = p->recovered + 1;
  p->read_count = 0;
  memset(p->answered, 0, sizeof p->answered);
  io_log(p, "leading in ballot %" PRIu64 " with %" PRIu64 " open slots", p->promised, p->recovered - p->applied);
  heartbeat(p);
  for (uint64_t slot = p->applied + 1; slot <= p->recovered; slot++) {
    const Proposal *found = proposal_at(p, slot);
    propose(p, slot, found ? found->entry.command : (Command){.operation = NOOP});
  }
  p->resend_at = p->now + HEARTBEAT_MS;
  retry_requests(p, true);
}

static void on_promise(Paxos *p, const Message *m, const Entry *votes) {
  if (p->role != CANDIDATE || m->ballot != p->promised) return;
  // A promise omits the slots that its sender has applied. The candidate learns those first, and then asks again.
  if (m->applied > p->applied) {
    catch_up(p, m->from);
    return;
  }
  merge_votes(p, votes, m->size / sizeof(Entry));
  p->promisers |= 1u << m->from;
  if (is_majority(p, p->promisers)) lead(p);
}

// Events

static void dispatch(Paxos *p, const Message *m, const void *payload) {
  const Entry *entries = payload;
  switch (m->type) {
  case PREPARE: on_prepare(p, m); break;
  case PROMISE: on_promise(p, m, entries); break;
  case ACCEPT:
  case COMMIT:
  case HEARTBEAT: on_leader_message(p, m, entries); break;
  case ACCEPTED: on_accepted(p, m); break;
  case REJECT:
    if (m->ballot > p->promised) promise(p, m->ballot);
    break;
  case ALIVE: on_alive(p, m); break;
  case FORWARD: on_forward(p, &entries->command); break;
  case READ_POINT: on_read_point(p, entries); break;
  case FETCH: on_fetch(p, m); break;
  case DECISIONS: on_decisions(p, m, entries); break;
  case SNAPSHOT: on_snapshot(p, m, payload); break;
  }
}

void paxos_receive(Paxos *p, const Message *m, const void *payload) {
  // A leader must not learn the decisions of a higher ballot: its next COMMIT would vouch for its own proposals.
  if (p->role == LEADER && (m->type == DECISIONS || m->type == SNAPSHOT)) return;
  dispatch(p, m, payload);
}

static void resend(Paxos *p) {
  p->resend_at = p->now + HEARTBEAT_MS;
  if (p->role == CANDIDATE) {
    broadcast(p, p->promisers, (Message){.type = PREPARE}, NULL);
    return;
  }
  heartbeat(p);
  for (uint64_t slot = p->applied + 1; slot < p->next_slot; slot++) {
    const Proposal *proposal = proposal_at(p, slot);
    if (proposal && !is_majority(p, proposal->voters)) request_votes(p, proposal);
  }
}

void paxos_tick(Paxos *p) {
  if (p->role != LEADER && p->now >= p->election_at) campaign(p);
  if (p->role != FOLLOWER && p->now >= p->resend_at) resend(p);
  retry_requests(p, false);
}

bool paxos_start(Paxos *p, const Buffer *journal) {
  if (!journal_load(p, journal)) return false;
  p->leader = NO_NODE;
  p->incarnation++;
  apply_chosen(p);
  // The rewrite drops a torn tail, and syncs the records that a killed process left in the page cache.
  take_snapshot(p);
  io_log(p, "started at slot %" PRIu64 " with promise %" PRIu64, p->applied, p->promised);
  postpone_election(p);
  return true;
}
