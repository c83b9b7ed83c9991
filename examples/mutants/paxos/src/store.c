// The replicated state machine: registers, sets, and the sessions that make retries harmless.
#include "paxos.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

// A register, or one element of a set.
typedef struct {
  char key[KEY_SIZE];
  int64_t value, in_set;
} Cell;

void buffer_add(Buffer *buffer, const void *bytes, size_t size) {
  if (size == 0) return;
  if (buffer->size + size > buffer->capacity) {
    buffer->capacity = 2 * (buffer->size + size);
    buffer->bytes = realloc(buffer->bytes, buffer->capacity);
    if (!buffer->bytes) abort();
  }
  memcpy(buffer->bytes + buffer->size, bytes, size);
  buffer->size += size;
}

bool is_read(const Command *command) { return command->operation == READ || command->operation == ELEMENTS; }

static Cell *find_register(const Store *store, const char *key) {
  Cell *cells = (Cell *)store->cells.bytes;
  for (size_t i = store->cells.size / sizeof(Cell); i-- > 0;)
    if (!cells[i].in_set && strcmp(cells[i].key, key) == 0) return &cells[i];
  return NULL;
}

static bool change(Store *store, const Command *command) {
  Cell *cell = command->operation == ADD ? NULL : find_register(store, command->key);
  if (command->operation == CAS && (!cell || cell->value != command->expected)) return false;
  if (cell) {
    cell->value = command->value;
  } else {
    Cell added = {.value = command->value, .in_set = command->operation == ADD};
    memcpy(added.key, command->key, KEY_SIZE);
    buffer_add(&store->cells, &added, sizeof added);
  }
  return true;
}

// A retried command may be chosen in several slots. Only the first one counts.
void store_execute(Store *store, const Command *command) {
  Session *session = &store->sessions[command->session];
  if (command->operation == NOOP || command->serial <= session->serial) return;
  *session = (Session){command->serial, change(store, command)};
}

static void add_text(Buffer *line, const char *text) { buffer_add(line, text, strlen(text)); }

static void add_number(Buffer *line, const char *prefix, int64_t number) {
  char text[32];
  snprintf(text, sizeof text, "%s%" PRId64, prefix, number);
  add_text(line, text);
}

// Puts the answer in `line`, as a C string.
void store_read(const Store *store, const Command *command, Buffer *line) {
  if (command->operation == READ) {
    const Cell *cell = find_register(store, command->key);
    if (cell) add_number(line, "ok ", cell->value);
    else add_text(line, "ok null");
  } else {
    const Cell *cells = (const Cell *)store->cells.bytes;
    int found = 0;
    add_text(line, "ok [");
    for (size_t i = 0; i < store->cells.size / sizeof(Cell); i++)
      if (cells[i].in_set && strcmp(cells[i].key, command->key) == 0)
        add_number(line, found++ ? "," : "", cells[i].value);
    add_text(line, "]");
  }
  buffer_add(line, "", 1);
}

void store_save(const Store *store, Buffer *snapshot) {
  snapshot->size = 0;
  buffer_add(snapshot, store->sessions, sizeof store->sessions);
  buffer_add(snapshot, store->cells.bytes, store->cells.size);
}

void store_restore(Store *store, const Buffer *snapshot) {
  memcpy(store->sessions, snapshot->bytes, sizeof store->sessions);
  store->cells.size = 0;
  buffer_add(&store->cells, snapshot->bytes + sizeof store->sessions, snapshot->size - sizeof store->sessions);
}
