package dev.assay.output;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.JudgementJson;
import dev.assay.checker.judge.LeaderSeen;
import dev.assay.checker.judge.OperationTally;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.run.MetGap;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.StillBroken;
import dev.assay.engine.JsonText;
import dev.assay.engine.RunResult;
import dev.assay.report.text.OutageLines;
import dev.assay.report.text.TerminalText;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the verdict of a run. */
public final class VerdictText {
  private static final int NARROWEST_NAMES = 12;
  private static final int WIDEST_NAMES = 24;

  private VerdictText() {}

  public static void print(RunResult checked, boolean json) {
    if (json) {
      Map<String, Object> fields = checked.json();
      fields.put("faultsUnavailable", JudgementJson.unavailable(checked.unavailable()));
      System.out.println(JsonText.of(fields));
      text(checked, System.err, Screen.ERR);
    } else {
      text(checked, System.out, Screen.OUT);
    }
  }

  /** For a run that only tries a set-up: it is short, and tests no failover. */
  public static void printTried(RunResult checked) {
    text(checked, System.out, Screen.OUT, true);
  }

  static void text(RunResult checked, PrintStream out, Screen screen) {
    text(checked, out, screen, false);
  }

  private static void text(RunResult checked, PrintStream out, Screen screen, boolean tried) {
    Judgement judgement = checked.judgement();
    String bug = checked.spec().bug();
    out.println();
    String word = judgement.verdict().word();
    String shown = judgement.verdict() == Verdict.INVALID ? word.toUpperCase(Locale.ROOT) : word;
    out.println(
        screen.coloured(judgement.verdict(), shown) + ": " + TerminalText.line(judgement.reason()));
    if (!bug.isEmpty()) {
      out.println("  the seeded bug " + bug + " is enabled");
    }
    if (!tried) {
      checked.untested().lines().forEach(line -> out.println("  " + TerminalText.line(line)));
      judgement.outageWarning().ifPresent(text -> out.println("  " + text));
    }
    for (Guarantee each : ReportOrder.withoutRepeats(judgement.guarantees())) {
      boolean failover = each.name().equals("progress") && each.verdict() == Verdict.VALID;
      if (!(tried && (failover || (each.name().equals("recovers") && each.untested())))) {
        guarantee(each, name(each, judgement), reason(each, judgement), out, screen);
      }
    }
    printCounts(judgement, out);
    if (!tried) {
      OutageLines.of(checked.outages()).forEach(out::println);
      checked.pace().ifPresent(pace -> out.println("  pace: " + TerminalText.line(pace.text())));
      checked.leftOut().forEach(line -> out.println("  left out: " + TerminalText.line(line)));
    }
    printNotes(checked, out);
  }

  private static void printCounts(Judgement judgement, PrintStream out) {
    OperationTally.Outcomes operations = judgement.operationsInAll();
    out.printf(
        "  %d operations ok, %d failed, %d unknown; faults: %d asked, %d proven (%s)%s%n",
        operations.ok(),
        operations.fail(),
        operations.info(),
        judgement.faultsBegun(),
        judgement.faultsProven(),
        judgement.kindsProven().isEmpty()
            ? "none"
            : TerminalText.line(String.join(", ", judgement.kindsProven())),
        leaders(judgement));
  }

  /** Names the nodes. A count would be taken for the server's terms, of which polls miss some. */
  private static String leaders(Judgement judgement) {
    List<String> nodes =
        judgement.leaders().stream().map(LeaderSeen::node).distinct().sorted().toList();
    return nodes.isEmpty() ? "" : "; leaders seen: " + TerminalText.line(String.join(", ", nodes));
  }

  private static void printNotes(RunResult checked, PrintStream out) {
    gaps(checked.judgement(), out);
    out.println("  report: " + checked.files().report());
    out.println(
        "  again:  " + TerminalText.line(checked.replayCommand().orElse(checked.shortCommand())));
    if (checked.replayCommand().isPresent()) {
      out.println("  or:     " + TerminalText.line(checked.repeatCommand()));
    }
    stillBroken(checked.stillBroken(), out);
  }

  private static void gaps(Judgement judgement, PrintStream out) {
    List<MetGap> gaps = judgement.gaps().stream().filter(gap -> !gap.alsoOnLinux()).toList();
    if (!gaps.isEmpty()) {
      String more =
          gaps.size() == 1 ? "" : " (and %d more in the report)".formatted(gaps.size() - 1);
      out.println("  not emulated: " + TerminalText.line(gaps.getFirst().text()) + more);
    }
  }

  /** Prints the faults that a run could not heal. This should be the last output. */
  public static void stillBroken(List<StillBroken> broken, PrintStream out) {
    broken.forEach(each -> each.lines().forEach(line -> out.println(TerminalText.line(line))));
  }

  /** Lists guarantees; {@code cutOff} qualifies "valid". */
  public static void guarantees(Judgement judgement, boolean cutOff) {
    for (Guarantee each : ReportOrder.withoutRepeats(judgement.guarantees())) {
      boolean partial = cutOff && each.verdict() == Verdict.VALID && !each.untested();
      String scope = partial ? "Until the recording broke off: " : "";
      guarantee(
          each, name(each, judgement), scope + reason(each, judgement), System.out, Screen.OUT);
    }
  }

  private static void guarantee(
      Guarantee row, String name, String reason, PrintStream out, Screen screen) {
    String word = "%-8s".formatted(row.shownVerdict());
    String verdict = row.untested() ? word : screen.coloured(row.verdict(), word);
    out.printf("  %s %s %s%n", name, verdict, TerminalText.line(reason));
    row.story().forEach(each -> out.println("      " + TerminalText.line(each)));
  }

  /** Pads the name to the longest one, so that the verdicts line up. */
  private static String name(Guarantee guarantee, Judgement judgement) {
    int longest =
        judgement.guarantees().stream().mapToInt(it -> it.name().length()).max().orElse(0);
    String padded = "%-" + Math.clamp(longest, NARROWEST_NAMES, WIDEST_NAMES) + "s";
    return padded.formatted(TerminalText.line(guarantee.name()));
  }

  private static String reason(Guarantee guarantee, Judgement judgement) {
    return guarantee.reason().equals(judgement.reason())
        ? "(see above)"
        : guarantee.reason().lines().findFirst().orElse("");
  }
}
