/* The client program. It passes most operations on to its node as they are. */
#include "client.h"

enum { MARGIN = 500, REFRESH = 200, LARGEST_VALUE = 4096 };

/* The setting `job` limits the greeting to one of these, so that a suite or a search has only its workloads. */
static const char *const JOBS[][2] = {
    {"register", "read write cas delete"},
    {"set", "add elements"},
    {"counter", "increase count"},
    {"append", "append list"},
    {"queue", "enqueue dequeue"},
    {"unique-ids", "generate"},
    {"lock", "acquire alive release"},
    {"lock-fenced", "acquire alive release fence"},
    {"election", "campaign lead alive resign"},
    {"semaphore", "acquire-permit alive release"},
    {"rw-lock", "acquire-read acquire-write alive release"},
    {"discovery", "announce alive discover withdraw"},
    {"cache", "configure view"},
    {"list-append", "txn-lists"},
    {"rw-register", "txn-registers"},
    {"bank", "open transfer balances"},
    {"kafka", "assign send poll txn-log"},
    {"revisions", "put delete range txn-if watch unwatch progress messages"},
};

static void greet(void) {
  const char *job = setting("ASSAY_SET_JOB");
  struct text names = {0};
  put(&names, "[\"leads\",\"set-up\"");
  for (size_t at = 0; at < sizeof JOBS / sizeof *JOBS; at++) {
    if (strcmp(job, "all") != 0 && strcmp(job, JOBS[at][0]) != 0) continue;
    for (char *rest = strdupa(JOBS[at][1]); rest;) put_element(&names, "\"%s\"", strsep(&rest, " "));
  }
  printf("{\"operations\":%s],\"largestValue\":%d}\n", names.bytes, LARGEST_VALUE);
}

/* A cache of the node's own copy, which may be older after a restart. */
static json view(json key) {
  static struct cached { char *key, *completion; } *cache;
  static long count;
  struct cached *own = cache;
  while (own < cache + count && strncmp(own->key, key, json_length(key)) != 0) own++;
  bool known = own < cache + count;
  if (known && mistake("frozen-watch")) return own->completion;
  json fresh = call(now + REFRESH, "\"f\":\"view\",\"key\":%.*s", SPAN(key));
  if (!succeeded(fresh)) return known ? own->completion : "{" FAIL("not loaded") "}";
  if (!known) {
    PUSH(cache, count, (struct cached){json_copy(key), strdup(fresh)});
    return fresh;
  }
  if (json_long(fresh, "version") > json_long(own->completion, "version"))
    free(own->completion), own->completion = strdup(fresh);
  return own->completion;
}

static json execute(json op) {
  json f = json_get(op, "f"), key = json_get(op, "key"), value = json_get(op, "value");
  long deadline = now + json_long(op, "timeoutMillis") - MARGIN;
  if (json_is(key, "assay-ready")) return "{" VALUE "null}";
  if (json_is(f, "view")) return view(key);
  json completion = library_execute(op, deadline);
  return completion ? completion : call(deadline, "\"f\":%.*s,\"key\":%.*s,\"value\":%.*s", SPAN(f), SPAN(key), SPAN(value));
}

int client_main(void) {
  greet();
  use_node(setting("ASSAY_ADDRESS"));
  for (struct text in = {0};;) {
    fflush(stdout);
    while (!await(now + 60000, true)) continue;
    if (!fill(&in, STDIN_FILENO)) return 0;
    for (char *op; (op = take_line(&in));) printf("{\"id\":%ld,%s\n", json_long(op, "id"), execute(op) + 1);
  }
}
