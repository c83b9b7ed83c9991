package dev.assay.engine;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.NodeSignal;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.Arguments;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The steps of a schedule that hit clients. */
final class ClientSteps {
  /** What a fault of nodes means with a role that only clients have. */
  private static final Map<FaultKind, FaultKind> COUNTERPARTS =
      Map.of(
          FaultKind.PAUSE, FaultKind.CLIENT_PAUSE,
          FaultKind.KILL, FaultKind.CLIENT_KILL,
          FaultKind.PARTITION_ONE, FaultKind.CLIENT_CUT,
          FaultKind.ISOLATE_CLIENTS, FaultKind.CLIENT_CUT,
          FaultKind.RESET, FaultKind.CLIENT_RESET,
          FaultKind.CLOCK_JUMP, FaultKind.CLIENT_CLOCK_JUMP);

  private ClientSteps() {}

  static boolean hitsClient(PlannedFault step) {
    return FaultKind.of(step.kind()).filter(FaultKind::hitsClient).isPresent();
  }

  /**
   * The step with the kind that its roles call for, so that {@code pause roles=holder} is a {@code
   * client-pause}. Throws {@link IllegalArgumentException} if kind and roles do not fit.
   */
  static PlannedFault normalized(PlannedFault step) {
    List<String> roles = step.texts(PlanCodec.ROLES);
    boolean named = roles.stream().anyMatch(it -> it.matches(ClientRole.OWN_FORM));
    if (!named && !hitsClient(step)) {
      return step;
    }
    Arguments.refuse(
        !roles.isEmpty() && !roles.equals(FaultTarget.OfClients.of(roles).words()),
        "a fault of clients takes one role: holder, waiter, acquirer, releaser, client or all"
            + " (holder+client hits any client if there is no holder)");
    Arguments.refuse(
        Stream.of(Parameters.STRETCH, NodeSignal.NAME, PlanCodec.PEERS)
            .anyMatch(step.parameters()::containsKey),
        "a fault of clients takes no stretch=, when= or peers=");
    if (hitsClient(step)) {
      return step;
    }
    FaultKind kind = COUNTERPARTS.get(FaultKind.named(step.kind()));
    if (kind == null) {
      throw new IllegalArgumentException(
          "%s cannot hit a client; see docs/reference/leases.md for the faults that can"
              .formatted(step.kind()));
    }
    return as(kind, step);
  }

  /**
   * The steps in a test. If its server is trusted and all application code is in client programs, a
   * jump of all clocks means those of the clients.
   */
  static List<PlannedFault> meant(List<PlannedFault> steps, TestDefinition test) {
    boolean library =
        test.system().server().lease().ofClient()
            && test.means().others().isEmpty()
            && test.means().actions().contains(ActionKind.CLIENT_CLOCK_JUMP);
    return library ? steps.stream().map(ClientSteps::ofLibrary).toList() : steps;
  }

  private static PlannedFault ofLibrary(PlannedFault step) {
    return step.kind().equals(FaultKind.CLOCK_JUMP.word())
            && step.texts(PlanCodec.ROLES).equals(List.of(ClientRole.ALL.word()))
            && !step.parameters().containsKey(Parameters.STRETCH)
        ? as(FaultKind.CLIENT_CLOCK_JUMP, step)
        : step;
  }

  private static PlannedFault as(FaultKind kind, PlannedFault step) {
    return new PlannedFault(
        step.id(), kind.word(), step.atNanos(), step.durationNanos(), step.parameters());
  }
}
