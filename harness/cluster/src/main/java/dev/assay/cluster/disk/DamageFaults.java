package dev.assay.cluster.disk;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.Excuses;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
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
 * {@code bit-flip} and {@code truncate}: kills a node, {@linkplain Damage damages} a file where the
 * node must detect it, and restarts the node. Healing kills it, removes the damage and restarts it.
 * The node's own changes to the file stay; if they preserve part of the damage, the fault continues
 * to excuse the node's exit.
 */
final class DamageFaults implements FaultFamily {
  static final Set<ActionKind> KINDS = Set.of(ActionKind.BIT_FLIP, ActionKind.TRUNCATE);

  private static final String NOTHING =
      " has no data to damage (Assay damages only data that the server must verify)";

  private final Map<String, NodeDisk> disks;
  private final NodeFaults processes;

  private final Map<Integer, Map<String, Damage>> damages = new ConcurrentHashMap<>();

  DamageFaults(Map<String, NodeDisk> disks, NodeFaults processes) {
    this.disks = disks;
    this.processes = processes;
    processes.beforeKill(name -> Objects.requireNonNull(disks.get(name)).killing());
    processes.beforeRestart(name -> Objects.requireNonNull(disks.get(name)).restarting());
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {

    for (String name : action.nodes()) {
      Set<Integer> holders = processes.holders(name, action.id());
      NodeDisk disk = Objects.requireNonNull(disks.get(name), name);
      if (!holders.isEmpty()) {
        return Evidence.skipped(name + " is kept down by other faults, with ids " + holders);
      }
      boolean flip = action.kind() == ActionKind.BIT_FLIP;
      DurableFiles files = checkedFiles(name, disk);
      if (DamageTarget.all(disk, files, flip).isEmpty()) {
        return Evidence.inapplicableNow(name + obstacle(files, flip));
      }
    }
    List<Evidence> parts = new ArrayList<>();
    for (String name : action.nodes()) {
      parts.add(damaged(action, name, Objects.requireNonNull(disks.get(name))));
    }
    return Evidence.all(parts, ", ");
  }

  private DurableFiles checkedFiles(String node, NodeDisk disk) throws IOException {
    ServerDefinition server = processes.node(node).server();
    return server.ability(Abilities.CheckedFiles.class).orElseThrow().durableFiles(disk.files());
  }

  /** Why none of the files can be damaged, to follow the node's name. */
  private static String obstacle(DurableFiles files, boolean flip) {
    if (files.log().isEmpty() && files.snapshot().isEmpty()) {
      return " has no file in its data folder that matches the declared log files";
    }
    return flip
        ? " has synced too little of its log: only data that precedes later synced writes is"
            + " damaged"
        : " has finished none of its checked files, and a live log is never truncated because that"
            + " looks like a crash during a write; make the server start new log files sooner, or"
            + " use bit-flip";
  }

  /** Damages a file of the node and starts the node on it; returns whether both happened. */
  private Evidence damaged(FaultAction action, String name, NodeDisk disk)
      throws IOException, InterruptedException {
    processes.node(name).excuses().add(action.id(), Excuses.Scope.FAIL_STOP);
    processes.forbid(name, action.id());
    Evidence killed = processes.kill(action.on(List.of(name)));
    List<String> seen = new ArrayList<>(List.of(killed.proof()));
    Optional<Damage> damage =
        killed.proven() ? Damage.to(disk, checkedFiles(name, disk), action) : Optional.empty();
    boolean there = damage.isPresent() && damage.get().sign().holds();
    Map<String, Object> details = damage.map(Damage::details).orElse(Map.of());
    seen.add(damage.map(own -> "on " + name + ", " + own.what()).orElse(name + NOTHING));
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
              case ANSWERS -> " runs with the damaged file";
              case DOES_NOT_ANSWER -> " does not respond after a restart with the damaged file";
              case HELD -> " is kept down by another fault and has not read the file";
            });
    return new Evidence(there && tried != NodeFaults.Tried.HELD, String.join("; ", seen), details);
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    var _ = processes.kill(action);
    Map<String, Damage> own = Objects.requireNonNullElse(damages.remove(action.id()), Map.of());
    List<String> seen = new ArrayList<>();
    Set<String> left = new TreeSet<>();
    for (Map.Entry<String, Damage> each : own.entrySet()) {
      FileDamages.State became = each.getValue().undo();
      if (became == FileDamages.State.CONTINUED
          && checkedFiles(each.getKey(), each.getValue().disk()).replicated().isEmpty()) {
        left.add(each.getKey());
      }
      seen.add(
          switch (became) {
            case SHOWN -> "the file of " + each.getKey() + " is restored";
            case REPLACED -> each.getKey() + " has replaced the damaged data itself";
            case CONTINUED ->
                each.getKey() + " has written to the damaged file, so Assay cannot undo the damage";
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
    return new Evidence(left.isEmpty() && again.proven(), String.join("; ", seen), details);
  }

  /**
   * Damage to a {@link DamageTarget} of a stopped node. {@code details} holds the location, so that
   * a later run can repeat it. {@code sign} tests whether a reader of the file sees the damage.
   */
  record Damage(
      NodeDisk disk, int fault, String what, Map<String, Object> details, Deadline.Condition sign) {
    /** Damages one of the files; empty if none is eligible. */
    static Optional<Damage> to(NodeDisk disk, DurableFiles files, FaultAction action)
        throws IOException {
      boolean flip = action.kind() == ActionKind.BIT_FLIP;
      List<DamageTarget> places = DamageTarget.all(disk, files, flip);
      if (places.isEmpty()) {
        return Optional.empty();
      }
      DamageTarget drawn =
          places.get((int) Math.floorMod(action.figure("file", 0), (long) places.size()));
      @Nullable DamagedPlace then = DamagedPlace.of(action);
      List<String> named = action.texts("named");
      DamageTarget place =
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
      long from = flip ? place.from() : 1;
      long offset = from + (place.end() - from) * millionths / 1_000_000;
      return Optional.of(
          flip
              ? flip(disk, action, place.name(), offset)
              : cut(disk, action, place.name(), offset));
    }

    /** The offset that best matches the one damaged in the run being repeated. */
    private static long found(NodeDisk disk, DamageTarget place, DamagedPlace then)
        throws IOException {
      long from = Math.clamp(then.offset() - DamagedPlace.WINDOW, place.from(), place.end() - 1);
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
          "bit %d of byte %d of the file %s is flipped".formatted(bit, offset, name),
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
          "the file %s is truncated to %d bytes (from %d)".formatted(name, end, before),
          Map.of(),
          () -> disk.access().size(name) == end && end < before);
    }

    FileDamages.State undo() {
      return disk.calls().removeDamage(fault);
    }

    /**
     * The location of a flipped bit, from which a later run finds the equivalent offset: file
     * lengths differ between runs, but the same field of a record has the same neighbours. {@code
     * beside} holds equally many bytes before and after {@code offset}, without that byte.
     */
    record DamagedPlace(String file, long offset, byte[] beside) {
      /** The number of bytes compared on each side. */
      static final int REACH = 8;

      /** The number of bytes searched on each side of the old offset. */
      static final int WINDOW = 1 << 20;

      private static final String FILE = "damagedFile";
      private static final String OFFSET = "damagedByte";
      private static final String BESIDE = "damagedBeside";

      /** The location that the run being repeated recorded, or null. */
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

      /** The details that the nemesis records. */
      Map<String, Object> details() {
        return new TreeMap<>(
            Map.of(FILE, file, OFFSET, offset, BESIDE, HexFormat.of().formatHex(beside)));
      }

      /** The bytes around {@code at}, padded with zeros beyond the content. */
      static byte[] beside(byte[] content, int at) {
        byte[] beside = new byte[2 * REACH];
        for (int i = 0; i < beside.length; i++) {
          int from = at + (i < REACH ? i - REACH : i - REACH + 1);
          beside[i] = from >= 0 && from < content.length ? content[from] : 0;
        }
        return beside;
      }

      /**
       * The file offset with the most matching neighbours; ties go to the one nearest the old
       * offset. {@code content} is the part of the file that starts at {@code from}.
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
