package dev.assay.report.suite;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.text.JUnitFile;
import dev.assay.report.text.JUnitFile.Kind;
import dev.assay.report.text.JUnitFile.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The cases of a suite, of a search or of merged parts, and their {@code junit.xml}.
 *
 * @param title the name of the test suite, after {@code assay}
 * @param group the class name of its tests, after {@code assay.}; a suite's runs have their own
 * @param verdict over all cases, with its {@code reason}
 * @param command repeats all cases
 * @param began an ISO 8601 instant, or empty
 * @param millis 0 if unknown
 */
public record CaseList(
    String title,
    String group,
    Verdict verdict,
    String reason,
    String command,
    String began,
    long millis,
    Map<String, String> properties,
    List<Case> cases) {
  /**
   * Invalid cases are failures, unknown and broken ones are errors, and those that were waived,
   * left out or not run are skipped. If the verdict is not valid and no case shows it, a last test
   * gives the reason.
   */
  public void writeJUnit(Path junitXml) throws IOException {
    JUnitFile file = new JUnitFile("assay " + title);
    file.property("verdict", verdict.word());
    file.property("reason", reason);
    file.property("repeat", command);
    properties.forEach(file::property);
    cases.forEach(one -> file.add(test(one)));
    if (verdict != Verdict.VALID
        && cases.stream()
            .allMatch(one -> one.status().passes() || one.status() == Status.NOT_RUN)) {
      Problem why = new Problem(Kind.ERROR, verdict.word(), reason, reason);
      file.add(new JUnitFile.Case("assay." + group, "verdict", "0", why, ""));
    }
    file.write(junitXml, millis == 0 ? "" : JUnitFile.seconds(millis / 1e3), began);
  }

  private JUnitFile.Case test(Case one) {
    Case.Run run = one.run();
    List<String> output = new ArrayList<>();
    if (!one.report().isEmpty()) {
      output.add("report: " + one.report());
    }
    if (!one.again().isEmpty()) {
      output.add("repeat: " + one.again());
    }
    if (one.hasRun()) {
      output.add("seed: " + run.seed() + "\nfaults: " + run.faults());
    }
    return new JUnitFile.Case(
        "assay." + (one.hasRun() ? run.system() + "." + run.workload() : group),
        one.name(),
        one.hasRun() ? JUnitFile.seconds(run.millis() / 1e3) : "",
        problem(one),
        String.join("\n", output));
  }

  private static @Nullable Problem problem(Case one) {
    List<String> anomalies = one.run().anomalies();
    String type = anomalies.isEmpty() ? "invalid" : String.join(", ", anomalies);
    return switch (one.status()) {
      case VALID -> null;
      case INVALID -> new Problem(Kind.FAILURE, type, explanation(one), text(one));
      case ERROR -> new Problem(Kind.ERROR, "broken", one.reason(), text(one));
      case UNKNOWN -> new Problem(Kind.ERROR, "unknown", one.reason(), text(one));
      case NOT_RUN, LEFT_OUT, WAIVED ->
          new Problem(Kind.SKIPPED, "", one.status().word() + ": " + one.why(), text(one));
    };
  }

  private static String text(Case one) {
    return explanation(one)
        + (one.again().isEmpty() ? "" : "\nrepeat: " + one.again())
        + one.related().stream()
            .map(each -> "\n\n" + each.sentence() + "\n" + text(each.finding()))
            .collect(Collectors.joining());
  }

  private static String explanation(Case one) {
    List<Guarantee> violations = one.run().violations();
    return violations.isEmpty()
        ? one.reason()
        : violations.stream()
            .map(each -> each.story().isEmpty() ? each.reason() : String.join("\n", each.story()))
            .collect(Collectors.joining("\n"));
  }
}
