package dev.assay.report.suite;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.PastedCommand;
import dev.assay.report.text.Wording;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The parts found of a sharded command, by their folder's path from the merged page.
 *
 * @param cases those of all parts with findings grouped, plus one for each missing part; worst
 *     first
 */
public record MergedParts(Part.Whole whole, Map<Path, Part> parts, List<Case> cases) {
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

  public CaseList list() {
    String title = whole.command().split(" --", 2)[0];
    return new CaseList(
        title, whole.unit(), verdict(), reason(), command(), "", 0, Map.of(), cases);
  }

  /** The command that repeats all parts on one machine. */
  public String command() {
    return PastedCommand.assay() + " " + whole.command();
  }

  /** The merged verdict; a violation counts even in an unfinished part. */
  public Verdict verdict() {
    return Verdict.merge(
        cases().stream()
            .map(one ->
                one.status().passes()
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
