package dev.assay.cluster.disk;

import java.util.random.RandomGenerator;

/** Decides how much of a file's unsynced appended data survives a power loss. */
interface Survivors {
  Survivors NONE = _ -> 0;

  /** How many of the {@code appended} sectors survive, from the first on. */
  long sectors(long appended);

  /** In one file of three, a random number of sectors. */
  static Survivors random(RandomGenerator dice) {
    return appended -> dice.nextInt(3) == 0 && appended > 0 ? dice.nextLong(appended + 1) : 0;
  }
}
