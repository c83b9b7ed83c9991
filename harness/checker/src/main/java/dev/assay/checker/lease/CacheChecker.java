package dev.assay.checker.lease;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.lease.Versions.Version;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the guarantee {@code cache} on keys with {@code configure} (a unique value, or nil for a
 * delete) and {@code view}, which returns the value that a client's watch or cache has. It needs no
 * versions from the server. A client that a fault has ended starts with a new cache. Anomalies:
 *
 * <ul>
 *   <li>{@code phantom}: a view has a value whose write had not begun, or failed;
 *   <li>{@code went-back}: it has a value that is {@linkplain Versions definitely older} than one
 *       which the client has seen, or that the client has seen replaced;
 *   <li>{@code frozen}: it has a value that was replaced more than the {@linkplain Calm deadline}
 *       before;
 *   <li>{@code stuck}: a client gets no view for that long.
 * </ul>
 *
 * <p>A client need not see its own writes at once. Time is O(n log n).
 */
public final class CacheChecker implements Checker {
  public static final String NAME = "cache";
  private static final String PHANTOM = "phantom";
  private static final String WENT_BACK = "went-back";
  private static final String FROZEN = "frozen";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> new Audit(history).result());
  }

  /** What one instance of a client has seen of one key. */
  private static final class Cache {
    final OperationRecord first;

    /** By value, the view that showed another one instead. */
    final Map<Object, OperationRecord> replaced = new HashMap<>();

    OperationRecord latest;

    /** The view of the version that began last, and the index of that beginning. */
    OperationRecord newest;

    long newestIndex = Versions.BEFORE_ALL;

    Cache(OperationRecord first) {
      this.first = first;
      this.latest = first;
      this.newest = first;
    }
  }

  private static final class Audit {
    private final Tally tally = new Tally(NAME, PHANTOM, WENT_BACK, FROZEN, Calm.STUCK);
    private final List<OperationRecord> operations;
    private final Calm calm;

    /** By client, the indexes at which it was ended. */
    private final Map<Integer, NavigableSet<Long>> ends = new HashMap<>();

    Audit(List<Entry> history) {
      this.calm = new Calm(history);
      this.operations = Operations.ofClients(history);
      Events.of(history, LockStates.CLIENT_ENDED)
          .forEach(it -> ends(LockStates.endedClient(it)).add(it.index()));
    }

    private NavigableSet<Long> ends(int client) {
      return ends.computeIfAbsent(client, _ -> new TreeSet<>());
    }

    Guarantee result() {
      Operations.byKey(operations).values().forEach(this::audit);
      calm.requireProgress(
          operations.stream().filter(it -> it.f().equals(Versions.VIEW)).toList(),
          OperationRecord::ok,
          tally);
      tally.doubtIf(tally.count("changes") == 0, "No view ever changed, so nothing was tested.");
      String valid =
          String.format(
              Locale.ROOT,
              "All %,d views were in order and caught up in time; they changed %,d times.",
              tally.count("views"),
              tally.count("changes"));
      return calm.unlessExcused(tally.conclude(Map.of(), valid), Set.of(FROZEN, Calm.STUCK));
    }

    private void audit(List<OperationRecord> ofKey) {
      Versions versions = new Versions(ofKey);
      Map<Integer, Cache> caches = new HashMap<>();
      for (OperationRecord view : ofKey) {
        if (view.ok() && view.f().equals(Versions.VIEW)) {
          int client = calm.client(view);
          Long ended = ends(client).lower(view.invokeIndex());
          Cache cache =
              caches.compute(
                  client,
                  (_, old) ->
                      old == null || (ended != null && ended > old.first.invokeIndex())
                          ? new Cache(view)
                          : old);
          audit(view, cache, versions);
        }
      }
      for (Cache cache : caches.values()) {
        OperationRecord last = cache.latest;
        tally.doubtIf(
            calm.recovered()
                && ends(calm.client(last)).higher(last.invokeIndex()) == null
                && versions.replacement(last, last.invoke().time()) != null,
            "A client's last view was out of date, but the run ended before its deadline.");
      }
    }

    private void audit(OperationRecord view, Cache cache, Versions versions) {
      tally.add("views", 1);
      Object value = Versions.shown(view);
      if (!value.equals(Versions.shown(cache.latest))) {
        tally.add("changes", 1);
        cache.replaced.putIfAbsent(Versions.shown(cache.latest), view);
      }
      cache.latest = view;
      Version version = versions.explaining(view, cache.newestIndex);
      OperationRecord other = value == Nil.NIL ? null : cache.replaced.get(value);
      if (versions.explaining(view, Versions.BEFORE_ALL) == null) {
        tally.violation(PHANTOM, view, () -> phantom(view));
      } else if (version == null || other != null) {
        OperationRecord newer = Objects.requireNonNullElse(other, cache.newest);
        tally.violation(WENT_BACK, view, () -> wentBack(view, newer, versions));
      } else if (version.begin() > cache.newestIndex) {
        cache.newestIndex = version.begin();
        cache.newest = view;
      }
      long due = view.invoke().time() - calm.deadline();
      if (cache.first.invoke().time() < due && calm.around(view)) {
        Version missed = versions.replacement(view, due);
        if (missed != null && versions.explaining(view, Versions.BEFORE_ALL) != null) {
          tally.violation(FROZEN, view, () -> frozen(view, missed));
        }
      }
    }

    private static String text(@Nullable Object value) {
      return value == null || value == Nil.NIL ? "no value" : EntryJson.valueText(value);
    }

    private static String on(OperationRecord view) {
      return Words.on(Objects.toString(view.invoke().key(), ""));
    }

    private Explanation phantom(OperationRecord view) {
      String value = text(Versions.shown(view));
      return Explanation.of(
              "client %d saw %s%s, which no client had written", calm.client(view), value, on(view))
          .then("No write of %s can have taken effect by %s.", value, Words.end(view))
          .then("However, %s returned it.", view)
          .broken(view, "shows %s", value);
    }

    private Explanation wentBack(OperationRecord view, OperationRecord newer, Versions versions) {
      String old = text(Versions.shown(view));
      String seen = text(Versions.shown(newer));
      return Explanation.of(
              "the view of client %d%s went back from %s to %s",
              calm.client(view), on(view), seen, old)
          .then("%s showed %s, which came after %s.", newer, seen, old)
          .then("However, %s showed %s, in the same process.", view, old)
          .showing(versions.write(view), versions.write(newer))
          .known(newer, "the view has %s", seen)
          .broken(view, "shows %s", old);
    }

    private Explanation frozen(OperationRecord view, Version missed) {
      OperationRecord write = Objects.requireNonNull(missed.write());
      String old = text(Versions.shown(view));
      return Explanation.of(
              "client %d still saw %s%s, %s after it was changed",
              calm.client(view),
              old,
              on(view),
              GrantChecker.seconds(view.invoke().time() - write.lastEntry().time()))
          .then("%s left the key with %s.", write, text(write.invoke().value()))
          .then("%s", calm.excludesLag())
          .then("However, %s showed %s, which is older.", view, old)
          .known(write, "the key has %s", text(write.invoke().value()))
          .broken(view, "still shows %s", old);
    }
  }
}
