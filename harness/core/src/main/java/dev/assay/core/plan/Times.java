package dev.assay.core.plan;

/** The conditions that are times. A stored fault has them as its start and duration. */
public final class Times {
  private Times() {}

  /**
   * A time of the main phase. The step then waits its turn: faults of one track never overlap, and
   * the run's fault policy holds however long earlier faults take.
   *
   * @param lastsNanos how long the fault is meant to last
   */
  public record Due(long atNanos, long lastsNanos) implements Condition {
    @Override
    public void await(Scene scene, Runnable met) {
      scene.awaitTurn(atNanos, lastsNanos, met);
    }
  }

  /** The fault has lasted this long since its proof, and has tested failover if it can. */
  public record Lasted(long nanos) implements Condition {
    @Override
    public void await(Scene scene, Runnable met) {
      scene.view().driver().after(nanos, () -> scene.awaitFailover(met));
    }
  }

  /** A pause, so that steps keep their spacing however slow the machine is. */
  public record After(long nanos) implements Condition {
    @Override
    public void await(Scene scene, Runnable met) {
      scene.view().driver().after(nanos, met);
    }
  }
}
