package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.model.Model;
import dev.assay.checker.model.RegisterLike;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on one object. */
record KeyHistory(@Nullable String key, List<OperationRecord> operations) {
  /** Configurations for a key's first search, plus the same again per 1,000 operations. */
  private static final long FIRST_TURN = 4_000;

  /** A register with more operations than this has them decoded on demand, not held. */
  private static final int MOST_HELD = 100_000;

  /** A copy of a view, unless it is a register with too many operations to hold. */
  static List<OperationRecord> held(Model<?, ?> model, List<OperationRecord> view) {
    boolean held = view.size() <= MOST_HELD || !(model instanceof RegisterLike);
    return held ? new ArrayList<>(view) : view;
  }

  /** How many configurations the search of this key may visit in one turn. */
  long configurations(long growth) {
    return growth * FIRST_TURN * (1 + operations.size() / 1_000);
  }
}
