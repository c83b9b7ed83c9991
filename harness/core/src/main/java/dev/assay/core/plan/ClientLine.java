package dev.assay.core.plan;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.core.fault.PlannedFault;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A client's entry recurs that came just before the fault in an earlier run.
 *
 * @param line the entry's type and function, such as {@code ok write}
 * @param node its node, whose role is relative to {@code thenLed}, the leader at that time
 * @param delayNanos how long after the entry the fault struck
 */
public record ClientLine(String line, String node, String thenLed, long delayNanos)
    implements Condition {
  private static final String LINE = "thenLine";
  private static final String NODE = "thenNode";
  private static final String DELAY = "thenMicros";
  static final Spelling SPELLING =
      new Spelling(Place.BEFORE_INJECTION, LINE, "", false, List.of(NODE, DELAY), ClientLine::read);

  /** The entry may not recur. */
  private static final long MOST_NANOS = 1_000_000_000;

  public static ClientLine of(Entry entry, String thenLed, long delayNanos) {
    return new ClientLine(word(entry), String.valueOf(entry.node()), thenLed, delayNanos);
  }

  private static List<Condition> read(PlannedFault stored) {
    UnaryOperator<String> text = name -> String.join("", stored.texts(name));
    return List.of(
        new ClientLine(
            text.apply(LINE),
            text.apply(NODE),
            text.apply(PlanCodec.THEN_LED),
            stored.figure(DELAY, 0) * 1_000));
  }

  private static String word(Entry entry) {
    return entry.type().word() + " " + entry.f();
  }

  /** Finds the leader first, so that no status query delays the fault. */
  @Override
  public void await(Scene scene, Runnable met) {
    scene.center(
        true,
        leader -> {
          String now = FaultTarget.Replayed.now(node, thenLed, leader, scene);
          scene.awaitEntry(
              entry ->
                  entry.actor() instanceof Actor.Client
                      && now.equals(entry.node())
                      && word(entry).equals(line),
              MOST_NANOS,
              () -> scene.view().driver().after(delayNanos, met));
        });
  }

  @Override
  public void write(Place place, Map<String, Object> stored) {
    stored.put(LINE, line);
    stored.put(NODE, node);
    stored.put(DELAY, delayNanos / 1_000);
  }
}
