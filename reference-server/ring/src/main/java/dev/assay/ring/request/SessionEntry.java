package dev.assay.ring.request;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * The record of a client's session at the first ensemble, from which any router can resume it: its
 * sessions at all ensembles, the first included, and its positions there.
 */
public final class SessionEntry {
  private static final int WORDS = 5;

  private final SequencedMap<String, Login> backings = new LinkedHashMap<>();
  private final Positions positions = new Positions();

  /** Throws {@link IllegalArgumentException} for a malformed entry. */
  public static SessionEntry read(String text) {
    SessionEntry entry = new SessionEntry();
    for (String line : text.lines().toList()) {
      String[] words = line.split(" ", -1);
      if (words.length == WORDS && words[0].equals("session")) {
        long session = Long.parseUnsignedLong(words[2], 16);
        byte[] password = HexFormat.of().parseHex(words[3]);
        entry.add(words[1], new Login(session, password, Integer.parseInt(words[4])));
      } else if (words.length == WORDS - 1 && words[0].equals("seen")) {
        entry.positions.read(words);
      } else {
        throw new IllegalArgumentException("a stored session has an invalid line: " + line);
      }
    }
    return entry;
  }

  /** The stored form: one line per session and per recorded position. */
  public byte[] write() {
    StringBuilder text = new StringBuilder();
    backings.forEach((ensemble, login) -> {
      text.append("session ").append(ensemble).append(' ');
      text.append(Long.toHexString(login.session())).append(' ');
      text.append(HexFormat.of().formatHex(login.password())).append(' ');
      text.append(login.timeoutMillis()).append('\n');
    });
    return text.append(positions.write()).toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Replaces the session at the same ensemble. */
  public void add(String ensemble, Login login) {
    backings.putLast(ensemble, login);
  }

  /** Keeps only the sessions at these ensembles; returns whether any was removed. */
  public boolean retain(Predicate<String> ensembles) {
    return backings.keySet().removeIf(ensembles.negate());
  }

  /** A copy of the sessions by ensemble, the oldest first. */
  public SequencedMap<String, Login> backings() {
    return new LinkedHashMap<>(backings);
  }

  public Optional<Login> at(String ensemble) {
    return Optional.ofNullable(backings.get(ensemble));
  }

  public Positions positions() {
    return positions;
  }
}
