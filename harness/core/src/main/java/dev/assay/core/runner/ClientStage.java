package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.HistorySink;
import dev.assay.core.runner.Scheduler.OpenOperation;
import dev.assay.core.runner.Scheduler.Recorder;
import dev.assay.core.runner.Scheduler.SchedulerStep;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Outcome;
import dev.assay.core.view.Programs;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stage in which clients run: drives a scheduler, opens each slot's client on first use, and
 * closes all clients at the end.
 */
final class ClientStage {
  /** How long an omitted operation seems to take. */
  private static final long OMITTED_NANOS = 1_000_000;

  private final RunnerTasks turns;
  private final Client.Factory factory;
  private final Cluster cluster;
  private final Programs programs;
  private final Scheduler.Settings settings;
  private final Scheduler scheduler;
  private final @Nullable Client[] clients;
  private final NavigableSet<Long> wakes = new TreeSet<>();
  private final Journal journal;
  private final Runnable begun;
  private final Runnable done;
  private final Map<String, String> unserved = new TreeMap<>();
  private final Set<Long> omitted = new TreeSet<>();
  private @Nullable OperationChoice choice;
  private Journal ofOmitted;
  private boolean emitted;
  private boolean over;
  private boolean steered;
  private boolean opensSlowly;

  /**
   * Creates a stage that records in {@code journal}. It runs {@code begun} right after the first
   * invocation, and {@code done} once the generator is exhausted and no operation is open.
   */
  ClientStage(
      RunnerTasks turns,
      Runner.RunParts parts,
      Scheduler.Settings settings,
      Generator generator,
      Journal journal,
      Runnable begun,
      Runnable done) {
    this.turns = turns;
    this.factory = parts.clients();
    this.cluster = parts.cluster();
    this.programs = parts.programs();
    this.journal = journal;
    this.ofOmitted = journal;
    this.settings = settings;
    this.scheduler = new Scheduler(settings, generator, new Sessions());
    this.clients = new @Nullable Client[settings.slots()];
    this.begun = begun;
    this.done = done;
  }

  /** Adds the session of the slot's client to what the scheduler reports. */
  private final class Sessions implements Recorder {
    @Override
    public long nextOperation() {
      return journal.nextOperation();
    }

    @Override
    public Entry invoked(OpenOperation open) {
      if (choice != null && !choice.sends(open)) {
        omitted.add(open.op());
        return ofOmitted.invoked(open, "");
      }
      unserved.putIfAbsent(open.node(), "no answer to an operation");
      return journal.invoked(open, session(open.slot()));
    }

    @Override
    public Entry completed(OpenOperation open, Outcome outcome) {
      if (omitted.remove(open.op())) {
        return ofOmitted.completed(open, outcome, "", null);
      }
      switch (outcome) {
        case Outcome.Ok _ -> unserved.remove(open.node());
        case Outcome.Fail fail -> unserved.put(open.node(), fail.error());
        case Outcome.Info(String error, @Nullable Object _) -> unserved.put(open.node(), error);
      }
      return journal.completed(open, outcome, session(open.slot()), answeredBy(open.slot()));
    }
  }

  /** Sends only the chosen operations, if there is a choice. {@code others} sees the rest. */
  void limitTo(@Nullable OperationChoice operations, HistorySink others) {
    choice = operations;
    ofOmitted = new Journal(turns, others);
  }

  void start() {
    pump();
  }

  /** Whether this stage had a client that is {@link SlowToOpen}. */
  boolean opensSlowly() {
    return opensSlowly;
  }

  /**
   * Opens every slot's client, and runs {@code then} when all are open, or after {@code mostNanos}.
   * A client that fails to open reports that in its first operation.
   */
  void openAll(long mostNanos, Runnable then) {
    Set<Integer> opening = new TreeSet<>();
    for (int slot = 0; slot < clients.length; slot++) {
      if (tryToOpen(slot) instanceof SlowToOpen slow) {
        Integer awaited = slot;
        opening.add(awaited);
        slow.open(() ->
            turns.post(() -> {
              if (opening.remove(awaited) && opening.isEmpty()) {
                then.run();
              }
            }));
      }
    }
    if (opening.isEmpty()) {
      then.run();
      return;
    }
    turns.after(
        mostNanos,
        () -> {
          if (!opening.isEmpty()) {
            opening.clear();
            then.run();
          }
        });
  }

  boolean isOpening(int slot) {
    return clients[slot] instanceof SlowToOpen slow && slow.isOpening();
  }

  private @Nullable Client tryToOpen(int slot) {
    try {
      return client(slot, settings.firstProcess() + slot, settings.nodeOf(slot));
    } catch (RuntimeException | Error _) {
      // The slot's first operation tries again, and records the error.
      return null;
    }
  }

  /** Polls the generator again. While it {@code steers}, clients hardly pause after errors. */
  void steer(boolean steers) {
    steered = steers;
    scheduler.steered(steers);
    pump();
  }

  /** Records an open operation as unknown, and replaces its client. */
  void giveUp(long op) {
    if (settings.resident()) {
      open().stream().filter(it -> it.op() == op).forEach(it -> endClient(it.slot(), "timeout"));
    } else if (!over) {
      scheduler.completed(turns.now(), op, new Outcome.Info("timeout"));
      pump();
    }
  }

  /** Closes a resident client and records that. The slot's next operation opens a new one. */
  void endClient(int slot, String why) {
    if (!over) {
      scheduler.retire(turns.now(), slot, why);
      recordEnd(slot, why);
      pump();
    }
  }

  private void recordEnd(int slot, String why) {
    closeClient(slot);
    Map<String, Object> value = new TreeMap<>(Map.of("detail", why));
    value.put("client", (long) slot);
    Entry event = journal.event(new Actor.Nemesis(), LockStates.CLIENT_ENDED, value);
    scheduler.noticed(turns.now(), event);
  }

  /** Changes the scheduler, unless the stage is over, and lets it go on. */
  void change(Consumer<Scheduler> change) {
    if (!over) {
      change.accept(scheduler);
      pump();
    }
  }

  List<OpenOperation> open() {
    return over ? List.of() : scheduler.openOperations();
  }

  boolean isOver() {
    return over;
  }

  boolean isExhausted() {
    return scheduler.isExhausted();
  }

  /** Starts no more operations; the stage is done when the open ones complete or time out. */
  void stop() {
    scheduler.stop();
    pump();
  }

  /** Ends at once: records open operations as unknown, and does not run {@code done}. */
  void abandon(String why) {
    if (!over) {
      over = true;
      scheduler.abandon(turns.now(), why);
      closeQuietly();
    }
  }

  /** Closes the clients and writes nothing more. */
  void closeQuietly() {
    over = true;
    for (int slot = 0; slot < clients.length; slot++) {
      closeClient(slot);
    }
  }

  /** A process number above all those used so far. */
  int unusedProcess() {
    return scheduler.unusedProcess();
  }

  /** The nodes whose last operation has not succeeded, each with its error. */
  Map<String, String> unserved() {
    return new TreeMap<>(unserved);
  }

  private void pump() {
    while (!over) {
      switch (scheduler.next(turns.now())) {
        case OpenOperation open -> dispatch(open);
        case SchedulerStep.Replace(int slot) -> closeClient(slot);
        case SchedulerStep.Wait(long until) -> {
          wakeAt(until);
          return;
        }
        case SchedulerStep.Finished _ -> {
          closeQuietly();
          done.run();
        }
      }
    }
  }

  /**
   * Sets no timer if an earlier one is pending, since that one polls again. With one timer per
   * wait, timers would pile up behind long deadlines.
   */
  private void wakeAt(long nanos) {
    if (nanos == Long.MAX_VALUE || (!wakes.isEmpty() && wakes.first() <= nanos)) {
      return;
    }
    wakes.add(nanos);
    turns.at(
        nanos,
        () -> {
          wakes.remove(nanos);
          pump();
        });
  }

  private void dispatch(OpenOperation open) {
    if (!emitted) {
      emitted = true;
      begun.run();
    }
    if (omitted.contains(open.op())) {
      turns.after(OMITTED_NANOS, () -> complete(open, new Outcome.Ok(null, null)));
      return;
    }
    Client client;
    try {
      client = client(open.slot(), open.process(), open.node());
    } catch (RuntimeException | Error e) {
      complete(open, new Outcome.Fail("no client: " + ErrorText.of(e), false));
      return;
    }
    try {
      if (steered && client instanceof PausingClient pausing) {
        pausing.invokePromptly(open.operation(), outcome -> complete(open, outcome));
      } else {
        client.invoke(open.operation(), outcome -> complete(open, outcome));
      }
    } catch (RuntimeException | Error e) {
      // The client may be a plugin, and may have sent the operation before it threw.
      complete(open, new Outcome.Info("the client threw " + ErrorText.of(e)));
    }
  }

  private Client client(int slot, int process, String node) {
    @Nullable Client client = clients[slot];
    if (client == null) {
      Client opened =
          settings.resident()
              ? ScopedValue.where(ClientSite.CURRENT, cluster.site(programs.first(slot)))
                  .call(() -> factory.open(process, node))
              : factory.open(process, node);
      opened.listen(notice -> noticed(slot, process, node, opened, notice));
      opensSlowly |= opened instanceof SlowToOpen;
      clients[slot] = opened;
      client = opened;
    }
    return client;
  }

  private void complete(OpenOperation open, Outcome outcome) {
    turns.post(() -> {
      if (!over) {
        boolean current = scheduler.process(open.slot()) == open.process();
        scheduler.completed(turns.now(), open.op(), outcome);
        if (settings.resident()
            && current
            && outcome instanceof Outcome.Info(String why, @Nullable Object _)
            && clients[open.slot()] instanceof Breakable client
            && client.isBroken()) {
          recordEnd(open.slot(), why);
        }
        pump();
      }
    });
  }

  /** Records a notice under the process that the client was opened for, unless it is closed. */
  @SuppressWarnings("ReferenceEquality") // This very client, not one like it.
  private void noticed(int slot, int process, String node, Client client, Client.Notice notice) {
    String session = client.session();
    turns.post(() -> {
      if (!over && clients[slot] == client) {
        int current = settings.resident() ? scheduler.process(slot) : process;
        Entry event = journal.noticed(current, node, session, notice);
        scheduler.noticed(turns.now(), event);
        pump();
      }
    });
  }

  private String session(int slot) {
    @Nullable Client client = clients[slot];
    return client == null ? "" : client.session();
  }

  /** The value of {@link Entry#answeredBy} for the slot's latest operation. */
  private @Nullable String answeredBy(int slot) {
    @Nullable Client client = clients[slot];
    String stated = client == null ? "" : client.answeredBy();
    if (!stated.isEmpty() && cluster.nodes().contains(stated)) {
      return stated;
    }
    return cluster.clientsFollowLeader() ? "" : null;
  }

  private void closeClient(int slot) {
    @Nullable Client client = clients[slot];
    clients[slot] = null;
    if (client != null) {
      client.close();
    }
  }
}
