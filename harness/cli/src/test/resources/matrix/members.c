/* Changes of one voter at a time. The entry {"voters":[…]} lists each node's incarnation. */
#include "server.h"

static long latest; /* the index of the last such entry, or 0 */

static long change_at(long index) {
  while (index > 0 && !json_is(json_at(entries[index].request, 0), "voters")) index--;
  return index;
}

static long member_at(long change, int node) {
  return change ? atol(json_at(json_get(entries[change].request, "voters"), node)) : 1;
}

long member(int node) { return mistake("no-replication") ? node == self : member_at(latest, node); }

bool is_majority(const bool agrees[MOST_NODES]) {
  int margin = 0;
  for (int node = 0; node < nodes; node++)
    if (member(node)) margin += node == self || agrees[node] ? 1 : -1;
  return margin > 0;
}

void members_appended(long index) {
  if (index <= latest || json_get(entries[index].request, "voters")) latest = change_at(index);
}

/* The request names the change that it follows, so a late copy does nothing. */
void members_change(json request) {
  int changed = json_long(request, "node");
  long id = json_long(request, "incarnation");
  if (json_long(request, "after") != latest || latest > commit || entries[commit].term != term) return;
  if (changed == self) return raft_step_down();
  struct text entry = {0};
  put(&entry, "{\"voters\":[");
  for (int node = 0; node < nodes; node++)
    put_element(&entry, "%ld", node == changed ? id : member_at(latest, node));
  put(&entry, "]}");
  journal_append(last + 1, term, entry.bytes);
  free(entry.bytes);
}

void members_put(struct text *out, long index) {
  long change = change_at(index);
  put(out, OK ",\"change\":%ld,\"members\":[", change);
  for (int node = 0; node < nodes; node++) put_element(out, "%ld", member_at(change, node));
  put(out, "]");
}
