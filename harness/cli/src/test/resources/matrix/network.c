/* A node's sockets. Clients use TCP, and nodes use TCP or UDP on the same port. */
#include "server.h"
#include <netinet/tcp.h>

enum { MOST_LINKS = 256, MOST_QUEUED = 60000, NODE_SILENCE = 1500, CLIENT_SILENCE = 60000 };
/* The first sockets have no link. */
enum { LISTENER, DATAGRAMS, FIRST_LINK };

int nodes, self;
static char *hosts[MOST_NODES];
static bool udp;
static struct pollfd sockets[MOST_LINKS];
static struct link { struct text in, out; long client, heard; } links[MOST_LINKS];
static int used = FIRST_LINK;
static int route[MOST_NODES]; /* the link on which a node was last heard, or 0 */
static struct text datagrams[MOST_NODES];

static int add_link(int fd) {
  int at = FIRST_LINK;
  while (at < used && sockets[at].fd >= 0) at++;
  if (fd < 0 || at == MOST_LINKS) return close(fd), 0;
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  used = max(used, at + 1);
  sockets[at] = (struct pollfd){fd, POLLIN, 0};
  links[at] = (struct link){.heard = now};
  return at;
}

static void drop_link(int at) {
  close(sockets[at].fd);
  sockets[at].fd = -1;
  free(links[at].in.bytes), free(links[at].out.bytes);
  links[at] = (struct link){0};
  for (int node = 0; node < nodes; node++)
    if (route[node] == at) route[node] = 0;
}

static int bound_socket(int type) {
  struct sockaddr_in own = address_of(hosts[self]);
  int fd = socket(AF_INET, type | SOCK_NONBLOCK, 0);
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(fd, (struct sockaddr *)&own, sizeof own) != 0) err(1, "bind");
  return fd;
}

void network_open(void) {
  nodes = split_hosts(hosts);
  self = atoi(setting("ASSAY_INDEX"));
  udp = strcmp(setting("ASSAY_SET_TRANSPORT"), "udp") == 0;
  sockets[LISTENER] = (struct pollfd){bound_socket(SOCK_STREAM), POLLIN, 0};
  sockets[DATAGRAMS] = (struct pollfd){udp ? bound_socket(SOCK_DGRAM) : -1, POLLIN, 0};
  if (listen(sockets[LISTENER].fd, 128) != 0) err(1, "listen");
}

void to_node(int node, const char *line) {
  if (!udp && !route[node]) {
    struct sockaddr_in peer = address_of(hosts[node]);
    if (!(route[node] = add_link(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0)))) return;
    /* A failure shows in the first write. */
    connect(sockets[route[node]].fd, (struct sockaddr *)&peer, sizeof peer);
  }
  struct text *out = udp ? &datagrams[node] : &links[route[node]].out;
  if (out->length + strlen(line) < MOST_QUEUED) put(out, "%s\n", line);
}

void to_client(long client, const char *line) {
  for (int at = FIRST_LINK; at < used; at++)
    if (client && links[at].client == client) put(&links[at].out, "%s\n", line);
}

void network_flush(void) {
  for (int node = 0; node < nodes; datagrams[node++].length = 0) {
    struct sockaddr_in peer = address_of(hosts[node]);
    if (datagrams[node].length)
      sendto(sockets[DATAGRAMS].fd, datagrams[node].bytes, datagrams[node].length, 0,
             (struct sockaddr *)&peer, sizeof peer);
  }
  for (int at = FIRST_LINK; at < used; at++) {
    struct text *out = &links[at].out;
    ssize_t sent = out->length ? write(sockets[at].fd, out->bytes, out->length) : 0;
    if (sent < 0 && errno != EAGAIN) drop_link(at);
    if (sent > 0) memmove(out->bytes, out->bytes + sent, out->length -= sent);
    sockets[at].events = out->length ? POLLIN | POLLOUT : POLLIN;
  }
}

/* A client's line is a JSON object, and a node's begins with its index. */
static void receive(int at) {
  struct link *link = &links[at];
  if (!fill(&link->in, sockets[at].fd) && at != DATAGRAMS) return drop_link(at);
  link->heard = now;
  for (char *line; (line = take_line(&link->in));) {
    if (*line == '{') link->client = json_long(line, "client"), serve(line);
    else route[atoi(line)] = at, raft_receive(line);
  }
}

void network_receive(long until) {
  int ready = poll(sockets, used, max(0, until - now));
  read_clock();
  if (ready < 0) return;
  if (sockets[LISTENER].revents) add_link(accept4(sockets[LISTENER].fd, NULL, NULL, SOCK_NONBLOCK));
  for (int at = DATAGRAMS; at < used; at++) {
    if (sockets[at].fd < 0) continue;
    long silence = links[at].client ? CLIENT_SILENCE : NODE_SILENCE;
    if (sockets[at].revents & ~POLLOUT) receive(at);
    else if (at != DATAGRAMS && now - links[at].heard > silence) drop_link(at);
  }
}
