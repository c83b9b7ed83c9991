package dev.assay.report.text;

import dev.assay.checker.history.Actor;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Gives each thing one name on all pages: {@code client 1}, {@code nil}, {@code 30.4425 s}.
 *
 * <p>Checkers speak of a history's processes and milliseconds, and waivers and stored verdicts
 * depend on their words. Pages speak of clients, each of which continues as a new process after an
 * unknown outcome.
 *
 * @param clients their number; 0 for another tool's history, whose processes keep their numbers
 */
public record Names(int clients) {
  /** Observers have numbers from here on, and belong to no client. */
  private static final int FIRST_OBSERVER = 1_000_000;

  private static final Pattern TERMS =
      Pattern.compile(
          "“[^”]*”|\"[^\"]*\"|\\b([Pp])rocess (\\d{1,9})\\b"
              + "|(?<=\\b(?:[Aa]t|[Ff]rom|to|since|until) )(\\d{1,15}(?:\\.\\d{1,3})?) ms\\b"
              + "|(?<=\\b(?:of|from|to|state|holds|held|is|was|be|returns|returned) )null\\b");

  private static final Pattern DEFINITION = Pattern.compile("^(?:Let|Then let) ([a-z]+\\d+) be ");
  private static final Pattern LABEL = Pattern.compile("(?<!key |[/\"\\w])[a-z]+(\\d+)\\b");

  /** Those of a stored run. If it is unreadable, its processes keep their numbers. */
  public static Names of(RunFiles run) {
    try {
      return new Names(RunSpecJson.read(run.run()).spec().concurrency());
    } catch (IOException | IllegalArgumentException _) {
      return new Names(0);
    }
  }

  public String of(Actor actor) {
    return actor instanceof Actor.Client(int process) && clients > 0
        ? "client " + client(process)
        : Wording.actor(actor);
  }

  /** The number of the client to which a process belongs. */
  public int client(int process) {
    return clients > 0 && process < FIRST_OBSERVER ? process % clients : process;
  }

  /** A checker's sentence in the words of the pages. Quotations stay as they are. */
  public String in(String sentence) {
    return TERMS.matcher(sentence).replaceAll(term -> Matcher.quoteReplacement(renamed(term)));
  }

  /**
   * Renames the operations that an explanation defines: {@code r3} becomes {@code #3}, because
   * registers have such names too.
   */
  public static List<String> numbered(List<String> explanation) {
    Set<String> labels =
        explanation.stream()
            .flatMap(it -> DEFINITION.matcher(it).results())
            .map(it -> it.group(1))
            .collect(Collectors.toSet());
    return explanation.stream()
        .map(line ->
            LABEL.matcher(line).replaceAll(it -> labels.contains(it.group()) ? "#$1" : "$0"))
        .toList();
  }

  /** Like {@link #in}, but only for times. */
  public String times(String sentence) {
    return TERMS
        .matcher(sentence)
        .replaceAll(it -> Matcher.quoteReplacement(it.group(3) == null ? it.group() : renamed(it)));
  }

  private String renamed(MatchResult term) {
    if (term.group(2) != null) {
      String name = of(new Actor.Client(Integer.parseInt(term.group(2))));
      return term.group(1).equals("P") ? Wording.capitalized(name) : name;
    }
    if (term.group(3) != null) {
      return new BigDecimal(term.group(3)).movePointLeft(3).toPlainString() + " s";
    }
    return term.group().equals("null") ? "nil" : term.group();
  }
}
