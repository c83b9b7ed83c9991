// The journal is one file of checksummed records: a snapshot, followed by promises, votes and decisions.
// Compaction replaces the whole file.
#include "paxos.h"
#include <stdlib.h>
#include <string.h>

enum { SNAPSHOT_RECORD = 1, INCARNATION_RECORD, PROMISE_RECORD, ENTRY_RECORD };

// A payload of `size` bytes follows. The checksum covers all that comes after it.
typedef struct {
  uint64_t checksum;
  uint32_t type, size;
  uint64_t number;
} Record;

// `size` is a multiple of 8, as are all records and messages.
uint64_t checksum(const void *bytes, size_t size) {
  uint64_t sum = 0xcbf29ce484222325u, word;
  for (size_t at = 0; at + sizeof word <= size; at += sizeof word) {
    memcpy(&word, (const char *)bytes + at, sizeof word);
    sum = (sum ^ word) * 0x9e3779b97f4a7c15u;
    sum ^= sum >> 29;
  }
  return sum;
}

static uint64_t record_checksum(const char *record, size_t payload_size) {
  return checksum(record + sizeof(uint64_t), sizeof(Record) - sizeof(uint64_t) + payload_size);
}

static void encode(Buffer *out, uint32_t type, uint64_t number, const void *payload, size_t size) {
  size_t start = out->size;
  buffer_add(out, &(Record){.type = type, .size = size, .number = number}, sizeof(Record));
  buffer_add(out, payload, size);
  uint64_t sum = record_checksum(out->bytes + start, size);
  memcpy(out->bytes + start, &sum, sizeof sum);
}

static void append(Paxos *p, uint32_t type, uint64_t number, const void *payload, size_t size) {
  Buffer out = {0};
  encode(&out, type, number, payload, size);
  io_append(p, out.bytes, out.size);
  free(out.bytes);
}

void journal_promise(Paxos *p) { append(p, PROMISE_RECORD, p->promised, NULL, 0); }

void journal_entry(Paxos *p, const Entry *entry) { append(p, ENTRY_RECORD, 0, entry, sizeof *entry); }

// Writes the snapshot, and all durable state that it does not cover.
void journal_rewrite(Paxos *p) {
  Buffer out = {0};
  encode(&out, SNAPSHOT_RECORD, p->snapshot_slot, p->snapshot.bytes, p->snapshot.size);
  encode(&out, INCARNATION_RECORD, p->incarnation, NULL, 0);
  encode(&out, PROMISE_RECORD, p->promised, NULL, 0);
  for (uint64_t slot = p->snapshot_slot + 1; slot <= p->applied + WINDOW; slot++) {
    const Entry *entry = entry_at(p, slot);
    if (entry) encode(&out, ENTRY_RECORD, 0, entry, sizeof *entry);
  }
  io_replace(p, &out);
  free(out.bytes);
}

static void replay(Paxos *p, const Record *record, const char *payload) {
  if (record->type == SNAPSHOT_RECORD) {
    buffer_add(&p->snapshot, payload, record->size);
    store_restore(&p->store, &p->snapshot);
    p->applied = p->snapshot_slot = record->number;
  } else if (record->type == INCARNATION_RECORD) {
    p->incarnation = record->number;
  } else if (record->type == PROMISE_RECORD) {
    p->promised = record->number;
  } else {
    Entry entry;
    memcpy(&entry, payload, sizeof entry);
    p->log[entry.slot % RING] = entry;
  }
}

// Stops at the first invalid record: it was never synced, and neither was anything after it.
bool journal_load(Paxos *p, const Buffer *journal) {
  size_t at = 0;
  Record record;
  while (journal->size - at >= sizeof record) {
    const char *start = journal->bytes + at;
    memcpy(&record, start, sizeof record);
    if (record.size > journal->size - at - sizeof record) break;
    if (record.checksum != record_checksum(start, record.size)) break;
    replay(p, &record, start + sizeof record);
    at += sizeof record + record.size;
  }
  if (at < journal->size) io_log(p, "discarding %zu bytes at the end of the journal", journal->size - at);
  return at > 0 || journal->size == 0;
}
