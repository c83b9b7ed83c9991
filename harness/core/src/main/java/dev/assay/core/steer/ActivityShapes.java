package dev.assay.core.steer;

import dev.assay.core.fault.Activity;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sorts a node's activities into kinds, without knowing its protocol. The <em>shape</em> of a text
 * is its first words without numbers. That of a binary message is its length and its <em>tag</em>:
 * the first byte that takes few values, and goes both up and down on one link. That leaves out
 * addresses, which are constant on a link, and terms and indexes, which mostly rise.
 *
 * <p>With TLS, only the lengths remain, so messages of equal length share a shape.
 */
final class ActivityShapes {
  /** A message's type is expected within these first bytes. */
  private static final int TAG_BYTES = 40;

  private static final int MOST_TAG_VALUES = 16;

  /** Longer messages carry entries, and only the magnitude of their length counts. */
  private static final int EXACT_LENGTH = 256;

  private static final int WORDS = 8;

  /** By class of length, of which there are fewer than 300. */
  private final Map<Integer, Layout> layouts = new TreeMap<>();

  /** What the messages of one length have shown. */
  private static final class Layout {
    final BitSet values = new BitSet();
    final int[] counts = new int[TAG_BYTES];
    final BitSet fallen = new BitSet();
    final Map<String, String> lastOnLink = new TreeMap<>();
  }

  private static int lengthClass(Activity activity) {
    int length = activity.length();
    return length <= EXACT_LENGTH ? length : -Integer.highestOneBit(length);
  }

  private static boolean isBinary(Activity activity) {
    String head = activity.head();
    for (int at = 0; activity.isMessage() && at < head.length(); at++) {
      char each = head.charAt(at);
      if (each > '~' || (each < ' ' && each != '\r' && each != '\n')) {
        return true;
      }
    }
    return false;
  }

  /** Learns from a message. That may change the shapes of earlier ones. */
  void add(Activity activity) {
    if (!isBinary(activity)) {
      return;
    }
    Layout layout = layouts.computeIfAbsent(lengthClass(activity), _ -> new Layout());
    String head = activity.head();
    String before = layout.lastOnLink.put(activity.node() + ">" + activity.peer(), head);
    for (int at = 0; at < Math.min(TAG_BYTES, head.length()); at++) {
      int bit = at << Byte.SIZE | head.charAt(at);
      if (!layout.values.get(bit)) {
        layout.values.set(bit);
        layout.counts[at]++;
      }
      if (before != null && head.charAt(at) < before.charAt(at)) {
        layout.fallen.set(at);
      }
    }
  }

  /** A hash of the shape. */
  int of(Activity activity) {
    int hash = activity.kind().name().hashCode();
    Layout layout = isBinary(activity) ? layouts.get(lengthClass(activity)) : null;
    if (layout == null) {
      return 31 * hash + words(activity.head());
    }
    hash = 31 * hash + lengthClass(activity);
    for (int at = layout.fallen.nextSetBit(0); at >= 0; at = layout.fallen.nextSetBit(at + 1)) {
      if (layout.counts[at] <= MOST_TAG_VALUES) {
        return 31 * hash + activity.head().charAt(at);
      }
    }
    return hash;
  }

  /** A hash of the first runs of letters that touch no digit. */
  private static int words(String text) {
    int hash = 0;
    int word = 0;
    int count = 0;
    boolean numbered = false;
    for (int at = 0; at <= text.length() && count < WORDS; at++) {
      char each = at < text.length() ? text.charAt(at) : ' ';
      if (Character.isLetterOrDigit(each)) {
        word = 31 * word + each;
        numbered |= Character.isDigit(each);
      } else {
        if (word != 0 && !numbered) {
          hash = 31 * hash + word;
          count++;
        }
        word = 0;
        numbered = false;
      }
    }
    return hash;
  }
}
