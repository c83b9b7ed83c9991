/* The hooks and actions: `members`, `compact`, `step-down`, `leave INDEX` and `join INDEX`. */
#include "client.h"

enum { PATIENCE = 4000, PAUSE = 100 };

static char *hosts[MOST_NODES];
static long deadline;

static json ask(const char *f) {
  json completion = call(deadline, "\"f\":\"%s\"", f);
  if (!succeeded(completion)) errx(1, "%s: %s", f, completion);
  return completion;
}

static long member(json answer, int node) { return atol(json_at(json_get(answer, "members"), node)); }

/* A leader ignores a change for which it is not ready, and steps down instead of removing itself. */
static int change(int node, bool joins) {
  long incarnation = 0;
  if (node == atoi(setting("ASSAY_INDEX"))) errx(1, "ask another node");
  if (joins) use_node(hosts[node]), incarnation = json_long(ask("leads"), "incarnation");
  use_node(setting("ASSAY_ADDRESS"));
  for (; now < deadline; await(now + PAUSE, false)) {
    json answer = call(deadline, "\"f\":\"members\"");
    if (!succeeded(answer)) continue;
    if (member(answer, node) == incarnation) return 0;
    char fields[128];
    snprintf(fields, sizeof fields, "\"f\":\"change\",\"node\":%d,\"incarnation\":%ld,\"after\":%ld", node,
             member(answer, node) ? 0 : incarnation, json_long(answer, "change"));
    send_request(0, fields);
  }
  errx(1, "the change was not committed in time");
}

int admin_main(char **words) {
  int nodes = split_hosts(hosts);
  deadline = now + PATIENCE;
  if (words[1]) return change(atoi(words[1]), strcmp(words[0], "join") == 0);
  use_node(setting("ASSAY_ADDRESS"));
  json answer = ask(words[0]);
  for (int node = 0; json_get(answer, "members") && node < nodes; node++)
    if (member(answer, node)) puts(hosts[node]);
  return 0;
}
