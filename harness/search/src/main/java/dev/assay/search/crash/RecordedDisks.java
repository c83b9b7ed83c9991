package dev.assay.search.crash;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.cluster.disk.DiskImage;
import dev.assay.cluster.disk.DiskJournal;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.cluster.disk.DiskPlayback;
import dev.assay.core.run.PrivateFiles;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.CrashHistory;
import dev.assay.engine.CrashState;
import dev.assay.search.trial.StateCut;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Plays back the disks of a recorded run together, to list and to write its crash states. */
public final class RecordedDisks implements AutoCloseable {
  /** A field of the event of a kill that has interrupted a sync. */
  static final String BEFORE_SYNC = "beforeSync";

  /** Another field of that event: the file, if the sync belongs to normal operation. */
  static final String DATA_FILE = "dataFile";

  private static final int MOST_LOG_BYTES = 1 << 18;
  private static final int MOST_UNSYNCED = 8;
  private static final int SHOWN_CALLS = 8;

  private final RunFiles run;
  private final RunDescription description;
  private final Map<String, DiskPlayback> disks = new TreeMap<>();
  private final List<Entry> history;

  /**
   * The time of the first fault, by which everything counts as written back. A file that the first
   * start never syncs would otherwise fail every power loss, and hide all other bugs. A recovery
   * follows its crash at once, so nothing is written back in between.
   */
  private final long agedNanos;

  private long nanos;

  public RecordedDisks(Path folder) throws IOException {
    run = new RunFiles(folder);
    description = RunSpecJson.read(run.run());
    history = History.read(run.history()).entries();
    boolean recovers = !Events.crashes(history).isEmpty();
    agedNanos =
        history.stream()
            .filter(
                entry -> entry.actor() instanceof Actor.Nemesis && entry.type() == EntryType.INVOKE)
            .filter(_ -> !recovers)
            .mapToLong(Entry::time)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    for (String node : description.spec().nodeNames()) {
      disks.put(node, new DiskPlayback(journal(run, node)));
    }
  }

  public static Path journal(RunFiles run, String node) {
    return run.nodes().resolve(node).resolve(DiskJournal.FILE);
  }

  /** Instants must not decrease. */
  void advanceTo(long instant) throws IOException {
    for (DiskPlayback disk : disks.values()) {
      if (nanos <= agedNanos && agedNanos < instant) {
        disk.advanceTo(agedNanos);
        disk.writeBack();
      }
      disk.advanceTo(instant);
    }
    nanos = instant;
  }

  /** Each node's disk after a crash at the current instant. */
  Map<String, DiskImage> after(DiskLoss loss) {
    Seed seed = new Seed(description.spec().seed()).fork(nanos);
    Map<String, DiskImage> images = new TreeMap<>();
    disks.forEach(
        (node, disk) -> images.put(node, disk.after(loss, seed.fork(node).random().nextLong())));
    return images;
  }

  /** Computes a state of this recording, and writes it to an empty folder. */
  public CrashState write(StateCut cut, Path folder) throws IOException {
    advanceTo(cut.nanos());
    CrashState state = new CrashState(folder);
    state.withholdDisks(disks.keySet().stream().filter(this::isPrivate).toList());
    for (Map.Entry<String, DiskImage> each : after(cut.loss()).entrySet()) {
      String node = each.getKey();
      state.writeNode(node, each.getValue(), disk(node).lastCalls());
      if (Files.exists(RunFiles.secret(run.folder(), node))) {
        Files.copy(RunFiles.secret(run.folder(), node), RunFiles.secret(folder, node));
      }
      Path earlier = new CrashState(run.state()).log(node);
      Files.write(
          state.log(node), Files.exists(earlier) ? Files.readAllBytes(earlier) : new byte[0]);
      long end = disk(node).logBytes();
      try (InputStream log =
          Files.newInputStream(run.nodes().resolve(node).resolve("server.log"))) {
        long skipped = log.skip(Math.max(0, end - MOST_LOG_BYTES));
        Files.write(
            state.log(node), log.readNBytes((int) (end - skipped)), StandardOpenOption.APPEND);
      }
    }
    state.writeRun(description, CrashHistory.cut(history, nanos, event(cut)));
    return state;
  }

  private boolean isPrivate(String node) {
    return PrivateFiles.isPrivate(
        run.folder(), run.nodes().resolve(node).resolve(DiskJournal.FILE));
  }

  private DiskPlayback disk(String node) {
    return Objects.requireNonNull(disks.get(node));
  }

  private List<String> unsynced(StateCut cut) {
    List<String> unsynced = new ArrayList<>();
    disks.forEach((node, disk) -> {
      List<String> all = disk.unsynced(cut.loss());
      if (!all.isEmpty() && cut.loss() != DiskLoss.KILL) {
        String more =
            all.size() > MOST_UNSYNCED ? "; and %d more".formatted(all.size() - MOST_UNSYNCED) : "";
        unsynced.add(
            node + ": " + String.join("; ", all.stream().limit(MOST_UNSYNCED).toList()) + more);
      }
    });
    return unsynced;
  }

  private Map<String, Object> event(StateCut cut) {
    List<String> unsynced = unsynced(cut);
    DiskPlayback own = disk(cut.node());
    List<String> calls =
        own.lastCalls().reversed().stream()
            .limit(SHOWN_CALLS)
            .map(call -> cut.node() + " at " + call)
            .toList();
    Map<String, Object> value = new LinkedHashMap<>();
    value.put(
        "text",
        "on all nodes, a "
            + cut.loss().word
            + own.callAt(nanos)
                .map(call -> ", just before " + cut.node() + " could " + call)
                .orElse(""));
    value.put("kind", cut.kind().word());
    if (cut.loss() == DiskLoss.KILL
        && own.callAt(nanos).filter(call -> call.startsWith("sync ")).isPresent()) {
      value.put(BEFORE_SYNC, true);
      StateCuts.unsyncedData(cut).ifPresent(file -> value.put(DATA_FILE, file));
    }
    if (!unsynced.isEmpty()
        && disks.values().stream().anyMatch(DiskPlayback::mayRelyOnMissedSyncs)) {
      value.put(Events.MISSED_SYNCS, true);
    }
    value.put("first", cut.first());
    value.put("unsynced", unsynced);
    value.put("calls", calls.reversed());
    return value;
  }

  @Override
  public void close() throws IOException {
    for (DiskPlayback disk : disks.values()) {
      disk.close();
    }
  }
}
