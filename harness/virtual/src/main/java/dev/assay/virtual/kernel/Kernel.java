package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.core.run.Seed;
import dev.assay.core.run.Timing;
import dev.assay.core.system.Bounds;
import dev.assay.virtual.linux.ClockPage;
import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.linux.Nursery;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.linux.Stop;
import dev.assay.virtual.linux.Sys;
import dev.assay.virtual.linux.Tracer;
import dev.assay.virtual.net.Network;
import dev.assay.virtual.time.Fibers;
import dev.assay.virtual.time.Timeline;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The scheduler. Each guest with a ready thread has one task on the driver, which picks such a
 * thread by the seed and runs it until it blocks or is preempted.
 */
public final class Kernel implements AutoCloseable {
  /** Reports round an event's time to the microsecond, so it may lie this far on either side. */
  private static final long ROUNDING_NANOS = 500;

  /** A thread that only reads the time stamp counter lets the others run after this many reads. */
  private static final int MOST_TRAPS = 1_000;

  private static final int SIGSEGV = 11;

  public final Timeline timeline;
  public final Network network;
  public final EventTrace trace;
  public final Gaps gaps;
  public final Observation observation = new Observation(this);
  public final FileChanges files;
  public final CoreDumps cores = new CoreDumps(this);
  final Fifos fifos = new Fifos();
  final Fibers fibers;
  final Tracer tracer = new Tracer();
  final Spinning spinning = new Spinning(tracer);
  final PassedFiles passedFiles = new PassedFiles();
  final Templates templates = new Templates();
  final Fingerprint fingerprint;
  final RootFolder root;
  final Timing timing;

  /** The real time at which the run began. */
  final Instant began;

  /** The guests' wall clock at time 0, in nanoseconds since 1970. */
  public final long epochNanos;

  /** The disks with a crash model, by their folders as guests see them. */
  final Map<String, DirectDisk> disks = new TreeMap<>();

  final List<Guest> guests = new CopyOnWriteArrayList<>();
  private final Namespaces namespaces = new Namespaces(tracer);
  private final CallTable calls = new CallTable();
  private final Watchdog watchdog = new Watchdog(this);
  private final Seed seed;
  private Consumer<Halt> listener = _ -> {};
  private boolean halted;
  private long stopNanos = Long.MAX_VALUE;
  private Runnable atStop = () -> {};

  /** Why no thread can run any longer, in whole sentences. */
  public record Halt(Guest guest, String reason) {}

  /** Must be created, used and closed on the driver's thread. */
  public Kernel(
      Timeline timeline,
      Fibers fibers,
      RootFolder root,
      Fingerprint fingerprint,
      Seed seed,
      Instant began,
      Instant startDate,
      Timing timing) {
    this.timing = timing;
    this.timeline = timeline;
    this.fibers = fibers;
    this.root = root;
    this.fingerprint = fingerprint;
    this.seed = seed;
    this.began = began;
    this.epochNanos = Instant.EPOCH.until(startDate, ChronoUnit.NANOS);
    this.network = new Network(timeline, seed.fork("network"));
    this.files = new FileChanges(new FileTable(began, epochNanos));
    this.trace = new EventTrace(timeline);
    this.gaps = new Gaps(timeline);
    network.onSend(observation::sends);
    // Clients and probes keep their pace, on which the steering of faults relies.
    network.latency(link -> isNode(link.from()) && isNode(link.to()), timing.latency());
  }

  /** Prepares the namespaces for the guests of these names. */
  public void open(List<String> names) throws IOException {
    watchdog.start();
    try {
      namespaces.open(root, names, CallTable.HARMLESS);
    } catch (Tracer.LostException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** The first guest is the one that runs client programs and hooks. */
  public Guest add(String name, int ip, Bounds bounds) throws IOException {
    Nursery nursery = namespaces.add(root, name, Sys.numbers(UserCalls.NAMES));
    Guest guest = new Guest(this, name, nursery, network.add(name, ip), bounds, seed.fork(name));
    guest.host.isHarness = guests.isEmpty();
    guests.add(guest);
    return guest;
  }

  boolean isNode(String name) {
    for (int at = 1; at < guests.size(); at++) {
      if (guests.get(at).name.equals(name)) {
        return true;
      }
    }
    return false;
  }

  /** Draws all further choices from another seed. */
  public void reseed(Seed other) {
    network.reseed(other.fork("network"));
    guests.forEach(guest -> guest.reseed(other.fork(guest.name)));
  }

  /** Halts after the system call with the event at this time, or soon after it if there is none. */
  public void stopAt(long nanos, Runnable stopped) {
    stopNanos = nanos;
    atStop = stopped;
    timeline.at(nanos + ROUNDING_NANOS + 1, this::stopIfDue);
  }

  private void stopIfDue() {
    if (isAtStop() && !halted) {
      halted = true;
      atStop.run();
    }
  }

  private boolean isAtStop() {
    return trace.lastNanos() >= stopNanos - ROUNDING_NANOS
        || timeline.now() - ROUNDING_NANOS > stopNanos;
  }

  /** Sends the changes in a folder through a disk's model. */
  public void mount(String folder, DirectDisk disk) {
    disks.put(folder, disk);
  }

  /** The names of the system calls that have a handler. */
  public static Set<String> emulatedCalls() {
    return new CallTable().names(false);
  }

  /** Those of the {@link #emulatedCalls} that a guest has made. */
  public Set<String> usedCalls() {
    return calls.names(true);
  }

  public void onHalt(Consumer<Halt> someone) {
    listener = someone;
  }

  /** Ends the run for a guest that has exceeded a bound. */
  public void overrun(Guest guest, Bounds.Resource resource) {
    halt(new Halt(guest, Watchdog.overrun(guest, resource)));
  }

  private void halt(Halt halt) {
    if (!halted) {
      halted = true;
      listener.accept(halt);
    }
  }

  /**
   * The real processor time that the emulation and its guests have used. It is sampled, and so
   * lacks most of that of short-lived programs. Any thread may ask.
   */
  public long processorNanos() {
    return watchdog.processorNanos();
  }

  /** Takes up what the watchdog has found. Call between tasks. */
  public void check() {
    Halt found = watchdog.found();
    if (found != null) {
      halt(found);
    }
  }

  void schedule(Guest guest) {
    if (!guest.scheduled && mayRun(guest)) {
      guest.scheduled = true;
      timeline.post(() -> turn(guest));
    }
  }

  private boolean mayRun(Guest guest) {
    return !guest.ready.isEmpty() && !guest.isPaused() && !halted && !observation.isStalled();
  }

  private void turn(Guest guest) {
    if (mayRun(guest)) {
      try {
        guest.running = guest.takeReady();
        run(guest.running);
        if (network.isOverfull()) {
          throw new Gap("filled the network's " + (Network.MOST_BYTES >> 20) + " MiB of buffers");
        }
      } catch (Gap | Tracer.LostException e) {
        check();
        String lost = "was killed from outside the run (" + e.getMessage() + ")";
        halt(new Halt(guest, Watchdog.gap(guest, e instanceof Gap ? "" + e.getMessage() : lost)));
      }
    }
    guest.running = null;
    guest.scheduled = false;
    schedule(guest);
  }

  private void run(GuestThread thread) {
    Guest guest = thread.process.guest;
    while (!halted && (thread.call == null || finishes(thread.call))) {
      boolean defers = thread.process.mainGoesFirst && thread.tid != thread.process.pid;
      if (!defers && !runToCall(thread)) {
        return;
      }
      Races races = thread.process.job.races;
      int calls = races != null && races.isUnderWay() ? 2 : timing.preemption();
      if (defers || guest.choices().nextInt(calls) == 0 || observation.isStalled()) {
        guest.ready.add(thread);
        return;
      }
    }
  }

  /** Runs a call's handler, and returns whether the thread can go on. */
  private boolean finishes(Call call) {
    if (ThreadHold.holdsBefore(call)) {
      return false;
    }
    GuestThread thread = call.thread;
    call.unwatch();
    long result = handle(call);
    call.first = false;
    stopIfDue();
    if (result == Call.BLOCKED || (halted && isAtStop())) {
      return false;
    }
    call.unwatch();
    fingerprint.call(
        timeline.now(),
        call.guest.name,
        thread.innerTid,
        call.number,
        Listings.hashed(call, result));
    if (result == Call.GONE) {
      return false;
    }
    call.finish(result);
    thread.call = null;
    thread.repeated = result == Call.REPEAT ? call.memo : null;
    return !ThreadHold.holdsAfter(call, result);
  }

  private long handle(Call call) {
    if (call.first && call.process.mayDraw && !call.thread.trapsCpuid) {
      return Instructions.hideRandomNumbers(call);
    }
    TemplatePoint startup = call.process.job.startup;
    return startup != null && call.first && startup.intercepts(call)
        ? Call.REPEAT
        : calls.handle(call);
  }

  /** Returns false if the process has died instead, or the thread spins. */
  private boolean runToCall(GuestThread thread) {
    for (int signal = 0, traps = 0; ; ) {
      Stop stop = resume(thread, signal);
      if (stop.event() == Stop.SECCOMP) {
        thread.call = new Call(thread, tracer.registers(thread.tid));
        thread.spend(thread.process.guest.nextCallNanos());
        return true;
      }
      if (stop.equals(Spinning.SPINS)) {
        thread.park();
        return false;
      }
      if (stop.ended() || stop.event() == Stop.EXIT) {
        if (signal == 0) {
          throw new Gap("was killed from outside the run, or used a 32-bit system call");
        }
        thread.process.reap();
        return false;
      }
      // The only other event is a stop by a signal, or the notice of a SIGCONT.
      if (stop.event() != 0 && stop.signal() != Stop.SIGTRAP) {
        throw new Gap("was stopped by a signal, which is not emulated");
      }
      boolean trapped =
          stop.event() == 0 && stop.signal() == SIGSEGV && Instructions.emulate(thread);
      if (trapped && ++traps == MOST_TRAPS) {
        thread.park();
        return false;
      }
      signal = trapped || stop.event() != 0 ? 0 : stop.signal();
      cores.beforeSignal(thread, signal);
    }
  }

  private Stop resume(GuestThread thread, int signal) {
    Guest guest = thread.process.guest;
    ClockPage page = guest.nursery.clock();
    GuestClock clock = thread.process.job.clock;
    long before = clock.now(false);
    page.set(before, clock.now(true));
    Stop stop = spinning.resume(thread, signal);
    long spent = page.monotonic() - before;
    if (spent != 0) {
      if (thread.process.job.startup != null && page.hasPreciseWallReading()) {
        thread.process.job.startup.readWallClock(thread.process);
      }
      // The process can write to the page.
      thread.spend(Math.clamp(spent, 0, Call.SECOND));
      if (page.reading(true) != 0) {
        clock.read(true, page.reading(true));
      }
      if (page.reading(false) != 0) {
        clock.read(false, page.reading(false));
      }
    }
    return stop;
  }

  /** Kills all processes. If one cannot be reaped, it still dies with the driver's thread. */
  @Override
  public void close() {
    halted = true;
    try (watchdog;
        namespaces;
        templates;
        passedFiles) {
      for (Guest guest : guests) {
        guest.processes.forEach(process -> process.send(GuestProcess.SIGKILL));
      }
    } catch (Tracer.LostException _) {
      // It was killed from outside, which has ended the run already.
    }
  }
}
