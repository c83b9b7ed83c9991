package dev.assay.checker.judge;

import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Adds the first answer of a client that Assay refused to the reason of a verdict. The checkers see
 * only operations of unknown outcome, and cannot know that the client is at fault.
 */
public final class RefusedAnswers {
  /** The beginnings of such operations' errors. */
  public static final String WRONG_VALUE = "the client must answer with ";

  public static final String WRONG_LINE = "the client program wrote ";

  private static final Pattern ERROR = Pattern.compile(WRONG_VALUE + "|" + WRONG_LINE);

  private RefusedAnswers() {}

  /** Changes the guarantee that gives the verdict its reason, unless it has a counterexample. */
  static void addTo(List<Guarantee> guarantees, List<Entry> history) {
    Guarantee first = ReportOrder.of(guarantees).stream().findFirst().orElse(null);
    if (first == null
        || (first.verdict() == Verdict.INVALID && !Judge.LIVENESS.contains(first.name()))) {
      return;
    }
    List<Entry> refused =
        history.stream()
            .filter(it -> it.error() != null && ERROR.matcher(it.error()).find())
            .toList();
    if (refused.isEmpty()) {
      return;
    }
    String reason =
        "%s Assay refused %d %s of the client, the first for the operation %s: %s."
            .formatted(
                first.reason(),
                refused.size(),
                refused.size() == 1 ? "answer" : "answers",
                refused.getFirst().f(),
                Words.quoted(String.valueOf(refused.getFirst().error())));
    guarantees.set(guarantees.indexOf(first), first.because(reason));
  }
}
