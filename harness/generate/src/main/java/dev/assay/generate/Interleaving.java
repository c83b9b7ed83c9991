package dev.assay.generate;

import dev.assay.checker.history.Hint;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Interleaves concurrent clients. In each step a random client invokes an operation, or its
 * operation takes effect or completes. A plant that is due runs as soon as no operation is open. A
 * session expires only after a silence longer than its timeout, and is notified at once.
 */
final class Interleaving {
  private static final int STEPS_FOR_AN_EXPIRY = 400;

  private final HistorySettings settings;
  private final SplittableRandom random;
  private final List<Place> places;
  private final Lines lines;
  private final Sessions sessions;
  private final @Nullable Pending[] open;
  private final int[] process;
  private final List<HistoryGenerator.Planted> planted = new ArrayList<>();
  private int nextProcess;
  private int begun;
  private int taken;
  private int ended;
  private int lost;

  Interleaving(HistorySettings settings, SplittableRandom random, List<Place> places, Lines lines) {
    this.settings = settings;
    this.random = random;
    this.places = List.copyOf(places);
    this.lines = lines;
    this.sessions = lines.sessions;
    this.open = new @Nullable Pending[settings.clients()];
    this.process = IntStream.range(0, settings.clients()).toArray();
    this.nextProcess = process.length;
  }

  /** An object and its key, which is null if there is only one object. */
  static final class Place {
    final @Nullable String key;
    final Store store;
    private final boolean hints;
    private long effects;

    Place(@Nullable String key, Store store, boolean hints) {
      this.key = key;
      this.store = store;
      this.hints = hints;
    }

    Answer perform(int process, Request request) {
      effects++;
      return store.perform(process, request);
    }

    /** The hint of the last operation performed; null if hints are off. */
    @Nullable Hint hint() {
      return hints ? store.hint(effects) : null;
    }
  }

  /** A plant and the number of the operation before which it runs. */
  record Planting(int before, Plant plant, Place place) {}

  private static final class Pending {
    private final Place place;
    private final Lines.Begun begun;
    private boolean taken;
    private @Nullable Answer answer;
    private @Nullable Hint hint;

    /** The value of the completion if the operation is indeterminate. */
    private @Nullable Object unknown;

    /** Notifications queued behind the response on its connection. */
    private final List<Sessions.Notice> behind = new ArrayList<>();

    private Pending(Place place, Lines.Begun begun) {
      this.place = place;
      this.begun = begun;
    }
  }

  /** Generates the history; the plantings must be sorted by position. */
  HistoryGenerator.Generated run(List<Planting> plantings) {
    places.forEach(place -> place.store.begin(script(place)));
    int next = 0;
    while (ended < settings.operations() || next < plantings.size()) {
      boolean due = next < plantings.size() && plantings.get(next).before() <= begun;
      if (due && begun == ended) {
        Planting planting = plantings.get(next++);
        planted.add(script(planting.place()).show(planting.plant()));
        continue;
      }
      int client = random.nextInt(open.length);
      Pending pending = open[client];
      if (pending == null) {
        if (!due && begun < settings.operations() && !expires(process[client])) {
          open[client] = begin(process[client]);
        }
      } else if (!pending.taken) {
        take(pending);
      } else {
        end(client, pending);
      }
    }
    return new HistoryGenerator.Generated(lines.count(), lost, planted);
  }

  private Pending begin(int ofProcess) {
    begun++;
    Place place = places.get(places.size() == 1 ? 0 : random.nextInt(places.size()));
    return new Pending(place, lines.begin(ofProcess, place.key, place.store.draw(ofProcess)));
  }

  /** Occasionally expires the session of an idle process. */
  private boolean expires(int ofProcess) {
    if (sessions.of(ofProcess) == null || random.nextInt(STEPS_FOR_AN_EXPIRY) > 0) {
      return false;
    }
    places.forEach(place -> place.store.ended(ofProcess));
    lines.pass(Sessions.TIMEOUT_MILLIS + 1_000);
    lines.expire(ofProcess);
    deliver(null);
    return true;
  }

  /** Delivers notifications, each behind any response in flight to its process. */
  private void deliver(@Nullable Pending own) {
    for (Sessions.Notice notice : sessions.takeNotices()) {
      @Nullable Pending busy = busy(notice.process(), own);
      if (busy == null) {
        lines.deliver(notice);
      } else {
        busy.behind.add(notice);
      }
    }
  }

  /** The operation whose response is in flight to a process; null if none or {@code own}. */
  private @Nullable Pending busy(int ofProcess, @Nullable Pending own) {
    for (Pending pending : open) {
      if (pending != null && pending.taken && pending.begun.process() == ofProcess) {
        return pending.equals(own) ? null : pending;
      }
    }
    return null;
  }

  private void take(Pending pending) {
    pending.taken = true;
    Request request = pending.begun.request();
    Store store = pending.place.store;
    int left = settings.operations() - taken++;
    boolean lose =
        request.changes()
            && random.nextDouble() * left < (settings.indeterminate() - lost) / store.losableShare()
            && losable(pending);
    if (lose) {
      lost++;
      Answer done =
          store.lands(request) ? pending.place.perform(pending.begun.process(), request) : null;
      pending.unknown = store.unknown(request, done);
    } else {
      pending.answer = pending.place.perform(pending.begun.process(), request);
      pending.hint = pending.place.hint();
    }
    deliver(pending);
  }

  private boolean losable(Pending pending) {
    int of = pending.begun.process();
    return pending.place.store.losable(of, pending.begun.request())
        && places.stream().noneMatch(place -> place != pending.place && place.store.needs(of));
  }

  private void end(int client, Pending pending) {
    if (pending.answer != null) {
      lines.end(pending.begun, pending.answer, pending.hint);
      pending.behind.forEach(lines::deliver);
    } else {
      lines.lose(pending.begun, pending.unknown);
      places.forEach(place -> place.store.lost(process[client]));
      sessions.forget(process[client]);
      process[client] = nextProcess++;
    }
    open[client] = null;
    deliver(null);
    ended++;
  }

  /** Runs the final requests of each store. */
  void finish() {
    places.forEach(place -> place.store.finish(script(place)));
  }

  /** A script on an object, run by fresh processes. */
  private Script script(Place place) {
    return new Script(place, lines, () -> nextProcess++);
  }
}
