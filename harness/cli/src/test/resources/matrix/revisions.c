/* Keys with revisions, and their watches. The store is the list of all changes. */
#include "server.h"

enum { KEPT_REVISIONS = 10, MOST_KEYS = 64 };

static struct change { char *key, *value; long revision; } *changes; /* a delete has no value */
static struct watch {
  long client, id, next;
  long created; /* a revision that has yet to be reported, or 0 */
  char *prefix;
  bool ended, delivered;
} *watches;
static long change_count, watch_count, revision = 1, oldest = 1;

/* Both are JSON strings. */
static bool has_prefix(const char *key, json prefix) { return !strncmp(key, prefix, json_length(prefix) - 1); }

static void put_item(const struct change *change, struct text *out) {
  put_element(out, "[%s,%s,%ld]", change->key, change->value ? change->value : "null", change->revision);
}

/* When the key was last changed; 0 if it is absent. No key is a prefix of another. */
static long modified(json key) {
  for (long at = change_count - 1; at >= 0; at--)
    if (has_prefix(changes[at].key, key)) return changes[at].value ? changes[at].revision : 0;
  return 0;
}

static int by_key(const void *a, const void *b) {
  return strcmp(((const struct change *)a)->key, ((const struct change *)b)->key);
}

static void put_range(json prefix, long at, struct text *out) {
  struct change found[MOST_KEYS];
  int count = 0;
  for (struct change *each = changes; each < changes + change_count && (!at || each->revision <= at); each++) {
    int slot = 0;
    while (slot < count && by_key(&found[slot], each) != 0) slot++;
    if (has_prefix(each->key, prefix)) found[slot] = *each, count = max(count, slot + 1);
  }
  qsort(found, count, sizeof *found, by_key);
  put(out, "[");
  for (int slot = 0; slot < count; slot++)
    if (found[slot].value) put_item(&found[slot], out);
  put(out, "]");
}

static void put_step(json kind, json key, json argument, struct text *out) {
  if (json_is(kind, "range")) return put_range(key, atol(argument), out);
  bool puts = json_is(kind, "put"), changed = puts || modified(key);
  if (changed)
    PUSH(changes, change_count, (struct change){json_copy(key), puts ? json_copy(argument) : NULL, revision + 1});
  put(out, puts ? "null" : changed ? "true" : "false");
}

static bool is_unreadable(json kind, json at) {
  return json_is(kind, "range") && atol(at) && (atol(at) < oldest || atol(at) > revision);
}

static void transact(const struct operation *op, struct text *out) {
  if (json_is(op->f, "txn-if")) {
    bool succeeded = modified(op->key) == json_long(op->value, "modified");
    json steps = json_get(op->value, succeeded ? "then" : "else");
    EACH(step, steps) if (is_unreadable(json_at(step, 0), json_at(step, 2))) return put(out, FAIL("compacted"));
    put(out, VALUE "{\"succeeded\":%s,\"results\":[", succeeded ? "true" : "false");
    EACH(step, steps) put_element(out, "%s", ""), put_step(json_at(step, 0), json_at(step, 1), json_at(step, 2), out);
    put(out, "]");
  } else {
    if (is_unreadable(op->f, op->value)) return put(out, FAIL("compacted"));
    put(out, VALUE "{\"%s\":", json_is(op->f, "range") ? "items" : "deleted");
    put_step(op->f, op->key, json_is(op->f, "put") ? json_get(op->value, "value") : op->value, out);
  }
  if (change_count) revision = changes[change_count - 1].revision;
  put(out, ",\"revision\":%ld}", revision);
}

/* Puts the watch's next message, if it has one. */
static bool put_message(struct watch *watch, struct text *out) {
  if (watch->created) {
    put_element(out, "{\"watch\":%ld,\"created\":%ld}", watch->id, watch->created);
    return watch->created = 0, true;
  }
  if (watch->ended || watch->next < oldest) {
    if (watch->ended) put_element(out, "{\"watch\":%ld,\"cancelled\":true}", watch->id);
    else put_element(out, "{\"watch\":%ld,\"compacted\":%ld}", watch->id, oldest);
    return watch->client = 0, true;
  }
  if (watch->delivered && mistake("frozen-watch")) return false;
  bool any = false;
  for (struct change *each = changes; each < changes + change_count; each++) {
    if (each->revision < watch->next || !has_prefix(each->key, watch->prefix)) continue;
    if (!any) put_element(out, "{\"watch\":%ld,\"events\":[", watch->id);
    put_item(each, out);
    watch->delivered = any = true;
  }
  if (any) put(out, "]}");
  watch->next = max(watch->next, revision + 1);
  return any;
}

/* A progress request is answered once all watches of its client are exactly up to date. */
static void put_messages(const struct operation *op, struct text *out) {
  struct cell *requests = cell("progress %ld", op->client);
  long room = atol(op->value);
  bool begun = true;
  put(out, VALUE "[");
  for (struct watch *each = watches; each < watches + watch_count; each++) {
    while (each->client == op->client && room > 0 && put_message(each, out)) room--;
    begun &= each->client != op->client || each->next <= revision + 1;
  }
  if (requests->count && begun && room > 0) put_element(out, "{\"progress\":%ld}", revision), requests->count = 0;
  put(out, "]");
}

bool revisions_execute(const struct operation *op, struct text *out) {
  json f = op->f;
  bool deletes = json_is(f, "delete") && json_is(cell_value(cell("workload")), "revisions");
  if (deletes || json_is(f, "put") || json_is(f, "range") || json_is(f, "txn-if")) return transact(op, out), true;
  if (json_is(f, "messages")) return put_messages(op, out), true;
  if (json_is(f, "compact")) oldest = max(oldest, revision - KEPT_REVISIONS);
  else if (json_is(f, "progress")) cell_add(cell("progress %ld", op->client), "true");
  else if (json_is(f, "watch")) {
    long from = json_long(op->value, "from"), id = json_long(op->value, "watch");
    PUSH(watches, watch_count, (struct watch){op->client, id, from ? from : revision + 1, revision, strdup(op->key), false, false});
  } else if (json_is(f, "unwatch")) {
    for (struct watch *each = watches; each < watches + watch_count; each++)
      each->ended |= each->client == op->client && each->id == atol(op->value);
  } else return false;
  put(out, OK);
  return true;
}
