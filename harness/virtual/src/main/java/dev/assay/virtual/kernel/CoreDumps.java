package dev.assay.virtual.kernel;

import dev.assay.cluster.exit.CoreStack;
import dev.assay.cluster.exit.Signals;
import dev.assay.virtual.linux.CoreFile;
import dev.assay.virtual.linux.ProcStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a core file of each process of a node that a signal is about to end. Only a node's latest
 * is kept, in the temporary folder. The process notices nothing of this.
 */
public final class CoreDumps {
  private static final Logger LOG = LoggerFactory.getLogger(CoreDumps.class);

  /** Enough for a stack and the libraries' tables, however little data the run keeps. */
  private static final long FEWEST_BYTES = 8 << 20;

  /** A server may restart a crashing worker for ever. */
  private static final int MAX_OF_WORKERS = 20;

  /** A script or a supervisor that exits later than this has survived the crash. */
  private static final long FOLLOWS_NANOS = Call.SECOND;

  private final Kernel kernel;
  private final Map<Guest, Dumped> latest = new HashMap<>();
  private long mostBytes = FEWEST_BYTES;
  private boolean kept;

  private record Dumped(Job job, long nanos, int count, CoreStack.Dump dump) {}

  CoreDumps(Kernel kernel) {
    this.kernel = kernel;
  }

  /** A core file leaves out the largest parts of the memory to stay within this size. */
  public void limitTo(long bytes) {
    mostBytes = Math.max(FEWEST_BYTES, bytes);
  }

  /** Call before a stopped thread gets a signal. */
  void beforeSignal(GuestThread thread, int signal) {
    GuestProcess process = thread.process;
    if (!Signals.dumpsCore(signal) || !kernel.isNode(process.guest.name)) {
      return;
    }
    ProcStatus status = ProcStatus.of(thread.tid);
    if (((status.signals("SigCgt") | status.signals("SigIgn")) >>> (signal - 1) & 1) != 0) {
      return;
    }
    Dumped earlier = latest.get(process.guest);
    int count = earlier != null && earlier.job.equals(process.job) ? earlier.count + 1 : 1;
    if (count <= MAX_OF_WORKERS || process.innerPid == process.job.pid()) {
      try {
        CoreStack.Dump dump = write(thread, signal);
        latest.put(process.guest, new Dumped(process.job, kernel.timeline.now(), count, dump));
      } catch (IOException e) {
        latest.remove(process.guest);
        LOG.warn("cannot write a core file of {}: {}", process.guest.name, e.toString());
      }
    }
  }

  private CoreStack.Dump write(GuestThread thread, int signal) throws IOException {
    GuestProcess process = thread.process;
    List<Integer> threads =
        Stream.concat(Stream.of(thread), process.threads.stream())
            .map(each -> each.tid)
            .distinct()
            .toList();
    CoreFile core =
        new CoreFile(kernel.tracer, threads, path -> kernel.root.real(process.guest.name, path));
    Path file = kernel.root.temporary().resolve(process.guest.name + ".core");
    Files.deleteIfExists(file);
    core.write(file, mostBytes);
    return new CoreStack.Dump(
        signal, file, kernel.root.real(process.guest.name, process.program()), core::moduleAt);
  }

  /** Moves a core file to where the run keeps it, unless it has one. Returns whether it did. */
  public boolean keepFirst(CoreStack.Dump dump, Path file) {
    if (kept) {
      return false;
    }
    try {
      Files.move(dump.core(), file);
      kept = true;
    } catch (IOException e) {
      LOG.warn("cannot keep the core file {}: {}", file, e.toString());
    }
    return kept;
  }

  /** The crash that explains why a job has just ended, if any. */
  public Optional<CoreStack.Dump> of(Job job) {
    String ownSignal = Signals.ofStatus(job.exit().orElse(0));
    return Optional.ofNullable(latest.get(job.guest))
        .filter(each -> each.job.equals(job) && kernel.timeline.now() - each.nanos <= FOLLOWS_NANOS)
        .map(Dumped::dump)
        .filter(dump ->
            ownSignal.isEmpty() || job.exit().orElse(0) == Signals.SIGNALLED + dump.signal());
  }
}
