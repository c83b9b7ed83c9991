package dev.assay.report.page;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.report.history.EventWords;
import dev.assay.report.history.Interval;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Events: leaders, deaths, phases, and client notifications that are evidence. */
final class EventsSection {
  private static final int SHOWN = 400;

  private final PageModel model;
  private final List<Entry> ofEvidence;
  private final List<Entry> events;

  EventsSection(PageModel model) {
    this.model = model;
    ofEvidence =
        model.marks().stream()
            .filter(mark -> mark.actor() instanceof Actor.Client && mark.type() == EntryType.EVENT)
            .toList();
    events =
        Stream.concat(model.history().events().stream(), ofEvidence.stream())
            .filter(event -> !event.f().equals("run") && !event.f().equals(Events.GAP))
            .filter(event -> !Events.isNodeAnswer(event) || model.marks().contains(event))
            .sorted(Comparator.comparingLong(Entry::index))
            .toList();
  }

  Nearest<Entry> shown() {
    return Nearest.of(model.evidence(), events, SHOWN, it -> new Interval(it.time(), it.time()));
  }

  /** Stretches cause hundreds of elections and restarts. */
  boolean isFolded() {
    return model.hasStretches() && events.stream().noneMatch(EventWords::unprovoked);
  }

  long omittedOfClients() {
    return model.history().clientEvents() - ofEvidence.size();
  }

  String who(Actor actor) {
    return actor instanceof Actor.Nemesis ? "Assay" : model.names().of(actor);
  }
}
