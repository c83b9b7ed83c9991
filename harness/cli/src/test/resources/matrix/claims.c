/* Locks, elections, semaphores and members. A client has at most one claim, which lasts for a lease
 * after each renewal. Claims on a key are granted in order, and their index is the fencing token. */
#include "server.h"

static struct claim {
  long client, serial, token, owner;
  long permits; /* 0 for a reader or a member, which only the other claims exclude */
  char *key;
  bool granted;
  long renewal, expiry; /* the index of the latest renewal, and its end on this node's clock */
} *claims;
static long count;

static struct claim *claim_of(long client) {
  for (struct claim *each = claims; each < claims + count; each++)
    if (each->client == client) return each;
  return NULL;
}

/* `sent` is the client's time of the renewal that this notice confirms, or 0. No token means no claim. */
static void notify(const struct claim *claim, long sent) {
  char line[128];
  snprintf(line, sizeof line, "{\"claim\":%ld,\"token\":%ld,\"granted\":%d,\"sent\":%ld}", claim->serial,
           claim->token, claim->granted, sent);
  to_client(claim->client, line);
}

static void grant(void) {
  for (struct claim *each = claims; each < claims + count; each++) {
    long rivals = 0;
    for (struct claim *earlier = claims; earlier < each; earlier++)
      rivals += strcmp(earlier->key, each->key) == 0 && (earlier->permits || each->permits);
    if (!each->granted && rivals < max(1, each->permits)) each->granted = true, notify(each, 0);
  }
}

static void end(struct claim *claim) {
  if (!claim) return;
  free(claim->key);
  memmove(claim, claim + 1, (claims + --count - claim) * sizeof *claim);
  grant();
}

static void renew(struct claim *claim, const struct operation *op) {
  claim->renewal = op->index;
  claim->expiry = now + LEASE;
  notify(claim, json_long(op->request, "sent"));
}

/* The leader proposes an expiry, which has no effect if a renewal overtakes it. */
void claims_expire(void) {
  for (struct claim *each = claims; each < claims + count && !mistake("no-expiry"); each++) {
    if (now < each->expiry) continue;
    char request[128];
    snprintf(request, sizeof request, "{\"f\":\"expire\",\"client\":%ld,\"value\":%ld}", each->client, each->renewal);
    raft_submit(request);
    each->expiry = now + LEASE / 2;
  }
}

bool claims_execute(const struct operation *op, struct text *out) {
  struct claim *own = claim_of(op->client);
  if (json_is(op->f, "discover")) {
    put(out, VALUE "[");
    for (struct claim *each = claims; each < claims + count; each++)
      if (strcmp(each->key, op->key) == 0) put_element(out, "%ld", each->owner);
    return put(out, "]"), true;
  }
  if (json_is(op->f, "claim")) {
    end(own);
    long permits = json_long(op->request, "permits");
    PUSH(claims, count, (struct claim){op->client, op->serial, op->index, atol(op->value), permits, strdup(op->key), false, 0, 0});
    renew(&claims[count - 1], op);
    grant();
  } else if (json_is(op->f, "renew")) {
    if (own && own->serial == atol(op->value)) renew(own, op);
    else notify(&(struct claim){.client = op->client, .serial = atol(op->value)}, 0);
  } else if (json_is(op->f, "expire")) {
    if (own && own->renewal == atol(op->value)) end(own);
  } else if (json_is(op->f, "release")) end(own);
  else return false;
  put(out, OK);
  return true;
}
