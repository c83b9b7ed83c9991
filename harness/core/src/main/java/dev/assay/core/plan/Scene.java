package dev.assay.core.plan;

import dev.assay.checker.history.Entry;
import dev.assay.checker.situation.Part;
import dev.assay.core.steer.Steering;
import dev.assay.core.view.ClusterView;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What the conditions and the target of one step can see and do. The interpreter implements it.
 * Everything runs on the driver, and nothing may block.
 */
public interface Scene {
  ClusterView view();

  FirstRoles firstRoles();

  /** Throws {@link IllegalStateException} unless stretches are running. */
  Steering steering();

  /** Waits for a time of the main phase, and then until the step's fault may begin. */
  void awaitTurn(long atNanos, long lastsNanos, Runnable then);

  /** Waits for as long as the step's fault is needed to test failover. */
  void awaitFailover(Runnable then);

  /** Waits for the next history entry that passes the test, but at most this long. */
  void awaitEntry(Predicate<Entry> test, long nanos, Runnable then);

  /**
   * Passes on the node around which the step's fault is placed: the one given to {@link #centerOn},
   * or else the group's leader if {@code orLeader}, which is looked up once. May be empty.
   */
  void center(boolean orLeader, Consumer<String> found);

  void centerOn(String node);

  /** Aims the step's fault at this client or its node, unless the fault chooses other nodes. */
  void aimAt(Part part);

  /** The client given to {@link #aimAt}; else {@link Part#NO_CLIENT}. */
  int client();

  /** Starts the next step now. The step after that one waits for both. */
  void startNext();

  /** Completes the step, and records that its fault, if it has one, was not applied. */
  void miss(String why);

  /** Completes the step as if it were not in the plan. */
  void skip();
}
