package dev.assay.plugin.description;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.verdict.Words;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Adds the values that the hook {@code state} prints to a node's status. It never delays the news
 * of another role, at which faults are aimed, and takes at most a tenth of the time.
 */
final class StateHook {
  static final String NAME = "state";
  private static final long LEAST_PAUSE_NANOS = 200_000_000;
  private static final int PAUSE_FACTOR = 10;

  private final NodeHooks hooks;
  private final ClaimedInvariants claims;
  private final StateOutput output;
  private final Map<String, String> roles = new ConcurrentHashMap<>();
  private final Map<String, Long> due = new ConcurrentHashMap<>();

  StateHook(NodeHooks hooks, ClaimedInvariants claims) {
    this.hooks = hooks;
    this.claims = claims;
    this.output = new StateOutput(claims.names());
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
      return read(result, status);
    } catch (IOException e) {
      // A claimed value that is never reported makes the verdict unknown.
      return status.refusing("the hook state could not be run: " + ErrorText.message(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return status;
    }
  }

  private NodeStatus read(Hook.Result result, NodeStatus status) {
    if (result.status() != 0) {
      return status.refusing("the " + result.text());
    }
    boolean cut = result.output().length() >= Hook.KEPT_CHARACTERS;
    Map<String, String> values = cut ? output.unclear() : output.values(result.output());
    NodeStatus read = status.with(DescribedInvariants.first(claims, values));
    if (!DescribedInvariants.lacksValue(claims, read)) {
      return read;
    }
    String printed = cut ? "more than 64 KiB" : Words.quoted(result.shownOutput());
    String errors =
        result.shownErrors().isBlank()
            ? ""
            : ", and on stderr " + Words.quoted(result.shownErrors());
    return read.refusing("the hook state printed " + printed + errors);
  }
}
