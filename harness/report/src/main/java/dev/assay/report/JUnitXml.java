package dev.assay.report;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.history.ReportInput;
import dev.assay.report.text.JUnitFile;
import dev.assay.report.text.JUnitFile.Kind;
import dev.assay.report.text.JUnitFile.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a JUnit test case per guarantee: a failure if invalid, an error if unknown, and skipped if
 * untested or waived.
 */
public final class JUnitXml {
  private JUnitXml() {}

  /** Writes the file; {@code began} is the run's start as an ISO 8601 instant. */
  public static void write(ReportInput input, String began, Path junitXml) throws IOException {
    write(input, began, List.of(), junitXml);
  }

  /** The same, with the reasons of the waivers that cover the whole run, if there are any. */
  public static void write(ReportInput input, String began, List<String> waivers, Path junitXml)
      throws IOException {
    String faults = input.spec().faults().isEmpty() ? "no faults" : "with faults";
    String name = "assay." + input.spec().system() + "." + input.spec().workload() + " " + faults;
    // Each guarantee is checked over the whole run.
    long end = input.history().isEmpty() ? 0 : Math.max(0, input.history().getLast().time());
    String seconds = JUnitFile.seconds(end / 1e9);
    JUnitFile file = new JUnitFile(name);
    file.property("seed", Long.toString(input.spec().seed()));
    file.property("faults", String.join(",", input.spec().faults()));
    file.property("repeat", input.repeatCommand());
    input.versions().forEach((part, version) -> file.property("version." + part, version));
    String output = "repeat: %s\nseed: %d".formatted(input.repeatCommand(), input.spec().seed());
    List<Guarantee> cases = cases(input);
    Map<String, Integer> uses = new HashMap<>();
    for (Guarantee guarantee : cases) {
      String title = title(guarantee, cases);
      int use = uses.merge(title, 1, Integer::sum);
      title += use == 1 ? "" : " (" + use + ")";
      file.add(
          new JUnitFile.Case(name, title, seconds, problem(input, guarantee, waivers), output));
    }
    file.write(junitXml, seconds, began);
  }

  /** CI servers merge cases of the same name, and each failed assertion is a result of its own. */
  private static String title(Guarantee guarantee, List<Guarantee> all) {
    boolean shared = all.stream().filter(it -> it.name().equals(guarantee.name())).count() > 1;
    return guarantee.name()
        + (shared && !guarantee.anomaly().isEmpty() ? ": " + guarantee.anomaly() : "");
  }

  /** The guarantees, and the verdict itself where it is worse than theirs. */
  private static List<Guarantee> cases(ReportInput input) {
    Verdict merged = Verdict.merge(input.guarantees().stream().map(Guarantee::verdict).toList());
    if (merged == input.verdict()) {
      return input.guarantees();
    }
    Guarantee verdict =
        new Guarantee(
            "verdict", input.verdict(), "", input.reason(), List.of(), List.of(), Map.of());
    return Stream.concat(input.guarantees().stream(), Stream.of(verdict)).toList();
  }

  private static @Nullable Problem problem(
      ReportInput input, Guarantee guarantee, List<String> waivers) {
    String type = guarantee.anomaly().isEmpty() ? "unknown" : guarantee.anomaly();
    String story = String.join("\n", guarantee.story());
    String text =
        (story.isEmpty() ? guarantee.reason() : story) + "\nrepeat: " + input.repeatCommand();
    if (guarantee.verdict() != Verdict.VALID && !waivers.isEmpty()) {
      return new Problem(Kind.SKIPPED, "", "waived: " + String.join("; ", waivers), text);
    }
    return switch (guarantee.verdict()) {
      case VALID ->
          guarantee.untested() ? new Problem(Kind.SKIPPED, "", guarantee.reason(), "") : null;
      case INVALID -> new Problem(Kind.FAILURE, type, guarantee.reason(), text);
      case UNKNOWN -> new Problem(Kind.ERROR, type, guarantee.reason(), guarantee.reason());
    };
  }
}
