/* The state is a snapshot, followed by the records in the logs of its generation and later ones. */
#include <err.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdio.h>
#include <unistd.h>

#include "raft.h"

enum { SNAPSHOT_EVERY = 2000, SPARE_RECORDS = 2000 };

/* With index 0, it holds only the term and the vote. */
struct record {
  int64_t generation, term, vote, index;
  struct entry entry;
  uint64_t checksum;
};

struct header {
  int64_t generation, term, vote, last;
};

struct entry entries[MOST_ENTRIES];
int64_t last, term, vote = -1;

static bool preallocated, dirty;
static int64_t oldest, generation, position, since_snapshot;
static int log_file = -1;

static uint64_t checksum(const struct record *record) {
  uint64_t sum = 14695981039346656037u;
  for (size_t at = 0; at < offsetof(struct record, checksum); at++)
    sum = (sum ^ ((const unsigned char *)record)[at]) * 1099511628211u;
  return sum;
}

static const char *log_name(int64_t number) {
  static char name[32];
  snprintf(name, sizeof name, preallocated ? "log" : "log.%ld", (long)number);
  return name;
}

static int create(const char *name, int flags) {
  int file = open(name, O_WRONLY | O_CREAT | flags, 0644);
  if (file < 0) err(1, "cannot create %s", name);
  return file;
}

static void put(int file, const void *bytes, size_t size, off_t offset) {
  if (pwrite(file, bytes, size, offset) != (ssize_t)size) err(1, "cannot write");
}

static void sync_file(int file) {
  while (fdatasync(file) != 0)
    if (!bug("failed-sync")) err(1, "cannot sync");
}

static void sync_folder(void) {
  int folder = open(".", O_RDONLY);
  if (folder < 0 || fsync(folder) != 0) err(1, "cannot sync the folder");
  close(folder);
}

static void open_log(void) {
  position = 0;
  if (preallocated && log_file >= 0) return;
  if (log_file >= 0) close(log_file);
  log_file = create(log_name(generation), preallocated ? 0 : O_TRUNC);
  static char zeros[(SNAPSHOT_EVERY + SPARE_RECORDS) * sizeof(struct record)];
  if (preallocated && lseek(log_file, 0, SEEK_END) < (off_t)sizeof zeros) {
    put(log_file, zeros, sizeof zeros, 0);
    sync_file(log_file);
  } else if (!preallocated && !bug("unsynced-folder")) {
    sync_folder();
  }
}

static void delete_old_logs(void) {
  for (; oldest < generation; oldest++)
    if (!preallocated) unlink(log_name(oldest));
}

static void take_snapshot(void) {
  struct header header = {++generation, term, vote, last};
  int file = create("snapshot.tmp", O_TRUNC);
  put(file, &header, sizeof header, 0);
  put(file, entries + 1, last * sizeof *entries, sizeof header);
  sync_file(file);
  close(file);
  if (bug("late-snapshot")) delete_old_logs();
  if (rename("snapshot.tmp", "snapshot") != 0) err(1, "cannot rename");
  if (!bug("lost-rename")) sync_folder();
  delete_old_logs();
  since_snapshot = 0;
  open_log();
}

/* A crash may leave anything after the last synced record. No record is ever added to that file. */
static void replay(int file) {
  struct record record;
  while (read(file, &record, sizeof record) == sizeof record) {
    if (record.checksum != checksum(&record) && bug("zero-tail")) errx(1, "the log is corrupt");
    if (record.checksum != checksum(&record) || record.generation != generation) break;
    if (record.index > last + 1) errx(1, "the log has a gap");
    term = record.term, vote = record.vote, since_snapshot++;
    if (record.index > 0) entries[last = record.index] = record.entry;
  }
}

void recover(bool preallocate) {
  preallocated = preallocate;
  /* A killed process may have left changes that are visible, but not durable. */
  sync_folder();
  int file = open("snapshot", O_RDONLY);
  if (file >= 0) {
    struct header header;
    if (read(file, &header, sizeof header) != sizeof header || header.last >= MOST_ENTRIES ||
        read(file, entries + 1, header.last * sizeof *entries) != header.last * (ssize_t)sizeof *entries)
      errx(1, "the snapshot is corrupt");
    oldest = generation = header.generation, term = header.term, vote = header.vote, last = header.last;
    close(file);
  }
  while ((file = open(log_name(generation), O_RDONLY)) >= 0) {
    replay(file);
    if (!bug("kill-then-power-loss")) sync_file(file);
    close(file);
    if (preallocated) break;
    generation++;
  }
  open_log();
  if (preallocated) {
    sync_folder();
    take_snapshot();
  }
}

static void append(int64_t index) {
  struct record record = {generation, term, vote, index, entries[index], 0};
  record.checksum = checksum(&record);
  put(log_file, &record, sizeof record, position);
  position += sizeof record, since_snapshot++, dirty = true;
}

void set_term(int64_t new_term, int64_t new_vote) {
  term = new_term, vote = new_vote;
  append(0);
}

void set_entry(int64_t index, const struct entry *entry) {
  if (index >= MOST_ENTRIES) errx(1, "the log is full");
  entries[last = index] = *entry;
  append(index);
}

bool is_complete(void) { return access("complete", F_OK) == 0; }

void mark_complete(void) {
  flush();
  close(create("complete", 0));
  sync_folder();
}

void flush(void) {
  if (dirty && !distrusts("always")) sync_file(log_file);
  dirty = false;
  if (since_snapshot >= SNAPSHOT_EVERY) take_snapshot();
}
