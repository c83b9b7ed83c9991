/**
 * Situations: what must have happened before a claim can be called tested.
 *
 * <p>A {@link dev.assay.checker.situation.Situation} is a fault, the client or node that it hit,
 * and what followed. {@link dev.assay.checker.situation.SituationTable} derives those that a system
 * can have. {@link dev.assay.checker.situation.SituationRecogniser} counts them in a history,
 * whatever its plan had requested. A run uses the same recogniser to aim a step, and to end it when
 * its consequence has been seen.
 */
@NullMarked
package dev.assay.checker.situation;

import org.jspecify.annotations.NullMarked;
