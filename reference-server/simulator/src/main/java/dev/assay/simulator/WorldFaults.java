package dev.assay.simulator;

import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** One family of simulated faults. Evidence comes from inspecting the world a moment later. */
abstract class WorldFaults {
  /** The delay before that inspection, in nanoseconds. */
  static final long MOMENT = 1_000_000;

  final Ensemble ensemble;
  final World world;

  WorldFaults(Ensemble ensemble) {
    this.ensemble = ensemble;
    this.world = ensemble.world();
  }

  /** Injects a fault. Calls {@code done} once, never before it returns. */
  abstract void inject(FaultAction action, Consumer<Evidence> done);

  /** Heals a fault. Calls {@code done} once, never before it returns. */
  abstract void heal(FaultAction action, Consumer<Evidence> done);

  static boolean isSet(FaultAction action, String flag) {
    return action.parameters().get(flag) instanceof Boolean set && set;
  }

  final SimNode node(String name) {
    return ensemble.node(name);
  }

  /** Inspects the world a moment later, and reports the evidence. */
  final void look(Consumer<Evidence> done, Consumer<Findings> at) {
    look(MOMENT, done, at);
  }

  /** The same for each node of a fault. */
  final void lookAtEach(
      FaultAction action, Consumer<Evidence> done, BiConsumer<String, Findings> at) {
    look(done, findings -> action.nodes().forEach(node -> at.accept(node, findings)));
  }

  final void look(long later, Consumer<Evidence> done, Consumer<Findings> at) {
    world.after(
        later,
        () -> {
          Findings findings = new Findings();
          at.accept(findings);
          done.accept(findings.evidence());
        });
  }
}
