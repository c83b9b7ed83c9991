package dev.assay.core.steer;

import dev.assay.core.spi.Workload;

/** A workload whose clients may hold and await locks for several leases. */
public interface HoldsLeases {
  /**
   * Whether they do so in this run. The main generator then sets its own pace, gets the nemesis'
   * entries too, and goes on until it has finished the final phase, whose event it also gets.
   */
  boolean holdsLeases();

  /** Whether several of them are threads of one program. */
  default boolean sharesPrograms() {
    return false;
  }

  static boolean shareIn(Workload workload) {
    return workload instanceof HoldsLeases leased && leased.sharesPrograms();
  }

  static boolean in(Workload workload) {
    return workload instanceof HoldsLeases leased && leased.holdsLeases();
  }
}
