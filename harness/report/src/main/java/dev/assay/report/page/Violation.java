package dev.assay.report.page;

import dev.assay.checker.history.Entry;
import dev.assay.checker.run.Suspects;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.drawing.ViolationPicture;
import dev.assay.report.history.Operation;
import dev.assay.report.history.RunHistory;
import dev.assay.report.lease.HoldView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A violated guarantee below its headline: a few words on it, and its picture. */
final class Violation {
  private final PageModel model;
  final Guarantee guarantee;
  final Optional<ViolationPicture> picture;

  Violation(PageModel model, Guarantee guarantee) {
    this.model = model;
    this.guarantee = guarantee;
    picture =
        Optional.of(operations(model, guarantee))
            .filter(all -> !all.isEmpty())
            .map(all ->
                new ViolationPicture(
                    all,
                    guarantee.known(),
                    model.history(),
                    model.nodes(),
                    model.names(),
                    Suspects.of(guarantee, model.input().history())));
  }

  /** The operations in the evidence, complete even if it names only one of their lines. */
  private static List<Operation> operations(PageModel model, Guarantee guarantee) {
    Set<Long> lines = new HashSet<>();
    guarantee.evidence().forEach(entry -> lines.add(entry.index()));
    List<Operation> found = new ArrayList<>();
    for (Operation operation : model.history().operations()) {
      if (operation.removeFrom(lines)) {
        found.add(operation);
      }
    }
    List<Entry> others =
        guarantee.evidence().stream().filter(entry -> lines.contains(entry.index())).toList();
    found.addAll(RunHistory.paired(others));
    found.sort(Comparator.comparingLong(Operation::start));
    return found;
  }

  Optional<HoldsFigure> holds() {
    return HoldView.of(guarantee, model.input().history(), model.history())
        .map(view -> new HoldsFigure(model, view));
  }
}
