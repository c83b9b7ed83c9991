package dev.assay.simulator;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * {@code disk-slow} delays every sync, {@code disk-full} fails writes until healed, and {@code
 * disk-error} fails the next write or sync once. A node whose disk fails exits, which counts as
 * provoked, and stays down until the fault is healed.
 */
final class DiskFaults extends WorldFaults {
  static final List<ActionKind> KINDS =
      List.of(ActionKind.DISK_SLOW, ActionKind.DISK_FULL, ActionKind.DISK_ERROR);

  /** How long an injected error waits for a write or a sync. */
  private static final long PATIENCE = 15_000_000_000L;

  private static final long POLL = 20_000_000;
  private final DownNodes down;

  /** The ids of injected errors that still wait for a call. */
  private final Set<Integer> waiting = new TreeSet<>();

  DiskFaults(Ensemble ensemble, DownNodes down) {
    super(ensemble);
    this.down = down;
  }

  private SimDisk disk(String node) {
    return node(node).simDisk();
  }

  @Override
  public void inject(FaultAction action, Consumer<Evidence> done) {
    switch (action.kind()) {
      case DISK_SLOW -> {
        long nanos = action.figure("syncMillis") * 1_000_000;
        action.nodes().forEach(node -> disk(node).slowDown(nanos));
        lookAtEach(
            action,
            done,
            (node, findings) -> {
              long millis = disk(node).slowedDownBy() / 1_000_000;
              findings.expect(millis > 0, "a sync of " + node + " takes " + millis + " ms longer");
            });
      }
      case DISK_FULL -> {
        for (String node : action.nodes()) {
          keepDownWhenFailing(node, action.id());
          disk(node).full(true);
        }
        lookAtEach(
            action,
            done,
            (node, seen) -> seen.expect(disk(node).full(), "the disk of " + node + " is full"));
      }
      default -> {
        boolean sync = "sync".equals(action.parameters().get("failing"));
        long before = refusals(action);
        for (String node : action.nodes()) {
          keepDownWhenFailing(node, action.id());
          disk(node).failNext(sync ? SimDisk.Failing.SYNC : SimDisk.Failing.WRITE);
        }
        waiting.add(action.id());
        awaitFailure(action, before, world.now() + PATIENCE, done);
      }
    }
  }

  private void keepDownWhenFailing(String node, int fault) {
    disk(node).whenFailing(() -> down.keep(node, fault));
  }

  private long refusals(FaultAction action) {
    return action.nodes().stream().mapToLong(node -> disk(node).refusals()).sum();
  }

  /** Polls until a call has failed and the node is down, or the fault is over. */
  private void awaitFailure(FaultAction action, long before, long until, Consumer<Evidence> done) {
    long failures = refusals(action) - before;
    boolean gone = action.nodes().stream().allMatch(down::down);
    if ((failures > 0 && gone) || world.now() >= until || !waiting.contains(action.id())) {
      Findings findings = new Findings();
      findings.expect(failures > 0, failures + " disk calls failed");
      for (String node : action.nodes()) {
        findings.expect(down.down(node), node + " is down");
      }
      findings.figure("failures", failures);
      done.accept(findings.evidence());
    } else {
      world.after(POLL, () -> awaitFailure(action, before, until, done));
    }
  }

  @Override
  public void heal(FaultAction action, Consumer<Evidence> done) {
    waiting.remove(action.id());
    for (String node : action.nodes()) {
      switch (action.kind()) {
        case DISK_SLOW -> disk(node).slowDown(0);
        case DISK_FULL -> disk(node).full(false);
        default -> disk(node).failNext(null);
      }
      disk(node).whenFailing(() -> {});
      down.release(node, action.id());
    }
    look(done, findings -> over(action, findings));
  }

  private void over(FaultAction action, Findings findings) {
    for (String node : action.nodes()) {
      switch (action.kind()) {
        case DISK_SLOW ->
            findings.expect(
                disk(node).slowedDownBy() == 0, "the disk of " + node + " is as fast as before");
        case DISK_FULL ->
            findings.expect(!disk(node).full(), "the disk of " + node + " has free space");
        default -> findings.mention("the disk of " + node + " no longer fails calls");
      }
      if (action.kind() != ActionKind.DISK_SLOW) {
        down.expectReleased(node, action.id(), findings);
      }
    }
    findings.figure("failuresInAll", refusals(action));
  }
}
