package dev.assay.checker.linear;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.linear.Decider.Decision;
import dev.assay.checker.model.Model;
import dev.assay.checker.model.RegisterLike;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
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
