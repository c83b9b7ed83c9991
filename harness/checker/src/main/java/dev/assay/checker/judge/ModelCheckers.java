package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.txn.Consistency;
import java.util.List;
import java.util.Optional;

/** Checkers for a single model, for histories recorded by other tools. */
public final class ModelCheckers {
  private ModelCheckers() {}

  /** The names that {@link #of} knows. */
  public static List<String> names() {
    return CheckRegistry.names(NamedCheck::isModel);
  }

  /**
   * A model's checker; empty for an unknown name. {@code failedOps} and {@code nilReads} apply to
   * registers, {@code consistency} to transactions.
   */
  public static Optional<Checker> of(
      String model, FailedOps failedOps, NilReads nilReads, Consistency consistency) {
    return of(model, new ModelSettings(failedOps, nilReads, consistency, Optional.empty()));
  }

  /**
   * A model's checker; empty for an unknown name. Throws {@code IllegalArgumentException}, naming
   * the expected form, if the initial value does not suit the model.
   */
  public static Optional<Checker> of(String model, ModelSettings settings) {
    return CheckRegistry.named(model)
        .filter(NamedCheck::isModel)
        .map(check -> check.checkers(settings, false).getFirst());
  }
}
