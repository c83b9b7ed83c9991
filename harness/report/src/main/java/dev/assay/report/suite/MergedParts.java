package dev.assay.report.suite;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.PastedCommand;
import dev.assay.report.suite.SuiteTable.Status;
import dev.assay.report.text.Wording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The parts found of a sharded command, by their folder's path from the merged page. */
public record MergedParts(Part.Whole whole, Map<Path, Part> parts) {
  private static final int MOST_NAMED = 20;

  /** The numbers of the parts that were not found or have not finished. */
  public List<Integer> missing() {
    Set<Integer> ended =
        parts.values().stream().filter(Part::finished).map(Part::index).collect(Collectors.toSet());
    return IntStream.rangeClosed(1, whole.parts())
        .filter(index -> !ended.contains(index))
        .boxed()
        .toList();
  }

  public long done() {
    return parts.values().stream().mapToLong(Part::done).sum();
  }

  private record Finding(Part.Case one, Symptom symptom) {}

  /** The cases of all parts with findings grouped, plus one for each missing part; worst first. */
  public List<GroupedCase> cases() {
    List<Part.Case> cases = new ArrayList<>();
    List<Finding> findings = new ArrayList<>();
    Map<Integer, Part> found = new TreeMap<>();
    parts.forEach((folder, part) -> {
      found.put(part.index(), part);
      for (Part.Case one : part.cases()) {
        Symptom symptom = part.symptoms().get(one.name());
        if (symptom == null) {
          cases.add(seenFrom(folder, one, one.name()));
        } else {
          // Each part numbers its findings from 1.
          String name = one.name() + ", in part " + part.index();
          findings.add(new Finding(seenFrom(folder, one, name), symptom));
        }
      }
      if (part.exitCode() > 0 && part.cases().stream().allMatch(MergedParts::passed)) {
        cases.add(lacking(part.index(), "The part exited with code " + part.exitCode() + "."));
      }
    });
    for (int index : missing()) {
      Part part = found.get(index);
      String why =
          part == null
              ? "No result was found for this part."
              : "The part started at %s and has not finished: %s of %s are done."
                  .formatted(
                      part.began(), part.done(), Wording.count(part.planned(), whole.unit()));
      cases.add(lacking(index, why));
    }
    return Stream.concat(grouped(findings), cases.stream().map(GroupedCase::alone))
        .sorted(Comparator.comparing(each -> each.lead().status()))
        .toList();
  }

  private static Stream<GroupedCase> grouped(List<Finding> findings) {
    return CauseGroup.of(findings, each -> each.one().status(), Finding::symptom).stream()
        .map(group ->
            new GroupedCase(
                group.lead().one(),
                group.others().stream()
                    .map(each -> new GroupedCase.Member(group.why(each), each.one()))
                    .toList()));
  }

  /** Whether the case leaves the verdict valid. */
  public static boolean passed(Part.Case one) {
    return one.status() == Status.VALID || one.status() == Status.WAIVED;
  }

  private static Part.Case seenFrom(Path folder, Part.Case one, String name) {
    String link = one.report().isEmpty() ? "" : "./" + folder + "/" + one.report();
    return new Part.Case(name, one.status(), one.reason(), one.again(), link);
  }

  private Part.Case lacking(int index, String why) {
    String again = command() + " --shard " + index + "/" + whole.parts();
    return new Part.Case("part " + index + " of " + whole.parts(), Status.UNKNOWN, why, again, "");
  }

  /** The command that repeats all parts on one machine. */
  public String command() {
    return PastedCommand.assay() + " " + whole.command();
  }

  /** The merged verdict; a violation counts even in an unfinished part. */
  public Verdict verdict() {
    return Verdict.merge(
        cases().stream()
            .map(GroupedCase::lead)
            .map(one ->
                passed(one)
                    ? Verdict.VALID
                    : one.status() == Status.INVALID ? Verdict.INVALID : Verdict.UNKNOWN)
            .toList());
  }

  /** One sentence: how much was done, and which parts are missing. */
  public String reason() {
    List<Integer> missing = missing();
    String named =
        missing.stream().limit(MOST_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
    String more = missing.size() > MOST_NAMED ? ", and more" : "";
    String lacking = missing.isEmpty() ? "no part is missing" : "missing: part " + named + more;
    String work = Wording.count(done()) + " of " + Wording.count(whole.size(), whole.unit());
    return "%s done in %s; %s.".formatted(work, Wording.count(whole.parts(), "part"), lacking);
  }
}
