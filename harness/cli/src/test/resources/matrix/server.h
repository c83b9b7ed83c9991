/* A node: a Raft log, and a state machine that has the jobs. Even reads go through the log. */
#include "common.h"

/* journal.c: the durable state. A change is durable after the next journal_sync. */
struct entry { long term; char *request; };
extern struct entry *entries; /* from index 1 to last */
extern long last, term, vote;
extern long incarnation; /* tells a node that has joined with an empty disk from its former self */
void journal_open(void), journal_sync(void);
void journal_vote(long new_term, long new_vote);
void journal_append(long index, long entry_term, const char *request);

/* network.c: messages may be lost, and leave only in network_flush. */
extern int nodes, self;
void network_open(void), network_flush(void);
void network_receive(long until);
void to_node(int node, const char *line);
void to_client(long client, const char *line);

/* raft.c */
extern int leader; /* -1 if it is unknown */
extern long commit;
void raft_open(void), raft_commit(void), raft_replicate(void), raft_step_down(void);
long raft_tick(void); /* Returns when it is due again. */
void raft_receive(char *line);
bool raft_submit(json request); /* False only if the request will never take effect. */

/* members.c: the voters. A change takes effect when it is appended. */
long member(int node); /* its incarnation; 0 if it is no member */
bool is_majority(const bool agrees[MOST_NODES]);
void members_appended(long index);
void members_change(json request);
void members_put(struct text *out, long index);

/* server.c */
void serve(json request);

/* machine.c. Each job returns false if the operation is not its own. */
struct operation { long index, client, serial; json request, f, value; char *key; };
extern long applied;
extern unsigned long digest;
void machine_apply(void);
void machine_execute(json request, struct text *out);
bool values_execute(const struct operation *op, struct text *out);
bool transactions_execute(const struct operation *op, struct text *out);
bool revisions_execute(const struct operation *op, struct text *out);
bool claims_execute(const struct operation *op, struct text *out);
void claims_expire(void);

/* values.c: a key has a list of JSON values, of which a register uses the last. */
struct cell { char *key, **items; long count, head; struct cell *next; };
struct cell *cell(const char *format, ...) __attribute__((format(printf, 1, 2)));
void cell_add(struct cell *cell, json value);
void cell_add_number(struct cell *cell, long number);
json cell_value(const struct cell *cell);
void cell_put_items(const struct cell *cell, struct text *out);
