package dev.assay.core.run;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes the values of one run large on their way to the server, and small again on their way back,
 * so that the history has only the small ones. The value 17 becomes {@code 17_4096_qhzk…}: its
 * length, and letters that follow from both. Any run can therefore verify it. Thread-safe.
 */
public final class Padding {
  /** The largest value. The built-in servers accept eight times as much by default. */
  public static final int MAX_BYTES = 128 << 10;

  /** A run's further values stay small once it has padded this much. */
  public static final int RUN_BYTES = 48 << 20;

  /** Each value counts as at least this much, which bounds {@link #padded}. */
  private static final int LEAST_COST = 256;

  private static final int SHOWN = 40;
  private static final Pattern HEAD = Pattern.compile("([-0-9 ]*+)_([0-9]{1,6})_");
  private static final Pattern NUMBERS = Pattern.compile("[-0-9 ]*+");

  private final int mostBytes;
  private final Set<Value> padded = new HashSet<>();
  private long spentBytes;

  private record Value(String key, String text) {}

  /** The sizes are uniform up to {@code mostBytes}. */
  public Padding(int mostBytes) {
    this.mostBytes = mostBytes;
  }

  /**
   * The largest value for a built-in server: {@link #MAX_BYTES}, or 0 if the user's settings
   * mention one of its {@code limits}.
   */
  public static int unlessLimited(Map<String, String> settings, String... limits) {
    return Stream.of(limits).anyMatch(settings.toString()::contains) ? 0 : MAX_BYTES;
  }

  /**
   * The form in which a key's value is sent; it may be the text itself. It is always the same, as a
   * compare-and-set needs.
   */
  public String add(String key, String text) {
    int bytes = 1 + new SplittableRandom(31L * key.hashCode() + text.hashCode()).nextInt(mostBytes);
    return bytes > head(text, bytes).length() && admits(new Value(key, text), bytes)
        ? filled(text, bytes)
        : text;
  }

  private synchronized boolean admits(Value value, int bytes) {
    if (spentBytes < RUN_BYTES && padded.add(value)) {
      spentBytes += Math.max(LEAST_COST, bytes);
    }
    return padded.contains(value);
  }

  private synchronized boolean wasPadded(String key, String text) {
    return padded.contains(new Value(key, text));
  }

  /**
   * The small value. A damaged one becomes a short description, which no client has written, so the
   * checkers report it.
   */
  public String remove(String key, String stored) {
    Matcher head = HEAD.matcher(stored);
    if (head.lookingAt()) {
      String text = head.group(1);
      String whole = filled(text, Integer.parseInt(head.group(2)));
      return whole.equals(stored)
          ? text
          : "%s with damaged padding (%d bytes instead of %d, wrong from byte %d)"
              .formatted(
                  text,
                  stored.length(),
                  whole.length(),
                  Arrays.mismatch(whole.toCharArray(), stored.toCharArray()));
    }
    if (!stored.isEmpty() && wasPadded(key, stored)) {
      return stored + " without its padding";
    }
    return stored.length() <= SHOWN || NUMBERS.matcher(stored).matches()
        ? stored
        : "a damaged value of %d bytes: %s".formatted(stored.length(), stored.substring(0, SHOWN));
  }

  private static String head(String text, int bytes) {
    return text + "_" + bytes + "_";
  }

  /** Random letters, so that compression gains little, and a misplaced chunk shows. */
  private static String filled(String text, int bytes) {
    String head = head(text, bytes);
    byte[] letters = new byte[Math.max(0, bytes - head.length())];
    long state = head.hashCode();
    for (int at = 0; at < letters.length; at++) {
      // Knuth's generator. Stored runs depend on these letters, so they are not the JDK's choice.
      state = state * 6_364_136_223_846_793_005L + 1_442_695_040_888_963_407L;
      letters[at] = (byte) ('a' + (((state >>> 32) * 26) >>> 32));
    }
    return head + new String(letters, StandardCharsets.US_ASCII);
  }
}
