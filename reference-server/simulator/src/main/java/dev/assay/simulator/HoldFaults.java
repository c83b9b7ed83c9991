package dev.assay.simulator;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import dev.assay.simulator.Network.Pair;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * The cluster's {@link Traffic}, and cuts that hold their links' data. A test message on each link
 * must wait until the heal, and no message of the servers may pass before.
 */
final class HoldFaults extends WorldFaults implements Traffic {
  private final Network network;
  private final TreeMap<Integer, Hold> holds = new TreeMap<>();

  /** One hold's links, and their counters at its start. */
  private static final class Hold {
    private final List<Gate> gates;
    private final boolean overtake;
    private final long delivered;
    private final long dropped;
    private int probesArrived;

    private Hold(List<Gate> gates, boolean overtake) {
      this.gates = gates;
      this.overtake = overtake;
      this.delivered = sum(Gate::delivered);
      this.dropped = sum(Gate::dropped);
    }

    private long sum(ToLongFunction<Gate> counter) {
      return gates.stream().mapToLong(counter).sum();
    }

    private long passed() {
      return sum(Gate::delivered) - delivered;
    }
  }

  HoldFaults(Ensemble ensemble) {
    super(ensemble);
    this.network = ensemble.network();
  }

  static boolean knows(FaultAction action) {
    return action.kind() == ActionKind.CUT && isSet(action, HOLD);
  }

  @Override
  public void start(Consumer<String> done) {
    for (String from : ensemble.names()) {
      ensemble.names().stream()
          .filter(to -> !to.equals(from))
          .forEach(to -> network.gate(new Pair(from, to)));
    }
    world.post(() -> done.accept(""));
  }

  /** Counting takes no virtual time, so it goes on. */
  @Override
  public void stop(Runnable done) {
    lag(0);
    world.post(done);
  }

  @Override
  public void lag(long nanos) {
    network.lag(nanos);
  }

  @Override
  public long sent(Link link) {
    return gate(link).sent();
  }

  @Override
  public long delivered(Link link) {
    return gate(link).delivered();
  }

  private Gate gate(Link link) {
    return network.gate(new Pair(link.from(), link.to()));
  }

  @Override
  void inject(FaultAction action, Consumer<Evidence> done) {
    List<Gate> gates = action.links().stream().distinct().map(this::gate).toList();
    if (gates.isEmpty()) {
      world.post(() -> done.accept(Evidence.skipped("the fault names no link")));
      return;
    }
    Hold hold = new Hold(gates, isSet(action, OVERTAKE));
    holds.put(action.id(), hold);
    for (Gate gate : gates) {
      gate.hold(action.id(), hold.overtake);
      gate.arrive(new Gate.Packet(null, false, () -> hold.probesArrived++));
    }
    look(
        done,
        findings -> {
          findings.expect(
              hold.probesArrived == 0, "the test messages on " + gates.size() + " links are held");
          expectNonePassed(hold, hold.passed(), findings);
          findings.figure("probes", gates.size() - hold.probesArrived);
        });
  }

  @Override
  void heal(FaultAction action, Consumer<Evidence> done) {
    Hold hold = holds.remove(action.id());
    if (hold == null) {
      look(done, findings -> findings.mention("the hold was not in effect"));
      return;
    }
    long passed = hold.passed();
    long held = hold.sum(Gate::waiting);
    hold.gates.forEach(gate -> gate.release(action.id()));
    long released = hold.passed() - passed;
    long open = hold.gates.stream().filter(gate -> !gate.isHeld()).count();
    look(
        done,
        findings -> {
          expectNonePassed(hold, passed, findings);
          findings.expect(
              hold.probesArrived >= open,
              "the test messages arrived on the " + open + " links that no other fault holds");
          findings.mention(
              "%s messages of the servers were held, and %s are now released"
                  .formatted(held, released));
          findings.figure("held", held);
          findings.figure("delivered", released);
          findings.figure("dropped", hold.sum(Gate::dropped) - hold.dropped);
        });
  }

  private static void expectNonePassed(Hold hold, long passed, Findings findings) {
    if (hold.overtake) {
      findings.mention(passed + " messages of the servers overtook the held ones");
    } else {
      findings.expect(passed == 0, "no message of the servers passed");
    }
  }
}
