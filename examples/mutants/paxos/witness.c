// A seeded simulator for the protocol core. It injects faults of the network, of processes and of power, and checks
// only what clients see: each register is linearizable, and each node serves again after the faults have ended.
#include "paxos.h"
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Times are in microseconds.
enum { MS = 1000, FAULTS_END = 12000 * MS, SERVING_FROM = 15000 * MS, END = 16000 * MS };
enum { CLIENTS = 4, MAX_KEYS = 32, MAX_VALUES = 1 << 16, MAX_EVENTS = 1 << 16 };
// The next fault waits for a message of one type, for a compaction, or only for its time.
enum { ON_COMPACTION = MESSAGE_TYPES, ON_TIME };
#define NEVER INT64_MAX

typedef enum { DELIVER, TICK, SUBMIT, FAULT } EventType;
typedef enum { ISOLATE, CUT, HOLD, HOLD_AND_ISOLATE, LOSSY, PAUSE, KILL, POWER_LOSS, OUTAGE, FAULT_TYPES } FaultType;
static const char *const FAULT_NAMES[] = {
    "isolate", "cut", "hold", "hold and isolate", "lossy", "pause", "kill", "power loss", "outage"};

typedef struct {
  int64_t at;
  Message *message; // followed by its payload
  uint32_t order;
  uint8_t type, node, other;
} Event;

typedef struct {
  bool waiting;
  int key;
  Command command;
  int64_t since;
} Client;

typedef struct {
  Paxos paxos;
  bool up;
  int64_t restart_at, paused_until, served_at;
  Buffer disk;
  size_t synced;
  Client clients[CLIENTS];
} Node;

typedef struct {
  int64_t cut_until, held_until, lossy_until;
} Link;

// Each value is written once. The register held it at some time before `first_end`, and after `last_start`.
typedef struct {
  int key;
  bool refused, seen;
  int64_t first_end, last_start;
} Value;

static bool calm, scripted, verbose;
static int script_step;
static int node_count = 3, key_count, think_time, fault_gap, trigger;
static unsigned enabled_faults;
static uint64_t state;
static int64_t now, armed_at;
static Node nodes[MAX_NODES];
static Link links[MAX_NODES][MAX_NODES];
static Event heap[MAX_EVENTS];
static uint32_t event_count, event_order;
static Value values[MAX_VALUES]; // the first `key_count` stand for the absent registers
static int value_count, last_seen[MAX_KEYS];
static const char *violation;

static uint32_t below(uint32_t limit) {
  uint64_t z = state += 0x9e3779b97f4a7c15u;
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9u;
  z = (z ^ z >> 27) * 0x94d049bb133111ebu;
  return (z >> 32) * limit >> 32;
}

// Events

static bool precedes(const Event *a, const Event *b) { return a->at != b->at ? a->at < b->at : a->order < b->order; }

static void schedule(Event event) {
  if (event_count == MAX_EVENTS) abort();
  event.order = event_order++;
  uint32_t i = event_count++;
  for (; i > 0 && precedes(&event, &heap[(i - 1) / 2]); i = (i - 1) / 2) heap[i] = heap[(i - 1) / 2];
  heap[i] = event;
}

static Event next_event(void) {
  Event first = heap[0], last = heap[--event_count];
  uint32_t i = 0;
  for (uint32_t child; (child = 2 * i + 1) < event_count; i = child) {
    if (child + 1 < event_count && precedes(&heap[child + 1], &heap[child])) child++;
    if (!precedes(&heap[child], &last)) break;
    heap[i] = heap[child];
  }
  heap[i] = last;
  return first;
}

// Faults

// A node may crash inside a call of the core. The io_ functions ignore the rest of that call.
static void crash(Node *node, bool power_loss, int64_t until) {
  node->up = false;
  node->restart_at = until;
  node->paused_until = 0;
  for (int i = 0; i < CLIENTS; i++) node->clients[i].waiting = false;
  if (!power_loss || node->synced == node->disk.size) return;
  size_t kept = node->synced + (below(2) ? 0 : below(node->disk.size - node->synced));
  if (below(2)) memset(node->disk.bytes + kept, 0, node->disk.size - kept);
  else node->disk.size = kept;
  node->synced = node->disk.size;
}

static void isolate(int node, int64_t until) {
  for (int other = 0; other < node_count; other++) links[node][other].cut_until = links[other][node].cut_until = until;
}

static void plan_fault(void) {
  static const int TRIGGERS[] = {PREPARE, PROMISE, PROMISE, ACCEPT, ACCEPTED, COMMIT, ALIVE, FORWARD, READ_POINT,
                                 SNAPSHOT, ON_COMPACTION, ON_COMPACTION, ON_TIME, ON_TIME};
  trigger = TRIGGERS[below(sizeof TRIGGERS / sizeof *TRIGGERS)];
  armed_at = now + (below(3) ? below(fault_gap) : 0);
}

static void inject(int node, int other) {
  plan_fault();
  FaultType type;
  do type = below(FAULT_TYPES);
  while (!(enabled_faults >> type & 1));
  int64_t until = now + (below(3) ? 500 * MS + below(2000 * MS) : below(200 * MS));
  if (until > FAULTS_END) until = FAULTS_END;
  if (verbose)
    printf("%.4f %s: node %d (peer %d) until %.4f\n", now / 1e6, FAULT_NAMES[type], node + 1, other + 1, until / 1e6);
  switch (type) {
  case ISOLATE: isolate(node, until); break;
  case CUT: links[node][other].cut_until = links[other][node].cut_until = until; break;
  case HOLD: links[other][node].held_until = until; break;
  case HOLD_AND_ISOLATE:
    isolate(node, until + (FAULTS_END - until) / 50);
    links[other][node] = (Link){.held_until = until};
    break;
  case LOSSY:
    for (int i = 0; i < node_count; i++) links[node][i].lossy_until = links[i][node].lossy_until = until;
    break;
  case PAUSE: nodes[node].paused_until = until; break;
  case KILL:
  case POWER_LOSS: crash(&nodes[node], type == POWER_LOSS, until); break;
  default:
    for (int i = 0; i < node_count; i++) crash(&nodes[i], true, now + below(until - now + 1));
  }
}

// Injects the planned fault at one of the two nodes, at once or a moment later.
static void notice(int kind, int node, int other) {
  if (calm || now < armed_at || now >= FAULTS_END || (kind != trigger && now < armed_at + 1500 * MS)) return;
  if (below(2)) {
    int first = node;
    node = other;
    other = first;
  }
  armed_at = NEVER;
  if (below(2)) inject(node, other);
  else schedule((Event){.at = now + below(1500), .type = FAULT, .node = node, .other = other});
}

static int other_than(int node) { return (node + 1 + below(node_count - 1)) % node_count; }

// The scenario "restart-after-promise": the leader is isolated, and a follower campaigns. The third node loses power
// just after its promise, and can reach both of them when it restarts.
static void follow_script(int from, const Message *m) {
  if (script_step == 0 && m->type == HEARTBEAT && now > 2000 * MS) {
    isolate(from, 5000 * MS);
    script_step++;
  } else if (script_step == 1 && m->type == PROMISE) {
    crash(&nodes[from], true, now + 300 * MS);
    isolate(from, now + 300 * MS);
    script_step++;
  }
}

// The host of the core

static void transmit(int from, int to, const Message *m, const void *payload) {
  const Link *link = &links[from][to];
  bool lossy = now < link->lossy_until;
  if (now < link->cut_until || (lossy && below(3) == 0)) return;
  for (int copies = lossy && below(8) == 0 ? 2 : 1; copies > 0; copies--) {
    int64_t at = (now < link->held_until ? link->held_until : now) + 200 + below(600);
    if (lossy && below(8) == 0) at += below(below(4) ? 50 * MS : 1500 * MS);
    Message *copy = malloc(sizeof *m + m->size);
    *copy = *m;
    if (m->size > 0) memcpy(copy + 1, payload, m->size);
    schedule((Event){.at = at, .type = DELIVER, .node = to, .message = copy});
  }
}

void io_send(Paxos *p, int to, const Message *m, const void *payload) {
  if (nodes[p->id].up && now >= links[p->id][to].cut_until) notice(m->type, p->id, to);
  if (nodes[p->id].up) transmit(p->id, to, m, payload);
  if (scripted) follow_script(p->id, m);
}

void io_append(Paxos *p, const void *bytes, size_t size) {
  if (nodes[p->id].up) buffer_add(&nodes[p->id].disk, bytes, size);
}

void io_sync(Paxos *p) {
  if (nodes[p->id].up) nodes[p->id].synced = nodes[p->id].disk.size;
}

void io_replace(Paxos *p, const Buffer *journal) {
  if (!nodes[p->id].up) return;
  nodes[p->id].disk.size = 0;
  io_append(p, journal->bytes, journal->size);
  io_sync(p);
  notice(ON_COMPACTION, p->id, other_than(p->id));
}

uint32_t io_random(Paxos *) { return below(UINT32_MAX); }

void io_log(Paxos *p, const char *format, ...) {
  if (!verbose || !nodes[p->id].up) return;
  va_list arguments;
  va_start(arguments, format);
  printf("%.4f   node %d: ", now / 1e6, p->id + 1);
  vprintf(format, arguments);
  putchar('\n');
  va_end(arguments);
}

static void release(Paxos *p) {
  free(p->snapshot.bytes);
  free(p->download.bytes);
  free(p->store.cells.bytes);
  memset(p, 0, sizeof *p);
}

static void start(int id) {
  Node *node = &nodes[id];
  release(&node->paxos);
  node->paxos.id = id;
  node->paxos.nodes = node_count;
  node->paxos.now = now / MS;
  node->up = true;
  if (!paxos_start(&node->paxos, &node->disk)) violation = "a node cannot start";
}

// Clients

static void submit(Node *node, int index) {
  Client *client = &node->clients[index];
  static const Operation MIX[] = {READ, READ, WRITE, WRITE, CAS};
  int key = below(key_count);
  Command command = {.operation = MIX[below(5)], .expected = last_seen[key], .key = {'A' + key}};
  if (command.operation != READ) {
    if (value_count == MAX_VALUES) abort();
    command.value = value_count;
    values[value_count++] = (Value){.key = key, .first_end = NEVER, .last_start = now};
  }
  *client = (Client){.waiting = true, .key = key, .command = command, .since = now};
  paxos_submit(&node->paxos, index, command);
}

static void observe(const Client *client, int64_t number) {
  if (number < 0 || number >= value_count || values[number].key != client->key) {
    violation = "a register held a value that was never written to it";
    return;
  }
  Value *value = &values[number];
  value->seen = true;
  if (now < value->first_end) value->first_end = now;
  if (client->since > value->last_start) value->last_start = client->since;
  last_seen[client->key] = number;
}

// A successful compare-and-set is checked as a read and a write, which may miss a violation but cannot invent one.
void io_answer(Paxos *p, int index, const char *line) {
  Node *node = &nodes[p->id];
  Client *client = &node->clients[index];
  if (!node->up) return;
  client->waiting = false;
  if (strstr(line, "timeout")) return;
  node->served_at = now;
  if (strcmp(line, "fail mismatch") == 0) {
    values[client->command.value].refused = true;
  } else if (client->command.operation == READ) {
    observe(client, strcmp(line, "ok null") == 0 ? client->key : atoll(line + 3));
  } else {
    if (client->command.operation == CAS) observe(client, client->command.expected);
    observe(client, client->command.value);
  }
}

// A register is not linearizable if each of two values was in it before the other.
static void check(void) {
  static int earlier[MAX_VALUES];
  int latest[MAX_KEYS];
  memset(latest, -1, sizeof latest);
  for (int a = 0; a < value_count && !violation; a++) {
    if (!values[a].seen) continue;
    if (values[a].refused) violation = "a refused compare-and-set took effect";
    earlier[a] = latest[values[a].key];
    latest[values[a].key] = a;
    for (int b = earlier[a]; b >= 0 && !violation; b = earlier[b]) {
      if (values[a].first_end >= values[b].last_start || values[b].first_end >= values[a].last_start) continue;
      violation = "a register is not linearizable";
      if (verbose)
        printf("value %d was seen by %.4f and after %.4f, and value %d by %.4f and after %.4f\n", b,
               values[b].first_end / 1e6, values[b].last_start / 1e6, a, values[a].first_end / 1e6,
               values[a].last_start / 1e6);
    }
  }
  for (int i = 0; i < node_count && !violation; i++)
    if (nodes[i].served_at < SERVING_FROM) violation = "a node does not serve after the faults have ended";
}

// One run

static void handle(Event event) {
  Node *node = &nodes[event.node];
  if (event.type == FAULT) {
    if (now < FAULTS_END) inject(event.node, event.other);
    return;
  }
  if (now < node->paused_until) {
    event.at = node->paused_until;
    schedule(event);
    return;
  }
  node->paxos.now = now / MS;
  if (event.type == DELIVER) {
    if (node->up) paxos_receive(&node->paxos, event.message, event.message + 1);
    free(event.message);
    return;
  }
  if (event.type == TICK) {
    if (node->up) paxos_tick(&node->paxos);
    else if (now >= node->restart_at) start(event.node);
    notice(ON_TIME, event.node, other_than(event.node));
    event.at = now + 15 * MS + below(5 * MS);
  } else {
    if (node->up && !node->clients[event.other].waiting) submit(node, event.other);
    event.at = now + 1 + below(now < FAULTS_END + 1000 * MS ? 2 * think_time : 400 * MS);
  }
  schedule(event);
}

static void simulate(uint64_t seed) {
  state = seed * 0xd1342543de82ef95u;
  now = event_order = script_step = 0;
  value_count = key_count = 2 + below(MAX_KEYS - 1);
  for (int key = 0; key < key_count; key++) {
    values[key] = (Value){.key = key, .seen = true, .first_end = -1, .last_start = -1};
    last_seen[key] = key;
  }
  think_time = 30 * MS + below(120 * MS);
  fault_gap = 300 * MS + below(1500 * MS);
  enabled_faults = 1 + below((1 << FAULT_TYPES) - 1);
  plan_fault();
  memset(links, 0, sizeof links);
  for (int id = 0; id < node_count; id++) {
    release(&nodes[id].paxos);
    free(nodes[id].disk.bytes);
    memset(&nodes[id], 0, sizeof(Node));
    schedule((Event){.at = below(20 * MS), .type = TICK, .node = id});
    for (int i = 0; i < CLIENTS; i++) schedule((Event){.at = below(50 * MS), .type = SUBMIT, .node = id, .other = i});
  }
  while (heap[0].at < END) {
    Event event = next_event();
    now = event.at;
    handle(event);
  }
  while (event_count > 0) free(next_event().message);
  check();
}

int main(int argc, char **argv) {
  for (int option; (option = getopt(argc, argv, "5csv")) != -1;) {
    if (option == '5') node_count = 5;
    else if (option == 'c') calm = true;
    else if (option == 's') calm = scripted = true;
    else if (option == 'v') verbose = true;
    else return 64;
  }
  if (optind == argc) {
    fprintf(stderr, "usage: witness [-5] [-c] [-s] [-v] FIRST_SEED [LAST_SEED]\n");
    return 64;
  }
  uint64_t first = strtoull(argv[optind], NULL, 10), last = strtoull(argv[argc - 1], NULL, 10);
  for (uint64_t seed = first; seed <= last; seed++) {
    simulate(seed);
    if (violation) {
      printf("seed %" PRIu64 ": %s\n", seed, violation);
      return 1;
    }
  }
  printf("seeds %" PRIu64 " to %" PRIu64 ": no violation\n", first, last);
  return 0;
}
