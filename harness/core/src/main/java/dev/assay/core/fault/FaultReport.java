package dev.assay.core.fault;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.history.fault.FaultFields;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The nemesis' answer to an injection or a heal.
 *
 * @param action what the cluster was asked to do; null if it was asked nothing
 * @param stopped the nodes that are dead or paused until the fault is healed
 */
public record FaultReport(Evidence evidence, @Nullable FaultAction action, List<String> stopped) {
  public static FaultReport notApplied(String why) {
    return new FaultReport(Evidence.skipped(why), null, List.of());
  }

  public boolean applied() {
    return !evidence.wasSkipped();
  }

  public boolean proven() {
    return evidence.proven();
  }

  public List<String> nodes() {
    return action == null ? List.of() : action.nodes();
  }

  public List<Link> links() {
    return action == null ? List.of() : action.links();
  }

  /** Whether the fault may still be in effect after its heal. */
  public boolean healFailed() {
    return Boolean.TRUE.equals(evidence.details().get(Events.HEAL_FAILED));
  }

  /** Whether the nodes have a path that avoids the links which faults affect. */
  public boolean bypassed() {
    return evidence.details().containsKey(Events.BYPASS);
  }

  /** Whether the nodes use none of the links between them. */
  public boolean allLinksIdle() {
    return Events.IDLE_ALL.equals(evidence.details().get(Events.IDLE));
  }

  /** Whether the way in which the server works rules out this kind of fault. */
  public boolean neverApplies() {
    return Events.INAPPLICABLE_ALWAYS.equals(evidence.details().get(Events.INAPPLICABLE));
  }

  /** Adds the fields of its completion in the history. */
  public void addTo(Map<String, Object> fields) {
    fields.put(FaultFields.APPLIED, applied());
    fields.put(FaultFields.PROVEN, proven());
    fields.put(FaultFields.PROOF, evidence.proof());
    fields.put(FaultFields.NODES, nodes());
    fields.put(
        FaultFields.LINKS, links().stream().map(link -> List.of(link.from(), link.to())).toList());
    if (action != null) {
      // Observed values override requested ones: replayed damage may hit another byte.
      evidence.details().forEach(fields::putIfAbsent);
      action.parameters().forEach(fields::putIfAbsent);
      if (FaultFields.BEGIN.equals(fields.get(FaultFields.PHASE))) {
        // Only earlier releases recorded the invocation before the step's conditions were met.
        fields.put(Events.WAITED, 0L);
      }
    }
  }
}
