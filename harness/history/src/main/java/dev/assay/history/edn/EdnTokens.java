package dev.assay.history.edn;

import dev.assay.checker.history.Nil;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses EDN atoms: strings, characters, numbers, keywords and symbols. */
final class EdnTokens {
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?\\d+(?<fraction>\\.\\d*)?(?<exponent>[eE][+-]?\\d+)?(?<suffix>[NM])?");
  private static final Pattern RATIO = Pattern.compile("([+-]?\\d+)/(\\d+)");
  private static final int LONGEST_NUMBER = 1_000;

  /** Integers in other bases, as Clojure reads them: 0x1f, 017, 2r101. */
  private static final Pattern BASED =
      Pattern.compile(
          "(?<sign>[+-]?)(?:0[xX](?<hex>[0-9A-Fa-f]+)|0(?<octal>[0-7]+)"
              + "|(?<base>\\d{1,2})[rR](?<digits>[0-9A-Za-z]+))N?");

  private EdnTokens() {}

  static Object atom(EdnInput in, String token) {
    return switch (token) {
      case "nil" -> Nil.NIL;
      case "true" -> true;
      case "false" -> false;
      case "" -> throw in.broken("unexpected character");
      default -> {
        if (token.charAt(0) == ':') {
          yield keyword(in, token.substring(1));
        }
        yield startsAsNumber(token) ? number(in, token) : new Edn.Symbol(token);
      }
    };
  }

  private static boolean startsAsNumber(String token) {
    int at = token.charAt(0) == '+' || token.charAt(0) == '-' ? 1 : 0;
    return at < token.length() && isDigit(token.charAt(at));
  }

  private static boolean isDigit(char unit) {
    return unit >= '0' && unit <= '9';
  }

  /** Whether the token is an unsigned decimal of at most 18 digits. */
  private static boolean isSmall(String token) {
    boolean small = token.length() <= 18 && (token.length() == 1 || token.charAt(0) != '0');
    for (int at = 0; small && at < token.length(); at++) {
      small = isDigit(token.charAt(at));
    }
    return small;
  }

  private static Edn.Keyword keyword(EdnInput in, String text) {
    String name = text.startsWith(":") ? text.substring(1) : text;
    if (name.isEmpty()) {
      throw in.broken("a keyword without a name");
    }
    int slash = name.indexOf('/');
    return slash > 0 && slash < name.length() - 1
        ? new Edn.Keyword(name.substring(0, slash), name.substring(slash + 1))
        : new Edn.Keyword("", name);
  }

  private static Object number(EdnInput in, String token) {
    if (isSmall(token)) {
      return Long.valueOf(token);
    }
    if (token.length() > LONGEST_NUMBER) {
      throw in.broken("a number is too long (%d digits)".formatted(token.length()));
    }
    Matcher ratio = RATIO.matcher(token);
    if (ratio.matches()) {
      return new Edn.Ratio(new BigInteger(ratio.group(1)), new BigInteger(ratio.group(2)));
    }
    Matcher based = BASED.matcher(token);
    if (based.matches()) {
      return based(in, based);
    }
    Matcher number = NUMBER.matcher(token);
    if (!number.matches()) {
      throw in.broken("not a number: " + token);
    }
    boolean whole = number.group("fraction") == null && number.group("exponent") == null;
    String suffix = number.group("suffix");
    String digits = suffix == null ? token : token.substring(0, token.length() - 1);
    if ("M".equals(suffix)) {
      return new BigDecimal(digits);
    }
    if (!whole && suffix != null) {
      throw in.broken("not a number: " + token);
    }
    return whole ? whole(new BigInteger(digits)) : Double.valueOf(digits);
  }

  private static Object whole(BigInteger integer) {
    boolean fits = integer.bitLength() < Long.SIZE;
    return fits ? (Object) integer.longValueExact() : integer;
  }

  private static Object based(EdnInput in, Matcher number) {
    String hex = number.group("hex");
    String octal = number.group("octal");
    String digits = hex != null ? hex : octal != null ? octal : number.group("digits");
    int base = hex != null ? 16 : octal != null ? 8 : Integer.parseInt(number.group("base"));
    try {
      BigInteger integer = new BigInteger(digits, base);
      return whole(number.group("sign").equals("-") ? integer.negate() : integer);
    } catch (NumberFormatException e) {
      throw in.broken("not a number: " + number.group());
    }
  }

  /** Parses the symbolic value after {@code ##}. */
  static Object symbolic(EdnInput in, String token) {
    return switch (token) {
      case "Inf" -> Double.POSITIVE_INFINITY;
      case "-Inf" -> Double.NEGATIVE_INFINITY;
      case "NaN" -> Double.NaN;
      default -> throw in.broken("unknown symbolic value ##" + token);
    };
  }

  /** Reads a string after its opening quote. In a regular expression, escapes are kept. */
  static String quoted(EdnInput in, boolean pattern) throws IOException {
    long from = in.line();
    StringBuilder text = new StringBuilder();
    for (int unit = in.next(); unit != '"'; unit = in.next()) {
      if (pattern && unit == '\\') {
        text.append((char) unit);
        unit = in.next();
      }
      if (unit == EdnInput.END) {
        throw in.broken(
            "the %s opened on line %d is not closed"
                .formatted(pattern ? "pattern" : "string", from));
      }
      text.append(!pattern && unit == '\\' ? escape(in) : (char) unit);
    }
    return text.toString();
  }

  /** Reads an object as old versions of Clojure print it: {@code #<Atom …>}. */
  static String unreadable(EdnInput in) throws IOException {
    long from = in.line();
    StringBuilder text = new StringBuilder();
    int open = 0;
    int before = 0;
    do {
      int unit = in.next();
      if (unit == EdnInput.END) {
        throw in.broken("the #<...> object opened on line %d has no closing >".formatted(from));
      }
      boolean arrow = unit == '>' && before == '-'; // As in the name of a function.
      open += unit == '<' ? 1 : unit == '>' && !arrow ? -1 : 0;
      before = unit;
      text.append((char) unit);
    } while (open > 0);
    return text.toString();
  }

  private static char escape(EdnInput in) throws IOException {
    int unit = in.next();
    return switch (unit) {
      case 't' -> '\t';
      case 'r' -> '\r';
      case 'n' -> '\n';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case '\\', '"', '\'' -> (char) unit;
      case 'u' -> hexadecimal(in);
      case '0', '1', '2', '3', '4', '5', '6', '7' -> octal(in, unit);
      default -> throw in.broken("unknown escape \\" + (char) unit);
    };
  }

  private static char hexadecimal(EdnInput in) throws IOException {
    int code = 0;
    for (int at = 0; at < 4; at++) {
      int digit = Character.digit(in.next(), 16);
      if (digit < 0) {
        throw in.broken("a \\u needs four hexadecimal digits");
      }
      code = code * 16 + digit;
    }
    return (char) code;
  }

  private static char octal(EdnInput in, int first) throws IOException {
    int code = Character.digit(first, 8);
    for (int at = 0; at < 2 && Character.digit(in.peek(), 8) >= 0; at++) {
      code = code * 8 + Character.digit(in.next(), 8);
    }
    return (char) code;
  }

  /** Reads a character literal after its backslash, as a string. */
  static String character(EdnInput in) throws IOException {
    int first = in.next();
    if (first == EdnInput.END) {
      throw in.broken("a backslash without a character");
    }
    String name = (char) first + (Character.isLetterOrDigit(first) ? in.token() : "");
    return switch (name) {
      case "newline" -> "\n";
      case "return" -> "\r";
      case "space" -> " ";
      case "tab" -> "\t";
      case "formfeed" -> "\f";
      case "backspace" -> "\b";
      default -> {
        if (name.length() == 5 && name.charAt(0) == 'u') {
          yield String.valueOf((char) parse(in, name.substring(1), 16));
        }
        if (name.length() > 1 && name.charAt(0) == 'o') {
          yield String.valueOf((char) parse(in, name.substring(1), 8));
        }
        if (name.length() > 2
            || (name.length() == 2 && !Character.isHighSurrogate(name.charAt(0)))) {
          throw in.broken("unknown character \\" + name);
        }
        yield name;
      }
    };
  }

  private static int parse(EdnInput in, String digits, int radix) {
    try {
      return Integer.parseInt(digits, radix);
    } catch (NumberFormatException e) {
      throw in.broken("not a character: " + digits);
    }
  }
}
