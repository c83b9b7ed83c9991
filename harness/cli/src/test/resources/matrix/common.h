/* What the server, the client program and the hooks share. Every message is one line. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define OK "\"type\":\"ok\""
#define VALUE OK ",\"value\":"
#define FAIL(error) "\"type\":\"fail\",\"error\":\"" error "\""

/* All times are milliseconds. */
enum { PORT = 7000, MOST_NODES = 9, LEASE = 1000 };

static inline long max(long a, long b) { return a > b ? a : b; }
static inline long min(long a, long b) { return a < b ? a : b; }

/* Appends an element to an array that grows. */
#define PUSH(array, count, ...)                                                               \
  do {                                                                                        \
    if (((count) & ((count) - 1)) == 0) array = realloc(array, 2 * ((count) + 1) * sizeof *array); \
    array[count] = __VA_ARGS__, (count)++;                                                    \
  } while (0)

/* main.c: the settings and the machine. */
extern long now; /* the monotonic clock at the latest read_clock */
void read_clock(void);
long random_id(void);
const char *setting(const char *name);
bool mistake(const char *name);
struct sockaddr_in address_of(const char *address);
int split_hosts(char *hosts[MOST_NODES]);
int server_main(void), client_main(void), admin_main(char **words);

/* text.c: buffers, and JSON without spaces or escapes. A value is a pointer to its first byte. */
struct text { char *bytes; size_t length, room, taken; };
typedef const char *json;
void put(struct text *text, const char *format, ...) __attribute__((format(printf, 2, 3)));
void put_element(struct text *text, const char *format, ...) __attribute__((format(printf, 2, 3)));
bool fill(struct text *text, int fd); /* Reads once; false at the end of the input. */
char *take_line(struct text *text);   /* Null if there is none; valid until the next fill. */
int json_length(json value);
json json_at(json array, int index);          /* null beyond the end */
json json_get(json object, const char *name); /* null if it is absent */
long json_long(json object, const char *name);
bool json_is(json value, const char *string);
char *json_copy(json value);
#define SPAN(value) json_length(value), (value) /* the arguments for %.*s */
#define EACH(element, array) \
  for (json element = json_at(array, 0); element; element = json_next(element))
json json_next(json element);
