package dev.assay.report.page;

import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.drawing.ViolationPicture;
import dev.assay.report.history.Operation;
import dev.assay.report.history.RunHistory;
import dev.assay.report.lease.HoldView;
import dev.assay.report.text.Html;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A violated guarantee below its headline: a few words on it, and its picture. */
final class Violation {
  private final PageModel model;
  private final Guarantee guarantee;
  private final Optional<ViolationPicture> picture;

  Violation(PageModel model, Guarantee guarantee) {
    this.model = model;
    this.guarantee = guarantee;
    picture =
        Optional.of(operations(model, guarantee))
            .filter(all -> !all.isEmpty())
            .map(all ->
                new ViolationPicture(
                    all, guarantee.known(), model.history(), model.nodes(), model.names()));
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

  void explain(Html html) {
    picture
        .flatMap(ViolationPicture::rivals)
        .ifPresent(it -> html.leaf("p", it, "class", "reason"));
    String meaning = Meanings.of(guarantee.name());
    html.open("p", "class", "promise").text("This violates ").leaf("b", guarantee.name());
    html.text(meaning.isEmpty() ? "." : ": " + meaning + ".");
    if (!guarantee.anomaly().isEmpty()) {
      html.text(" ").leaf("span", guarantee.anomaly(), "class", "tag");
    }
    html.close();
  }

  /** Holders say more about a lock or a leadership than single operations do. */
  void draw(Html html) {
    HoldView.of(guarantee, model.input().history(), model.history())
        .ifPresentOrElse(
            view -> new HoldsFigure(model, view).write(html),
            () -> picture.ifPresent(it -> it.write(html)));
  }
}
