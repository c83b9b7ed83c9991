package dev.assay.server.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** ZooKeeper's four-letter admin commands, sent in place of the first frame's length. */
public enum FourLetterWord {
  CONF,
  CONS,
  CRST,
  DIRS,
  DUMP,
  ENVI,
  GTMK,
  HASH,
  ISRO,
  MNTR,
  RUOK,
  SRST,
  SRVR,
  STAT,
  STMK,
  WCHC,
  WCHP,
  WCHS;

  private final int letters =
      ByteBuffer.wrap(letters().getBytes(StandardCharsets.US_ASCII)).getInt();

  /** The word as it is sent. */
  public String letters() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The word in a connection's first four bytes (big-endian). None is a valid frame length. */
  public static Optional<FourLetterWord> of(int firstBytes) {
    return EnumSet.allOf(FourLetterWord.class).stream()
        .filter(word -> word.letters == firstBytes)
        .findAny();
  }

  /**
   * The enabled words: those in the comma-separated list ({@code *} for all, {@code ruok} if
   * absent), always {@code srvr}, and {@code isro} in read-only mode, where clients send it.
   * Unknown names are ignored.
   */
  public static Set<FourLetterWord> allowed(Optional<String> list, boolean readOnlyMode) {
    List<String> listed = List.of(list.orElse("ruok").trim().split("[\\s,]*,[\\s,]*"));
    Set<FourLetterWord> allowed = EnumSet.of(SRVR);
    for (FourLetterWord word : values()) {
      if (listed.contains("*")
          || listed.contains(word.letters())
          || (word == ISRO && readOnlyMode)) {
        allowed.add(word);
      }
    }
    return allowed;
  }
}
