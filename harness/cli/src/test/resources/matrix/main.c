/* The entry point: `service server`, `service client`, or a command of admin.c. */
#include "common.h"
#include <signal.h>
#include <sys/random.h>
#include <time.h>

long now;

void read_clock(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  now = time.tv_sec * 1000 + time.tv_nsec / 1000000;
  /* A fault of the wall clock is proven only if the program reads that clock. */
  static long wall_read;
  if (now - wall_read > 100) wall_read = now, clock_gettime(CLOCK_REALTIME, &time);
}

long random_id(void) {
  unsigned long id;
  if (getrandom(&id, sizeof id, 0) != sizeof id) err(1, "getrandom");
  return (id >> 16) + 2;
}

const char *setting(const char *name) {
  const char *value = getenv(name);
  if (!value) errx(64, "%s is not set", name);
  return value;
}

bool mistake(const char *name) { return strcmp(setting("ASSAY_SET_MISTAKE"), name) == 0; }

/* The port is optional. */
struct sockaddr_in address_of(const char *address) {
  char host[16] = "";
  int port = PORT;
  sscanf(address, "%15[^:]:%d", host, &port);
  return (struct sockaddr_in){AF_INET, htons(port), {inet_addr(host)}, {0}};
}

int split_hosts(char *hosts[MOST_NODES]) {
  int count = 0;
  for (char *rest = strdup(setting("ASSAY_LIST_HOSTS")); rest && count < MOST_NODES;)
    hosts[count++] = strsep(&rest, ",");
  return count;
}

int main(int count, char **words) {
  if (count < 2) errx(64, "usage: service server|client|COMMAND");
  signal(SIGPIPE, SIG_IGN);
  read_clock();
  if (strcmp(words[1], "server") == 0) return server_main();
  return strcmp(words[1], "client") == 0 ? client_main() : admin_main(words + 1);
}
