package dev.assay.core.fault;

import java.nio.charset.StandardCharsets;

/**
 * Something that a node is doing, as a hosting sees it without knowing the protocol.
 *
 * @param peer the receiver of a message; else empty
 * @param head the first {@link #HEAD_BYTES} of a message or a log line, one character for each; or
 *     the name of a disk call's file
 * @param length the number of all its bytes
 */
public record Activity(Kind kind, String node, String peer, String head, int length) {
  public static final int HEAD_BYTES = 160;

  /** A message is the data of one system call. */
  public enum Kind {
    STREAM_MESSAGE,
    DATAGRAM,
    SYNC,
    /** A file is renamed or deleted. */
    REPLACEMENT,
    LOG_LINE
  }

  public static Activity of(Kind kind, String node, String peer, byte[] bytes) {
    int kept = Math.min(bytes.length, HEAD_BYTES);
    return new Activity(
        kind, node, peer, new String(bytes, 0, kept, StandardCharsets.ISO_8859_1), bytes.length);
  }

  public boolean isMessage() {
    return kind == Kind.STREAM_MESSAGE || kind == Kind.DATAGRAM;
  }
}
