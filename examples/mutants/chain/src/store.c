// A byte queue, and a hash table with linear probing.
#include "chain.h"

#include <stdlib.h>
#include <string.h>

void buffer_add(Buffer *buffer, const void *bytes, size_t size) {
  if (size == 0) return;
  if (buffer->size + size > buffer->capacity) {
    buffer->capacity = 2 * (buffer->size + size);
    buffer->bytes = realloc(buffer->bytes, buffer->capacity);
    if (!buffer->bytes) die("out of memory");
  }
  memcpy(buffer->bytes + buffer->size, bytes, size);
  buffer->size += size;
}

void buffer_drop(Buffer *buffer, size_t size) {
  if (size == 0) return;
  buffer->size -= size;
  memmove(buffer->bytes, buffer->bytes + size, buffer->size);
}

void buffer_free(Buffer *buffer) {
  free(buffer->bytes);
  *buffer = (Buffer){0};
}

// FNV-1a.
uint64_t hash_bytes(const void *bytes, size_t size) {
  uint64_t hash = 0xcbf29ce484222325;
  for (size_t i = 0; i < size; i++) hash = (hash ^ ((const uint8_t *)bytes)[i]) * 0x100000001b3;
  return hash;
}

static Item *slot_of(const Store *store, const char *key) {
  size_t i = hash_bytes(key, strlen(key)) % store->capacity;
  while (store->slots[i].key[0] && strcmp(store->slots[i].key, key) != 0) i = (i + 1) % store->capacity;
  return &store->slots[i];
}

const Item *store_get(const Store *store, const char *key) {
  const Item *slot = store->count ? slot_of(store, key) : NULL;
  return slot && slot->key[0] ? slot : NULL;
}

static void grow(Store *store) {
  Store larger = {.count = store->count, .capacity = 2 * store->capacity + 15};
  larger.slots = calloc(larger.capacity, sizeof(Item));
  if (!larger.slots) die("out of memory");
  for (size_t i = 0; i < store->capacity; i++) {
    if (store->slots[i].key[0]) *slot_of(&larger, store->slots[i].key) = store->slots[i];
  }
  free(store->slots);
  *store = larger;
}

void store_put(Store *store, const Item *item) {
  if (!item->key[0]) return;
  if (2 * store->count >= store->capacity) grow(store);
  Item *slot = slot_of(store, item->key);
  if (!slot->key[0]) store->count++;
  *slot = *item;
}

void store_free(Store *store) {
  free(store->slots);
  *store = (Store){0};
}
