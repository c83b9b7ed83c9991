/* Applies the committed requests, each once, and answers the clients that are connected here. */
#include "server.h"

long applied;
unsigned long digest;

void machine_execute(json request, struct text *out) {
  json key = json_get(request, "key");
  struct operation op = {applied, json_long(request, "client"), json_long(request, "serial"), request,
                         json_get(request, "f"), json_get(request, "value"), json_copy(key ? key : "")};
  if (json_is(op.f, "members")) members_put(out, applied);
  else if (!revisions_execute(&op, out) && !values_execute(&op, out) &&
           !transactions_execute(&op, out) && !claims_execute(&op, out))
    put(out, FAIL("unsupported"));
  free(op.key);
}

/* A client numbers its requests, and repeats only the latest. Those without a number are idempotent. */
static void apply(json request) {
  long client = json_long(request, "client"), serial = json_long(request, "serial");
  struct cell *replies = cell("replies %ld", client);
  long answered = replies->count ? json_long(cell_value(replies), "serial") : 0;
  if (serial == 0 || serial > answered || mistake("no-deduplication")) {
    struct text out = {0};
    put(&out, "{\"serial\":%ld,", serial);
    machine_execute(request, &out);
    put(&out, "}");
    if (serial && replies->count) free(replies->items[--replies->count]);
    if (serial) cell_add(replies, out.bytes);
    free(out.bytes);
  }
  if (serial && serial >= answered) to_client(client, cell_value(replies));
}

void machine_apply(void) {
  /* A lease begins no earlier than its request was sent, even if the node has just been paused. */
  if (applied < commit) read_clock();
  while (applied < commit) {
    json request = entries[++applied].request;
    for (json at = request; *at; at++) digest = digest * 31 + *at;
    if (json_get(request, "f")) apply(request);
  }
}
