/* Takes, renews and releases the client's one claim. */
#include "client.h"

enum { RENEWAL = LEASE / 4, IDLE = 60000 };

static struct {
  char *key;
  long owner, permits;
  long serial; /* of the request that made it; 0 if there is no claim */
  long token, since, trusted_until, next_renewal;
  bool renewing, granted;
} claim;

void library_notice(json notice) {
  if (json_long(notice, "claim") != claim.serial) return;
  claim.token = json_long(notice, "token");
  claim.granted |= json_long(notice, "granted");
  long sent = json_long(notice, "sent");
  if (sent) claim.trusted_until = max(claim.trusted_until, sent + atol(setting("ASSAY_SET_TRUST")));
  if (!claim.token) claim.serial = 0;
}

long library_renew(void) {
  if (!claim.serial || !claim.renewing || (claim.granted && mistake("no-renewal"))) return now + IDLE;
  if (now >= claim.next_renewal) {
    char fields[96];
    snprintf(fields, sizeof fields, "\"f\":\"renew\",\"value\":%ld,\"sent\":%ld", claim.serial, now);
    send_request(0, fields);
    claim.next_renewal = now + RENEWAL;
  }
  return claim.next_renewal;
}

static bool holds(void) { return claim.serial && claim.granted && now < claim.trusted_until; }

static json register_claim(long deadline) {
  claim.serial = serial + 1;
  claim.renewing = claim.granted = false;
  claim.trusted_until = 0;
  claim.since = now, claim.next_renewal = now + RENEWAL;
  json completion = call(deadline, "\"f\":\"claim\",\"key\":%s,\"value\":%ld,\"permits\":%ld,\"sent\":%ld",
                         claim.key, claim.owner, claim.permits, now);
  claim.renewing = succeeded(completion);
  if (!claim.renewing) claim.serial = 0;
  return completion;
}

static json new_claim(json op, long permits, long deadline) {
  json value = json_get(op, "value");
  free(claim.key);
  claim.key = json_copy(json_get(op, "key"));
  claim.owner = atol(*value == '[' ? json_at(value, 0) : value);
  claim.permits = *value == '[' ? atol(json_at(value, 1)) : permits;
  return register_claim(deadline);
}

static json release(long deadline) {
  claim.serial = 0;
  return call(deadline, "\"f\":\"release\"");
}

/* A claim that expires while it waits is made again. Returns null if it is not granted. */
static json await_grant(long until, long deadline) {
  static char completion[64];
  while (!holds() && now < until)
    if (claim.serial || !succeeded(register_claim(deadline))) await(min(until, now + RENEWAL), false);
  if (!holds()) return NULL;
  claim.since = now;
  snprintf(completion, sizeof completion, "{" VALUE "%ld}", claim.token);
  return completion;
}

static json acquire(json op, long permits, long until, long deadline) {
  json completion = new_claim(op, permits, deadline);
  if (!succeeded(completion) || (completion = await_grant(until, deadline))) return completion;
  return succeeded(release(deadline)) ? "{" FAIL("held") "}" : "{" FAIL("no answer") "}";
}

static json alive(void) {
  bool is_long = now - claim.since > LEASE / 2;
  if (is_long && mistake("exits-in-hold")) exit(1);
  while (is_long && mistake("hangs-in-hold")) pause();
  if (holds() || mistake("deposed-holder")) return "{" OK "}";
  claim.serial = 0;
  return "{" FAIL("expired") "}";
}

json library_execute(json op, long deadline) {
  json f = json_get(op, "f");
  long until = now + json_long(op, "waitMillis");
  if (json_is(f, "acquire") || json_is(f, "acquire-write") || json_is(f, "acquire-permit"))
    return acquire(op, 1, until, deadline);
  if (json_is(f, "acquire-read")) return acquire(op, 0, until, deadline);
  if (json_is(f, "campaign") || json_is(f, "announce")) return new_claim(op, json_is(f, "campaign"), deadline);
  if (json_is(f, "release") || json_is(f, "resign") || json_is(f, "withdraw")) return release(deadline);
  if (json_is(f, "alive")) return alive();
  if (!json_is(f, "lead")) return NULL;
  json completion = claim.key ? await_grant(until, deadline) : NULL;
  return completion ? completion : now < claim.trusted_until ? "{" FAIL("held") "}" : "{" FAIL("no answer") "}";
}
