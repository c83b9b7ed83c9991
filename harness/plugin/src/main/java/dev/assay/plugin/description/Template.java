package dev.assay.plugin.description;

import dev.assay.checker.KnownNames;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text with placeholders, all of which are known. */
record Template(String text) {
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\\\\\{\\{|\\{\\{ *([A-Za-z][\\w.-]*) *}}");
  private static final int MOST_LEVELS = 1_000;
  private static final String IN_FOLDER = "cd \"$ASSAY_HERE\" || exit\n";
  private static final Pattern NUMERIC =
      Pattern.compile(
          "(member\\.)?(number|index)|choice|((?!set\\.|list\\.)[\\w-]+\\.)?(port|nodes)");

  /** The example {@code values} of the placeholders count towards the file's size limit. */
  static Template of(YamlValue value, String text, Map<String, String> values) {
    for (String name : placeholders(value, text, values.keySet())) {
      value.file().count(value.line(), values.getOrDefault(name, "").length());
    }
    return new Template(text);
  }

  private static List<String> placeholders(YamlValue value, String text, Collection<String> known) {
    List<String> names = new Template(text).names();
    for (String name : names) {
      if (!known.contains(name)) {
        throw value.wrong(KnownNames.unknown("placeholder", name, known));
      }
    }
    return names;
  }

  /** The names of its placeholders. */
  List<String> names() {
    return PLACEHOLDER
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Whether it consists of more than placeholders. */
  boolean hasOwnText() {
    return !PLACEHOLDER.matcher(text).replaceAll("").isEmpty();
  }

  String fill(Map<String, String> values) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(found ->
            found.group(1) == null
                ? "{{"
                : Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)))));
  }

  /** The environment variable that holds a placeholder's value. */
  static String variable(String placeholder) {
    return "ASSAY_" + placeholder.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
  }

  /**
   * A shell command in which each placeholder is replaced by a reference to its variable. No value
   * is ever part of the script, so a quoting mistake cannot turn a value into syntax.
   */
  static String script(YamlValue value, Collection<String> known) {
    String text = value.text();
    var _ = placeholders(value, text, known);
    StringBuilder script = new StringBuilder(IN_FOLDER);
    Quoting quoting = new Quoting();
    Matcher found = PLACEHOLDER.matcher(text);
    for (int at = 0; at < text.length(); ) {
      if (found.region(at, text.length()).lookingAt()) {
        script.append(found.group(1) == null ? "{{" : quoting.reference(found.group(1), value));
        at = found.end();
      } else {
        int next = Math.min(text.length(), at + quoting.advance(text, at));
        value.require(
            quoting.open.size() <= MOST_LEVELS, "more than 1,000 open parentheses and quotes");
        script.append(text, at, next);
        at = next;
      }
    }
    return script.toString();
  }

  /** Like {@link #script}, for a command that has no placeholders, whatever it looks like. */
  static String literalScript(YamlValue value) {
    return inFolder(value.text());
  }

  /** A script that runs in the description's folder. */
  static String inFolder(String script) {
    return IN_FOLDER + script;
  }

  /** Follows the quotes and substitutions of a shell command. */
  private static final class Quoting {
    private static final String ARITHMETIC = "))";

    /** What closes each open construct, the innermost first. */
    private final Deque<String> open = new ArrayDeque<>();

    private boolean hereDocument;

    String reference(String name, YamlValue command) {
      String variable = "${" + variable(name) + "}";
      command.require(
          !hereDocument,
          "{{%s}} cannot follow a shell here-document's <<: write %s".formatted(name, variable));
      // Some shells evaluate the text of a variable in arithmetic.
      command.require(
          !open.contains(ARITHMETIC) || NUMERIC.matcher(name).matches(),
          "{{%s}} is not allowed in $((...)): only numeric placeholders are".formatted(name));
      if (open.contains(ARITHMETIC) || "\"".equals(open.peek())) {
        return variable;
      }
      return ("'".equals(open.peek()) ? "'\"%s\"'" : "\"%s\"").formatted(variable);
    }

    /** Reads the token at an offset and returns its length. */
    int advance(String text, int at) {
      String inner = Objects.requireNonNullElse(open.peek(), "");
      char next = text.charAt(at);
      if (!inner.isEmpty() && text.startsWith(inner, at)) {
        return open.pop().length();
      } else if (inner.equals("'") || inner.equals("\n")) {
        return 1;
      } else if (next == '\\') {
        return 2;
      } else if (text.startsWith("$((", at)) {
        return enter(ARITHMETIC, 3);
      } else if (text.startsWith("$(", at)) {
        return enter(")", 2);
      } else if (next == '`') {
        return enter("`", 1);
      } else if (inner.equals("\"")) {
        return 1;
      } else if (next == '#' && (at == 0 || Character.isWhitespace(text.charAt(at - 1)))) {
        return enter("\n", 1);
      }
      hereDocument |= text.startsWith("<<", at) && !open.contains(ARITHMETIC);
      return next == '(' ? enter(")", 1) : next == '\'' || next == '"' ? enter("" + next, 1) : 1;
    }

    private int enter(String closedBy, int length) {
      open.push(closedBy);
      return length;
    }
  }
}
