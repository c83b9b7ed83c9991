package dev.assay.virtual.cluster;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.history.fault.HeldCalls;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.kernel.ThreadHold;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Holds one thread of a node at a system call. As proof, one of the server's own threads must have
 * made that call, and the real kernel must show it as stopped.
 */
final class ThreadFaults implements FaultFamily {
  static final Set<ActionKind> KINDS = Set.of(ActionKind.HOLD_THREAD);

  private static final long MILLISECOND = 1_000_000;
  private static final long PATIENCE_MILLIS = 3_000;
  private static final Duration RESUME_LIMIT = Duration.ofSeconds(1);

  private final Function<String, Guest> guests;

  /** The holds that have caught a thread, by fault and node. */
  private final Map<Integer, Map<String, ThreadHold>> active = new TreeMap<>();

  ThreadFaults(Function<String, Guest> guests) {
    this.guests = guests;
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    String word = String.valueOf(action.parameters().get(HeldCalls.CALLS));
    HeldCalls calls = HeldCalls.valueOf(word.toUpperCase(Locale.ROOT));
    long nth = action.figure(HeldCalls.NTH);
    long millis = action.figure(HeldCalls.HOLD_MILLIS);
    boolean onReturn = Boolean.TRUE.equals(action.parameters().get(HeldCalls.ON_RETURN));
    Map<String, ThreadHold> holds = new TreeMap<>();
    for (String node : action.nodes()) {
      holds.put(
          node, new ThreadHold(guests.apply(node), calls, nth, onReturn, millis * MILLISECOND));
    }
    long patience = action.figure(FaultAction.WAIT_MILLIS, PATIENCE_MILLIS);
    var _ =
        Deadline.in(Duration.ofMillis(patience))
            .poll(() -> holds.values().stream().noneMatch(ThreadFaults::missed));
    holds.values().stream().filter(ThreadFaults::missed).forEach(ThreadHold::release);
    holds.values().removeIf(ThreadFaults::missed);
    if (holds.isEmpty()) {
      return Evidence.inapplicableNow(
          "%s made no call number %d of the class %s within %d ms"
              .formatted(String.join(", ", action.nodes()), nth, word, patience));
    }
    active.put(action.id(), holds);
    List<Evidence> each = new ArrayList<>();
    holds.forEach((node, hold) -> each.add(held(node, hold.caught().orElseThrow(), millis)));
    return Evidence.all(each, "; ");
  }

  private static boolean missed(ThreadHold hold) {
    return hold.caught().isEmpty();
  }

  private static Evidence held(String node, ThreadHold.Caught caught, long millis) {
    String call = (caught.call() + " " + caught.subject()).strip();
    return new Evidence(
        caught.stopped(),
        "thread %d (%s) of %s is held for up to %d ms, %s its call %s"
            .formatted(
                caught.thread(),
                caught.name(),
                node,
                millis,
                caught.done() ? "after" : "before",
                call),
        Map.of("thread", (long) caught.thread(), "call", caught.call()));
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    Map<String, ThreadHold> holds =
        Objects.requireNonNullElse(active.remove(action.id()), Map.of());
    holds.values().forEach(ThreadHold::release);
    List<Evidence> each = new ArrayList<>();
    for (Map.Entry<String, ThreadHold> hold : holds.entrySet()) {
      each.add(released(hold.getKey(), hold.getValue()));
    }
    return each.isEmpty()
        ? new Evidence(true, "no thread was held", Map.of())
        : Evidence.all(each, "; ");
  }

  /** Another fault may have paused the node, or may hold the same thread again. */
  private Evidence released(String node, ThreadHold hold) throws IOException, InterruptedException {
    Guest guest = guests.apply(node);
    boolean over =
        Deadline.in(RESUME_LIMIT)
            .poll(() -> hold.hasGoneOn() || !hold.isAlive() || guest.isPaused());
    String fate =
        !hold.isAlive()
            ? "has ended"
            : hold.hasGoneOn()
                ? "has gone on"
                : over ? "is paused with its node" : "has not gone on";
    ThreadHold.Meanwhile meanwhile = hold.meanwhile();
    return new Evidence(
        over,
        "thread %d of %s was held for %s, and %s; meanwhile, %d other threads made %d system calls"
            .formatted(
                hold.caught().orElseThrow().thread(),
                node,
                EvidenceText.millis(meanwhile.nanos()),
                fate,
                meanwhile.threads(),
                meanwhile.calls()),
        Map.of(
            "heldMillis",
            meanwhile.nanos() / MILLISECOND,
            "otherThreads",
            (long) meanwhile.threads(),
            "otherCalls",
            meanwhile.calls()));
  }
}
