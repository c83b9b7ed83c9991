package dev.assay.plugin.description;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Adds the values that the hook {@code state} prints to a node's status. It never delays the news
 * of another role, at which faults are aimed, and takes at most a tenth of the time.
 */
final class StateHook {
  private static final String NAME = "state";
  private static final long LEAST_PAUSE_NANOS = 200_000_000;
  private static final int PAUSE_FACTOR = 10;

  /** {@code term=3}, {@code term: 3} or JSON's {@code "term": 3}. */
  private static final Pattern VALUE =
      Pattern.compile("([\\w.-]{1,40})\"?\\s?[=:]\\s?\"?([\\w.+-]{1,40})");

  /** The same, but not the start of a value such as {@code 3/17}, which would equal other ones. */
  private static final Pattern WHOLE_VALUE =
      Pattern.compile(VALUE.pattern() + "+(?![^\\s\",;)}\\]])");

  private final NodeHooks hooks;
  private final ClaimedInvariants claims;
  private final Map<String, String> roles = new ConcurrentHashMap<>();
  private final Map<String, Long> due = new ConcurrentHashMap<>();

  StateHook(NodeHooks hooks, ClaimedInvariants claims) {
    this.hooks = hooks;
    this.claims = claims;
  }

  NodeStatus addedTo(NodeStatus status, NodePlan node) {
    if (!hooks.has(NAME)) {
      return status;
    }
    long began = MonotonicClock.nanos();
    boolean steady = status.mode().equals(roles.put(node.name(), status.mode()));
    if (!steady || status.mode().isEmpty() || began - due.getOrDefault(node.name(), began) < 0) {
      return status;
    }
    due.put(node.name(), began + hooks.hook(NAME).timeout().toNanos());
    try {
      Hook.Result result = hooks.call(NAME, node);
      long now = MonotonicClock.nanos();
      due.put(node.name(), now + Math.max(LEAST_PAUSE_NANOS, PAUSE_FACTOR * (now - began)));
      return result.status() == 0
          ? status.with(
              DescribedInvariants.first(claims, values(result.shownOutput(), !claims.isEmpty())))
          : status;
    } catch (IOException _) {
      // A claimed value that is never reported makes the verdict unknown.
      return status;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return status;
    }
  }

  static Map<String, String> values(String output, boolean whole) {
    Map<String, String> values = new LinkedHashMap<>();
    (whole ? WHOLE_VALUE : VALUE)
        .matcher(output)
        .results()
        .forEach(found -> values.put(found.group(1), found.group(2)));
    return values;
  }
}
