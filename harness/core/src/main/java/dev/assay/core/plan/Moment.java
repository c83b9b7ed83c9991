package dev.assay.core.plan;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.spi.Driver;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Any node passes a named point of the protocol, such as {@code newleader-acked}. Random timing
 * would miss such narrow windows.
 *
 * @param delayNanos how long after that the fault strikes
 * @param hitsNode whether the fault hits that node first, rather than those of its target
 */
public record Moment(String name, long delayNanos, boolean hitsNode, long withinNanos)
    implements Condition {
  private static final String NAME = "trigger";
  private static final String DELAY = "triggerDelayMicros";
  private static final String HITS = "hits";
  private static final String HITS_NODE = "moment-node";
  static final Spelling SPELLING =
      new Spelling(Place.BEFORE_INJECTION, NAME, "", false, List.of(DELAY, HITS), Moment::read);

  /** Whether the fault waits for a moment. */
  public static boolean delays(PlannedFault stored) {
    return stored.parameters().containsKey(NAME);
  }

  private static List<Condition> read(PlannedFault stored) {
    return List.of(
        new Moment(
            stored.texts(NAME).getFirst(),
            stored.figure(DELAY, 0) * 1_000,
            stored.texts(HITS).contains(HITS_NODE),
            stored.durationNanos()));
  }

  @Override
  public void await(Scene scene, Runnable met) {
    Driver driver = scene.view().driver();
    Consumer<String> passed =
        node -> {
          if (node.isEmpty()) {
            scene.miss(
                "the trigger '%s' did not occur within %s ms"
                    .formatted(name, withinNanos / 1_000_000));
          } else {
            scene.centerOn(hitsNode ? node : "");
            driver.after(delayNanos, met);
          }
        };
    scene
        .view()
        .cluster()
        .awaitMoment(name, withinNanos, node -> driver.post(() -> passed.accept(node)));
  }

  @Override
  public void write(Place place, Map<String, Object> stored) {
    stored.put(NAME, name);
    stored.put(DELAY, delayNanos / 1_000);
    stored.put(HITS, hitsNode ? HITS_NODE : "drawn");
  }
}
