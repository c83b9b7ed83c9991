/* Raft, with pre-votes and a quorum check, and without snapshots. */
#include "server.h"

enum { HEARTBEAT = 100, ELECTION = 400, BATCH_BYTES = 16000 };
enum type { PRE_VOTE, PRE_VOTED, VOTE, VOTED, APPEND, APPENDED, REJECTED, FORWARD };

/* The payload of APPEND has a tab, a term and a request for each entry after the index. */
struct message { int from, type; long incarnation, term, index, index_term, commit; char *payload; };

int leader = -1;
long commit;
static enum { FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER } role;
static long deadline; /* of the next election, or of a leader's next quorum check */
static long leader_heard;
static bool agrees[MOST_NODES]; /* has voted, or has answered the leader since its last check */
static struct { long incarnation, next, match, commit, sent; } peers[MOST_NODES];

static void post(int to, enum type type, long index, const char *payload) {
  struct text line = {0};
  put(&line, "%d %d %ld %ld %ld %ld %ld;%s", self, type, incarnation, term, index,
      entries[min(index, last)].term, commit, payload);
  to_node(to, line.bytes);
  free(line.bytes);
}

static void become(int new_role) {
  role = new_role;
  leader = role == LEADER ? self : -1;
  deadline = now + ELECTION + rand() % ELECTION;
  memset(agrees, 0, sizeof agrees);
}

void raft_open(void) {
  srand(random_id());
  become(FOLLOWER);
}

/* It lets the others campaign first. */
void raft_step_down(void) {
  become(FOLLOWER);
  deadline += 2 * ELECTION;
}

/* Goes from pre-votes to votes to leading, as far as there is a majority. */
static void advance_campaign(void) {
  become(role + 1);
  if (role == LEADER) {
    memset(peers, 0, sizeof peers);
    warnx("leads in term %ld", term);
    return journal_append(last + 1, term, "{}");
  }
  if (role == CANDIDATE) journal_vote(term + 1, self);
  for (int node = 0; node < nodes; node++)
    if (node != self && member(node)) post(node, role == CANDIDATE ? VOTE : PRE_VOTE, last, "");
  if (is_majority(agrees)) advance_campaign();
}

long raft_tick(void) {
  if (now >= deadline && role == LEADER) {
    become(is_majority(agrees) || mistake("deposed-leader") ? LEADER : FOLLOWER);
  } else if (now >= deadline) {
    become(FOLLOWER);
    if (member(self) == incarnation && !(mistake("no-failover") && self > 0)) advance_campaign();
  }
  return role == LEADER ? min(deadline, now + HEARTBEAT / 2) : deadline;
}

static void answer_candidate(const struct message *m) {
  long own = entries[last].term;
  if (m->index_term < own || (m->index_term == own && m->index < last)) return;
  if (m->type == PRE_VOTE) {
    bool led = role == LEADER || (leader >= 0 && now - leader_heard < ELECTION - HEARTBEAT);
    if (!led) post(m->from, PRE_VOTED, 0, "");
  } else if (vote < 0 || vote == m->from) {
    journal_vote(term, m->from);
    become(FOLLOWER);
    post(m->from, VOTED, 0, "");
  }
}

static void follow(struct message *m) {
  become(FOLLOWER);
  leader = m->from, leader_heard = now;
  if (m->index > last) return post(leader, REJECTED, last, "");
  long index = m->index, index_term = entries[index].term;
  if (index_term != m->index_term) {
    while (index > 0 && entries[index].term == index_term) index--;
    return post(leader, REJECTED, index, "");
  }
  for (char *each = strtok(m->payload, "\t"), *request; each; each = strtok(NULL, "\t")) {
    long entry_term = strtol(each, &request, 10);
    if (++index > last || entries[index].term != entry_term) journal_append(index, entry_term, request);
  }
  /* A message that only announces a commit needs no answer. */
  if (index > m->index || min(m->commit, index) <= commit) post(leader, APPENDED, index, "");
  commit = max(commit, min(m->commit, index));
}

static void count_answer(const struct message *m) {
  int expected = m->type == PRE_VOTED ? PRE_CANDIDATE : m->type == VOTED ? CANDIDATE : LEADER;
  if ((int)role != expected || m->incarnation != member(m->from)) return;
  agrees[m->from] = true;
  if (m->type == APPENDED) peers[m->from].match = max(peers[m->from].match, m->index);
  else if (m->type == REJECTED) peers[m->from].next = min(peers[m->from].next, m->index + 1);
  else if (is_majority(agrees)) advance_campaign();
}

void raft_receive(char *line) {
  struct message m = {.payload = strchr(line, ';') + 1};
  sscanf(line, "%d %d %ld %ld %ld %ld %ld", &m.from, &m.type, &m.incarnation, &m.term, &m.index,
         &m.index_term, &m.commit);
  if (m.term > term) journal_vote(m.term, -1), become(FOLLOWER);
  if (m.term < term) {
    /* The sender learns the term from an answer that no role counts as a success. */
    if (m.type == APPEND || m.type == PRE_VOTE) post(m.from, REJECTED, last, "");
  } else if (m.type == FORWARD) {
    if (role == LEADER) raft_submit(m.payload);
  } else if (m.type == APPEND) follow(&m);
  else if (m.type == PRE_VOTE || m.type == VOTE) answer_candidate(&m);
  else count_answer(&m);
}

bool raft_submit(json request) {
  if (leader < 0) return false;
  if (role != LEADER) post(leader, FORWARD, 0, request);
  else if (json_is(json_get(request, "f"), "change")) members_change(request);
  else journal_append(last + 1, term, request);
  return true;
}

/* The leader counts itself, so its own entries must be synced. */
void raft_commit(void) {
  for (long index = last; role == LEADER && index > commit && entries[index].term == term; index--) {
    bool has[MOST_NODES];
    for (int node = 0; node < nodes; node++)
      has[node] = peers[node].match >= index && peers[node].incarnation == member(node);
    if (is_majority(has) || mistake("no-quorum")) commit = index;
  }
}

void raft_replicate(void) {
  for (int node = 0; role == LEADER && node < nodes; node++) {
    typeof(*peers) *peer = &peers[node];
    if (peer->incarnation != member(node)) *peer = (typeof(*peers)){member(node), last, 0, 0, 0};
    if (node == self || !member(node)) continue;
    if (peer->next > last && peer->commit == commit && now - peer->sent < HEARTBEAT) continue;
    struct text batch = {0};
    long before = peer->next = max(peer->next - 1, peer->match);
    while (++peer->next <= last && batch.length < BATCH_BYTES)
      put(&batch, "\t%ld%s", entries[peer->next].term, entries[peer->next].request);
    post(node, APPEND, before, batch.length ? batch.bytes : "");
    peer->commit = commit, peer->sent = now;
    free(batch.bytes);
  }
}
