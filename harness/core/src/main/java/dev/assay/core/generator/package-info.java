/**
 * Pure generators, as in Jepsen: immutable values that return the next operation together with the
 * generator to use afterwards.
 *
 * <p>A result may be discarded, and the same call must then return it again. Randomness is
 * therefore an immutable seed and counter ({@code Dice}), never a stateful random generator.
 *
 * <p>Generators drive only clients. The nemesis follows its own plan, so no generator can hand it
 * an operation by mistake, and {@code slots} counts only clients.
 *
 * <p>A <em>slot</em> holds one client at a time. Its <em>process</em> is the client's identity in
 * the history, and changes after an operation with an unknown outcome.
 */
@NullMarked
package dev.assay.core.generator;

import org.jspecify.annotations.NullMarked;
