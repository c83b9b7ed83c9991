package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.situation.Outage;
import dev.assay.checker.situation.OutageMeter;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes and reads a register of its own while the {@link OutageMeter} sees no success. The
 * workload's clients may all be waiting for requests that a dead leader took along, so a probe
 * never waits behind another: it uses an idle client, or opens a new one. Confined to the driver.
 */
public final class OutageProbes {
  /** The time between two probes of one kind, and so the resolution of an outage. */
  private static final long TICK_NANOS = 15_000_000;

  /** Of each kind. With one more, the client that has waited longest is closed. */
  private static final int MOST_CLIENTS = 12;

  private static final int MOST_COSTLY_CLIENTS = 4;

  /** Programs start at most this many of their start-up times apart, to spare the processors. */
  private static final int STARTS_APART = 4;

  /** On virtual time, a start costs far more processor time than it seems to take. */
  private static final int VIRTUAL_STARTS_APART = 20;

  private static final long FIRST_START_NANOS = 2_000_000_000;

  /** At the usual pace, the handshakes of secured clients would keep the servers from serving. */
  private static final long SECURED_APART_NANOS = 500_000_000;

  private static final int FIRST_PROCESS = 2 * Actor.Client.FIRST_OBSERVER;
  private static final String KEY = "probe";

  private final OutageMeter meter = new OutageMeter();
  private final Source source;
  private final RunnerTasks turns;
  private final Journal journal;
  private final List<String> nodes;
  private final Lane writes = new Lane(Outage.Until.WRITE);
  private final List<Lane> lanes = List.of(writes, new Lane(Outage.Until.READ));
  private boolean setUp;
  private boolean ticking;
  private boolean closed;
  private int opened;

  /** The least time between two starts of a lane's programs; -1 until one has started. */
  private long spacingNanos = -1;

  private long written;

  /**
   * The clients of the probes, which perform the operations of the workload {@code register}.
   *
   * @param programs whether each is a program, which is slow to start and needs no set-up
   * @param secured whether each begins with a TLS handshake or a login
   */
  public record Source(Client.Factory clients, boolean programs, boolean secured) {}

  OutageProbes(Source source, RunnerTasks turns, Journal journal, List<String> nodes) {
    this.source = source;
    this.turns = turns;
    this.journal = journal;
    this.nodes = nodes;
    this.setUp = source.programs;
  }

  /** Receives every history entry. */
  void accept(Entry entry) {
    meter.accept(entry);
    if (entry.type() == EntryType.EVENT && entry.f().equals(Events.PHASE)) {
      if ("final".equals(entry.value())) {
        close();
      } else if ("main".equals(entry.value())) {
        // This sets the register up, or shows how long a program takes to start.
        turns.post(writes::probe);
      }
    }
    if (!ticking && meter.isWatching()) {
      ticking = true;
      turns.after(TICK_NANOS, this::tick);
    }
  }

  private void tick() {
    ticking = !closed && meter.isWatching();
    if (ticking) {
      lanes.stream()
          .filter(it -> meter.awaits(it.kind, turns.now() - TICK_NANOS))
          .forEach(Lane::probe);
      turns.after(TICK_NANOS, this::tick);
    } else if (!source.programs) {
      // The next fault must not find connections that this one has broken.
      lanes.forEach(Lane::closeAll);
    }
  }

  void close() {
    closed = true;
    lanes.forEach(Lane::closeAll);
  }

  private static final class Prober {
    final Client client;
    final String node;
    boolean busy;

    Prober(Client client, String node) {
      this.client = client;
      this.node = node;
    }
  }

  /** The probes of one kind. */
  private final class Lane {
    final Outage.Until kind;

    /** The one that was used longest ago comes first. */
    private final SequencedSet<Prober> probers = new LinkedHashSet<>();

    private long nextOpeningNanos;
    private long nextSecuredNanos;
    private int turn;

    Lane(Outage.Until kind) {
      this.kind = kind;
    }

    void probe() {
      List<String> up = nodes.stream().filter(it -> !meter.isRemoved(it)).toList();
      if (closed || up.isEmpty()) {
        return;
      }
      String node = up.get(turn++ % up.size());
      Optional<Prober> idle =
          probers.stream().filter(it -> it.node.equals(node) && !it.busy).findFirst();
      if (idle.isPresent()) {
        send(idle.get());
      } else if (turns.now() >= Math.max(nextOpeningNanos, nextSecuredNanos)) {
        open(node);
      }
    }

    private void open(String node) {
      if (probers.size()
          >= (source.programs || source.secured ? MOST_COSTLY_CLIENTS : MOST_CLIENTS)) {
        drop(probers.getFirst());
      }
      Prober prober;
      try {
        prober = new Prober(source.clients.open(FIRST_PROCESS + opened++, node), node);
      } catch (RuntimeException _) {
        // The workload's clients report that, and the outage then rests on their successes.
        return;
      }
      prober.client.listen(_ -> {});
      if (prober.client instanceof SlowToOpen slow) {
        sendOnceOpen(prober, slow);
      } else {
        send(prober);
      }
      if (source.secured) {
        nextSecuredNanos = turns.now() + SECURED_APART_NANOS;
      }
    }

    /** Opening includes a first read, which may be lost like any request. */
    private void sendOnceOpen(Prober prober, SlowToOpen slow) {
      long since = turns.now();
      int apart = Machine.current().isVirtual() ? VIRTUAL_STARTS_APART : STARTS_APART;
      nextOpeningNanos =
          since + (!source.programs ? 0 : spacingNanos < 0 ? FIRST_START_NANOS : spacingNanos);
      prober.busy = true;
      probers.add(prober);
      slow.open(() ->
          turns.post(() -> {
            if (probers.contains(prober)) {
              long spacing = Math.max(2 * TICK_NANOS, apart * (turns.now() - since));
              spacingNanos = spacingNanos < 0 ? spacing : Math.min(spacingNanos, spacing);
              nextOpeningNanos = Math.min(nextOpeningNanos, since + spacingNanos);
              send(prober);
            }
          }));
    }

    private void send(Prober prober) {
      Operation operation =
          !setUp
              ? Operation.SET_UP
              : new Operation(
                  kind.word(), KEY, kind == Outage.Until.READ ? null : (Object) written++);
      long sent = turns.now();
      Consumer<Outcome> done = it -> turns.post(() -> completed(prober, operation, sent, it));
      prober.busy = true;
      probers.addLast(prober);
      try {
        if (prober.client instanceof PausingClient pausing) {
          pausing.invokePromptly(operation, done);
        } else {
          prober.client.invoke(operation, done);
        }
      } catch (RuntimeException e) {
        done.accept(new Outcome.Info(ErrorText.of(e)));
      }
    }

    private void completed(Prober prober, Operation operation, long sentNanos, Outcome outcome) {
      if (!probers.contains(prober)) {
        return;
      }
      prober.busy = false;
      if (outcome instanceof Outcome.Info) {
        drop(prober);
      } else if (outcome instanceof Outcome.Ok && operation.equals(Operation.SET_UP)) {
        setUp = true;
        drop(prober);
      } else if (outcome instanceof Outcome.Ok && meter.isWatching()) {
        Map<String, Object> value = new TreeMap<>(Map.of("node", prober.node));
        value.put(OutageMeter.OPERATION, kind.word());
        value.put(OutageMeter.SENT, sentNanos);
        journal.event(OutageMeter.PROBE, value);
      }
    }

    private void drop(Prober prober) {
      probers.remove(prober);
      prober.client.close();
    }

    void closeAll() {
      List.copyOf(probers).forEach(this::drop);
    }
  }
}
