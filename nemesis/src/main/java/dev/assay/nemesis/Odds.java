package dev.assay.nemesis;

import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;

/**
 * How often the stretches of one trial make each optional move, in percent. Every trial draws its
 * own, and omits some moves altogether (swarm testing).
 *
 * @param maintenance a disturbed operation is a maintenance action
 * @param lostReply a walk begins with a {@link LostReply}
 * @param deadConnection a walk begins with a connection that dies silently
 * @param action a maintenance action begins before a wait
 * @param blackout a move of a walk cuts all nodes off from one another
 * @param deviation a move at an event is a {@link Deviation}, and not a turn
 * @param heldThread a deviation holds a thread, which has far more places than the others
 * @param voterRestart a turn restarts the node that two successive quorums share
 * @param stutter a turn begins by losing the datagrams of one write
 * @param oneWay a cut leaves one direction open
 */
public record Odds(
    int maintenance,
    int lostReply,
    int deadConnection,
    int action,
    int blackout,
    int deviation,
    int heldThread,
    int voterRestart,
    int stutter,
    int oneWay) {
  /** The mean over all trials. */
  public static final Odds MEAN = new Odds(25, 16, 16, 18, 10, 36, 16, 27, 13, 25);

  /** One trial in this many omits a move. */
  private static final int OMITTING = 4;

  public static Odds draw(RandomGenerator random) {
    IntUnaryOperator around =
        mean ->
            random.nextInt(OMITTING) == 0
                ? 0
                : 1 + random.nextInt(2 * mean * OMITTING / (OMITTING - 1));
    return new Odds(
        around.applyAsInt(MEAN.maintenance),
        around.applyAsInt(MEAN.lostReply),
        around.applyAsInt(MEAN.deadConnection),
        around.applyAsInt(MEAN.action),
        around.applyAsInt(MEAN.blackout),
        around.applyAsInt(MEAN.deviation),
        around.applyAsInt(MEAN.heldThread),
        around.applyAsInt(MEAN.voterRestart),
        around.applyAsInt(MEAN.stutter),
        around.applyAsInt(MEAN.oneWay));
  }
}
