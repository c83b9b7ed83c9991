// Usage: server DATA NUMBER CLIENT_PORT PEER_PORT IP,IP,...
//
// NUMBER is this node's position in the list, from 1. The folder DATA must exist. Clients send the lines "read KEY",
// "write KEY VALUE", "cas KEY OLD NEW" and "leads", one at a time. Each node dials every other node, and uses that
// connection only to send.
#define _GNU_SOURCE
#include "chain.h"

#include <arpa/inet.h>
#include <errno.h>
#include <inttypes.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum {
  MAX_CONNECTIONS = 512,
  MAX_LINE = 256,
  MAX_BACKLOG = 64 << 20, // unsent bytes on one connection
  TICK_MS = 20,
  REDIAL_MS = 1000,    // replaces a connection to a silent peer, because TCP's own backoff grows to minutes
  PEER_IDLE_MS = 5000, // closes a connection that its peer has abandoned
};

typedef enum { FREE, CLIENT_LISTENER, PEER_LISTENER, FROM_CLIENT, FROM_PEER, TO_PEER } Role;

typedef struct {
  Role role;
  int fd;
  uint64_t id;
  bool connecting, busy;
  Time active; // when it was last known to work
  Buffer in, out;
} Connection;

static Node node;
static struct in_addr hosts[MAX_NODES];
static int peer_port;
static Connection connections[MAX_CONNECTIONS]; // the first MAX_NODES are reserved for the connections to peers
static Time next_dial[MAX_NODES];

static Time clock_ms(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (Time)time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static void print_line(const char *level, const char *format, va_list arguments) {
  char text[256];
  vsnprintf(text, sizeof text, format, arguments);
  fprintf(stderr, "%s %s\n", level, text);
}

void note(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  print_line("INFO", format, arguments);
  va_end(arguments);
}

void die(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  print_line("FATAL", format, arguments);
  va_end(arguments);
  exit(1);
}

// Connections

static void attach(Connection *c, Role role, int fd) {
  static uint64_t last_id;
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  *c = (Connection){.role = role, .fd = fd, .id = ++last_id, .active = clock_ms()};
}

static void detach(Connection *c) {
  close(c->fd);
  buffer_free(&c->in);
  buffer_free(&c->out);
  *c = (Connection){0};
}

static void add_connection(Role role, int fd) {
  for (int i = MAX_NODES; i < MAX_CONNECTIONS; i++) {
    if (connections[i].role != FREE) continue;
    attach(&connections[i], role, fd);
    return;
  }
  close(fd);
}

static void listen_on(Role role, int port) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = hosts[node.self]};
  int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(fd, (struct sockaddr *)&address, sizeof address) < 0 || listen(fd, 128) < 0) {
    die("cannot listen on port %d: %s", port, strerror(errno));
  }
  add_connection(role, fd);
}

static void dial(int peer) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(peer_port), .sin_addr = hosts[peer]};
  int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  if (fd < 0) return;
  if (connect(fd, (struct sockaddr *)&address, sizeof address) < 0 && errno != EINPROGRESS) {
    close(fd);
    return;
  }
  attach(&connections[peer], TO_PEER, fd);
  connections[peer].connecting = true;
}

static void maintain_connections(Time now) {
  for (int peer = 0; peer < node.size; peer++) {
    Connection *c = &connections[peer];
    if (peer == node.self) continue;
    if (c->role == TO_PEER && !c->connecting && are_linked(&node, node.self, peer)) c->active = now;
    if (c->role == TO_PEER && now - c->active > REDIAL_MS) detach(c);
    if (c->role == FREE && now >= next_dial[peer]) {
      next_dial[peer] = now + HEARTBEAT_MS;
      dial(peer);
    }
  }
  for (Connection *c = connections; c < connections + MAX_CONNECTIONS; c++) {
    if (c->role == FROM_PEER && now - c->active > PEER_IDLE_MS) detach(c);
  }
}

static void drain(Connection *c) {
  if (c->out.size == 0 || c->connecting) return;
  ssize_t sent = send(c->fd, c->out.bytes, c->out.size, MSG_NOSIGNAL);
  if (sent > 0) buffer_drop(&c->out, sent);
  if ((sent < 0 && errno != EAGAIN && errno != EINTR) || c->out.size > MAX_BACKLOG) detach(c);
}

static void send_line(Connection *c, const char *line) {
  buffer_add(&c->out, line, strlen(line));
  buffer_add(&c->out, "\n", 1);
}

void transmit(int to, const Message *m) {
  static const char *const answers[] = {
      [DONE] = "ok", [MISMATCH] = "fail mismatch", [UNAVAILABLE] = "fail unavailable", [UNKNOWN] = "info unknown"};
  if (to != CLIENT) {
    if (connections[to].role == TO_PEER) buffer_add(&connections[to].out, m, sizeof *m);
    return;
  }
  for (Connection *c = connections; c < connections + MAX_CONNECTIONS; c++) {
    if (c->role != FROM_CLIENT || c->id != m->reply.client) continue;
    char found[32];
    snprintf(found, sizeof found, "ok %" PRId64, m->reply.value);
    send_line(c, m->reply.outcome == FOUND ? found : answers[m->reply.outcome]);
    c->busy = false;
  }
}

// Input

static bool parse_number(const char *text, int64_t *number) {
  char *end;
  errno = 0;
  *number = strtoll(text, &end, 10);
  return errno == 0 && end != text && *end == 0;
}

static void handle_line(Connection *c, char *line) {
  char *words[5];
  int count = 0;
  for (char *word = strtok(line, " \r"); word && count < 5; word = strtok(NULL, " \r")) words[count++] = word;
  if (count > 0 && strcmp(words[0], "leads") == 0) {
    send_line(c, is_head(&node) && is_healthy(&node) ? "ok true" : "ok false");
    return;
  }
  static const char *const names[] = {[READ] = "read", [WRITE] = "write", [CAS] = "cas"};
  int operation = count - 2; // each operation has one more argument than the one before it
  Item item = {0};
  int64_t expected = 0;
  if (operation < READ || operation > CAS || strcmp(words[0], names[operation]) != 0 || strlen(words[1]) >= KEY_SIZE ||
      (operation != READ && !parse_number(words[count - 1], &item.value)) ||
      (operation == CAS && !parse_number(words[2], &expected))) {
    send_line(c, "fail malformed");
    return;
  }
  strcpy(item.key, words[1]);
  c->busy = true;
  node_request(&node, c->id, operation, &item, expected, clock_ms());
}

static void handle_lines(Connection *c) {
  for (char *end; !c->busy && c->in.size > 0 && (end = memchr(c->in.bytes, '\n', c->in.size));) {
    *end = 0;
    handle_line(c, c->in.bytes);
    buffer_drop(&c->in, end + 1 - c->in.bytes);
  }
  if (c->in.size > MAX_LINE) detach(c);
}

// Peers are trusted. This only keeps a stray connection from indexing out of bounds.
static bool is_well_formed(const Message *m) {
  if (m->type >= MESSAGE_TYPES || m->from >= (unsigned)node.size || (int)m->from == node.self) return false;
  if (m->type == HEARTBEAT) {
    const Config *config = &m->heartbeat.config;
    if (config->length > node.size) return false;
    for (int i = 0; i < config->length; i++) {
      if (config->chain[i] >= node.size) return false;
    }
  }
  if (m->type == PROMISE) return m->promise.lease_holder < (unsigned)node.size;
  if (m->type == UPDATE) return !m->update.item.key[KEY_SIZE - 1];
  if (m->type == TRANSFER_ITEM) return !m->transfer.item.key[KEY_SIZE - 1];
  if (m->type == REQUEST) return !m->request.item.key[KEY_SIZE - 1];
  return m->type != REPLY || m->reply.outcome <= UNKNOWN;
}

static void handle_messages(Connection *c) {
  size_t used = 0;
  c->active = clock_ms();
  for (Message m; used + sizeof m <= c->in.size; used += sizeof m) {
    memcpy(&m, c->in.bytes + used, sizeof m);
    if (!is_well_formed(&m)) {
      detach(c);
      return;
    }
    node_receive(&node, &m, c->active);
  }
  buffer_drop(&c->in, used);
}

static void handle_event(Connection *c, int events) {
  if (c->role == CLIENT_LISTENER || c->role == PEER_LISTENER) {
    int fd = accept4(c->fd, NULL, NULL, SOCK_NONBLOCK);
    if (fd >= 0) add_connection(c->role == CLIENT_LISTENER ? FROM_CLIENT : FROM_PEER, fd);
    return;
  }
  if (events & POLLOUT) c->connecting = false;
  if (!(events & (POLLIN | POLLERR | POLLHUP))) return;
  char block[1 << 16];
  ssize_t size = recv(c->fd, block, sizeof block, 0);
  if (size < 0 && (errno == EAGAIN || errno == EINTR)) return;
  if (size <= 0 || c->role == TO_PEER) {
    detach(c);
    return;
  }
  buffer_add(&c->in, block, size);
  if (c->role == FROM_PEER) handle_messages(c);
}

static void run_once(void) {
  struct pollfd fds[MAX_CONNECTIONS];
  Connection *polled[MAX_CONNECTIONS];
  int count = 0;
  for (Connection *c = connections; c < connections + MAX_CONNECTIONS; c++) {
    if (c->role != FREE) drain(c);
    if (c->role == FREE) continue;
    fds[count] = (struct pollfd){.fd = c->fd, .events = POLLIN | (c->connecting || c->out.size ? POLLOUT : 0)};
    polled[count++] = c;
  }
  if (poll(fds, count, TICK_MS) < 0 && errno != EINTR) die("cannot poll: %s", strerror(errno));
  for (int i = 0; i < count; i++) {
    if (fds[i].revents) handle_event(polled[i], fds[i].revents);
    if (polled[i]->role == FROM_CLIENT) handle_lines(polled[i]);
  }
  Time now = clock_ms();
  node_tick(&node, now);
  maintain_connections(now);
  journal_flush(&node);
}

static int argument(const char *text, int most) {
  int64_t number;
  if (!parse_number(text, &number) || number < 1 || number > most) die("%s is not a number from 1 to %d", text, most);
  return number;
}

int main(int argc, char **argv) {
  if (argc != 6) die("usage: server DATA NUMBER CLIENT_PORT PEER_PORT IP,IP,...");
  for (char *host = strtok(argv[5], ","); host; host = strtok(NULL, ",")) {
    if (node.size == MAX_NODES) die("there may be at most %d nodes", MAX_NODES);
    if (inet_pton(AF_INET, host, &hosts[node.size++]) != 1) die("%s is not an IPv4 address", host);
  }
  node.self = argument(argv[2], node.size) - 1;
  peer_port = argument(argv[4], UINT16_MAX);
  if (chdir(argv[1]) < 0) die("cannot enter %s: %s", argv[1], strerror(errno));
  journal_recover(&node);
  listen_on(PEER_LISTENER, peer_port);
  listen_on(CLIENT_LISTENER, argument(argv[3], UINT16_MAX));
  node_start(&node, clock_ms());
  maintain_connections(node.now);
  journal_flush(&node);
  for (;;) run_once();
}
