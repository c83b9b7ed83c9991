/* The client program and the hooks. A completion is a JSON object without Assay's id. */
#include "common.h"

/* connection.c: the connection to one node. */
extern long serial; /* of the latest call */
void use_node(const char *address);
bool send_request(long number, const char *fields); /* False if nothing was sent. */
json call(long deadline, const char *format, ...) __attribute__((format(printf, 2, 3)));
bool await(long until, bool input); /* Waits once; true if there is standard input. */
bool succeeded(json completion);

/* library.c: the lease library. */
long library_renew(void); /* Returns when it is due again. */
void library_notice(json notice);
json library_execute(json op, long deadline); /* null if the operation is not its own */
