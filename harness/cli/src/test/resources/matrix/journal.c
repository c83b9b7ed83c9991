/* One append-only file of checksummed lines. After a disk error, the node exits. */
#include "server.h"
#include <fcntl.h>

struct entry *entries;
long last, term, vote = -1, incarnation;
static struct text unwritten;
static int file;

static unsigned checksum(const char *body) {
  unsigned sum = 2166136261;
  while (*body) sum = (sum ^ *body++) * 16777619;
  return sum;
}

/* A record is a vote, or an entry that replaces the log from its index on. */
static void load(const char *body) {
  long index, entry_term;
  int start;
  if (sscanf(body, "vote %ld %ld %ld", &term, &vote, &incarnation) == 3) return;
  if (sscanf(body, "entry %ld %ld %n", &index, &entry_term, &start) != 2) abort();
  PUSH(entries, index, (struct entry){entry_term, strdup(body + start)});
  members_appended(last = index - 1);
}

static void record(struct text body) {
  put(&unwritten, "%08x %s\n", checksum(body.bytes), body.bytes);
  load(body.bytes);
  free(body.bytes);
}

void journal_vote(long new_term, long new_vote) {
  struct text body = {0};
  put(&body, "vote %ld %ld %ld", new_term, new_vote, incarnation);
  record(body);
}

void journal_append(long index, long entry_term, const char *request) {
  struct text body = {0};
  put(&body, "entry %ld %ld %s", index, entry_term, request);
  record(body);
}

static void sync_file(int fd) {
  if (!mistake("no-sync") && fsync(fd) != 0) err(1, "cannot sync the journal");
}

void journal_sync(void) {
  if (unwritten.length == 0) return;
  if (write(file, unwritten.bytes, unwritten.length) != (ssize_t)unwritten.length)
    err(1, "cannot write the journal");
  sync_file(file);
  unwritten.length = 0;
}

void journal_open(void) {
  load("entry 0 0 {}");
  int folder = open(setting("ASSAY_DATA"), O_RDONLY);
  file = openat(folder, "journal", O_RDWR | O_CREAT | O_APPEND, 0644);
  if (file < 0) err(1, "cannot open the journal");
  struct text stored = {0};
  for (errno = 0; !mistake("no-recovery") && fill(&stored, file);) continue;
  if (errno) err(1, "cannot read the journal");
  /* A crash may have torn the records after the last sync. */
  size_t intact = 0;
  for (char *line; (line = take_line(&stored)); intact = stored.taken) {
    if (strlen(line) < 10 || strtoul(line, NULL, 16) != checksum(line + 9)) break;
    load(line + 9);
  }
  if (ftruncate(file, intact) != 0) err(1, "cannot truncate the journal");
  sync_file(file);
  sync_file(folder);
  if (incarnation) return;
  incarnation = strcmp(setting("ASSAY_JOINED"), "true") == 0 ? random_id() : 1;
  journal_vote(0, -1);
}
