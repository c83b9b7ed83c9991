/**
 * The benchmark in {@code examples/mutants}. A <em>mutant</em> is a server or library with one
 * deliberate bug. A <em>row</em> is the result of one command on one mutant with one seed. The
 * commands run as child processes, so that other versions of Assay can be measured, each under its
 * own <em>label</em>. A <em>canary</em> notes in the correct server when a bug would have been
 * triggered; the classes whose names begin with {@code Trigger} count those notes.
 */
@NullMarked
package dev.assay.tools.mutants;

import org.jspecify.annotations.NullMarked;
