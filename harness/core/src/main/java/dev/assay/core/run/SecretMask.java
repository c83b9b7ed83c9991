package dev.assay.core.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds some secrets in texts: whole, line by line, and escaped as programs usually print them. In
 * a text with one character for each byte, it finds their UTF-8. Immutable.
 */
public final class SecretMask {
  /** A shorter secret is found only as a whole word, since it is part of many others. */
  private static final int LONG_LENGTH = 6;

  private static final Pattern UNLIKE_A_WORD =
      Pattern.compile("(?s).{20,}|(?=.*\\p{L})(?=.*[^\\p{L} -]).{8,}");

  private static final Pattern NUMBER = Pattern.compile("[-+]?(0x)?[\\p{XDigit}./:]{1,20}");

  private final List<Form> forms;

  /** How sure it is that a match is the secret, and not a word that happens to equal it. */
  public enum Strength {
    /** Such as {@code 1} or {@code ok}. */
    SHORT,
    /** Such as {@code expired} or {@code 123456}. */
    LONG,
    /** Neither a word nor a number, so it has no meaning to any code. */
    DISTINCTIVE;

    static Strength of(String secret) {
      if (secret.length() < LONG_LENGTH) {
        return SHORT;
      }
      return UNLIKE_A_WORD.matcher(secret).matches() ? DISTINCTIVE : LONG;
    }
  }

  private record Form(String text, Strength strength) {}

  private SecretMask(List<Form> forms) {
    this.forms = forms;
  }

  public static SecretMask of(Collection<String> secrets) {
    return new SecretMask(
        secrets.stream()
            .flatMap(SecretMask::withLines)
            .filter(secret -> !secret.isEmpty() && !secret.equals(Secrets.MASK))
            .flatMap(secret -> spellings(secret).map(text -> new Form(text, Strength.of(secret))))
            .distinct()
            .toList());
  }

  /** A line such as a closing bracket tells nothing. */
  private static Stream<String> withLines(String secret) {
    Stream<String> lines =
        secret
            .lines()
            .map(String::strip)
            .filter(line -> line.length() > 1 && line.chars().anyMatch(Character::isLetterOrDigit));
    return Stream.concat(Stream.of(secret.strip()), lines);
  }

  private static Stream<String> spellings(String secret) {
    String quoted = quoted(secret);
    String url = URLEncoder.encode(secret, UTF_8);
    Stream<String> escaped =
        Stream.of(
            secret,
            quoted,
            quoted(quoted),
            quoted.replace("/", "\\/"),
            unicode(quoted, "", "\\u%04x"),
            unicode(quoted, "", "\\u%04X"),
            // Go's JSON.
            unicode(quoted, "<>&", "\\u%04x"),
            // Python's repr, and a shell's trace.
            secret.replace("\\", "\\\\").replace("'", "\\'"),
            secret.replace("'", "'\\''"),
            secret.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"),
            url,
            url.replace("+", "%20"),
            url.replace("+", "%20").replace("%2F", "/"),
            // The message of an assertion.
            secret.replaceAll("\\s+", " ").replace('|', '/'));
    Stream<String> encoded =
        secret.length() < LONG_LENGTH
            ? Stream.empty()
            : Stream.of(
                Base64.getEncoder().withoutPadding().encodeToString(secret.getBytes(UTF_8)));
    return Stream.concat(escaped, encoded)
        .flatMap(text -> Stream.of(text, new String(text.getBytes(UTF_8), ISO_8859_1)));
  }

  private static String quoted(String text) {
    return text.replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .replace("\n", "\\n")
        .replace("\r", "\\r")
        .replace("\t", "\\t");
  }

  /** Escapes these characters or, if there are none, all but ASCII. */
  private static String unicode(String text, String chosen, String format) {
    return text.chars()
        .mapToObj(each ->
            (chosen.isEmpty() ? each > 0x7f : chosen.indexOf(each) >= 0)
                ? String.format(format, each)
                : String.valueOf((char) each))
        .collect(Collectors.joining());
  }

  /** The mask of only those secrets that have at least this strength. */
  public SecretMask atLeast(Strength least) {
    return new SecretMask(forms.stream().filter(it -> it.strength.compareTo(least) >= 0).toList());
  }

  public boolean isEmpty() {
    return forms.isEmpty();
  }

  /** No match is longer. */
  int longest() {
    return forms.stream().mapToInt(it -> it.text.length()).max().orElse(0);
  }

  /** Replaces each secret by {@link Secrets#MASK}, and the start of one before a final cut. */
  public String masked(String text) {
    BitSet found = find(text);
    if (text.endsWith(Secrets.CUT)) {
      findAtCut(text, found);
    }
    return replaced(text, found, _ -> Secrets.MASK);
  }

  /**
   * Masks a value that a checker compares. A number stays, and a masked value gets a checksum, so
   * that different values remain different.
   */
  public String standIn(String value) {
    String masked = replaced(value, find(value), _ -> Secrets.MASK);
    return masked.equals(value) || NUMBER.matcher(value).matches()
        ? value
        : "%04x-%s".formatted(value.hashCode() & 0xffff, masked);
  }

  /** The positions of all characters that belong to a secret. */
  BitSet find(String text) {
    BitSet found = new BitSet(0);
    for (Form form : forms) {
      for (int at = text.indexOf(form.text); at >= 0; at = text.indexOf(form.text, at + 1)) {
        int end = at + form.text.length();
        if (form.strength != Strength.SHORT || !(isOfWord(text, at - 1) || isOfWord(text, end))) {
          found.set(at, end);
        }
      }
    }
    return found;
  }

  private static boolean isOfWord(String text, int at) {
    return at >= 0
        && at < text.length()
        && text.charAt(at) < 0x80
        && Character.isLetterOrDigit(text.charAt(at));
  }

  private void findAtCut(String text, BitSet found) {
    int cut = text.length() - Secrets.CUT.length();
    // A cut within a character leaves a replacement character.
    int end = text.startsWith("\uFFFD", cut - 1) ? cut - 1 : cut;
    for (Form form : forms) {
      for (int from = Math.max(0, end - form.text.length()); from < end; from++) {
        if (form.text.regionMatches(0, text, from, end - from)) {
          found.set(from, cut);
          break;
        }
      }
    }
  }

  /** Replaces each run of these positions by a text for its length. */
  static String replaced(String text, BitSet found, IntFunction<String> mask) {
    if (found.isEmpty()) {
      return text;
    }
    StringBuilder masked = new StringBuilder();
    int end = 0;
    for (int at = found.nextSetBit(0); at >= 0; at = found.nextSetBit(end)) {
      masked.append(text, end, at);
      end = found.nextClearBit(at);
      masked.append(mask.apply(end - at));
    }
    return masked.append(text, end, text.length()).toString();
  }
}
