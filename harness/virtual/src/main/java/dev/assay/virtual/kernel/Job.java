package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.ProcStatus;
import dev.assay.virtual.net.ClientLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A started program, with all processes that descend from it. */
public final class Job {
  final Guest guest;
  final List<GuestProcess> processes = new ArrayList<>();

  /** Null unless it is a client program or a hook that is still starting. */
  @Nullable TemplatePoint startup;

  /** The nodes whose exits its gaps could explain, if it is a hook. */
  List<String> actsOn = List.of();

  /** Its guest's, unless it is a resident client. */
  GuestClock clock;

  @Nullable ClientLink link;

  /** Its threads that would be ready to run if it were not paused. */
  final List<GuestThread> held = new ArrayList<>();

  /** Null unless it is a resident client. */
  @Nullable Races races;

  private int pauses;
  private final List<Runnable> listeners = new ArrayList<>();
  private @Nullable GuestProcess first;
  private boolean outlived;
  private OptionalInt exit = OptionalInt.empty();

  Job(Guest guest) {
    this.guest = guest;
    this.clock = guest.clock;
  }

  /** Makes it a resident client, with its own connections and clock. Call before it runs. */
  public void reside(ClientLink connections, GuestClock own) {
    link = connections;
    clock = own;
    races = new Races(guest);
  }

  /** See {@link Races#await}. Only for a resident client. */
  public Runnable awaitWake(Runnable woken) {
    return Objects.requireNonNull(races).await(woken);
  }

  /** Its threads do not run until each pause has ended. */
  public void pause(boolean on) {
    pauses += on ? 1 : -1;
    if (isPaused()) {
      guest.ready.stream().filter(thread -> thread.process.job.equals(this)).forEach(held::add);
      guest.ready.removeAll(held);
    } else {
      List<GuestThread> resumed = List.copyOf(held);
      held.clear();
      resumed.forEach(GuestThread::makeReady);
    }
  }

  boolean isPaused() {
    return pauses > 0;
  }

  public long threadCount() {
    return threads().count();
  }

  /** How many of its threads are not scheduled, and shown as stopped by the real kernel. */
  public long stoppedThreads() {
    return threads()
        .filter(thread -> isPaused() && !guest.ready.contains(thread))
        .filter(thread -> ProcStatus.of(thread.tid).field("State").startsWith("t"))
        .count();
  }

  private Stream<GuestThread> threads() {
    return processes.stream().flatMap(process -> process.threads.stream());
  }

  void add(GuestProcess process) {
    first = first == null ? process : first;
    processes.add(process);
  }

  void ended(GuestProcess process, int status) {
    processes.remove(process);
    if (process.equals(first)) {
      exit = OptionalInt.of(status);
      outlived = !processes.isEmpty();
    }
    listeners.forEach(guest.kernel.timeline::post);
  }

  /** Marks it as a hook that changes these nodes. */
  public void actOn(List<String> nodes) {
    actsOn = List.copyOf(nodes);
  }

  /** Runs the listener in a task of its own after each exit of a process. */
  public void onExit(Runnable listener) {
    listeners.add(listener);
  }

  /** The first process's id within its guest. */
  public int pid() {
    return Objects.requireNonNull(first).innerPid;
  }

  /** The first process's exit status, once it has exited. */
  public OptionalInt exit() {
    return exit;
  }

  /** Whether other processes went on after the first had exited. */
  public boolean outlivedItsFirst() {
    return outlived;
  }

  /** The command line of the oldest process, as the real kernel reports it. */
  public String commandLine() {
    return ProcStatus.read(processes.getFirst().pid, "cmdline").replace('\0', ' ').strip();
  }

  public boolean hasProcesses() {
    return !processes.isEmpty();
  }

  /** Sends a signal to all processes. After SIGKILL, they are gone. Any fiber may call it. */
  public void signal(int signal) {
    guest.kernel.fibers.onDriver(() -> List.copyOf(processes).forEach(each -> each.send(signal)));
  }
}
