package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import dev.assay.cluster.disk.DiskJournal.Stamped;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link DiskJournal} forwards, and computes the disk's crash states at chosen instants.
 */
public final class DiskPlayback implements AutoCloseable {
  private static final int LAST_CALLS = 30;
  private static final int MOST_CALLS = 200_000;

  private final DataInputStream in;
  private final DiskModel model = new DiskModel();
  private final Deque<Stamped> last = new ArrayDeque<>();
  private @Nullable Stamped next;

  /**
   * A call of the node as {@code at=} names it, and the time at which it took effect.
   *
   * @param newName the pattern of a renamed file's new name; empty for other calls, or if unknown
   */
  public record Call(long nanos, String name, String newName) {
    public Call(long nanos, String name) {
      this(nanos, name, "");
    }
  }

  /**
   * A whole journal without its data.
   *
   * @param calls without immediate repetitions
   * @param endNanos the disk's states are known only before this time
   * @param mapped whether the node wrote through a shared mapping. A kill keeps such stores, which
   *     the journal has only from their write-back on
   * @param straddling the syncs that follow a write across two pages, which a power loss can tear
   */
  public record Outline(List<Call> calls, long endNanos, boolean mapped, List<Call> straddling) {}

  public DiskPlayback(Path journal) throws IOException {
    in = DiskJournal.open(journal);
    next = DiskJournal.read(in);
  }

  public static Outline outline(Path journal) throws IOException {
    List<Call> calls = new ArrayList<>();
    List<Call> straddling = new ArrayList<>();
    Map<String, String> patterns = new HashMap<>();
    int straddled = -1;
    long end = 0;
    boolean mapped = false;
    try (DataInputStream in = DiskJournal.open(journal)) {
      for (Stamped each = DiskJournal.read(in); each != null; each = DiskJournal.read(in)) {
        DiskCall call = each.call();
        end = each.nanos();
        mapped |= call.kind() == Kind.MAPPED;
        if (each.ofNode()
            && NamedCalls.CALLS.contains(call.kind().word)
            && !BackingFolder.isHidden(call.name())
            && calls.size() < MOST_CALLS) {
          String name = call.kind().word + ":" + pattern(call.name(), patterns);
          if (calls.isEmpty() || !calls.getLast().name().equals(name)) {
            String newName = call.kind() == Kind.RENAME ? pattern(call.other(), patterns) : "";
            calls.add(new Call(each.nanos(), name, newName));
          }
          if (call.kind() == Kind.WRITE) {
            long pages =
                SparseFile.pagesOf(call.number(), call.number() + call.data().length).count();
            straddled = pages > 1 ? call.file() : -1;
          } else if (straddled == call.file() && call.kind().word.equals(NamedCalls.SYNC)) {
            straddled = -1;
            straddling.add(new Call(each.nanos(), name));
          }
        }
      }
    }
    return new Outline(calls, end, mapped, straddling);
  }

  private static String pattern(String path, Map<String, String> known) {
    return known.computeIfAbsent(path.substring(path.lastIndexOf('/') + 1), CallLog::pattern);
  }

  /** Applies the calls that took effect before this instant. */
  public void advanceTo(long nanos) throws IOException {
    for (; next != null && next.nanos() < nanos; next = DiskJournal.read(in)) {
      model.now = next.nanos();
      model.apply(next.call());
      if (next.ofNode() && !next.call().kind().word.isEmpty()) {
        last.add(next);
      }
      if (last.size() > LAST_CALLS) {
        last.remove();
      }
    }
    model.now = nanos;
    if (next == null) {
      throw new IOException("the disk journal ends before the crash");
    }
  }

  /** Makes all changes so far durable, which the kernel may do at any time. */
  public void writeBack() {
    model.writeBack();
  }

  /** The disk after a crash at the current instant; equal for equal arguments. */
  public DiskImage after(DiskLoss loss, long seed) {
    return model.after(loss, seed);
  }

  /** The changes that are not durable yet, in words. */
  public List<String> unsynced(DiskLoss loss) {
    return model.unsynced(loss);
  }

  /** Whether {@code sync} or {@code syncfs} may have made more durable than the journal shows. */
  public boolean mayRelyOnMissedSyncs() {
    return model.mayRelyOnMissedSyncs();
  }

  /** The node's latest calls with their times, in words. */
  public List<String> lastCalls() {
    return last.stream()
        .map(each ->
            String.format(Locale.ROOT, "%.3f ms: %s", each.nanos() / 1e6, each.call().text()))
        .toList();
  }

  /** The next call in words, if it took effect at exactly this instant. */
  public Optional<String> callAt(long nanos) {
    return Optional.ofNullable(next)
        .filter(each -> each.nanos() == nanos)
        .map(each -> each.call().text());
  }

  /** The length of the server's log at its latest call. */
  public long logBytes() {
    return last.isEmpty() ? 0 : last.getLast().logBytes();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
