package dev.assay.plugin.program;

import dev.assay.checker.history.Nil;
import dev.assay.checker.history.PlainValue;
import dev.assay.checker.judge.RefusedAnswers;
import dev.assay.core.run.Secrets;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts a client's replies to history values. */
public final class Answers {
  private static final Pattern NUMBER = Pattern.compile("0|-?[1-9][0-9]{0,18}");

  private Answers() {}

  /** Parses numeric text. Other text stays, so a checker can report it as never written. */
  public static Object plain(@Nullable Object answer) {
    return switch (answer) {
      case null -> Nil.NIL;
      case String text
          when NUMBER.matcher(text).matches() && new BigInteger(text).bitLength() < Long.SIZE ->
          Long.valueOf(text);
      case Collection<?> elements -> elements.stream().map(Answers::plain).toList();
      case Long _, Integer _, Short _, Byte _, Double _, Boolean _ -> PlainValue.of(answer);
      default -> answer.toString();
    };
  }

  public static @Nullable Long number(@Nullable Object answer) throws IOException {
    if (answer == null) {
      return null;
    }
    if (plain(answer) instanceof Long number) {
      return number;
    }
    throw wrong("a number", answer);
  }

  /** A null reply is the empty list. */
  public static List<?> list(@Nullable Object answer) throws IOException {
    if (plain(answer == null ? List.of() : answer) instanceof List<?> elements) {
      return elements;
    }
    throw wrong("a list", answer);
  }

  public static IOException wrong(String expected, @Nullable Object answer) {
    return new IOException(
        RefusedAnswers.WRONG_VALUE
            + "%s, not %.200s".formatted(expected, Secrets.masked("" + answer)));
  }
}
