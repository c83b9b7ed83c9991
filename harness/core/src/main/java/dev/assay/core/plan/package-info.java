/**
 * Fault plans. A plan is a list of <em>steps</em>; each step awaits its <em>conditions</em>, and
 * then injects a fault into a <em>target</em> or heals one. Other steps start a maintenance action
 * or a membership change in the background. {@link dev.assay.core.plan.PlanCodec} translates steps
 * to and from the form in which files store them.
 *
 * <p>A step starts when the step before it has completed, unless it is due at a time of the run.
 * Files store both steps of a fault as one {@code PlannedFault}. Five producers write steps. {@code
 * RandomPlan} draws timed faults from the seed. A schedule waits for pauses, log lines and roles,
 * and refers to the roles at its first fault. {@code ReplayPlan} repeats an earlier run's times and
 * roles. {@code StretchProducer} and {@code FailoverProducer} write their steps during the run, and
 * so react to it.
 *
 * <p>A seed determines the timed faults and the choice of stretches, but on real time not which
 * node leads or which requests are in flight. A replay and {@code shrink} therefore read these from
 * the earlier history ({@code FaultStrike}). File offsets differ between runs too, so {@code
 * DamagedPlace} repeats a {@code bit-flip} by searching for the bytes that surrounded it.
 */
@NullMarked
package dev.assay.core.plan;

import org.jspecify.annotations.NullMarked;
