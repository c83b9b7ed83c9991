package dev.assay.checker.run;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks the {@code survives} guarantee: no node's process exited except through a fault. Returns
 * no result for an external cluster, where exits cannot be observed.
 */
public final class NodeDeathChecker implements Checker {
  private static final String NAME = "survives";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    if (!Events.ours(history)) {
      return List.of();
    }
    List<Entry> deaths = Events.of(history, Events.DIED).toList();
    List<Entry> unprovoked =
        deaths.stream()
            .filter(death -> !Boolean.TRUE.equals(Events.fields(death).get("provoked")))
            .toList();
    if (unprovoked.isEmpty()) {
      return List.of(
          Guarantee.valid(
              NAME, "No node died unexpectedly.", Map.of("deaths", (long) deaths.size())));
    }
    GapExcuses gaps = new GapExcuses(history);
    List<Entry> unexplained = unprovoked.stream().filter(it -> !gaps.explainsExit(it)).toList();
    return List.of(
        unexplained.isEmpty()
            ? gaps.exit(violation(unprovoked), unprovoked.getFirst())
            : violation(unexplained));
  }

  private static Guarantee violation(List<Entry> unprovoked) {
    List<String> story =
        new ArrayList<>(unprovoked.stream().limit(20).map(NodeDeathChecker::sentence).toList());
    ExitReport.of(unprovoked.getFirst()).ifPresent(exit -> story.addAll(1, exit.lines()));
    String reason =
        unprovoked.size() == 1
            ? story.getFirst()
            : "%d node processes died unexpectedly. The first: %s"
                .formatted(unprovoked.size(), story.getFirst());
    return Guarantee.invalid(NAME, "unprovoked-death", reason, story, unprovoked);
  }

  private static String sentence(Entry death) {
    Object detail = Events.fields(death).get("detail");
    return "Node %s died at %s although no fault killed it%s%s."
        .formatted(
            death.actor(),
            death.moment(),
            detail == null || detail.toString().isBlank() ? "" : " (" + detail + ")",
            ExitReport.of(death)
                .map(ExitReport::cause)
                .filter(cause -> !String.valueOf(detail).contains(cause))
                .map(cause -> ": " + cause)
                .orElse(""));
  }
}
