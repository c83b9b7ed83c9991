package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A few configuration keys that change occasionally, and clients that watch them all. The final
 * phase reads each key on every node, changes it once more, and reads it again after a sync in the
 * same session, which must then have been notified and must see the last value.
 */
public final class ConfigWorkload extends BuiltInWorkload {

  public ConfigWorkload() {
    var draft = new WorkloadDescriptor.Draft("config", "write", "observe");
    draft.description =
        "Change keys that all clients watch; a client reads a key again when its watch fires";
    draft.suiteFaults =
        List.of(FaultKind.ISOLATE_CLIENTS, FaultKind.RESET, FaultKind.ROLLING_RESTART);
    draft.reads = List.of(WatchWorkload.OBSERVE);
    draft.afterCrash =
        toLatestKeys("k0", (key, value) -> new Operation(WatchWorkload.WRITE, key, value));
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new ConfigGenerator(new Dice(seed), 0, Map.of(), ClientPauses.NONE);
  }

  @Override
  public Generator finalReads(List<String> keys) {
    List<Operation> changes = new ArrayList<>();
    for (String key : keys) {
      changes.add(new Operation(WatchWorkload.WRITE, key, -1L - changes.size()));
    }
    Generator looks = onEachNode(keys, WatchWorkload.OBSERVE, WatchWorkload.SYNCED);
    return Generators.phases(looks, Generators.sequence(changes), looks);
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    new WatchWorkload().execute(operation, conversation);
  }

  /**
   * Every client reads and watches every key, and rereads it when notified; some also write. After
   * a while without a notification a client rereads the key after a sync, which exposes missed
   * events.
   *
   * @param changes the number of writes so far, which is also the next value
   * @param watchers by slot; a missing slot has read nothing yet
   * @param pauses the writers' pauses
   */
  record ConfigGenerator(
      Dice dice, long changes, Map<Integer, Watcher> watchers, ClientPauses pauses)
      implements ClientGenerator {
    private static final List<String> KEYS = List.of("k0", "k1", "k2");
    private static final long PATIENCE_NANOS = 1_500_000_000;
    private static final long FAILURE_PAUSE_NANOS = 50_000_000;
    private static final long WRITER_PAUSE_NANOS = 100_000_000;

    /** When a process next reads each key; keys that are missing are read at once. */
    record Watcher(int process, Map<String, Long> nextNanos) {
      static Watcher fresh(int process) {
        return new Watcher(process, Map.of());
      }

      /** Sets when the key is read next; null means at once. */
      Watcher at(String key, @Nullable Long nanos) {
        return new Watcher(process, Maps.with(nextNanos, key, nanos));
      }
    }

    /** A candidate operation for a process. */
    private record Choice(int process, Operation operation) {}

    @Override
    public Next next(Context context) {
      RandomGenerator random = dice.random();
      ClientPauses.Ready writers = pauses.ready(context);
      List<Choice> choices = new ArrayList<>();
      long earliest = writers.nextNanos();
      for (int process : context.free()) {
        Watcher watcher = watcher(context, process);
        for (String key : KEYS) {
          Long due = watcher.nextNanos().get(key);
          if (due == null || due <= context.nowNanos()) {
            Object how = due == null ? null : WatchWorkload.SYNCED;
            choices.add(new Choice(process, new Operation(WatchWorkload.OBSERVE, key, how)));
          } else {
            earliest = Math.min(earliest, due);
          }
        }
        if (writes(context, process) && writers.processes().contains(process)) {
          String key = KEYS.get(random.nextInt(KEYS.size()));
          choices.add(new Choice(process, new Operation(WatchWorkload.WRITE, key, changes)));
        }
      }
      if (choices.isEmpty()) {
        return new Next.Pending(earliest, this);
      }
      Choice choice = choices.get(random.nextInt(choices.size()));
      long next = choice.operation().f().equals(WatchWorkload.WRITE) ? changes + 1 : changes;
      return new Next.Emit(
          choice.operation(),
          choice.process(),
          context.nowNanos(),
          new ConfigGenerator(dice.next(), next, watchers, pauses));
    }

    private Watcher watcher(Context context, int process) {
      Watcher watcher = watchers.get(process % context.slots());
      return watcher == null || watcher.process() != process ? Watcher.fresh(process) : watcher;
    }

    /** Every second client of a node writes; all do if no node has more than one client. */
    private static boolean writes(Context context, int process) {
      int nodes = context.nodes().size();
      return context.slots() <= nodes || process % context.slots() / nodes % 2 == 1;
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      int slot = process % context.slots();
      Watcher watcher = after(watcher(context, process), context.nowNanos(), entry);
      boolean wrote = entry.type().completes() && entry.f().equals(WatchWorkload.WRITE);
      long pause = wrote ? dice.random().nextLong(WRITER_PAUSE_NANOS) : 0;
      ClientPauses later = wrote ? pauses.until(slot, context.nowNanos() + pause) : pauses;
      return new ConfigGenerator(dice, changes, Maps.with(watchers, slot, watcher), later);
    }

    /** The watcher after one of its process's entries. */
    private static Watcher after(Watcher watcher, long now, Entry entry) {
      String key = Objects.requireNonNullElse(entry.key(), "");
      boolean looks = entry.f().equals(WatchWorkload.OBSERVE);
      return switch (entry.type()) {
        case INVOKE -> looks ? watcher.at(key, now + PATIENCE_NANOS) : watcher;
        case OK -> watcher;
        case FAIL -> looks ? watcher.at(key, now + FAILURE_PAUSE_NANOS) : watcher;
        case INFO -> Watcher.fresh(watcher.process());
        case EVENT -> {
          if (Notices.isOver(entry)) {
            yield Watcher.fresh(watcher.process());
          }
          yield entry.f().equals(Notices.WATCH) ? watcher.at(key, null) : watcher;
        }
      };
    }
  }
}
