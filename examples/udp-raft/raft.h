/* What the protocol (server.c) and the storage (storage.c) share. */
#include <stdbool.h>
#include <stdint.h>

enum { KEY_BYTES = 40, MOST_ENTRIES = 1 << 20 };
enum { NOTHING, READ, WRITE, CAS };

/* An operation, with the node that received it and that node's number for it. A client that
 * retries adds its own id and a serial number. */
struct entry {
  int64_t term, request, expected, value;
  int32_t origin, kind;
  char key[KEY_BYTES];
  uint32_t client, serial;
};

/* The durable state. Entries count from 1. */
extern struct entry entries[MOST_ENTRIES];
extern int64_t last, term, vote;

/* Whether this bug is switched on. */
bool bug(const char *name);

/* Whether the environment variable DISTRUST has this value. See README.md. */
bool distrusts(const char *disk);

/* Whether the disk is marked as complete, and sets that mark. */
bool is_complete(void);
void mark_complete(void);

/* Loads the state from the current folder. With `preallocate`, one log file is reused. */
void recover(bool preallocate);

/* Each changes the state, which is durable after the next flush. */
void set_term(int64_t new_term, int64_t new_vote);
void set_entry(int64_t index, const struct entry *entry);
void flush(void);
