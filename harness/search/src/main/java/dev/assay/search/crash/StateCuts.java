package dev.assay.search.crash;

import dev.assay.cluster.disk.DiskImage;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.cluster.disk.DiskPlayback;
import dev.assay.cluster.disk.DiskPlayback.Outline;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Goal;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the distinct crash states at a recording's crash points.
 *
 * @param link the recording's folder, relative to the search's
 *     <p>Each file that is synced in normal operation gets its own kill and later power losses. The
 *     other phases share one set, so a file that only an election syncs may get none.
 */
record StateCuts(Target target, Map<String, Outline> disks, String link) {
  /** Where and when a crash point was recorded. {@code leader} may be empty. */
  record Place(CrashPoint point, String node, long nanos, String leader) {}

  /** The first pass tries each before one sync of each file, if it differs from simpler crashes. */
  private static final Set<DiskLoss> SPECIAL =
      Set.of(DiskLoss.KILL, DiskLoss.ZEROS, DiskLoss.TORN, DiskLoss.FOLDERS);

  /** The file in which this state's kill leaves data of normal operation unsynced, if any. */
  static Optional<String> unsyncedData(StateCut cut) {
    return cut.goals().stream()
        .filter(goal -> goal.kind() == Goal.Kind.UNSYNCED_DATA)
        .map(Goal::subject)
        .findFirst();
  }

  /** The goals for which a state comes before all others. */
  static List<Goal> special(CrashPoint point, DiskLoss loss, DiskLoss simplest) {
    if (point.event().startsWith("rename:") && weight(point) <= 1 && loss == DiskLoss.KILL) {
      return List.of(Goal.Kind.SPECIAL.of(loss + " " + point.event()));
    }
    if (!point.event().startsWith("sync:") || weight(point) > 1) {
      return List.of();
    }
    if (point.phase().startsWith(Phases.AFTER_UNSYNCED)) {
      // The node that was killed may have either role, and may sync new data only late.
      return loss == DiskLoss.UNSYNCED
          ? List.of(Goal.Kind.SPECIAL.of(point.phase() + " " + point.role() + " " + point.file()))
          : List.of();
    }
    if (loss != simplest || !SPECIAL.contains(loss)) {
      return List.of();
    }
    Goal goal = Goal.Kind.SPECIAL.of(loss + " " + point.file());
    // In another phase, the sync may be that of a vote, which the next election makes obsolete.
    return loss == DiskLoss.KILL && point.phase().equals(Phases.NORMAL)
        ? List.of(goal, Goal.Kind.UNSYNCED_DATA.of(point.file()))
        : List.of(goal);
  }

  private boolean mapped() {
    return disks.values().stream().anyMatch(Outline::mapped);
  }

  private boolean isRecorded(long nanos) {
    return disks.values().stream().allMatch(disk -> nanos < disk.endNanos());
  }

  /** The state at an instant at which all nodes were dead, and their mappings written back. */
  Optional<StateCut> control(long nanos) {
    List<String> all = List.copyOf(disks.keySet());
    return Optional.of(
            new StateCut(
                link,
                nanos,
                DiskLoss.KILL,
                all.getFirst(),
                all,
                List.of(),
                List.of(),
                List.of(),
                1,
                mapped()))
        .filter(_ -> isRecorded(nanos));
  }

  List<StateCut> at(List<Place> places, Path recording) throws IOException {
    List<DiskLoss> losses =
        Stream.of(DiskLoss.values())
            .filter(loss -> loss == DiskLoss.KILL ? !mapped() : target.canBlackOut())
            .toList();
    Map<String, StateCut> distinct = new LinkedHashMap<>();
    try (RecordedDisks playback = new RecordedDisks(recording)) {
      for (Place place :
          places.stream()
              .filter(each -> isRecorded(each.nanos()))
              .sorted(Comparator.comparingLong(Place::nanos))
              .toList()) {
        playback.advanceTo(place.nanos());
        // Of the crashes that leave the same state, the simplest gives it its name.
        Map<List<Long>, DiskLoss> simplest = new HashMap<>();
        for (DiskLoss loss : losses) {
          Map<String, DiskImage> images = playback.after(loss);
          List<Long> digests = images.values().stream().map(DiskImage::digest).toList();
          int shape = Objects.requireNonNull(images.get(place.node())).shape();
          DiskLoss name = simplest.computeIfAbsent(digests, _ -> loss);
          List<Goal> goals = new ArrayList<>(goals(place.point(), loss, losses));
          List<Goal> special = special(place.point(), loss, name);
          goals.addAll(special);
          StateCut cut = cut(place, name, goals, shape);
          // At the end of a phase, each node that took part must be relied on in turn.
          List<String> order = place.point().event().isEmpty() ? cut.first() : List.of();
          // After a kill, equal content may differ in what is synced.
          boolean unsynced = loss == DiskLoss.KILL && !special.isEmpty();
          distinct.merge(
              cut.kind() + " " + digests + order + unsynced,
              cut,
              (earlier, later) -> later.covering(earlier));
        }
      }
    }
    return List.copyOf(distinct.values());
  }

  /**
   * A power loss matters most before a sync, and a kill before the other calls. The end of a phase
   * gets both, since it shows whatever the phase has left behind.
   */
  private static List<Goal> goals(CrashPoint point, DiskLoss loss, List<DiskLoss> possible) {
    if (point.event().isEmpty()) {
      return loss == DiskLoss.KILL || loss == DiskLoss.UNSYNCED
          ? List.of(Goal.Kind.END_OF_PHASE.of(point.key() + loss))
          : List.of();
    }
    boolean power = point.event().startsWith("sync:") && possible.contains(DiskLoss.UNSYNCED);
    return loss == (power ? DiskLoss.UNSYNCED : possible.getFirst())
        ? List.of(Goal.Kind.POINT.of(point.key()))
        : List.of();
  }

  private StateCut cut(Place place, DiskLoss loss, List<Goal> goals, int shape) {
    CrashPoint point = place.point();
    List<String> features =
        List.of(
            "shape " + shape,
            loss + " " + point.event() + " after " + point.previous(),
            loss + " " + point.file() + " in " + point.context().hashCode(),
            point.phase() + "|" + point.role());
    return new StateCut(
        link,
        place.nanos(),
        loss,
        place.node(),
        first(place),
        List.of(point.key()),
        goals,
        features,
        weight(point),
        mapped());
  }

  /**
   * A node that completes a bare quorum has the most to lose. The first start has no data yet, and
   * a crash during a recovery is less likely than a single one. But it alone shows a node that has
   * synced new data on top of what a kill left unsynced.
   */
  private static double weight(CrashPoint point) {
    if (point.phase().startsWith(Phases.AFTER_UNSYNCED)
        && point.repeated()
        && point.event().startsWith("sync:")) {
      return 1;
    }
    if (point.phase().equals(Phases.FIRST_START) || point.phase().startsWith("recovery from")) {
      return 4;
    }
    return point.context().startsWith("bare quorum") ? 0.25 : 1;
  }

  /**
   * The bare majority in which the node's disk matters most: with those that are furthest behind.
   */
  private List<String> first(Place place) {
    boolean bare =
        target.states().bareMajority() && !place.point().phase().equals(Phases.FIRST_START);
    List<String> voters =
        disks.keySet().stream().filter(node -> !target.nonVoters().contains(node)).toList();
    int starting = voters.size() / 2 + (voters.contains(place.node()) ? 1 : 2);
    return disks.keySet().stream()
        .sorted(
            Comparator.comparing((String node) -> !node.equals(place.node()))
                .thenComparing(node -> !voters.contains(node))
                .thenComparing(place.leader()::equals)
                .thenComparingLong(node -> lastCall(node, place.nanos())))
        .limit(bare ? starting : disks.size())
        .sorted()
        .toList();
  }

  private long lastCall(String node, long before) {
    return Objects.requireNonNull(disks.get(node)).calls().stream()
        .mapToLong(DiskPlayback.Call::nanos)
        .takeWhile(nanos -> nanos < before)
        .max()
        .orElse(0);
  }
}
