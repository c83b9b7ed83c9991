package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.proxy.Hold;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Injects, heals and proves holds. A test message on each link must be seen waiting at the link's
 * gate, and must arrive after the heal. Only its own hold stops a test message, so proofs run
 * concurrently, and other faults do not disturb them.
 */
public abstract class LinkHolds implements Traffic {
  private static final Logger LOG = LoggerFactory.getLogger(LinkHolds.class);
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration TRIAL_LIMIT = Duration.ofSeconds(5);
  private static final Duration RESEND = Duration.ofMillis(100);

  private final Map<Integer, Hold> holds = new ConcurrentHashMap<>();
  private final AtomicInteger tokens = new AtomicInteger();

  /** Runs starts and stops in order. Its thread ends when idle. */
  private final Executor switches =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("traffic").daemon().factory());

  private boolean observing;

  /** Where a hold's test message on a link is. */
  public enum Position {
    UNSEEN,
    HELD,
    ARRIVED,
    /** An end of the link has no network at the moment. */
    UNTESTABLE
  }

  /** Starts or stops observing. May block. */
  protected abstract void observe(boolean on) throws IOException, InterruptedException;

  protected abstract void begin(Hold hold, List<Link> links)
      throws IOException, InterruptedException;

  protected abstract Hold.Outcome end(Hold hold, List<Link> links)
      throws IOException, InterruptedException;

  /** Sends the hold's test message on each link; repeated while that is not seen. */
  protected abstract void send(Hold hold, List<Link> links)
      throws IOException, InterruptedException;

  protected abstract Map<Link, Position> find(Hold hold, List<Link> links)
      throws IOException, InterruptedException;

  /** Adds to an injection's evidence whether the servers depend on these links. */
  protected abstract Evidence requireUsed(Evidence probes, List<Link> links);

  /** Whether the action is a hold. */
  public static boolean knows(FaultAction action) {
    return action.kind() == ActionKind.DATAGRAMS
        || (action.kind() == ActionKind.CUT && has(action, HOLD));
  }

  private static boolean has(FaultAction action, String flag) {
    return action.parameters().get(flag) instanceof Boolean set && set;
  }

  @Override
  public final void start(Consumer<String> done) {
    switches.execute(() -> done.accept(turn(true)));
  }

  @Override
  public final void stop(Runnable done) {
    switches.execute(() -> {
      String error = turn(false);
      if (!error.isEmpty()) {
        LOG.warn("{}", error);
      }
      done.run();
    });
  }

  private synchronized String turn(boolean on) {
    try {
      if (observing != on) {
        observing = false;
        observe(on);
        observing = on;
      }
      return "";
    } catch (IOException | RuntimeException e) {
      return "cannot %s observing the links: %s".formatted(on ? "start" : "stop", e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }

  /** Starts to observe first, if necessary. */
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<Link> links = action.links();
    String error = turn(true);
    if (!error.isEmpty()) {
      return Evidence.skipped(error);
    }
    boolean datagrams = action.kind() == ActionKind.DATAGRAMS;
    Hold hold =
        holds.computeIfAbsent(
            action.id(),
            id ->
                new Hold(
                    tokens.incrementAndGet(),
                    id,
                    datagrams || has(action, OVERTAKE),
                    datagrams,
                    has(action, Traffic.COPIES)));
    begin(hold, links);
    send(hold, links);
    Map<Link, Position> seen = await(hold, links, Position.HELD, LIMIT);
    int held = Collections.frequency(seen.values(), Position.HELD);
    String proof =
        "%d of %d test messages on the links (%s) are held, and %d arrived%s"
            .formatted(
                held,
                seen.size(),
                EvidenceText.links(links),
                Collections.frequency(seen.values(), Position.ARRIVED),
                untested(links, seen));
    return requireUsed(
        new Evidence(held > 0 && held == seen.size(), proof, Map.of("probes", (long) held)), links);
  }

  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    Hold hold = holds.remove(action.id());
    if (hold == null) {
      return new Evidence(true, "the hold was not in effect", Map.of());
    }
    List<Link> links = action.links();
    Hold.Outcome outcome = end(hold, links);
    Map<Link, Position> seen = await(hold, links, Position.ARRIVED, LIMIT);
    int arrived = Collections.frequency(seen.values(), Position.ARRIVED);
    String proof =
        "%d of %d test messages on the links (%s) arrived%s"
            .formatted(arrived, seen.size(), EvidenceText.links(links), untested(links, seen));
    return new Evidence(arrived == seen.size(), proof, Map.of()).and(evidence(outcome));
  }

  /** Those of the links on which a test message does not arrive, although no hold stops it. */
  protected final List<Link> blocked(List<Link> links) throws IOException, InterruptedException {
    Hold none = new Hold(tokens.incrementAndGet(), 0, false, false);
    send(none, links);
    Map<Link, Position> seen = await(none, links, Position.ARRIVED, TRIAL_LIMIT);
    return links.stream().filter(link -> seen.get(link) == Position.UNSEEN).toList();
  }

  /** What the end of a hold adds to the evidence of its heal. */
  public static Evidence evidence(Hold.Outcome outcome) {
    return new Evidence(
        true,
        "%d messages of the servers were held, and %d are now released"
                .formatted(outcome.held(), outcome.delivered())
            + count("packets dropped over the limit", outcome.dropped())
            + count("datagrams shuffled", outcome.shuffled())
            + count("datagrams duplicated", outcome.duplicated()),
        Map.of(
            "held", outcome.held(),
            "delivered", outcome.delivered(),
            "dropped", outcome.dropped(),
            "shuffled", outcome.shuffled(),
            "duplicated", outcome.duplicated()));
  }

  private static String untested(List<Link> links, Map<Link, Position> seen) {
    return count("links not tested, since a node is down", Set.copyOf(links).size() - seen.size());
  }

  private static String count(String what, long number) {
    return number == 0 ? "" : "; " + what + ": " + number;
  }

  /** Waits until each testable link's message is at the goal, or has arrived. */
  private Map<Link, Position> await(Hold hold, List<Link> links, Position goal, Duration limit)
      throws IOException, InterruptedException {
    Map<Link, Position> seen = new HashMap<>();
    List<Link> pending = new ArrayList<>(Set.copyOf(links));
    Deadline deadline = Deadline.in(limit);
    Deadline.Condition settled =
        () -> {
          seen.putAll(find(hold, pending));
          seen.values().removeIf(Position.UNTESTABLE::equals);
          pending.removeIf(
              link -> seen.getOrDefault(link, goal) == goal || seen.get(link) == Position.ARRIVED);
          return pending.isEmpty();
        };
    while (!Deadline.in(RESEND).poll(settled) && !deadline.passed()) {
      send(hold, pending);
    }
    return seen;
  }
}
