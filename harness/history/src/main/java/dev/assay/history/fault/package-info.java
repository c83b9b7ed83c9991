/**
 * The kinds of fault. They are defined here because checkers must know what a recorded fault did,
 * without a nemesis on the class path. The nemesis plans and injects them.
 */
@NullMarked
package dev.assay.history.fault;

import org.jspecify.annotations.NullMarked;
