package dev.assay.cluster.clock;

import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.clock.ClockCode.Callers;
import dev.assay.cluster.clock.ClockCode.Shift;
import dev.assay.cluster.clock.NodeClock.Setting;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.fault.NodeFaults;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clocks of real processes. A process that gets its time through libfaketime keeps doing so,
 * because that library also shifts the deadlines which it passes to the kernel. Every other one
 * gets a {@link VdsoPatch}. A Go program with C code has both, and no reading passes through both:
 * its patch shifts only the calls that come straight from the executable.
 *
 * <p>The patch cannot shift a deadline that is passed to the kernel, so after a jump of an hour
 * such a wait lasts an hour too long. A program with {@link WallDeadlines} is therefore left alone.
 * If its first such wait shows only under the patch, it gets the true time back.
 */
final class ProcessClocks implements ClockProbe {
  private static final long MILLI = 1_000_000;

  /** The coarse clocks lag by up to one tick of the kernel. */
  private static final long SLACK_NANOS = 11 * MILLI;

  private static final int MOST_PROCESSES = 1_024;
  private static final Logger LOG = LoggerFactory.getLogger(ProcessClocks.class);

  private final @Nullable ClockLibrary library;
  private final NodeFaults faults;

  /** By node and pid, what a process's next reading will show. Guarded by this. */
  private final Map<String, Map<Long, Awaited>> awaited = new HashMap<>();

  /** The executables that were seen to have {@link WallDeadlines}. Guarded by this. */
  private final Set<Path> sleepers = new HashSet<>();

  /** The nodes on which such a program has had the patch. Guarded by this. */
  private final Set<String> misled = new HashSet<>();

  /** The true time and the shift at which the recorded reading was forgotten. */
  private record Awaited(long version, boolean monotonic, long nanos, long offsetNanos) {}

  ProcessClocks(@Nullable ClockLibrary library, NodeFaults faults) {
    this.library = library;
    this.faults = faults;
  }

  @Override
  public synchronized void apply(FaultyNode node, NodeClock clock) throws InterruptedException {
    List<ServingProcess> all = node.running().map(ServingProcess::all).orElse(List.of());
    for (ServingProcess process : all.stream().limit(MOST_PROCESSES).toList()) {
      try (ProcessMemory memory = ProcessMemory.writing(process.pid())) {
        if (!memory.isLoading() && !usesLibrary(process, memory)) {
          apply(node.name(), process, memory, clock);
        }
      } catch (IOException e) {
        LOG.debug("cannot set the clock of {}: {}", process.label(), e.toString());
      }
    }
  }

  private void apply(String node, ServingProcess process, ProcessMemory memory, NodeClock clock)
      throws IOException, InterruptedException {
    VdsoPatch patch = patch(memory).orElse(null);
    if (patch == null) {
      return;
    }
    boolean oversleeps = wouldOversleep(process, memory);
    if (oversleeps && patch.isInstalled()) {
      misled.add(node);
    }
    long wall = oversleeps ? 0 : Math.round(clock.setting().offsetMillis() * MILLI);
    long ppm = process.isGo() ? clock.ppm() : 0;
    if (!patch.isInstalled()) {
      boolean wanted = (wall != 0 || ppm != 0) && !oversleeps;
      Callers callers = hasLibrary(memory) ? executable(process, memory) : Callers.ALL;
      if (!wanted || !whileStopped(node, process, counters -> patch.install(counters, callers))) {
        return;
      }
    }
    Shift old = patch.shift();
    if (old.ppm() != ppm) {
      var _ =
          whileStopped(
              node,
              process,
              _ -> {
                long now = MonotonicClock.nanos();
                patch.set(new Shift(wall, now, ppm, old.gainedAt(now)));
                return true;
              });
    } else if (old.wallNanos() != wall) {
      patch.set(new Shift(wall, old.sinceNanos(), ppm, old.gainedNanos()));
    }
  }

  private boolean whileStopped(String node, ServingProcess process, ThreadCalls.StoppedWork work)
      throws IOException, InterruptedException {
    return faults.betweenPauses(
        node, paused -> ThreadCalls.whileStopped(process.pid(), paused, work));
  }

  /** The C code of a Go program may well call the library, but its own code does not. */
  private boolean usesLibrary(ServingProcess process, ProcessMemory memory) throws IOException {
    return hasLibrary(memory) && !process.isGo();
  }

  private boolean hasLibrary(ProcessMemory memory) {
    return library != null && library.isIn(memory);
  }

  @Override
  public synchronized boolean hasMisled(String node) {
    return misled.contains(node);
  }

  /** Whether the program waits for deadlines on the wall clock that nothing would correct. */
  private boolean wouldOversleep(ServingProcess process, ProcessMemory memory) throws IOException {
    if (hasLibrary(memory)) {
      return false;
    }
    if (sleepers.size() < MOST_PROCESSES && WallDeadlines.areUsedBy(process.pid())) {
      sleepers.add(process.executable());
    }
    return sleepers.contains(process.executable());
  }

  /** Go's runtime calls the vDSO from there, but C code calls it through the library. */
  private static Callers executable(ServingProcess process, ProcessMemory memory)
      throws IOException {
    String file = " " + process.executable();
    List<ProcessMemory.Region> own =
        memory.regions().stream().filter(each -> each.line().endsWith(file)).toList();
    if (own.isEmpty()) {
      throw new EOFException("the process has another executable now");
    }
    return new Callers(own.getFirst().start(), own.getLast().end() - own.getFirst().start());
  }

  private static Optional<VdsoPatch> patch(ProcessMemory memory) {
    return VdsoImage.here().flatMap(image -> VdsoPatch.of(image, memory));
  }

  @Override
  public synchronized List<ServerClock> look(FaultyNode node, NodeClock clock, boolean monotonic)
      throws InterruptedException {
    apply(node, clock);
    Map<Long, Awaited> before = awaited.getOrDefault(node.name(), Map.of());
    Map<Long, Awaited> next = new HashMap<>();
    List<ServerClock> clocks = new ArrayList<>();
    for (ServingProcess process : node.running().map(ServingProcess::of).orElse(List.of())) {
      try (ProcessMemory memory = ProcessMemory.writing(process.pid())) {
        String obstacle = obstacle(process, memory, monotonic);
        if (!obstacle.isEmpty()) {
          clocks.add(new OutOfReach(process.name() + " " + obstacle));
        } else if (library != null && usesLibrary(process, memory)) {
          library
              .setting(memory)
              .ifPresent(
                  read -> clocks.add(new Applied(process.label(), read, ClockLibrary.DELAY)));
        } else {
          VdsoPatch patch = patch(memory).orElseThrow(EOFException::new);
          Setting read = reading(patch, before.get(process.pid()), monotonic);
          clocks.add(new Applied(process.label(), read, Duration.ZERO));
          await(patch, clock, monotonic).ifPresent(it -> next.put(process.pid(), it));
        }
      } catch (AccessDeniedException _) {
        clocks.add(
            new OutOfReach(
                "Assay may not access the memory of %s to set its clock; run Assay as root"
                    .formatted(process.name())));
      } catch (IOException _) {
        // It has exited meanwhile.
      }
    }
    awaited.put(node.name(), next);
    return clocks;
  }

  /** Why the clock of a process cannot be shifted; empty if it can. */
  private String obstacle(ServingProcess process, ProcessMemory memory, boolean monotonic)
      throws IOException {
    if (monotonic && !process.isGo()) {
      return "is not written in Go: other runtimes pass deadlines on the monotonic clock to the"
          + " kernel, which uses the true one";
    }
    if (usesLibrary(process, memory) || memory.regions().isEmpty()) {
      return "";
    }
    Optional<VdsoPatch> patch = patch(memory);
    if (patch.isEmpty()) {
      return "does not use libfaketime, and Assay can patch only the vDSO of x86-64 programs";
    }
    return wouldOversleep(process, memory)
        ? "sleeps until times on the wall clock, which only libfaketime can shift; install that"
            + " package, and link the server dynamically"
        : "";
  }

  /** Empty unless the process has the clock's current rate. */
  private static Optional<Awaited> await(VdsoPatch patch, NodeClock clock, boolean monotonic)
      throws IOException {
    if (!patch.isInstalled() || (monotonic && patch.shift().ppm() != clock.ppm())) {
      return Optional.empty();
    }
    long now = trueNanos(monotonic);
    patch.watch(monotonic);
    long version = clock.setting().version();
    return Optional.of(new Awaited(version, monotonic, now, offset(patch, monotonic)));
  }

  /** The recorded reading counts if it is the true time of the interval plus the shift. */
  private static Setting reading(VdsoPatch patch, @Nullable Awaited since, boolean monotonic)
      throws IOException {
    if (since == null || since.monotonic() != monotonic || !patch.isInstalled()) {
      return new Setting(0, 0);
    }
    long read = patch.lastReading();
    long offset = offset(patch, monotonic);
    boolean shifted =
        read >= since.nanos() + Math.min(offset, since.offsetNanos()) - SLACK_NANOS
            && read <= trueNanos(monotonic) + Math.max(offset, since.offsetNanos()) + SLACK_NANOS;
    return shifted ? new Setting((double) offset / MILLI, since.version()) : new Setting(0, 0);
  }

  private static long offset(VdsoPatch patch, boolean monotonic) throws IOException {
    return monotonic ? patch.shift().gainedAt(MonotonicClock.nanos()) : patch.shift().wallNanos();
  }

  private static long trueNanos(boolean monotonic) {
    return monotonic ? MonotonicClock.nanos() : MonotonicClock.wallMillis() * MILLI;
  }
}
