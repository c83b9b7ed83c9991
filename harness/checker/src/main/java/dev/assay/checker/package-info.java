/**
 * Decides from a recorded history whether a system kept its guarantees. Usable on its own: the only
 * Assay module that it depends on is the history module.
 */
@NullMarked
package dev.assay.checker;

import org.jspecify.annotations.NullMarked;
