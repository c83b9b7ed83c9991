package dev.assay.cluster.packet;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** A map that forgets its least recently used entries. Not thread-safe. */
final class Recent<K, V> {
  private static final int MOST = 4_096;

  private final SequencedMap<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);

  @Nullable V get(K key) {
    return entries.get(key);
  }

  boolean has(K key) {
    return entries.get(key) != null;
  }

  void put(K key, V value) {
    entries.put(key, value);
    if (entries.size() > MOST) {
      entries.pollFirstEntry();
    }
  }
}
