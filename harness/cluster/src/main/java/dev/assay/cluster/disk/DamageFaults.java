package dev.assay.cluster.disk;

import dev.assay.checker.history.Events;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code bit-flip} and {@code truncate}: a node is killed, a file of it is {@linkplain Damage
 * damaged} where it must notice it, and it is started on that. Healing kills it, ends the damage,
 * and starts it again. What the node itself has done to the file meanwhile stays; where that leaves
 * something of the damage, the fault goes on being to blame for the node's end.
 */
final class DamageFaults implements FaultFamily {
  static final Set<ActionKind> KINDS = Set.of(ActionKind.BIT_FLIP, ActionKind.TRUNCATE);

  private static final String NOTHING = " has no file that can be damaged so that it must notice";

  private final Map<String, NodeDisk> disks;
  private final NodeFaults processes;
  private final SystemUnderTest system;
  private final Map<Integer, Map<String, Damage>> damages = new ConcurrentHashMap<>();

  DamageFaults(Map<String, NodeDisk> disks, NodeFaults processes, SystemUnderTest system) {
    this.disks = disks;

    this.processes = processes;
    this.system = system;
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<String> seen = new ArrayList<>();
    Map<String, Object> details = new TreeMap<>();
    boolean proven = !action.nodes().isEmpty();
    for (String name : action.nodes()) {
      Set<Integer> holders = processes.holders(name, action.id());
      NodeDisk disk = Objects.requireNonNull(disks.get(name), name);
      if (!holders.isEmpty()) {
        return new Evidence(false, name + " is held down by fault " + holders, Map.of());
      }
      boolean flip = action.kind() == ActionKind.BIT_FLIP;
      if (Damage.places(disk, system.durableFiles(disk.files()), flip).isEmpty()) {
        return new Evidence(false, name + NOTHING, Map.of());
      }
      proven &= damaged(action, name, disk, seen, details);
    }
    return new Evidence(proven, String.join(", ", seen), details);
  }

  /** Whether a file of the node was damaged, and the node was started on it. */
  private boolean damaged(
      FaultAction action,
      String name,
      NodeDisk disk,
      List<String> seen,
      Map<String, Object> details)
      throws IOException, InterruptedException {
    processes.node(name).excuses().add(action.id());
    processes.forbid(name, action.id());
    Evidence killed = processes.kill(action);
    seen.add(killed.proof());
    Optional<Damage> damage =
        killed.proven()
            ? Damage.to(disk, system.durableFiles(disk.files()), action)
            : Optional.empty();
    boolean there = damage.isPresent() && damage.get().sign().seen();
    damage.ifPresent(own -> details.putAll(own.details()));
    seen.add(damage.map(own -> "on " + name + " " + own.what()).orElse(name + NOTHING));
    NodeFaults.Tried tried = processes.tryStart(name, action.id());
    if (damage.isPresent() && tried == NodeFaults.Tried.HELD) {
      var _ = damage.get().undo();
    } else {
      damage.ifPresent(
          own -> damages.computeIfAbsent(action.id(), _ -> new TreeMap<>()).put(name, own));
    }
    seen.add(
        name
            + switch (tried) {
              case ANSWERS -> " runs with it";
              case DOES_NOT_ANSWER -> " does not run with it";
              case HELD -> " is held down by another fault and did not meet it";
            });
    return there && tried != NodeFaults.Tried.HELD;
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    var _ = processes.kill(action);
    Map<String, Damage> own = Objects.requireNonNullElse(damages.remove(action.id()), Map.of());
    List<String> seen = new ArrayList<>();
    Set<String> left = new TreeSet<>();
    for (Map.Entry<String, Damage> each : own.entrySet()) {
      FileDamages.State became = each.getValue().undo();
      if (became == FileDamages.State.CONTINUED) {
        left.add(each.getKey());
      }
      seen.add(
          switch (became) {
            case SHOWN -> "the file of " + each.getKey() + " is restored";
            case REPLACED -> each.getKey() + " has replaced what was damaged itself";
            case CONTINUED ->
                each.getKey() + " has gone on with the damaged file, which cannot be restored";
          });
    }
    for (String name : action.nodes()) {
      processes.allow(name, action.id());
      if (!left.contains(name)) {
        processes.node(name).endExcuse(action.id());
      }
    }
    Evidence again = processes.restart(action);
    seen.add(again.proof());
    Map<String, Object> details = new TreeMap<>(again.details());
    if (!left.isEmpty()) {
      details.put(Events.HARNESS_FAILED, true);
    }
    return new Evidence(left.isEmpty() && again.proven(), String.join(", ", seen), details);
  }

  /**
   * A damage to what was durable on the disk of a node that does not run, where the node must
   * notice it. In the newest file of a log a crash may leave any part of what was written last; so
   * there a flipped bit counts only where something durable follows, and a cut does not count at
   * all. A snapshot counts once it is whole.
   *
   * @param details its location, so that a later run can repeat it
   */
  record Damage(NodeDisk disk, int fault, String what, Map<String, Object> details, Sign sign) {
    private record Place(String name, long end) {}

    /** Tests whether a reader of the file sees the damage. */
    interface Sign {
      boolean seen() throws IOException;
    }

    /** Damages one of the files, if there is one that can be. */
    static Optional<Damage> to(NodeDisk disk, DurableFiles files, FaultAction action)
        throws IOException {
      boolean flip = action.kind() == ActionKind.BIT_FLIP;
      List<Place> places = places(disk, files, flip);
      if (places.isEmpty()) {
        return Optional.empty();
      }
      Place drawn = places.get((int) Math.floorMod(action.figure("file", 0), (long) places.size()));
      @Nullable DamagedPlace then = DamagedPlace.of(action);
      List<String> named = action.texts("named");
      Place place =
          places.reversed().stream()
              .filter(each ->
                  then == null
                      ? named.contains(CallLog.pattern(each.name().replaceFirst(".*/", "")))
                      : each.name().equals(then.file()))
              .findFirst()
              .orElse(drawn);
      long millionths = action.figure("millionths", 0);
      if (flip && then != null) {
        return Optional.of(flip(disk, action, place.name(), found(disk, place, then)));
      }
      return Optional.of(
          flip
              ? flip(disk, action, place.name(), place.end() * millionths / 1_000_000)
              : cut(disk, action, place.name(), 1 + (place.end() - 1) * millionths / 1_000_000));
    }

    /** The place that is most like the one that was damaged in an earlier run. */
    private static long found(NodeDisk disk, Place place, DamagedPlace then) throws IOException {
      long from = Math.clamp(then.offset() - DamagedPlace.WINDOW, 0, place.end() - 1);
      int length = (int) Math.min(2L * DamagedPlace.WINDOW, place.end() - from);
      return then.find(disk.access().read(place.name(), from, length), from);
    }

    private static DamagedPlace place(NodeDisk disk, String name, long offset) throws IOException {
      long from = Math.max(0, offset - DamagedPlace.REACH);
      long until = Math.min(disk.access().size(name), offset + DamagedPlace.REACH + 1);
      byte[] around = disk.access().read(name, from, (int) (until - from));
      return new DamagedPlace(name, offset, DamagedPlace.beside(around, (int) (offset - from)));
    }

    private static Damage flip(NodeDisk disk, FaultAction action, String name, long offset)
        throws IOException {
      int bit = (int) action.figure("bit", 0);
      byte[] before = disk.access().read(name, offset, 1);
      DamagedPlace place = place(disk, name, offset);
      disk.calls().damage(name, damages -> damages.flip(action.id(), offset, bit));
      return new Damage(
          disk,
          action.id(),
          "bit %d of byte %d of %s is flipped".formatted(bit, offset, name),
          place.details(),
          () -> !Arrays.equals(before, disk.access().read(name, offset, 1)));
    }

    private static Damage cut(NodeDisk disk, FaultAction action, String name, long end)
        throws IOException {
      long before = disk.access().size(name);
      disk.calls().damage(name, damages -> damages.cut(action.id(), end));
      return new Damage(
          disk,
          action.id(),
          "%s ends at byte %d and not at %d".formatted(name, end, before),
          Map.of(),
          () -> disk.access().size(name) == end && end < before);
    }

    private static List<Place> places(NodeDisk disk, DurableFiles files, boolean flip)
        throws IOException {
      List<Place> places = new ArrayList<>();
      for (int i = 0; i < files.log().size(); i++) {
        String name = files.log().get(i);
        boolean newest = i == files.log().size() - 1;
        FaultyDisk.Extent extent = disk.calls().extent(name);
        if (!newest || flip) {
          places.add(new Place(name, newest ? extent.settled() : extent.durable()));
        }
      }
      for (String name : files.snapshot()) {
        places.add(new Place(name, disk.calls().extent(name).durable()));
      }
      places.removeIf(place -> place.end() < 2);
      return places;
    }

    FileDamages.State undo() {
      return disk.calls().mend(fault);
    }

    /**
     * Where a bit was flipped, so that a later run can find the place that means the same: files
     * are of another length then, but the same field of a record has the same neighbours.
     *
     * @param file the file's name
     * @param offset the byte's
     * @param beside the bytes around it, as many before it as behind it, without itself
     */
    record DamagedPlace(String file, long offset, byte[] beside) {
      /** How many bytes are looked at on each side. */
      static final int REACH = 8;

      /** So much of a file is searched on each side of the old offset. */
      static final int WINDOW = 1 << 20;

      private static final String FILE = "damagedFile";
      private static final String OFFSET = "damagedByte";
      private static final String BESIDE = "damagedBeside";

      /** The place that an earlier run tells of, or null. */
      static @Nullable DamagedPlace of(FaultAction action) {
        Map<String, Object> told = action.parameters();
        if (told.get(FILE) instanceof String file
            && told.get(OFFSET) instanceof Number offset
            && told.get(BESIDE) instanceof String beside
            && beside.length() == 4 * REACH) {
          return new DamagedPlace(file, offset.longValue(), HexFormat.of().parseHex(beside));
        }
        return null;
      }

      /** What the nemesis writes down of it. */
      Map<String, Object> details() {
        return new TreeMap<>(
            Map.of(FILE, file, OFFSET, offset, BESIDE, HexFormat.of().formatHex(beside)));
      }

      /**
       * The bytes around one. There are none before the first and behind the last: they count as 0.
       */
      static byte[] beside(byte[] content, int at) {
        byte[] beside = new byte[2 * REACH];
        for (int i = 0; i < beside.length; i++) {
          int from = at + (i < REACH ? i - REACH : i - REACH + 1);
          beside[i] = from >= 0 && from < content.length ? content[from] : 0;
        }
        return beside;
      }

      /**
       * The byte with the most equal neighbours, of several the one next to the old offset.
       *
       * @param content a part of the file
       * @param from where in the file that part begins
       * @return an offset in the file
       */
      long find(byte[] content, long from) {
        long best = Math.clamp(offset, from, from + content.length - 1);
        int most = 0;
        for (int at = 0; at < content.length; at++) {
          byte[] here = beside(content, at);
          int equal = 0;
          for (int i = 0; i < here.length; i++) {
            equal += here[i] == beside[i] ? 1 : 0;
          }
          boolean nearer = Math.abs(from + at - offset) < Math.abs(best - offset);
          if (equal > most || (equal == most && nearer)) {
            most = equal;
            best = from + at;
          }
        }
        return best;
      }
    }
  }
}
