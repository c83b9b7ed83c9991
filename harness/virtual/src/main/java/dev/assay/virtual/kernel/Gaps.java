package dev.assay.virtual.kernel;

import dev.assay.core.run.SecretMask.Strength;
import dev.assay.core.run.Secrets;
import dev.assay.virtual.time.Timeline;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Records where the emulation has answered a guest differently from a usual Linux, and the run has
 * continued. A difference that could corrupt data ends the run instead, as a {@link Gap}.
 */
public final class Gaps {
  /** Further gaps are reported under one text, so that a guest cannot fill the memory. */
  private static final int MOST = 200;

  private static final int LONGEST_TEXT = 300;

  private final Timeline timeline;
  private final Map<List<Object>, Met> met = new LinkedHashMap<>();
  private Consumer<Met> listener = _ -> {};

  /**
   * A gap, at the first time that one start of a guest met it.
   *
   * @param what what the guest did and got, such as "read /proc/vmstat, which is hidden"
   * @param alsoOnLinux whether some Linux systems give the same answer, so that a correct program
   *     must cope with it
   * @param actsOn the nodes that the program changes, if it is a hook
   */
  public record Met(
      String guest, long nanos, String what, boolean alsoOnLinux, List<String> actsOn) {}

  Gaps(Timeline timeline) {
    this.timeline = timeline;
  }

  /** The listener is called during the system call, and must only take note. */
  public void onMet(Consumer<Met> someone) {
    listener = someone;
  }

  void note(Job job, String what, boolean alsoOnLinux) {
    Guest guest = job.guest;
    String whole = Secrets.known().atLeast(Strength.LONG).masked(what);
    String text = whole.substring(0, Math.min(whole.length(), LONGEST_TEXT));
    List<Object> key = List.of(guest.name, guest.starts(), job.actsOn, text);
    if (!met.containsKey(key) && met.size() >= MOST * guest.starts()) {
      text = "met further gaps, which are not listed";
      key = List.of(guest.name, guest.starts(), job.actsOn, alsoOnLinux);
    }
    Met gap = new Met(guest.name, timeline.now(), text, alsoOnLinux, job.actsOn);
    if (met.putIfAbsent(key, gap) == null) {
      listener.accept(gap);
    }
  }

  /** In the order of their times. */
  public List<Met> all() {
    return List.copyOf(met.values());
  }
}
