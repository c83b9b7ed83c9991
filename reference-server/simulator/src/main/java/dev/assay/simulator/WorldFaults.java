package dev.assay.simulator;

import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One family of faults in the world. Each looks at the world itself, a moment later, for the
 * evidence that a fault is in effect, or over.
 */
abstract class WorldFaults {
  /** How much later. */
  static final long MOMENT = 1_000_000;

  final Ensemble ensemble;
  final World world;

  WorldFaults(Ensemble ensemble) {
    this.ensemble = ensemble;
    this.world = ensemble.world();
  }

  /** Puts a fault into effect. Answers once, never before it returns. */
  abstract void inject(FaultAction action, Consumer<Evidence> done);

  /** Takes a fault away again. Answers once, never before it returns. */
  abstract void heal(FaultAction action, Consumer<Evidence> done);

  final SimNode node(String name) {
    return ensemble.node(name);
  }

  /** Answers what there is to see a moment later. */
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
