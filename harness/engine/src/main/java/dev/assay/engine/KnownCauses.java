package dev.assay.engine;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.SystemLabel;
import dev.assay.core.spi.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a system's known cause to each violation that it can explain. Verdicts do not change. */
public final class KnownCauses {
  /** Assay polls for leaders, and a fault can delay the answers by their timeout. */
  private static final long SEEN_WITHIN_NANOS = 10_000_000_000L;

  private KnownCauses() {}

  /** The cause becomes the last line of the violation's explanation. */
  public static Judgement explained(
      Judgement judgement,
      RunDescription run,
      RunFiles files,
      List<Entry> history,
      Function<Violation, String> knownCause) {
    RunSpec spec = run.spec();
    String system = SystemLabel.of(spec.system(), run.versions()).name();
    List<Guarantee> guarantees = new ArrayList<>();
    for (Guarantee each : judgement.guarantees()) {
      String cause =
          each.verdict() != Verdict.INVALID
              ? ""
              : knownCause.apply(
                  new Violation(
                      each,
                      run.versions().getOrDefault(spec.system(), ""),
                      spec.settings(),
                      spec.nodes(),
                      faultsBefore(each.evidence(), history),
                      leaderChanged(each, history),
                      history,
                      text ->
                          spec.nodeNames().stream().anyMatch(it -> has(files.nodeLog(it), text))));
      guarantees.add(
          cause.isEmpty() ? each : each.remarking(List.of(new Remark.KnownIssue(system, cause))));
    }
    return new Judgement(
        judgement.verdict(),
        judgement.reason(),
        guarantees,
        judgement.operations(),
        judgement.faultsAskedFor(),
        judgement.faults(),
        judgement.leaders(),
        judgement.outageWarning(),
        judgement.gaps());
  }

  private static boolean leaderChanged(Guarantee violated, List<Entry> history) {
    OptionalLong end = violated.evidence().stream().mapToLong(Entry::time).max();
    return Events.of(history, Events.LEADER)
        .skip(1)
        .anyMatch(change -> end.isEmpty() || change.time() - end.getAsLong() <= SEEN_WITHIN_NANOS);
  }

  /** A log that is missing or unreadable is no evidence. */
  private static boolean has(Path log, String text) {
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return lines.anyMatch(line -> line.contains(text));
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  /** The kinds of fault that began before the end of the evidence; all if there is none. */
  public static Set<String> faultsBefore(List<Entry> evidence, List<Entry> history) {
    long last = evidence.stream().mapToLong(Entry::index).max().orElse(Long.MAX_VALUE);
    return history.stream()
        .filter(entry -> entry.actor() instanceof Actor.Nemesis && entry.index() <= last)
        .filter(entry -> entry.type() == EntryType.INVOKE || entry.f().equals(Events.CRASH))
        .map(entry ->
            entry.type() == EntryType.INVOKE ? entry.f() : "" + Events.fields(entry).get("kind"))
        .collect(Collectors.toSet());
  }
}
