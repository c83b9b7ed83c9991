/* A node's event loop, and the requests that it answers without the log. */
#include "server.h"

static bool reads_locally(json f) {
  bool reads = json_is(f, "read") || json_is(f, "elements") || json_is(f, "count") ||
               json_is(f, "list") || json_is(f, "range");
  return json_is(f, "view") ||
         (reads && (mistake("stale-reads") || (mistake("deposed-leader") && leader == self)));
}

static void put_status(struct text *out) {
  bool leads = leader == self && (self == 0 || !mistake("no-replication"));
  put(out, VALUE "%s,\"incarnation\":%ld,", leads ? "true" : "false", incarnation);
  put(out, "\"state\":{\"term\":%ld,\"applied\":%ld,\"digest\":\"%lx\"}", term, applied, digest);
}

void serve(json request) {
  json f = json_get(request, "f");
  struct text out = {0};
  put(&out, "{\"serial\":%ld,", json_long(request, "serial"));
  if (json_is(f, "leads")) put_status(&out);
  else if (json_is(f, "step-down") && leader == self) raft_step_down(), put(&out, OK);
  else if (json_is(f, "step-down")) put(&out, FAIL("not the leader"));
  else if (reads_locally(f)) machine_execute(request, &out);
  else if (raft_submit(request)) return free(out.bytes);
  else put(&out, FAIL("no leader") ",\"refused\":1");
  put(&out, "}");
  to_client(json_long(request, "client"), out.bytes);
  free(out.bytes);
}

/* A violation that any workload shows at any size, and that harms nothing. */
static void assert_first_start(void) {
  FILE *file = fopen(setting("ANTITHESIS_SDK_LOCAL_OUTPUT"), "a");
  fprintf(file, "{\"antithesis_assert\":{\"assert_type\":\"always\",\"message\":\"no node restarts\","
                "\"hit\":true,\"condition\":%s}}\n", last ? "false" : "true");
  fclose(file);
}

int server_main(void) {
  network_open();
  journal_open();
  raft_open();
  if (mistake("wrong-assertion")) assert_first_start();
  for (;;) {
    long due = raft_tick();
    if (leader == self) claims_expire();
    /* Durable first: no message leaves before the changes that it reports are synced. */
    journal_sync();
    raft_commit();
    machine_apply();
    raft_replicate();
    network_flush();
    network_receive(due);
  }
}
