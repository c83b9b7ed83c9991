// Hosts one node: server DATA NUMBER PORT HOST,HOST,...
// Clients send lines over TCP, and nodes exchange UDP datagrams on the same port number. NUMBER starts at 1.
#define _GNU_SOURCE
#include "paxos.h"
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

enum { TICK_MS = 20, DATAGRAMS_PER_TURN = 64, SOCKET_BYTES = 1 << 20 };

typedef struct {
  uint64_t checksum;
  Message message;
  _Alignas(Entry) char payload[CHUNK];
} Datagram;

typedef struct {
  int fd; // -1 if closed
  int64_t heard_at;
  size_t size;
  char input[256];
} Client;

static Paxos node;
static struct sockaddr_in peers[MAX_NODES];
static Client clients[MAX_CLIENTS];
static int folder, journal = -1, udp;

// A failed write or sync leaves the file's content unknown, so the only safe reaction is a restart.
static void require(bool success, const char *action) {
  if (success) return;
  io_log(&node, "fatal: cannot %s: %s", action, strerror(errno));
  exit(1);
}

static void read_clock(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  node.now = time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

void io_log(Paxos *p, const char *format, ...) {
  char text[256];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(text, sizeof text, format, arguments);
  va_end(arguments);
  fprintf(stderr, "%" PRId64 ".%03d node %d: %s\n", p->now / 1000, (int)(p->now % 1000), p->id + 1, text);
}

uint32_t io_random(Paxos *) { return random(); }

// Disk

void io_append(Paxos *, const void *bytes, size_t size) {
  for (size_t done = 0; done < size;) {
    ssize_t written = write(journal, (const char *)bytes + done, size - done);
    require(written > 0 || errno == EINTR, "write the journal");
    if (written > 0) done += written;
  }
}

void io_sync(Paxos *) { require(fdatasync(journal) == 0, "sync the journal"); }

void io_replace(Paxos *p, const Buffer *content) {
  if (journal >= 0) close(journal);
  require(unlinkat(folder, "journal.new", 0) == 0 || errno == ENOENT, "delete an unfinished journal");
  journal = openat(folder, "journal.new", O_WRONLY | O_CREAT | O_EXCL, 0644);
  require(journal >= 0, "create a journal");
  io_append(p, content->bytes, content->size);
  require(fsync(journal) == 0, "sync the new journal");
  require(renameat(folder, "journal.new", folder, "journal") == 0, "rename the new journal");
  require(fsync(folder) == 0, "sync the data folder");
}

static Buffer read_journal(void) {
  Buffer content = {0};
  int fd = openat(folder, "journal", O_RDONLY);
  if (fd < 0 && errno == ENOENT) return content;
  require(fd >= 0, "open the journal");
  char block[1 << 16];
  for (ssize_t size; (size = read(fd, block, sizeof block)) != 0;) {
    require(size > 0 || errno == EINTR, "read the journal");
    if (size > 0) buffer_add(&content, block, size);
  }
  close(fd);
  return content;
}

// Other nodes

// The protocol treats a failed send as a lost message.
void io_send(Paxos *, int to, const Message *m, const void *payload) {
  static Datagram out;
  out.message = *m;
  if (m->size > 0) memcpy(out.payload, payload, m->size);
  size_t size = offsetof(Datagram, payload) + m->size;
  out.checksum = checksum((char *)&out + sizeof out.checksum, size - sizeof out.checksum);
  sendto(udp, &out, size, 0, (struct sockaddr *)&peers[to], sizeof peers[to]);
}

static void receive_datagrams(void) {
  static Datagram in;
  for (int i = 0; i < DATAGRAMS_PER_TURN; i++) {
    ssize_t size = recv(udp, &in, sizeof in, 0);
    if (size < 0) return;
    if ((size_t)size < offsetof(Datagram, payload) || in.message.size != size - offsetof(Datagram, payload)) continue;
    if (in.checksum != checksum((char *)&in + sizeof in.checksum, size - sizeof in.checksum)) continue;
    if (in.message.from >= (uint32_t)node.nodes || in.message.from == (uint32_t)node.id) continue;
    read_clock();
    paxos_receive(&node, &in.message, in.payload);
  }
}

// Clients

static void disconnect(Client *client) {
  if (client->fd >= 0) close(client->fd);
  *client = (Client){.fd = -1};
}

// A client that does not read its answers is disconnected after the socket's send timeout.
void io_answer(Paxos *, int index, const char *line) {
  Buffer out = {0};
  buffer_add(&out, line, strlen(line));
  buffer_add(&out, "\n", 1);
  if (send(clients[index].fd, out.bytes, out.size, MSG_NOSIGNAL) != (ssize_t)out.size) disconnect(&clients[index]);
  free(out.bytes);
}

static bool parse(const char *line, Command *command) {
  char name[16];
  int64_t first = 0, second = 0;
  int words = sscanf(line, "%15s %63[^ ]%*[ ]%" SCNd64 " %" SCNd64, name, command->key, &first, &second);
  if (words == 2 && strcmp(name, "read") == 0) command->operation = READ;
  if (words == 2 && strcmp(name, "elements") == 0) command->operation = ELEMENTS;
  if (words == 3 && strcmp(name, "write") == 0) command->operation = WRITE;
  if (words == 3 && strcmp(name, "add") == 0) command->operation = ADD;
  if (words == 4 && strcmp(name, "cas") == 0) command->operation = CAS;
  command->expected = first;
  command->value = words == 4 ? second : first;
  return command->operation != NOOP && strlen(command->key) < KEY_SIZE - 1; // a key that fills it may be cut off
}

static void serve_lines(int index) {
  Client *client = &clients[index];
  for (char *end; !node.requests[index].active && (end = memchr(client->input, '\n', client->size));) {
    char line[sizeof client->input] = {0};
    size_t length = end - client->input;
    memcpy(line, client->input, length);
    client->size -= length + 1;
    memmove(client->input, end + 1, client->size);
    Command command = {0};
    if (strncmp(line, "leads", 5) == 0) io_answer(&node, index, node.role == LEADER ? "ok true" : "ok false");
    else if (parse(line, &command)) paxos_submit(&node, index, command);
    else io_answer(&node, index, "fail malformed");
  }
}

static void read_client(Client *client) {
  size_t room = sizeof client->input - client->size;
  ssize_t size = room > 0 ? recv(client->fd, client->input + client->size, room, MSG_DONTWAIT) : 0;
  if (size > 0) {
    client->size += size;
    client->heard_at = node.now;
  } else if (size == 0 || (errno != EAGAIN && errno != EINTR)) {
    disconnect(client);
  }
}

// If no position is free, the new connection replaces the one that has been idle longest.
static void accept_client(int listener) {
  int fd = accept(listener, NULL, NULL);
  if (fd < 0) return;
  Client *oldest = NULL;
  for (int i = 0; i < MAX_CLIENTS; i++)
    if (!node.requests[i].active && (!oldest || clients[i].heard_at < oldest->heard_at)) oldest = &clients[i];
  if (!oldest) {
    close(fd);
    return;
  }
  disconnect(oldest);
  *oldest = (Client){.fd = fd, .heard_at = node.now};
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &(struct timeval){.tv_usec = 200000}, sizeof(struct timeval));
}

static void run_one_turn(int listener) {
  struct pollfd fds[2 + MAX_CLIENTS] = {{.fd = udp, .events = POLLIN}, {.fd = listener, .events = POLLIN}};
  Client *polled[2 + MAX_CLIENTS];
  int count = 2;
  for (int i = 0; i < MAX_CLIENTS; i++) {
    if (clients[i].fd < 0 || node.requests[i].active) continue;
    polled[count] = &clients[i];
    fds[count++] = (struct pollfd){.fd = clients[i].fd, .events = POLLIN};
  }
  require(poll(fds, count, TICK_MS) >= 0 || errno == EINTR, "poll");
  read_clock();
  for (int i = 2; i < count; i++)
    if (fds[i].revents) read_client(polled[i]);
  if (fds[1].revents) accept_client(listener);
  if (fds[0].revents) receive_datagrams();
  for (int i = 0; i < MAX_CLIENTS; i++) serve_lines(i);
  paxos_tick(&node);
}

static int bind_socket(int type) {
  int fd = socket(AF_INET, type | SOCK_NONBLOCK, 0);
  require(fd >= 0, "create a socket");
  if (type == SOCK_STREAM) setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &(int){SOCKET_BYTES}, sizeof(int));
  setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &(int){SOCKET_BYTES}, sizeof(int));
  require(bind(fd, (struct sockaddr *)&peers[node.id], sizeof peers[0]) == 0, "bind a socket");
  return fd;
}

static bool configure(const char *number, const char *port, char *hosts) {
  for (char *host = strtok(hosts, ","); host; host = strtok(NULL, ",")) {
    if (node.nodes == MAX_NODES) return false;
    struct sockaddr_in *peer = &peers[node.nodes++];
    *peer = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(atoi(port))};
    if (inet_pton(AF_INET, host, &peer->sin_addr) != 1) return false;
  }
  node.id = atoi(number) - 1;
  return node.nodes >= 2 && node.id >= 0 && node.id < node.nodes;
}

int main(int argc, char **argv) {
  if (argc != 5 || !configure(argv[2], argv[3], argv[4])) {
    fprintf(stderr, "usage: server DATA NUMBER PORT HOST,HOST,... (2 to %d IPv4 addresses)\n", MAX_NODES);
    return 64;
  }
  read_clock();
  unsigned seed;
  require(getrandom(&seed, sizeof seed, 0) == sizeof seed, "get a random seed");
  srandom(seed + node.id);
  folder = open(argv[1], O_RDONLY | O_DIRECTORY);
  require(folder >= 0, "open the data folder");
  Buffer content = read_journal();
  if (!paxos_start(&node, &content)) {
    io_log(&node, "fatal: the journal's snapshot is damaged");
    return 1;
  }
  free(content.bytes);
  for (int i = 0; i < MAX_CLIENTS; i++) clients[i].fd = -1;
  udp = bind_socket(SOCK_DGRAM);
  int listener = bind_socket(SOCK_STREAM);
  require(listen(listener, 128) == 0, "listen");
  for (;;) run_one_turn(listener);
}
