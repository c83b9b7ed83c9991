// The durable state is one file of checksummed records. It begins with a snapshot (META, the ITEMs and BASE), and
// continues with a log (UPDATE and META). A new snapshot replaces the file by a rename.
#include "chain.h"

#include <inttypes.h>
#include <string.h>

#define STATE "state"
#define NEXT_STATE "state.new"

enum { SNAPSHOT_INTERVAL = 500 }; // log records

static uint64_t checksum(const Record *record) { return hash_bytes(record, offsetof(Record, checksum)); }

static void add(Node *n, Record record) { buffer_add(&n->records, &record, sizeof record); }

static void write_records(Node *n) {
  Record *records = (Record *)n->records.bytes;
  for (size_t i = 0; i < n->records.size / sizeof(Record); i++) records[i].checksum = checksum(&records[i]);
  disk_append(&n->records);
  disk_sync();
  n->records.size = 0;
}

static void write_snapshot(Node *n) {
  n->records.size = 0; // the snapshot covers them
  add(n, meta_record(n));
  for (size_t i = 0; i < n->store.capacity; i++) {
    if (n->store.slots[i].key[0]) add(n, (Record){.type = RECORD_ITEM, .item = n->store.slots[i]});
  }
  add(n, (Record){.type = RECORD_BASE, .base = n->last});
  disk_create(NEXT_STATE);
  write_records(n);
  disk_rename(NEXT_STATE, STATE);
  disk_sync_folder();
  n->needs_snapshot = false;
  n->log_records = 0;
  note("wrote snapshot %" PRIu64 ".%" PRIu64 " with %zu keys", n->last.epoch, n->last.seq, n->store.count);
}

static void send_outbox(Node *n) {
  const Envelope *envelopes = (const Envelope *)n->outbox.bytes;
  for (size_t i = 0; i < n->outbox.size / sizeof(Envelope); i++) transmit(envelopes[i].to, &envelopes[i].message);
  n->outbox.size = 0;
}

void journal_flush(Node *n) {
  n->log_records += n->records.size / sizeof(Record);
  if (n->needs_snapshot || n->log_records >= SNAPSHOT_INTERVAL) {
    write_snapshot(n);
  } else if (n->records.size > 0) {
    write_records(n);
  }
  send_outbox(n);
}

static void replay(Node *n, const Record *record) {
  switch (record->type) {
  case RECORD_META:
    n->promised = record->meta.promised;
    n->incarnation = record->meta.incarnation;
    n->config = record->meta.config;
    break;
  case RECORD_ITEM:
    store_put(&n->store, &record->item);
    break;
  case RECORD_BASE:
    n->last = record->base;
    break;
  case RECORD_UPDATE:
    apply(n, &record->update);
    break;
  default:
    die("%s has a record of the unknown type %" PRIu64, STATE, record->type);
  }
}

void journal_recover(Node *n) {
  // The file may have a torn tail, or records that are only in the page cache after a kill or a failed sync.
  // So it is never appended to again: the first flush writes everything to a new file.
  n->needs_snapshot = true;
  Buffer file = {0};
  if (!disk_read(STATE, &file)) return;
  bool complete = false;
  size_t offset = 0;
  for (Record record; offset + sizeof record <= file.size; offset += sizeof record) {
    memcpy(&record, file.bytes + offset, sizeof record);
    if (record.checksum != checksum(&record)) break;
    replay(n, &record);
    complete |= record.type == RECORD_BASE;
  }
  if (!complete) die("the snapshot in %s is corrupt", STATE);
  if (offset < file.size) note("discarded a torn tail of %zu bytes", file.size - offset);
  note("recovered state %" PRIu64 ".%" PRIu64 " with %zu keys", n->last.epoch, n->last.seq, n->store.count);
  buffer_free(&file);
}
