package dev.assay.server.broadcast;

import java.util.Locale;

/** The available broadcast protocols. All nodes of an ensemble must use the same one. */
public enum BroadcastKind {
  ZAB,
  PAXOS;

  /** The name of the setting. */
  public static final String KEY = "broadcast";

  /** The value of the setting. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Parses the setting; the {@link IllegalArgumentException} lists the valid names. */
  public static BroadcastKind of(String word) {
    for (BroadcastKind kind : values()) {
      if (kind.word().equals(word)) {
        return kind;
      }
    }
    throw new IllegalArgumentException("must be zab or paxos");
  }
}
