// A seeded simulation of the sources in ./source, without server.c and disk.c. See the script "witness".
//
// Each run has a calm start, a phase of faults, and a calm end in which every node must serve. The check uses only
// what clients see. Connections keep their order and never duplicate a message; they stall, or break.
#include "source/chain.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
  STEP = 4, FAULTS_BEGIN = 1500, FAULTS_END = 11000, SETTLED = FAULTS_END + 5000, END = SETTLED + 1000,
  CLIENTS_PER_NODE = 3, CLIENT_TIMEOUT = 3000, KEYS = 4, MAX_VALUES = 1 << 15, NEVER = 1 << 30,
};

typedef struct { Buffer data; size_t synced; } File;
typedef struct { int file[2]; } Folder; // the files named "state" and "state.new", or -1
typedef struct {
  Node node;
  bool up;
  Time down_until, paused_until, clock_offset;
  int fuse; // the machine stops at this disk operation from now, if it is positive
  File files[5];
  Folder names, durable_names;
  int open;
  bool has_read, has_written;
} Machine;

typedef struct { Time arrives; Message message; } Packet;
typedef struct { Buffer packets; size_t next; Time held_until; } Stream;
// A link has the current connection, and the previous one, whose data may still arrive.
typedef struct { Stream streams[2]; int current; Time broken_until; } Link;

typedef struct {
  uint64_t id; // 0 while idle
  bool delivered;
  Operation operation;
  int key, value, expected, invoked, seen[KEYS];
  Time wakes;
} Client;

// A value is current at some instant in each operation that writes or observes it. Instants are event numbers.
typedef struct { int key, first_completion, last_invocation; bool refused, observed, replaced; } Value;

static struct {
  uint64_t random;
  Time now, next_fault, next_flap;
  int size, events, value_count, think, fault_gap, trap_odds, flapping;
  unsigned fault_kinds;
  Machine machines[MAX_NODES], *running;
  Link links[MAX_NODES][MAX_NODES];
  Client clients[MAX_NODES * CLIENTS_PER_NODE];
  const char *violation;
} sim;
static Value values[MAX_VALUES]; // the first KEYS values stand for the absent keys
static jmp_buf stop;
static bool verbose, calm;

static int below(int limit) {
  uint64_t z = sim.random += 0x9e3779b97f4a7c15; // SplitMix64
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
  z = (z ^ z >> 27) * 0x94d049bb133111eb;
  return ((z ^ z >> 31) >> 32) * limit >> 32;
}

static int running(void) { return sim.running - sim.machines; }
static bool is_stormy(void) { return !calm && sim.now >= FAULTS_BEGIN && sim.now < FAULTS_END; }

#define TRACE(...) (verbose ? (printf("%6d ", (int)sim.now), printf(__VA_ARGS__), putchar('\n')) : 0)

static void violate(const char *what) {
  TRACE("VIOLATION: %s", what);
  if (!sim.violation) sim.violation = what;
}

void note(const char *format, ...) {
  if (!verbose) return;
  char text[256];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(text, sizeof text, format, arguments);
  va_end(arguments);
  TRACE("n%d %s", running() + 1, text);
}

void die(const char *format, ...) {
  violate(format);
  longjmp(stop, 1);
}

// Disks

static int *entry(const char *name) { return &sim.running->names.file[strcmp(name, "state") != 0]; }

static void burn_fuse(void) {
  if (is_stormy() && sim.running->fuse > 0 && --sim.running->fuse == 0) longjmp(stop, 1);
}

bool disk_read(const char *name, Buffer *content) {
  if (*entry(name) < 0) return false;
  const File *file = &sim.running->files[*entry(name)];
  buffer_add(content, file->data.bytes, file->data.size);
  return true;
}

static bool lists(Folder folder, int file) { return folder.file[0] == file || folder.file[1] == file; }

void disk_create(const char *name) {
  Machine *m = sim.running;
  burn_fuse();
  for (m->open = 0; lists(m->names, m->open) || lists(m->durable_names, m->open);) m->open++;
  m->files[m->open].data.size = m->files[m->open].synced = 0;
  *entry(name) = m->open;
}

void disk_append(const Buffer *bytes) {
  burn_fuse();
  buffer_add(&sim.running->files[sim.running->open].data, bytes->bytes, bytes->size);
}

void disk_sync(void) {
  burn_fuse();
  File *file = &sim.running->files[sim.running->open];
  file->synced = file->data.size;
}

void disk_rename(const char *from, const char *to) {
  burn_fuse();
  *entry(to) = *entry(from);
  *entry(from) = -1;
}

void disk_sync_folder(void) {
  burn_fuse();
  sim.running->durable_names = sim.running->names;
}

static void lose_power(Machine *m) {
  if (below(2)) m->names = m->durable_names;
  m->durable_names = m->names;
  for (File *file = m->files; file < m->files + 5; file++) {
    size_t kept = file->synced + (below(2) ? 0 : below(file->data.size - file->synced + 1));
    if (kept < file->data.size && below(3) == 0) {
      memset(file->data.bytes + kept, 0, file->data.size - kept);
    } else {
      file->data.size = kept;
    }
    file->synced = file->data.size;
  }
  m->clock_offset = 1 + below(20000) - sim.now;
}

// Clients and the check

static void observe(int value, const Client *c) {
  if (values[value].key != c->key) violate("a value of another key");
  if (c->invoked > values[value].last_invocation) values[value].last_invocation = c->invoked;
  if (sim.events < values[value].first_completion) values[value].first_completion = sim.events;
  values[value].observed = true;
}

static void complete(Client *c, Outcome outcome, int found) {
  static const char *const operations[] = {"read", "write", "cas"};
  static const char *const outcomes[] = {"ok", "ok", "mismatch", "unavailable", "unknown"};
  Machine *m = &sim.machines[(c - sim.clients) / CLIENTS_PER_NODE];
  int value = c->operation != READ ? c->value : outcome == FOUND ? found : c->key;
  sim.events++;
  TRACE("  client of n%d: %s k%d %d %s", (int)(m - sim.machines) + 1, operations[c->operation], c->key, value,
        outcomes[outcome]);
  if (outcome == DONE || outcome == FOUND) {
    observe(c->seen[c->key] = value, c);
    if (c->operation == CAS) {
      observe(c->expected, c);
      if (values[c->expected].replaced) violate("two compare-and-sets replaced one value");
      values[c->expected].replaced = true;
    }
    if (sim.now >= SETTLED) *(c->operation == READ ? &m->has_read : &m->has_written) = true;
  } else if (c->operation != READ && outcome != UNKNOWN) {
    values[value].refused = true;
  }
  c->id = 0;
  c->wakes = sim.now + below(sim.now >= SETTLED ? 40 : sim.now >= FAULTS_END ? 400 : sim.think);
}

static void invoke(Client *c) {
  c->id = c->invoked = ++sim.events;
  c->delivered = false;
  c->wakes = sim.now + CLIENT_TIMEOUT;
  c->key = below(KEYS);
  c->expected = c->seen[c->key];
  bool only_reads = (c - sim.clients) % CLIENTS_PER_NODE == 0; // so that a blocked write does not hide stale reads
  c->operation = only_reads || below(3) == 0 ? READ : c->expected < KEYS || below(3) ? WRITE : CAS;
  if (c->operation == READ) return;
  c->value = sim.value_count++;
  values[c->value] = (Value){.key = c->key, .first_completion = NEVER, .last_invocation = c->invoked};
}

// Values are unique, so each is current for one interval. Two values conflict if each must precede the other
// (Gibbons and Korach, 1997). This is exact for reads and writes, and a necessary condition for compare-and-set.
static void check_history(void) {
  for (const Value *a = values; a < values + sim.value_count && !sim.violation; a++) {
    if (a->refused && a->observed) violate("a refused write took effect");
    if (a->first_completion >= a->last_invocation) continue;
    for (const Value *b = values; b < values + sim.value_count; b++) {
      if (a->first_completion >= b->last_invocation || b->first_completion >= a->last_invocation) continue;
      if (a == b || a->key != b->key) continue;
      TRACE("the values %d and %d of k%d conflict", (int)(a - values), (int)(b - values), a->key);
      violate("not linearizable");
      break;
    }
  }
}

// Faults

static Time some_time_later(void) {
  static const int limits[] = {150, 700, 1500, 2500, 4000};
  Time end = sim.now + 1 + below(limits[below(5)]);
  return end < FAULTS_END ? end : FAULTS_END;
}

static void clear(Stream *stream) { stream->packets.size = stream->next = 0; }

static void stall(int from, int to, Time until, bool breaks) {
  Link *link = &sim.links[from][to];
  TRACE("fault: n%d to n%d %s until %d", from + 1, to + 1, breaks ? "is broken" : "stalls", (int)until);
  if (breaks) {
    clear(&link->streams[link->current]);
    link->broken_until = until;
  } else {
    link->streams[link->current].held_until = until;
  }
}

static void crash(int i, bool power_loss) {
  Machine *m = &sim.machines[i];
  m->down_until = some_time_later();
  TRACE("fault: n%d %s until %d", i + 1, power_loss ? "loses power" : "is killed", (int)m->down_until);
  if (power_loss) lose_power(m);
  if (!m->up) return;
  m->up = false;
  m->paused_until = m->fuse = 0;
  node_free(&m->node);
  for (int peer = 0; peer < sim.size; peer++) {
    for (int s = 0; s < 2; s++) clear(&sim.links[peer][i].streams[s]);
    if (power_loss && below(2)) clear(&sim.links[i][peer].streams[sim.links[i][peer].current]);
  }
  for (Client *c = &sim.clients[i * CLIENTS_PER_NODE]; c < &sim.clients[(i + 1) * CLIENTS_PER_NODE]; c++) {
    if (c->id) complete(c, UNKNOWN, 0);
  }
}

enum { ONE_WAY, BOTH_WAYS, ISOLATE, REDIAL, PAUSE, FUSE, CRASH, CRASH_ALL, FAULT_KINDS };

static void inject(int kind, int a, int b) {
  Time until = some_time_later();
  bool breaks = below(3) == 0;
  Link *link = &sim.links[a][b];
  switch (kind) {
  case BOTH_WAYS:
    stall(b, a, until, breaks);
    // fall through
  case ONE_WAY:
    stall(a, b, until, breaks);
    break;
  case ISOLATE:
    for (int peer = 0; peer < sim.size; peer++) {
      if (peer == a) continue;
      stall(a, peer, until, breaks);
      stall(peer, a, until, breaks);
    }
    if (below(3) == 0) { // the node is cut off again just after it returns
      sim.flapping = a;
      sim.next_flap = until + 1 + below(100);
    }
    break;
  case REDIAL: // the sender gives up on a stalled connection
    if (link->streams[link->current].held_until < sim.now) break;
    TRACE("fault: n%d redials n%d", a + 1, b + 1);
    link->current ^= 1;
    clear(&link->streams[link->current]);
    link->streams[link->current].held_until = 0;
    break;
  case PAUSE:
    TRACE("fault: n%d pauses until %d", a + 1, (int)until);
    sim.machines[a].paused_until = until;
    break;
  case FUSE:
    sim.machines[a].fuse = 1 + below(6);
    break;
  case CRASH:
    crash(a, below(2));
    if (below(2)) stall(a, b, until, breaks); // one of its links returns later than the node
    break;
  case CRASH_ALL:
    if (below(3)) break;
    for (int i = 0; i < sim.size; i++) crash(i, true);
  }
}

static void inject_any(int kinds, int a, int b) {
  int kind = below(kinds);
  if (sim.fault_kinds >> kind & 1) inject(kind, a, b);
}

void transmit(int to, const Message *m) {
  if (to == CLIENT) {
    for (Client *c = sim.clients; c < sim.clients + sim.size * CLIENTS_PER_NODE; c++) {
      if (c->id == m->reply.client) complete(c, m->reply.outcome, m->reply.value);
    }
    return;
  }
  int from = running();
  // Faults also aim at the rare messages, and at the first heartbeats of a configuration.
  bool announces = m->type == HEARTBEAT && m->epoch > sim.machines[to].node.config.epoch && m->epoch % 10 == from + 1u;
  bool rare = announces || m->type == PREPARE || m->type == PROMISE || m->type == FETCH || m->type == TRANSFER_END;
  if (rare && is_stormy() && sim.trap_odds && below(sim.trap_odds) == 0) inject_any(CRASH, from, to);
  Link *link = &sim.links[from][to];
  if (sim.now < link->broken_until || !sim.machines[to].up) return;
  buffer_add(&link->streams[link->current].packets, &(Packet){sim.now + below(2 * STEP), *m}, sizeof(Packet));
}

// The run

static void deliver_messages(Node *n, Time clock) {
  for (int i = 0, first = below(sim.size); i < 2 * sim.size; i++) {
    Stream *stream = &sim.links[(first + i / 2) % sim.size][n->self].streams[i % 2];
    if (stream->packets.size == 0 || sim.now < stream->held_until) continue;
    const Packet *packets = (const Packet *)stream->packets.bytes;
    size_t count = stream->packets.size / sizeof(Packet);
    while (stream->next < count && packets[stream->next].arrives <= sim.now) {
      node_receive(n, &packets[stream->next++].message, clock);
    }
    if (stream->next == count) clear(stream);
  }
}

static void step_machine(int i) {
  Machine *m = sim.running = &sim.machines[i];
  Time clock = sim.now + m->clock_offset;
  if (!m->up) {
    m->node = (Node){.self = i, .size = sim.size};
    m->up = true;
    journal_recover(&m->node);
    node_start(&m->node, clock);
    journal_flush(&m->node);
  }
  deliver_messages(&m->node, clock);
  for (Client *c = &sim.clients[i * CLIENTS_PER_NODE]; c < &sim.clients[(i + 1) * CLIENTS_PER_NODE]; c++) {
    if (!c->id || c->delivered) continue;
    c->delivered = true;
    Item item = {.key = {'k', '0' + c->key}, .value = c->value};
    node_request(&m->node, c->id, c->operation, &item, c->expected, clock);
  }
  if ((sim.now / STEP + i) % 5 == 0) node_tick(&m->node, clock);
  journal_flush(&m->node);
}

static void step_or_crash(int i) {
  if (setjmp(stop) == 0) {
    step_machine(i);
  } else {
    crash(running(), below(3));
  }
}

static void step(void) {
  if (is_stormy() && sim.next_flap && sim.now >= sim.next_flap) {
    sim.next_flap = 0;
    inject(ISOLATE, sim.flapping, sim.flapping);
  }
  if (is_stormy() && sim.now >= sim.next_fault) {
    int a = below(sim.size), b = (a + 1 + below(sim.size - 1)) % sim.size;
    inject_any(FAULT_KINDS, a, b);
    sim.next_fault = sim.now + below(below(3) ? sim.fault_gap : 100);
  }
  for (int i = 0; i < sim.size * CLIENTS_PER_NODE; i++) {
    Client *c = &sim.clients[i];
    if (sim.now < c->wakes) continue;
    if (c->id) {
      complete(c, UNKNOWN, 0);
    } else if (sim.machines[i / CLIENTS_PER_NODE].up) {
      invoke(c);
    }
  }
  for (int i = 0; i < sim.size; i++) {
    if (sim.now >= sim.machines[i].down_until && sim.now >= sim.machines[i].paused_until) step_or_crash(i);
  }
}

static const char *run(int seed, int size) {
  memset(&sim, 0, sizeof sim);
  sim.random = (uint64_t)seed << 32;
  sim.size = size;
  sim.think = 40 << below(4);
  sim.fault_gap = 300 << below(4);
  sim.trap_odds = below(3) ? 3 << below(4) : 0;
  for (int kind = 0; kind < FAULT_KINDS; kind++) sim.fault_kinds |= (below(3) > 0) << kind;
  for (; sim.value_count < KEYS; sim.value_count++) values[sim.value_count] = (Value){.key = sim.value_count};
  for (Machine *m = sim.machines; m < sim.machines + size; m++) {
    m->names = m->durable_names = (Folder){{-1, -1}};
    m->down_until = below(500);
    m->clock_offset = 1 + below(20000);
  }
  // A node that starts after the first writes is a fault too.
  for (int i = 0; calm && i < size * CLIENTS_PER_NODE; i++) sim.clients[i].wakes = 2 * FAULTS_BEGIN;
  for (sim.now = 0; sim.now < END && !sim.violation; sim.now += STEP) step();
  check_history();
  for (Machine *m = sim.machines; m < sim.machines + size; m++) {
    if (!sim.violation && !(m->has_read && m->has_written)) violate("a node does not serve after the faults");
    node_free(&m->node);
    for (int i = 0; i < 5; i++) buffer_free(&m->files[i].data);
    for (int i = 0; i < 2 * size; i++) buffer_free(&sim.links[m - sim.machines][i / 2].streams[i % 2].packets);
  }
  return sim.violation;
}

int main(int argc, char **argv) {
  int size = argc > 3 ? atoi(argv[1]) : 0;
  if (size < 2 || size > MAX_NODES) {
    fprintf(stderr, "usage: witness NODES FIRST_SEED LAST_SEED [calm] [trace]\n");
    return 64;
  }
  for (int i = 4; i < argc; i++) {
    calm |= strcmp(argv[i], "calm") == 0;
    verbose |= strcmp(argv[i], "trace") == 0;
  }
  for (int seed = atoi(argv[2]); seed <= atoi(argv[3]); seed++) {
    const char *violation = run(seed, size);
    if (!violation) continue;
    printf("seed %d: %s\n", seed, violation);
    return 1;
  }
  printf("seeds %s to %s: no violation\n", argv[2], argv[3]);
  return 0;
}
