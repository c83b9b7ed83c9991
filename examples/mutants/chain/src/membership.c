// Agreement on configurations, in the manner of Vertical Paxos without a master.
//
// A proposer invites a majority whose nodes all hear each other. A node that promises the ballot stops working in
// its old chain, and reports its last stamp. Every committed update is on a whole chain, and so on a majority, so
// the invited node with the latest stamp has them all. It becomes the head. Heartbeats spread the configuration.
//
// The tail reads under a lease from a majority. A proposer waits until the leases that its majority has granted
// have expired, unless their holder has promised too.
#include "chain.h"

#include <inttypes.h>
#include <stdio.h>

static bool contains(unsigned set, int node) { return set >> node & 1; }
static int count(unsigned set) { return __builtin_popcount(set); }
static bool is_majority(const Node *n, unsigned set) { return 2 * count(set) > n->size; }
static int tail_of(const Config *config) { return config->length ? config->chain[config->length - 1] : 0; }

// Nodes wait for different times, so that their campaigns rarely collide.
static Time stagger(const Node *n) { return HEARTBEAT_MS + STAGGER_MS * (n->self + 1); }

static unsigned members(const Config *config) {
  unsigned set = 0;
  for (int i = 0; i < config->length; i++) set |= 1u << config->chain[i];
  return set;
}

int position(const Config *config, int node) {
  for (int i = 0; i < config->length; i++) {
    if (config->chain[i] == node) return i;
  }
  return -1;
}

bool is_active(const Node *n) { return n->promised == n->config.epoch && position(&n->config, n->self) >= 0; }
bool is_head(const Node *n) { return is_active(n) && n->config.chain[0] == n->self; }
bool is_tail(const Node *n) { return is_active(n) && tail_of(&n->config) == n->self; }

Record meta_record(const Node *n) {
  return (Record){.type = RECORD_META, .meta = {n->promised, n->incarnation, n->config}};
}

static void save_meta(Node *n) {
  Record record = meta_record(n);
  buffer_add(&n->records, &record, sizeof record);
}

// Failure detection

static bool hears(const Node *n, int listener, int speaker) {
  if (listener == speaker) return true;
  if (listener == n->self) return n->now < n->peers[speaker].heard_until;
  return n->now < n->peers[listener].heard_until && contains(n->peers[listener].status.hears, speaker);
}

bool are_linked(const Node *n, int a, int b) { return hears(n, a, b) && hears(n, b, a); }

static bool is_clique(const Node *n, unsigned set) {
  for (int a = 0; a < n->size; a++) {
    for (int b = 0; b < a; b++) {
      if (contains(set, a) && contains(set, b) && !are_linked(n, a, b)) return false;
    }
  }
  return true;
}

// The largest clique that includes the required nodes, or the empty set.
static unsigned largest_clique(const Node *n, unsigned required) {
  unsigned best = 0;
  for (unsigned set = required; set < 1u << n->size; set = (set + 1) | required) {
    if (count(set) > count(best) && is_clique(n, set)) best = set;
  }
  return best;
}

bool is_healthy(const Node *n) {
  for (int i = 0; i < n->config.length; i++) {
    if (n->peers[n->config.chain[i]].status.promised > n->config.epoch) return false;
  }
  return is_active(n) && is_clique(n, members(&n->config));
}

void send_heartbeats(Node *n) {
  Heartbeat status = {.config = n->config, .promised = n->promised, .committed = n->committed,
                      .incarnation = n->incarnation, .last = n->last, .sent = n->now, .healthy = is_healthy(n)};
  for (int i = 0; i < n->size; i++) status.hears |= (unsigned)hears(n, n->self, i) << i;
  for (int i = 0; i < n->size; i++) {
    if (i != n->self) post(n, i, (Message){.type = HEARTBEAT, .epoch = n->config.epoch, .heartbeat = status});
  }
  n->next_heartbeat = n->now + HEARTBEAT_MS;
}

// Leases

static void grant_lease(Node *n, const Message *m) {
  if (!is_active(n) || m->epoch != n->config.epoch || (int)m->from != tail_of(&n->config)) return;
  n->granted_until = n->now + LEASE_MS;
  post(n, m->from, (Message){.type = GRANT, .epoch = m->epoch, .grant = {m->heartbeat.incarnation, m->heartbeat.sent}});
}

static void on_grant(Node *n, const Message *m) {
  if (m->epoch != n->config.epoch || m->grant.incarnation != n->incarnation) return;
  Time until = m->grant.sent + LEASE_MS - LEASE_MARGIN_MS;
  if (until > n->peers[m->from].lease_until) n->peers[m->from].lease_until = until;
}

bool holds_lease(const Node *n) {
  unsigned grantors = 1u << n->self;
  for (int i = 0; i < n->size; i++) grantors |= (unsigned)(n->now < n->peers[i].lease_until) << i;
  return is_tail(n) && is_majority(n, grantors);
}

// Configurations

static void note_config(const Node *n, const char *verb) {
  char text[8 * MAX_NODES] = "";
  for (int i = 0, used = 0; i < n->config.length; i++) {
    used += sprintf(text + used, i ? " -> n%d" : "n%d", n->config.chain[i] + 1);
  }
  note("%s configuration %" PRIu64 ": %s", verb, n->config.epoch, text);
}

static void adopt(Node *n, const Config *config) {
  n->config = *config;
  if (n->promised < config->epoch) n->promised = config->epoch;
  save_meta(n);
  note_config(n, "adopted");
  for (int i = 0; i < n->size; i++) n->peers[i].lease_until = 0;
  if (n->promised == config->epoch) n->next_campaign = n->now + stagger(n);
  replica_enter_epoch(n);
}

static void on_heartbeat(Node *n, const Message *m) {
  if (!hears(n, n->self, m->from)) note("n%d is reachable", m->from + 1);
  n->peers[m->from].status = m->heartbeat;
  n->peers[m->from].heard_until = n->now + SUSPICION_MS;
  if (m->heartbeat.config.epoch > n->config.epoch) adopt(n, &m->heartbeat.config);
  grant_lease(n, m);
  replica_heartbeat(n, m);
}

static void on_prepare(Node *n, const Message *m) {
  if (m->epoch < n->promised || m->epoch <= n->config.epoch) return;
  if (m->epoch > n->promised) {
    n->promised = m->epoch;
    save_meta(n);
    note("promised ballot %" PRIu64 " to n%d", m->epoch, m->from + 1);
    n->next_campaign = n->now + CAMPAIGN_MS + stagger(n);
  }
  Time left = n->granted_until > n->now ? n->granted_until - n->now : 0;
  post(n, m->from, (Message){.type = PROMISE, .epoch = m->epoch, .promise = {n->last, left, tail_of(&n->config)}});
}

static bool is_campaigning(const Node *n) {
  return n->campaign.ballot == n->promised && n->campaign.ballot > n->config.epoch;
}

// The order of the new chain: later stamps first, and among equal stamps the order of the old chain.
static bool precedes(const Node *n, int a, int b) {
  Stamp first = n->campaign.last[a], second = n->campaign.last[b];
  if (is_after(first, second)) return true;
  if (is_after(second, first)) return false;
  return (unsigned)position(&n->config, a) < (unsigned)position(&n->config, b);
}

static void conclude_campaign(Node *n) {
  const Campaign *campaign = &n->campaign;
  if (!is_campaigning(n) || campaign->answered != campaign->invited || n->now < campaign->leases_end) return;
  Config config = {.epoch = campaign->ballot};
  for (int node = 0; node < n->size; node++) {
    if (!contains(campaign->invited, node)) continue;
    int i = config.length++;
    for (; i > 0 && precedes(n, node, config.chain[i - 1]); i--) config.chain[i] = config.chain[i - 1];
    config.chain[i] = node;
  }
  adopt(n, &config);
}

static void on_promise(Node *n, const Message *m) {
  Campaign *campaign = &n->campaign;
  if (m->epoch != campaign->ballot || !contains(campaign->invited & ~campaign->answered, m->from)) return;
  campaign->answered |= 1u << m->from;
  campaign->last[m->from] = m->promise.last;
  Time end = n->now + m->promise.lease_left;
  if (!contains(campaign->invited, m->promise.lease_holder) && end > campaign->leases_end) campaign->leases_end = end;
  conclude_campaign(n);
}

static void send_prepares(Node *n) {
  for (int i = 0; i < n->size; i++) {
    if (!contains(n->campaign.invited & ~n->campaign.answered, i)) continue;
    post(n, i, (Message){.type = PREPARE, .epoch = n->campaign.ballot});
  }
}

static void start_campaign(Node *n, unsigned invited) {
  uint64_t highest = n->promised;
  for (int i = 0; i < n->size; i++) {
    if (n->peers[i].status.promised > highest) highest = n->peers[i].status.promised;
  }
  // The last decimal digit names the proposer, so no two nodes use the same ballot.
  n->campaign = (Campaign){.ballot = (highest / 10 + 1) * 10 + n->self + 1, .invited = invited};
  note("proposing configuration %" PRIu64 " with %d nodes", n->campaign.ballot, count(invited));
  send_prepares(n);
}

// The nodes of the chain that this node would propose, or the empty set if it has no reason to.
static unsigned wanted_members(const Node *n) {
  if (is_healthy(n)) {
    unsigned larger = is_head(n) ? largest_clique(n, members(&n->config)) : 0;
    return count(larger) > n->config.length ? larger : 0;
  }
  if (position(&n->config, n->self) < 0) {
    // The head of a working chain adds this node when all members hear it.
    for (int i = 0; i < n->size; i++) {
      if (hears(n, n->self, i) && n->peers[i].status.healthy) return 0;
    }
  }
  return largest_clique(n, 1u << n->self);
}

void membership_start(Node *n) {
  n->incarnation++;
  save_meta(n);
  n->next_campaign = n->now + stagger(n);
  if (n->config.epoch == 0) return;
  note_config(n, "resumed");
  // Grants are not durable, and the last one may have been given just before the restart.
  n->granted_until = n->now + LEASE_MS;
}

void membership_receive(Node *n, const Message *m) {
  if (m->type == HEARTBEAT) on_heartbeat(n, m);
  if (m->type == GRANT) on_grant(n, m);
  if (m->type == PREPARE) on_prepare(n, m);
  if (m->type == PROMISE) on_promise(n, m);
}

void membership_tick(Node *n) {
  for (int i = 0; i < n->size; i++) {
    if (n->peers[i].heard_until == 0 || hears(n, n->self, i)) continue;
    note("suspecting n%d", i + 1);
    n->peers[i].heard_until = 0;
  }
  conclude_campaign(n);
  if (n->now >= n->next_heartbeat) {
    send_heartbeats(n);
    if (is_campaigning(n)) send_prepares(n);
  }
  unsigned wanted = wanted_members(n);
  if (!is_majority(n, wanted)) {
    if (n->next_campaign < n->now + stagger(n)) n->next_campaign = n->now + stagger(n);
  } else if (n->now >= n->next_campaign) {
    start_campaign(n, wanted);
  }
}
