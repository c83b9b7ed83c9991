/* The keys, and the jobs on one key: registers, sets, lists, counters, queues and ids. */
#include "server.h"
#include <stdarg.h>

enum { BUCKETS = 4096 };
static struct cell *buckets[BUCKETS];

struct cell *cell(const char *format, ...) {
  char key[256];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(key, sizeof key, format, arguments);
  va_end(arguments);
  unsigned hash = 0;
  for (char *at = key; *at; at++) hash = hash * 31 + *at;
  struct cell **found = &buckets[hash % BUCKETS];
  while (*found && strcmp((*found)->key, key) != 0) found = &(*found)->next;
  if (!*found) (*found = calloc(1, sizeof **found))->key = strdup(key);
  return *found;
}

void cell_add(struct cell *cell, json value) { PUSH(cell->items, cell->count, json_copy(value)); }

void cell_add_number(struct cell *cell, long number) {
  char digits[24];
  snprintf(digits, sizeof digits, "%ld", number);
  cell_add(cell, digits);
}

json cell_value(const struct cell *cell) { return cell->count ? cell->items[cell->count - 1] : "null"; }

void cell_put_items(const struct cell *cell, struct text *out) {
  put(out, "[");
  for (long at = 0; at < cell->count; at++) put_element(out, "%s", cell->items[at]);
  put(out, "]");
}

static void compare_and_set(struct cell *target, json pair, struct text *out) {
  json expected = json_at(pair, 0), found = cell_value(target);
  int length = json_length(expected);
  if (strncmp(found, expected, length) != 0 || found[length]) return put(out, FAIL("mismatch"));
  cell_add(target, json_at(pair, 1));
  put(out, OK);
}

static void fence(struct cell *resource, json token, struct text *out) {
  if (atol(token) < atol(cell_value(resource))) return put(out, FAIL("fenced"));
  cell_add(resource, token);
  put(out, OK);
}

bool values_execute(const struct operation *op, struct text *out) {
  static const char *const adding[] = {"write", "delete", "configure", "add", "append", "increase", "enqueue"};
  struct cell *target = cell("%s", op->key);
  json f = op->f;
  for (size_t at = 0; at < sizeof adding / sizeof *adding; at++)
    if (json_is(f, adding[at])) return cell_add(target, op->value), put(out, OK), true;
  if (json_is(f, "read")) put(out, VALUE "%s", cell_value(target));
  else if (json_is(f, "view")) put(out, VALUE "%s,\"version\":%ld", cell_value(target), target->count);
  else if (json_is(f, "cas")) compare_and_set(target, op->value, out);
  else if (json_is(f, "fence")) fence(target, op->value, out);
  else if (json_is(f, "elements") || json_is(f, "list")) put(out, VALUE), cell_put_items(target, out);
  else if (json_is(f, "count")) put(out, VALUE "%ld", target->count);
  else if (json_is(f, "generate")) put(out, VALUE "%ld", op->index);
  else if (json_is(f, "dequeue"))
    put(out, VALUE "%s", target->head < target->count ? target->items[target->head++] : "null");
  else if (json_is(f, "set-up")) cell_add(cell("workload"), op->value), put(out, OK);
  else return false;
  return true;
}
