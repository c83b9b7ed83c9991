/**
 * Sequential specifications. A {@link dev.assay.checker.model.Model} is a function from a state and
 * a call to the next state; the checkers test whether a concurrent history has an order of calls
 * that the model allows.
 *
 * <p>Glossary: a <em>call</em> is an operation as the model sees it, argument and result together
 * (a read that returned 3 is the call "read 3"). A call is <em>illegal</em> in a state in which it
 * could not have had that result. A <em>read-only</em> call never changes the state.
 */
@NullMarked
package dev.assay.checker.model;

import org.jspecify.annotations.NullMarked;
