/* The jobs on several keys: Elle's transactions, banks, and Kafka-style logs. */
#include "server.h"

enum { LOGS = 4, POLLED = 20 };

static void transact(json steps, bool lists, struct text *out) {
  put(out, VALUE "[");
  EACH(step, steps) {
    json key = json_at(step, 1);
    struct cell *target = cell("%.*s", SPAN(key));
    if (!json_is(json_at(step, 0), "r")) {
      cell_add(target, json_at(step, 2));
      put_element(out, "%.*s", SPAN(step));
      continue;
    }
    put_element(out, "[\"r\",%.*s,", SPAN(key));
    if (lists) cell_put_items(target, out);
    else put(out, "%s", cell_value(target));
    put(out, "]");
  }
  put(out, "]");
}

static struct cell *account(const struct operation *op, json name) {
  return cell("%s %.*s", op->key, SPAN(name));
}

static void open_bank(const struct operation *op, struct text *out) {
  json names = json_get(op->value, "accounts");
  if (account(op, json_at(names, 0))->count) return put(out, FAIL("exists"));
  EACH(name, names) cell_add(account(op, name), json_get(op->value, "balance"));
  put(out, OK);
}

static void transfer(const struct operation *op, struct text *out) {
  struct cell *from = account(op, json_get(op->value, "from")), *to = account(op, json_get(op->value, "to"));
  long amount = json_long(op->value, "amount");
  json doomed = json_get(op->value, "doomed");
  if (!from->count || atol(cell_value(from)) < amount) return put(out, FAIL("insufficient"));
  cell_add_number(from, atol(cell_value(from)) - amount);
  if (doomed && *doomed == 't') {
    if (!mistake("no-rollback")) from->count--;
    return put(out, FAIL("doomed"));
  }
  cell_add_number(to, atol(cell_value(to)) + amount);
  put(out, OK);
}

static struct cell *log_of(const struct operation *op, long log) { return cell("%s log %ld", op->key, log); }

/* The offset of the client's next poll, or null if the log is not assigned to it. */
static struct cell *position(const struct operation *op, long log) {
  return cell("position %ld %ld", op->client, log);
}

static void assign(const struct operation *op) {
  for (long log = 0; log < LOGS; log++) position(op, log)->count = 0;
  EACH(pair, op->value) cell_add(position(op, atol(json_at(pair, 0))), json_at(pair, 1));
}

static long send_message(const struct operation *op, json log) {
  struct cell *target = log_of(op, atol(log));
  cell_add(target, json_next(log));
  return target->count - 1;
}

static void poll_logs(const struct operation *op, const long ends[LOGS], struct text *out) {
  put(out, "[");
  for (long log = 0; log < LOGS; log++) {
    if (!position(op, log)->count) continue;
    long offset = atol(cell_value(position(op, log)));
    for (long end = min(ends[log], offset + POLLED); offset < end; offset++)
      put_element(out, "[%ld,%ld,%s]", log, offset, log_of(op, log)->items[offset]);
    cell_add_number(position(op, log), offset);
  }
  put(out, "]");
}

/* Polls see the logs as they were before the transaction. */
static void use_logs(const struct operation *op, struct text *out) {
  long ends[LOGS];
  for (long log = 0; log < LOGS; log++) ends[log] = log_of(op, log)->count;
  if (json_is(op->f, "poll")) return put(out, VALUE), poll_logs(op, ends, out);
  EACH(step, op->value) if (json_is(json_at(step, 0), "abort")) return put(out, FAIL("aborted"));
  put(out, VALUE "[");
  EACH(step, op->value) {
    if (json_is(json_at(step, 0), "send")) put_element(out, "%ld", send_message(op, json_at(step, 1)));
    else put_element(out, "%s", ""), poll_logs(op, ends, out);
  }
  put(out, "]");
}

bool transactions_execute(const struct operation *op, struct text *out) {
  json f = op->f;
  if (json_is(f, "txn-lists") || json_is(f, "txn-registers")) transact(op->value, json_is(f, "txn-lists"), out);
  else if (json_is(f, "open")) open_bank(op, out);
  else if (json_is(f, "transfer")) transfer(op, out);
  else if (json_is(f, "assign")) assign(op), put(out, OK);
  else if (json_is(f, "send")) put(out, VALUE "%ld", send_message(op, json_at(op->value, 0)));
  else if (json_is(f, "poll") || json_is(f, "txn-log")) use_logs(op, out);
  else if (json_is(f, "balances")) {
    put(out, VALUE "[");
    EACH(name, op->value) put_element(out, "%s", cell_value(account(op, name)));
    put(out, "]");
  } else return false;
  return true;
}
