/* A store of registers: Raft over UDP, with pre-votes, a quorum check and reads under a lease.
 * usage: server FOLDER append|preallocate BUG INDEX HOST...
 * Clients use the protocol of ../mutants/client.py on TCP port 7000. */
#include <arpa/inet.h>
#include <err.h>
#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "raft.h"

enum { PORT = 7000, MOST_NODES = 9, MOST_CLIENTS = 256, MOST_KEYS = 1 << 18 };
enum { BATCH = 14, BURST = 8, OUTBOX = 4096 };
/* In microseconds. A follower votes for no other node for longer than a lease lasts. */
enum { HEARTBEAT = 50000, LEASE = 200000, ELECTION = 300000, PATIENCE = 1000000 };
enum { PRE_VOTE, PRE_VOTE_REPLY, VOTE, VOTE_REPLY, APPEND, APPEND_REPLY, REQUEST, READ_REPLY, SURVEY, SURVEY_REPLY };
enum { FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER };

struct message {
  int32_t type, from, ok, count;
  int64_t term, index, index_term, commit, sent;
  struct entry entries[BATCH];
};

static const char *chosen_bug;
static struct sockaddr_in addresses[MOST_NODES];
static int nodes, self, role, leader = -1, votes, queued;
static int64_t commit, applied, heard, deadline, last_request;
static struct { int64_t next, match, acknowledged, commit, request; } peers[MOST_NODES];
static struct { int to; struct message message; } outbox[OUTBOX];
static struct cell { char key[KEY_BYTES]; int64_t value; } cells[MOST_KEYS];
/* The first two sockets are the node's own; a request is 0 unless one is open. */
static struct pollfd sockets[MOST_CLIENTS];
static struct { int64_t request, deadline; } clients[MOST_CLIENTS];
/* Each client's latest request, and whether it succeeded. */
static struct session { uint32_t client, serial; bool done; } sessions[MOST_KEYS];
/* A node that may have lost data is in repair. It asks all others how far their logs reach. */
static bool repairing, surveyed;
static int64_t started, next_survey;
static struct message surveys[MOST_NODES];

bool bug(const char *name) { return strcmp(chosen_bug, name) == 0; }
bool distrusts(const char *disk) { return getenv("DISTRUST") && strcmp(getenv("DISTRUST"), disk) == 0; }

static int64_t micros(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

static int64_t now(void) { return micros(CLOCK_MONOTONIC); }
static int64_t lease_clock(void) { return micros(bug("wall-clock") ? CLOCK_REALTIME : CLOCK_MONOTONIC); }
static int64_t max(int64_t a, int64_t b) { return a > b ? a : b; }
static int64_t min(int64_t a, int64_t b) { return a < b ? a : b; }
static void postpone_election(void) { deadline = now() + ELECTION + rand() % ELECTION; }

/* Messages leave after the next flush. */
static void post(int to, struct message message) {
  message.from = self;
  if (queued < OUTBOX) outbox[queued].to = to, outbox[queued++].message = message;
}

static void answer(int64_t request, const char *text) {
  for (int at = 2; at < MOST_CLIENTS; at++)
    if (clients[at].request == request) {
      send(sockets[at].fd, text, strlen(text), MSG_NOSIGNAL | MSG_DONTWAIT);
      clients[at].request = 0;
    }
}

static void answer_read(const struct entry *result, bool exists) {
  char text[32];
  snprintf(text, sizeof text, exists ? "ok %ld\n" : "ok\n", (long)result->value);
  answer(result->request, text);
}

/* The key's cell, or the empty one that it would get. */
static struct cell *cell(const char *key) {
  unsigned hash = 0;
  for (const char *each = key; *each; each++) hash = hash * 31 + *each;
  for (int step = 0; step < MOST_KEYS; step++) {
    struct cell *found = cells + (hash + step) % MOST_KEYS;
    if (!*found->key || strcmp(found->key, key) == 0) return found;
  }
  errx(1, "too many keys");
}

static struct session *session(uint32_t client) {
  for (int step = 0; step < MOST_KEYS; step++) {
    struct session *found = sessions + (client + step) % MOST_KEYS;
    if (!found->client || found->client == client) return found;
  }
  errx(1, "too many clients");
}

static void apply(const struct entry *entry) {
  struct cell *target = cell(entry->key);
  struct session *own = session(entry->client);
  bool repeated = entry->client && (bug("late-request") ? entry->serial == own->serial : entry->serial <= own->serial);
  bool done = repeated ? own->done : entry->kind == WRITE || (entry->kind == CAS && *target->key && target->value == entry->expected);
  if (done && !repeated) strcpy(target->key, entry->key), target->value = entry->value;
  if (entry->client && !repeated) *own = (struct session){entry->client, entry->serial, done};
  if (entry->kind != NOTHING && entry->origin == self) answer(entry->request, done ? "ok\n" : "fail mismatch\n");
}

/* The highest value that a majority has reached. */
static int64_t of_majority(int64_t *values) {
  int64_t best = 0;
  for (int one = 0; one < nodes; one++) {
    int count = 0;
    for (int other = 0; other < nodes; other++) count += values[other] >= values[one];
    if (2 * count > nodes) best = max(best, values[one]);
  }
  return best;
}

static int64_t since_quorum(void) {
  int64_t times[MOST_NODES];
  for (int at = 0; at < nodes; at++) times[at] = at == self ? INT64_MAX : peers[at].acknowledged;
  return lease_clock() - of_majority(times);
}

static void follow(int64_t new_term, int new_leader) {
  if (new_term > term) set_term(new_term, -1);
  role = FOLLOWER, leader = new_leader;
  postpone_election();
}

/* A request may arrive twice, so the leader executes it only in its term, and in order. */
static void on_request(struct message *in) {
  struct entry entry = in->entries[0];
  if (role != LEADER) {
    if (leader >= 0 && in->ok++ < nodes) post(leader, *in);
    return;
  }
  if ((in->term != term && !bug("late-datagram")) || entry.request <= peers[entry.origin].request) return;
  peers[entry.origin].request = entry.request;
  entry.term = term;
  if (entry.kind != READ) {
    set_entry(last + 1, &entry);
  } else if (entries[applied].term == term && since_quorum() < LEASE) {
    bool exists = *cell(entry.key)->key;
    entry.value = cell(entry.key)->value;
    if (entry.origin == self) answer_read(&entry, exists);
    else post(entry.origin, (struct message){.type = READ_REPLY, .ok = exists, .count = 1, .entries = {entry}});
  }
}

/* Whether a log with this end has all that this node may have acknowledged, and then lost. */
static bool covers_loss(int64_t index_term, int64_t index) {
  for (int at = 0; repairing && at < nodes; at++)
    if (surveys[at].index_term > index_term || (surveys[at].index_term == index_term && surveys[at].index > index)) return false;
  return true;
}

/* Until all others have answered, the node does not know in which terms it has voted. */
static void repair(void) {
  int answers = 0;
  int64_t newest = term;
  for (int at = 0; at < nodes; at++) {
    answers += surveys[at].type == SURVEY_REPLY;
    newest = max(newest, surveys[at].term);
    if (at != self && now() >= next_survey) post(at, (struct message){.type = SURVEY, .sent = started});
  }
  if (now() >= next_survey) next_survey = now() + HEARTBEAT;
  if (!surveyed && answers == nodes - 1) surveyed = true, set_term(newest, self);
  if (surveyed && covers_loss(entries[last].term, last)) repairing = false, mark_complete();
}

static void campaign(int as);

static void count_vote(int from) {
  votes |= 1 << from;
  if (2 * __builtin_popcount(votes) <= nodes) return;
  if (role == PRE_CANDIDATE) {
    campaign(CANDIDATE);
    return;
  }
  role = LEADER, leader = self, deadline = 0, heard = now();
  printf("leader in term %ld\n", (long)term);
  memset(peers, 0, sizeof peers);
  for (int at = 0; at < nodes; at++) peers[at].next = last + 1;
  set_entry(last + 1, &(struct entry){.term = term});
}

static void campaign(int as) {
  role = as, leader = -1, votes = 0;
  if (as == CANDIDATE) set_term(term + 1, self);
  postpone_election();
  struct message request = {.type = as == CANDIDATE ? VOTE : PRE_VOTE, .term = term + (as != CANDIDATE),
                            .index = last, .index_term = entries[last].term};
  for (int to = 0; to < nodes; to++)
    if (to != self) post(to, request);
  count_vote(self);
}

static void on_vote(const struct message *in) {
  if (role == LEADER || now() < heard + ELECTION) return;
  if (in->type == VOTE && in->term > term) set_term(in->term, -1), role = FOLLOWER, leader = -1;
  bool current = in->index_term > entries[last].term || (in->index_term == entries[last].term && in->index >= last);
  current &= bug("empty-vote") || covers_loss(in->index_term, in->index);
  bool unbound = in->type == PRE_VOTE ? in->term > term : in->term == term && (vote < 0 || vote == in->from);
  if (current && unbound && in->type == VOTE) set_term(term, in->from), postpone_election();
  post(in->from, (struct message){.type = in->type + 1, .ok = current && unbound, .term = current && unbound ? in->term : term});
}

static void on_append(const struct message *in) {
  struct message reply = {.type = APPEND_REPLY, .term = max(term, in->term), .sent = in->sent};
  if (in->term >= term) {
    follow(in->term, in->from);
    heard = now();
    reply.ok = in->index <= last && entries[in->index].term == in->index_term;
    reply.index = reply.ok ? in->index + in->count : min(last, in->index);
    for (int at = 0; reply.ok && at < in->count; at++)
      if (in->index + at >= last || entries[in->index + at + 1].term != in->entries[at].term)
        set_entry(in->index + at + 1, in->entries + at);
    while (!reply.ok && in->index <= last && reply.index > commit && entries[reply.index].term == entries[in->index].term)
      reply.index--;
    if (reply.ok) commit = max(commit, min(in->commit, reply.index));
  } else {
    /* It must not pass for an acknowledgement if its sender has meanwhile reached this term. */
    reply.sent = 0;
  }
  post(in->from, reply);
}

static void on_message(struct message *in) {
  if (in->type == SURVEY)
    post(in->from, (struct message){.type = SURVEY_REPLY, .term = term, .index = last, .index_term = entries[last].term, .sent = in->sent});
  if (in->type == SURVEY_REPLY && in->sent == started) surveys[in->from] = *in;
  if (repairing && !surveyed && !bug("empty-vote")) return;
  bool is_reply = in->type == VOTE_REPLY || in->type == APPEND_REPLY || (in->type == PRE_VOTE_REPLY && !in->ok);
  if (is_reply && in->term > term) follow(in->term, -1);
  if (in->type == PRE_VOTE || in->type == VOTE) on_vote(in);
  if (in->type == APPEND) on_append(in);
  if (in->type == REQUEST) on_request(in);
  if (in->type == READ_REPLY) answer_read(in->entries, in->ok);
  if (in->type == PRE_VOTE_REPLY && in->ok && role == PRE_CANDIDATE && in->term == term + 1) count_vote(in->from);
  if (in->type == VOTE_REPLY && in->ok && role == CANDIDATE && in->term == term) count_vote(in->from);
  if (in->type == APPEND_REPLY && role == LEADER && in->term == term && in->sent != 0) {
    typeof(*peers) *peer = peers + in->from;
    peer->acknowledged = max(peer->acknowledged, in->sent);
    if (!in->ok && getenv("DISTRUST")) peer->match = min(peer->match, in->index);
    if (in->ok) peer->match = max(peer->match, in->index);
    else peer->next = max(peer->match, min(in->index, peer->next - 1)) + 1;
  }
}

static void lead(void) {
  if (since_quorum() > 2 * ELECTION && now() > heard + 2 * ELECTION && !bug("partial-partition")) {
    follow(term, -1);
    return;
  }
  int64_t matches[MOST_NODES];
  for (int at = 0; at < nodes; at++) matches[at] = at == self ? last : peers[at].match;
  if (entries[of_majority(matches)].term == term) commit = max(commit, of_majority(matches));
  bool beat = now() >= deadline;
  if (beat) deadline = now() + HEARTBEAT;
  for (int to = 0; to < nodes; to++) {
    typeof(*peers) *peer = peers + to;
    bool due = beat || peer->commit < commit;
    for (int sent = 0; to != self && sent < BURST && ((due && !sent) || peer->next <= last); sent++) {
      struct message out = {.type = APPEND, .count = min(BATCH, last + 1 - peer->next), .term = term, .index = peer->next - 1,
                            .index_term = entries[peer->next - 1].term, .commit = commit, .sent = lease_clock()};
      memcpy(out.entries, entries + peer->next, out.count * sizeof *entries);
      peer->next += out.count, peer->commit = commit;
      post(to, out);
    }
  }
}

/* A client sends one short line, and waits for the answer. */
static void on_client(int at) {
  char line[256] = "", name[16] = "";
  if (recv(sockets[at].fd, line, sizeof line - 1, 0) <= 0) {
    close(sockets[at].fd);
    sockets[at].fd = -1, clients[at].request = 0;
    return;
  }
  struct entry entry = {.origin = self, .request = last_request = max(last_request + 1, now())};
  clients[at].request = entry.request, clients[at].deadline = now() + PATIENCE;
  long first = 0, second = 0;
  int skipped = 0;
  sscanf(line, "#%u.%u %n", &entry.client, &entry.serial, &skipped);
  int fields = sscanf(line + skipped, "%15s %39s %ld %ld", name, entry.key, &first, &second);
  entry.kind = !strcmp(name, "read") ? READ : !strcmp(name, "write") ? WRITE : !strcmp(name, "cas") ? CAS : NOTHING;
  entry.expected = first, entry.value = entry.kind == CAS ? second : first;
  char state[64];
  snprintf(state, sizeof state, "ok {\"leads\": %s, \"applied\": %ld}\n", role == LEADER ? "true" : "false", (long)applied);
  if (!strcmp(name, "leads")) answer(entry.request, role == LEADER ? "ok true\n" : "ok false\n");
  else if (!strcmp(name, "state")) answer(entry.request, state);
  else if (entry.kind == NOTHING || fields != entry.kind + 1) answer(entry.request, "fail unsupported\n");
  else if (leader < 0) answer(entry.request, "fail no leader\n");
  else on_request(&(struct message){.type = REQUEST, .term = term, .count = 1, .entries = {entry}});
}

static int listen_on(int type) {
  int own = socket(AF_INET, type | SOCK_NONBLOCK, 0);
  setsockopt(own, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(own, (struct sockaddr *)(addresses + self), sizeof *addresses) != 0) err(1, "cannot bind");
  if (type == SOCK_STREAM) listen(own, MOST_CLIENTS);
  return own;
}

static void receive(void) {
  poll(sockets, MOST_CLIENTS, 10);
  struct message in;
  for (int count = 0; count < 100 && recv(sockets[0].fd, &in, sizeof in, 0) > 0; count++) on_message(&in);
  for (int at = 2; at < MOST_CLIENTS; at++) {
    if (sockets[at].fd >= 0 && sockets[at].revents) on_client(at);
    else if (sockets[at].fd < 0 && sockets[1].revents && (sockets[at].fd = accept(sockets[1].fd, NULL, NULL)) < 0) sockets[1].revents = 0;
    if (clients[at].request && now() > clients[at].deadline) answer(clients[at].request, "info timeout\n");
  }
}

int main(int count, char **words) {
  nodes = count - 5;
  if (nodes < 1 || nodes > MOST_NODES || chdir(words[1]) != 0)
    errx(64, "usage: server FOLDER append|preallocate BUG INDEX HOST...");
  chosen_bug = words[3], self = atoi(words[4]);
  for (int at = 0; at < nodes; at++)
    addresses[at] = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(PORT), .sin_addr = {inet_addr(words[5 + at])}};
  setlinebuf(stdout);
  srand(now());
  recover(strcmp(words[2], "preallocate") == 0);
  for (int at = 0; at < MOST_CLIENTS; at++) sockets[at] = (struct pollfd){.fd = -1, .events = POLLIN};
  sockets[0].fd = listen_on(SOCK_DGRAM), sockets[1].fd = listen_on(SOCK_STREAM);
  started = heard = now();
  repairing = distrusts("always") || (distrusts("empty") && (bug("forgotten-repair") ? term == 0 : !is_complete()));
  postpone_election();
  for (;;) {
    receive();
    if (repairing) repair();
    if (role != LEADER && !repairing && now() >= deadline) campaign(PRE_CANDIDATE);
    flush();
    if (role == LEADER) lead();
    while (applied < commit) apply(entries + ++applied);
    for (int at = 0; at < queued; at++) {
      struct message *out = &outbox[at].message;
      size_t size = offsetof(struct message, entries) + out->count * sizeof *entries;
      sendto(sockets[0].fd, out, size, 0, (struct sockaddr *)(addresses + outbox[at].to), sizeof *addresses);
    }
    queued = 0;
  }
}
