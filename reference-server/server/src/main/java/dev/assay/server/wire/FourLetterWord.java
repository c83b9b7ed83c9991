package dev.assay.server.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** ZooKeeper's commands for people: four letters in the place of a frame's length. */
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

  /**
   * The word that these four bytes spell.
   *
   * @param firstBytes the first four bytes of a connection, big-endian; no word is the length of an
   *     acceptable frame
   */
  public static Optional<FourLetterWord> of(int firstBytes) {
    return EnumSet.allOf(FourLetterWord.class).stream()
        .filter(word -> word.letters == firstBytes)
        .findAny();
  }

  /**
   * Those that are answered: what is listed, and {@code srvr} always. What is no word is passed
   * over.
   *
   * @param list words with commas between them, or {@code *}; empty for the usual ones
   * @param readOnlyMode clients then ask {@code isro}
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
