package dev.assay.report.page;

import dev.assay.checker.run.FaultStrike;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.text.Wording;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All faults: the request, and the evidence of their effect and of their healing.
 *
 * @param strikes by the ids of their faults
 */
record FaultsSection(PageModel model, Map<Long, FaultStrike> strikes) {
  private static final int SHOWN = 300;
  private static final int SHOWN_OF_STRETCHES = 200;

  FaultsSection(PageModel model) {
    this(model, new HashMap<>());
    FaultStrike.all(model.input().history(), model.evidence())
        .forEach(strike -> strikes.put(strike.fault(), strike));
  }

  /** The faults that belong to a stretch. */
  Nearest<FaultEpisode> chained() {
    return nearest(true, SHOWN_OF_STRETCHES);
  }

  Nearest<FaultEpisode> timed() {
    return nearest(false, SHOWN);
  }

  private Nearest<FaultEpisode> nearest(boolean chained, int most) {
    List<FaultEpisode> faults =
        model.history().faults().stream().filter(it -> (it.stretch() > 0) == chained).toList();
    return Nearest.of(model.evidence(), faults, most, it -> it.asked(model.history().end()));
  }

  static Collection<List<FaultEpisode>> stretches(List<FaultEpisode> chained) {
    return chained.stream()
        .collect(Collectors.groupingBy(FaultEpisode::stretch, TreeMap::new, Collectors.toList()))
        .values();
  }

  /** The line that unfolds to the faults of a stretch. */
  static String summary(List<FaultEpisode> faults) {
    FaultEpisode first = faults.getFirst();
    String kinds = String.join(", ", faults.stream().map(FaultEpisode::kind).distinct().toList());
    long proven = faults.stream().filter(FaultEpisode::proven).count();
    return "Stretch %d, at %s: %s (%d of %d proven)"
        .formatted(
            first.stretch(), Wording.at(first.begin().start()), kinds, proven, faults.size());
  }

  static String proof(FaultEpisode fault) {
    if (!fault.proof().isEmpty()) {
      return fault.proof();
    }
    return fault.begin().completion() == null
        ? "The history ends before the nemesis reported a result."
        : "The nemesis reported no evidence that the fault took effect.";
  }

  static String healing(FaultEpisode fault) {
    if (fault.end() == null) {
      return "not healed";
    }
    return fault.healed() ? "healed" : "healing not proven";
  }
}
