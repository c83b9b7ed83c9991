package dev.assay.simulator;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.simulator.Network.Pair;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Faults of links: {@code cut}, {@code delay}, {@code loss}, {@code reset}. */
final class SimLinkFaults extends WorldFaults {
  static final List<ActionKind> KINDS =
      List.of(ActionKind.CUT, ActionKind.DELAY, ActionKind.LOSS, ActionKind.RESET);
  private final Network network;

  /** The loss counters at the start of each fault. */
  private final TreeMap<Integer, Lost> before = new TreeMap<>();

  private record Lost(long connections, long datagrams) {}

  SimLinkFaults(Ensemble ensemble) {
    super(ensemble);
    this.network = ensemble.network();
  }

  @Override
  public void inject(FaultAction action, Consumer<Evidence> done) {
    List<Pair> pairs = pairs(action);
    switch (action.kind()) {
      case CUT -> {
        pairs.forEach(network::cut);
        look(done, pairs, network::isCut, "cut");
      }
      case DELAY -> {
        long nanos = action.figure("delayMillis") * 1_000_000;
        pairs.forEach(pair -> network.delay(pair, nanos));
        look(done, pairs, network::delayed, "slow");
      }
      case LOSS -> {
        before.put(action.id(), new Lost(network.connectionsLost(), network.datagramsLost()));
        Network.Loss loss =
            new Network.Loss(
                action.figure("lossPercent") / 100.0, action.figure("lifeMillis") * 1_000_000);
        pairs.forEach(pair -> network.lose(pair, loss));
        look(done, pairs, network::lossy, "lossy");
      }
      default -> {
        int count = pairs.stream().mapToInt(network::reset).sum();
        look(
            done,
            findings -> {
              findings.expect(count > 0, count + " connections were reset");
              findings.figure("connections", count);
            });
      }
    }
  }

  @Override
  public void heal(FaultAction action, Consumer<Evidence> done) {
    List<Pair> pairs = pairs(action);
    switch (action.kind()) {
      case CUT -> {
        pairs.forEach(network::heal);
        look(done, pairs, pair -> !network.isCut(pair), "open");
      }
      case DELAY -> {
        pairs.forEach(network::undelay);
        look(done, pairs, pair -> !network.delayed(pair), "as fast as before");
      }
      case LOSS -> {
        pairs.forEach(network::loseNoMore);
        look(
            done,
            findings -> {
              expect(findings, pairs, pair -> !network.lossy(pair), "no longer lossy");
              Lost start = before.remove(action.id());
              if (start != null) {
                findings.figure("connectionsLost", network.connectionsLost() - start.connections());
                findings.figure("datagramsLost", network.datagramsLost() - start.datagrams());
              }
            });
      }
      default -> look(done, pairs, _ -> true, "as before");
    }
  }

  private static List<Pair> pairs(FaultAction action) {
    return action.links().stream().map(link -> new Pair(link.from(), link.to())).toList();
  }

  private void look(Consumer<Evidence> done, List<Pair> pairs, Predicate<Pair> holds, String how) {
    look(done, findings -> expect(findings, pairs, holds, how));
  }

  private static void expect(
      Findings findings, List<Pair> pairs, Predicate<Pair> holds, String how) {
    List<Pair> wrong = pairs.stream().filter(holds.negate()).toList();
    String which = wrong.isEmpty() ? pairs.size() + " links" : wrong.toString();
    findings.expect(wrong.isEmpty() && !pairs.isEmpty(), which + " are " + how);
  }
}
