package dev.assay.report.text;

import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes Markdown for a CI job's page. Text from the system under test is untrusted, so every
 * character that could be markup is written as an HTML entity, which Markdown shows literally.
 */
public final class Markdown {
  private static final String PLAIN = " .,;()/'\"=+?%-";
  private static final int MOST_SENTENCES = 12;
  private static final int LONGEST = 600;

  private final StringBuilder out = new StringBuilder();

  /** Appends a line of Markdown, unescaped. */
  public void line(String line) {
    out.append(line).append('\n');
  }

  /** A row of a table; the cells are Markdown. */
  public void row(String... cells) {
    line("| " + String.join(" | ", cells) + " |");
  }

  /** A line with an empty one after it. */
  public void paragraph(String line) {
    line(line);
    line("");
  }

  /** Lists a violation's explanation; a long one is cut to its start and conclusion. */
  public void explanation(Guarantee violation) {
    List<Remark> remarks = violation.remarks();
    List<String> start =
        Stream.concat(
                (violation.story().isEmpty() ? List.of(violation.reason()) : violation.proof())
                    .stream(),
                remarks.stream().takeWhile(Markdown::precedesSteps).map(Remark::sentence))
            .toList();
    ShortenedList<String> shown = ShortenedList.of(start, MOST_SENTENCES);
    shown.first().forEach(each -> line("- " + text(each)));
    if (shown.left() > 0) {
      line("- … " + Wording.count(shown.left(), "sentence") + " omitted; see the run's report …");
    }
    shown.last().forEach(each -> line("- " + text(each)));
    for (Remark each : remarks.stream().dropWhile(Markdown::precedesSteps).toList()) {
      line((each instanceof Circumstance.Step ? "  - " : "- ") + text(each.sentence()));
    }
  }

  private static boolean precedesSteps(Remark remark) {
    return !(remark instanceof Circumstance.Stretch);
  }

  public String written() {
    return out.toString();
  }

  public static String code(String text) {
    return "<code>" + text(text) + "</code>";
  }

  /** The text on one line, escaped for Markdown and HTML. */
  public static String text(String text) {
    String shown = Wording.visible(Wording.shortened(text.strip(), LONGEST));
    return shown
        .replaceAll("\\s+", " ")
        .codePoints()
        .mapToObj(c -> plain(c) ? Character.toString(c) : "&#" + c + ";")
        .collect(Collectors.joining());
  }

  private static boolean plain(int character) {
    return Character.isLetterOrDigit(character) || PLAIN.indexOf(character) >= 0;
  }
}
