/* Sends a request until it is answered, which is safe because the server deduplicates requests. */
#include "client.h"
#include <netinet/tcp.h>
#include <stdarg.h>

enum { CONNECT = 500, RETRY = 300, SILENCE = 1500 };

long serial;
static long id;
static struct sockaddr_in node;
static int fd = -1;
static long unanswered_since; /* 0 if the node has been heard since the last request */
static struct text in, reply;

static void disconnect(void) {
  if (fd >= 0) close(fd);
  fd = -1;
  unanswered_since = in.length = in.taken = 0;
}

void use_node(const char *address) {
  disconnect();
  node = address_of(address);
}

static void reconnect(void) {
  fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  connect(fd, (struct sockaddr *)&node, sizeof node);
  struct pollfd connected = {fd, POLLOUT, 0};
  if (poll(&connected, 1, CONNECT) != 1 || connected.revents != POLLOUT) disconnect();
  read_clock();
}

bool send_request(long number, const char *fields) {
  if (!id) id = random_id();
  if (unanswered_since && now - unanswered_since > SILENCE) disconnect();
  if (fd < 0) reconnect();
  if (fd < 0) return false;
  struct text line = {0};
  put(&line, "{\"client\":%ld,\"serial\":%ld,%s}\n", id, number, fields);
  bool sent = write(fd, line.bytes, line.length) == (ssize_t)line.length;
  free(line.bytes);
  if (!sent) disconnect();
  else if (!unanswered_since) unanswered_since = now;
  return sent;
}

bool await(long until, bool input) {
  until = min(until, library_renew());
  struct pollfd sources[] = {{fd, POLLIN, 0}, {input ? STDIN_FILENO : -1, POLLIN, 0}};
  poll(sources, 2, max(0, until - now));
  read_clock();
  if (sources[0].revents && !fill(&in, fd)) disconnect();
  for (char *line; (line = take_line(&in)); unanswered_since = 0) {
    if (json_get(line, "claim")) library_notice(line);
    else if (json_long(line, "serial") == serial) reply.length = 0, put(&reply, "%s", line);
  }
  return sources[1].revents;
}

/* The completion is valid until the next call or wait. */
json call(long deadline, const char *format, ...) {
  static char *fields;
  free(fields);
  va_list arguments;
  va_start(arguments, format);
  if (vasprintf(&fields, format, arguments) < 0) abort();
  va_end(arguments);
  serial++;
  int attempts = 0;
  do {
    reply.length = 0;
    attempts += send_request(serial, fields);
    if (attempts == 0) return "{" FAIL("no connection") "}";
    for (long retry = min(deadline, now + RETRY); now < retry;) {
      await(retry, false);
      /* A refusal says nothing about the other attempts. */
      if (reply.length && (attempts == 1 || !json_get(reply.bytes, "refused"))) return reply.bytes;
    }
  } while (now < deadline);
  return "{\"type\":\"info\",\"error\":\"timeout\"}";
}

bool succeeded(json completion) { return json_is(json_get(completion, "type"), "ok"); }
