package dev.assay.checker.lock;

import dev.assay.checker.Checker;
import java.util.List;

/**
 * Checks leader election among candidates with ephemeral nodes. Each key is one election:
 *
 * <ul>
 *   <li>{@code campaign} (value: a map with a unique {@code candidate}) registers the candidate
 *       with an ephemeral node;
 *   <li>{@code lead} (value: the {@code candidate}; result: includes the {@code epoch}) is {@code
 *       ok} if the candidate is first among those registered at some point during the call;
 *   <li>{@code alive} (value: includes the {@code epoch}) writes to the leader's resource, which
 *       rejects an epoch below the highest it has seen;
 *   <li>{@code resign} withdraws the candidate, whether it leads or not.
 * </ul>
 *
 * <p>An election is a lock: leading is holding, and the epoch is the token. {@link
 * MutualExclusionChecker} checks {@code one-leader}, with the anomalies {@code two-leaders} and
 * {@code epoch-order} (two leaders in one epoch, or a lower epoch after a higher one). {@link
 * FencingChecker} checks {@code fenced}, with {@code stale-leader}. What a candidate believes after
 * its session has ended is not an anomaly.
 *
 * <p>A candidate <em>definitely leads</em> only if {@code lead} succeeded in the session in which
 * it campaigned, which owns its node. Two definite leaders at once are a contradiction even though
 * each only saw itself as first: both nodes exist when the later one checks. If the later one's
 * node existed when the earlier one checked, each has the lower number; if not, it has the higher
 * number and still saw itself as first.
 */
public final class ElectionCheckers {
  private ElectionCheckers() {}

  public static List<Checker> all() {
    return List.of(new MutualExclusionChecker(Terms.ELECTION), new FencingChecker(Terms.ELECTION));
  }
}
