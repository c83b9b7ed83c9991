package dev.assay.ring.view;

import java.nio.charset.StandardCharsets;

/**
 * The hash of keys and virtual nodes. It must never change, since it locates stored data. FNV-1a
 * over UTF-8, then three mixing steps, because FNV alone avalanches poorly for short strings that
 * differ in their last character.
 */
final class StableHash {
  private static final long BASIS = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;

  private StableHash() {}

  static long of(String text) {
    long hash = BASIS;
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (each & 0xff)) * PRIME;
    }
    hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return hash ^ (hash >>> 31);
  }
}
