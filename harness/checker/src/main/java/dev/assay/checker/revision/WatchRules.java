package dev.assay.checker.revision;

import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks each watch's events and progress notices. Every guarantee has its own tally. */
final class WatchRules {
  private static final String EARLY_EVENT = "event-before-start";
  private static final String OTHER_KEY = "other-key";
  private static final String LATE_EVENT = "event-after-end";
  private static final String RACING_EVENT = "event-during-creation";
  private static final String REPEATED = "repeated-event";
  private static final String REORDERED = "reordered-event";
  private static final String REORDERED_STEP = "reordered-step";
  private static final String GAP = "gap";
  private static final String PARTIAL = "partial-revision";
  private static final String SPLIT = "split-revision";
  private static final String MISSED_START = "missed-start";
  private static final String REFUSED_START = "refused-start";
  private static final String PREMATURE = "notice-before-event";
  private static final String UNKEPT = "notice-without-event";
  private static final String EARLY_NOTICE = "notice-before-start";

  /** With this many watches and writes, one watch would have followed the store. */
  private static final int ENOUGH_WATCHES = 10;

  private static final int ENOUGH_WRITES = 50;

  private final Tally range =
      new Tally("watch-range", EARLY_EVENT, OTHER_KEY, LATE_EVENT, RACING_EVENT);
  private final Tally order = new Tally("watch-ordered", REPEATED, REORDERED, REORDERED_STEP);
  private final Tally gapless = new Tally("watch-gapless", GAP);
  private final Tally atomic = new Tally("watch-atomic", PARTIAL, SPLIT);
  private final Tally resumable = new Tally("watch-resumable", MISSED_START, REFUSED_START);
  private final Tally progress = new Tally("watch-progress", PREMATURE, UNKEPT, EARLY_NOTICE);
  private final @Nullable ChangeLog log;
  private long events;
  private long notices;
  private long watches;
  private long fromPast;
  private long together;
  private boolean followed;

  private record Place(long revision, String key) {
    static Place of(Change change) {
      return new Place(change.revision(), change.key());
    }
  }

  /** {@code log} is null if the revisions contradict each other, so that it proves nothing. */
  WatchRules(@Nullable ChangeLog log) {
    this.log = log;
  }

  void check(Watch watch) {
    watches++;
    followed = followed || watch.followsStore();
    events += watch.events.size();
    notices += watch.notices.size();
    long created = watch.created == null ? 0 : watch.created.revision();
    fromPast += watch.start > 0 && watch.start <= created ? 1 : 0;
    Map<Place, Integer> arrived = new HashMap<>();
    NavigableMap<Long, Change> firstOfRevision = new TreeMap<>();
    Watch.Event highest = null;
    for (int at = 0; at < watch.events.size(); at++) {
      Watch.Event event = watch.events.get(at);
      Integer earlier = arrived.putIfAbsent(Place.of(event.change()), at);
      if (isWanted(watch, event)) {
        firstOfRevision.putIfAbsent(event.change().revision(), event.change());
        checkOrder(watch, event, earlier == null ? null : watch.events.get(earlier), highest);
        if (earlier == null && at > 0) {
          checkSteps(watch, watch.events.get(at - 1), event);
        }
        boolean higher = highest == null || event.change().revision() > highest.change().revision();
        highest = higher ? event : highest;
      }
    }
    checkStart(watch);
    if (log != null && (watch.start > 0 || !firstOfRevision.isEmpty())) {
      checkComplete(watch, log, arrived, firstOfRevision);
    }
  }

  private boolean isWanted(Watch watch, Watch.Event event) {
    Change change = event.change();
    boolean early = change.revision() < watch.start;
    boolean inRange = change.key().startsWith(watch.prefix);
    if (event.late()) {
      report(range, LATE_EVENT, watch, change, "came after the watch had ended", null);
    }
    if (early && inRange && watch.racesWith(change)) {
      String why = "is not after the revision at which the store created the watch";
      report(range, RACING_EVENT, watch, change, why, null);
    } else if (early) {
      report(range, EARLY_EVENT, watch, change, "is older than the watch's start", null);
    } else if (!inRange) {
      report(range, OTHER_KEY, watch, change, "is outside the watch's range", null);
    }
    return !early && inRange;
  }

  private void checkSteps(Watch watch, Watch.Event previous, Watch.Event event) {
    Change change = event.change();
    if (log != null
        && previous.message() == event.message()
        && previous.change().revision() == change.revision()
        && log.precedes(change, previous.change())) {
      String why = "came after a later step of its transaction";
      report(order, REORDERED_STEP, watch, change, why, previous.change());
    }
  }

  private void checkOrder(
      Watch watch, Watch.Event event, Watch.@Nullable Event same, Watch.@Nullable Event highest) {
    Change change = event.change();
    if (same != null) {
      report(order, REPEATED, watch, change, "it had already received", same.change());
    } else if (highest != null && change.revision() < highest.change().revision()) {
      report(order, REORDERED, watch, change, "is older than an earlier event", highest.change());
    } else if (highest != null && change.revision() == highest.change().revision()) {
      together++;
      if (event.message() != highest.message()) {
        String why = "came apart from the rest of its revision";
        report(atomic, SPLIT, watch, change, why, highest.change());
      }
    }
  }

  private void checkStart(Watch watch) {
    Watch.Notice compacted = watch.compacted;
    if (compacted != null && compacted.revision() <= watch.start) {
      String what = "was refused, although revision %d and later ones were still kept";
      notice(resumable, REFUSED_START, watch, compacted, what);
    }
    for (Watch.Notice each : watch.notices) {
      if (each.revision() < watch.start - 1) {
        String what =
            "got a progress notice for revision %d, so resuming it would show earlier events";
        notice(progress, EARLY_NOTICE, watch, each, what);
      }
    }
  }

  /**
   * Every known change up to the last event or notice must arrive, before any notice past it. A
   * watch with an unknown start owes those from its oldest event on.
   */
  private void checkComplete(
      Watch watch, ChangeLog known, Map<Place, Integer> arrived, NavigableMap<Long, Change> got) {
    NavigableMap<Long, Watch.Notice> promised = new TreeMap<>();
    for (Watch.Notice each : watch.notices) {
      if (promised.isEmpty() || each.revision() > promised.lastKey()) {
        promised.put(each.revision(), each);
      }
    }
    long last =
        Math.max(got.isEmpty() ? 0 : got.lastKey(), promised.isEmpty() ? 0 : promised.lastKey());
    long first = watch.start > 0 ? watch.start : got.firstKey();
    for (Change due : known.between(watch.prefix, first, last)) {
      Integer at = arrived.get(Place.of(due));
      Map.Entry<Long, Change> next = got.ceilingEntry(due.revision());
      Map.Entry<Long, Watch.Notice> notice = promised.ceilingEntry(due.revision());
      if (at == null && next != null) {
        missing(watch, due, next.getValue());
      } else if (notice != null && (at == null || at >= notice.getValue().events())) {
        untrue(watch, notice.getValue(), at == null ? due : watch.events.get(at).change(), at);
      }
    }
  }

  private void missing(Watch watch, Change due, Change next) {
    boolean partial = next.revision() == due.revision();
    boolean first = due.revision() == watch.start && !partial;
    (first ? resumable : partial ? atomic : gapless)
        .violation(
            first ? MISSED_START : partial ? PARTIAL : GAP,
            ChangeLog.later(due.line(), next.line()),
            () ->
                story(watch, "never received " + due.text())
                    .then("%s, saw %s.", Change.source(due.line()), due.text())
                    .then(
                        "However, the watch never received it, and got %s at %s.",
                        next.text(), next.line().moment())
                    .known(due.line(), "%s", due.text())
                    .broken(next.line(), "the event for %s is missing", due.text()));
  }

  private void untrue(Watch watch, Watch.Notice notice, Change change, @Nullable Integer arrival) {
    progress.violation(
        arrival == null ? UNKEPT : PREMATURE,
        ChangeLog.later(change.line(), notice.line()),
        () ->
            story(
                    watch,
                    "got a progress notice for revision %d, but not yet %s"
                        .formatted(notice.revision(), change.text()))
                .then(
                    "At %s, a notice said that it had all events up to revision %d.",
                    notice.line().moment(), notice.revision())
                .then(
                    "However, %s %s.",
                    change.text(),
                    arrival == null
                        ? "never arrived"
                        : "arrived later, at " + change.line().moment())
                .known(change.line(), "%s", change.text())
                .broken(notice.line(), "the watch had not received %s", change.text()));
  }

  private static void report(
      Tally tally, String anomaly, Watch watch, Change event, String why, @Nullable Change before) {
    tally.violation(
        anomaly,
        event.line().index(),
        () -> {
          Explanation story = story(watch, "received %s, which %s".formatted(event.text(), why));
          if (before != null) {
            story
                .then("At %s, it received %s.", before.line().moment(), before.text())
                .known(before.line(), "the watch has reached revision %d", before.revision());
          }
          return story
              .then("At %s, it received %s, which %s.", event.line().moment(), event.text(), why)
              .broken(event.line(), "%s, which %s", event.text(), why);
        });
  }

  private static void notice(
      Tally tally, String anomaly, Watch watch, Watch.Notice notice, String what) {
    tally.violation(
        anomaly,
        notice.line().index(),
        () ->
            story(watch, what.formatted(notice.revision()))
                .then("At %s, it %s.", notice.line().moment(), what.formatted(notice.revision()))
                .broken(notice.line(), "the watch starts at revision %d", watch.start));
  }

  private static Explanation story(Watch watch, String what) {
    return Explanation.of("%s, %s", watch.text(), what)
        .then("%s, asked for watch %d.", Change.source(watch.request), watch.id)
        .showing(watch.request);
  }

  /** The results. There is none for progress if no notice arrived. */
  List<Guarantee> conclude(long writes) {
    for (Tally each : List.of(range, order, gapless, atomic, resumable)) {
      each.doubtIf(events == 0, "No watch received an event.");
    }
    gapless.doubtIf(
        !followed && watches >= ENOUGH_WATCHES && writes >= ENOUGH_WRITES,
        "The watches seem frozen: none received new changes in more than one message.");
    for (Tally each : List.of(order, gapless, atomic, resumable, progress)) {
      each.doubtIf(log == null, "The revisions contradict each other, so no event is certain.");
    }
    List<Guarantee> results = new ArrayList<>();
    results.add(valid(range, "events", events, "All %,d events belong to their watches."));
    results.add(valid(order, "events", events, "All %,d events arrived in order, and once."));
    results.add(valid(gapless, "watches", watches, "None of the %,d watches skipped a change."));
    results.add(
        valid(
                atomic,
                "furtherEvents",
                together,
                together == 0
                    ? Guarantee.NOT_TESTED + "no watch received two events of one revision."
                    : "All %,d further events of a revision came with its first.")
            .untestedIf(together == 0));
    results.add(
        valid(
            resumable,
            "fromPast",
            fromPast,
            "Each watch began at its revision, %,d of them in the past."));
    if (notices > 0) {
      results.add(valid(progress, "notices", notices, "All %,d progress notices were true."));
    }
    return results;
  }

  private static Guarantee valid(Tally tally, String detail, long count, String reason) {
    return tally.conclude(Map.of(detail, count), String.format(Locale.ROOT, reason, count));
  }
}
