/* Buffers of lines, and a reader of JSON. */
#include "common.h"
#include <stdarg.h>

static void reserve(struct text *text, size_t more) {
  if (text->length + more >= text->room)
    text->bytes = realloc(text->bytes, text->room = 2 * (text->length + more) + 1);
}

static void put_list(struct text *text, const char *format, va_list arguments) {
  char *formatted;
  int length = vasprintf(&formatted, format, arguments);
  reserve(text, length);
  memcpy(text->bytes + text->length, formatted, length + 1);
  text->length += length;
  free(formatted);
}

void put(struct text *text, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  put_list(text, format, arguments);
  va_end(arguments);
}

/* Like put, with a comma unless an array has just begun. */
void put_element(struct text *text, const char *format, ...) {
  if (text->bytes[text->length - 1] != '[') put(text, ",");
  va_list arguments;
  va_start(arguments, format);
  put_list(text, format, arguments);
  va_end(arguments);
}

bool fill(struct text *text, int fd) {
  enum { CHUNK = 65536 };
  reserve(text, CHUNK);
  memmove(text->bytes, text->bytes + text->taken, text->length -= text->taken);
  text->taken = 0;
  ssize_t got = read(fd, text->bytes + text->length, CHUNK);
  text->length += max(got, 0);
  return got > 0 || (got < 0 && (errno == EAGAIN || errno == EINTR));
}

char *take_line(struct text *text) {
  if (text->taken == text->length) return NULL;
  char *line = text->bytes + text->taken, *end = memchr(line, '\n', text->length - text->taken);
  if (!end) return NULL;
  *end = 0;
  text->taken += end - line + 1;
  return line;
}

int json_length(json value) {
  json at = value;
  for (int depth = 0; *at && (depth > 0 || !strchr(",:]}", *at)); at++) {
    if (*at == '"') at = strchr(at + 1, '"');
    depth += (*at == '[' || *at == '{') - (*at == ']' || *at == '}');
  }
  return at - value;
}

/* In an object, names and values alternate. */
json json_next(json element) {
  json end = element + json_length(element);
  return *end == ',' || *end == ':' ? end + 1 : NULL;
}

json json_at(json array, int index) {
  json element = strchr("]}", array[1]) ? NULL : array + 1;
  while (element && index--) element = json_next(element);
  return element;
}

json json_get(json object, const char *name) {
  for (json each = json_at(object, 0); each; each = json_next(json_next(each)))
    if (json_is(each, name)) return json_next(each);
  return NULL;
}

long json_long(json object, const char *name) {
  json value = json_get(object, name);
  return value ? atol(value) : 0;
}

bool json_is(json value, const char *string) {
  size_t length = strlen(string);
  return value && *value == '"' && !strncmp(value + 1, string, length) && value[length + 1] == '"';
}

char *json_copy(json value) { return strndup(value, json_length(value)); }
