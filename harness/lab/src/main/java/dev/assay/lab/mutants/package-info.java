/**
 * The benchmark in {@code examples/mutants}. A <em>mutant</em> is a third-party Raft library with
 * one deliberate bug. A <em>row</em> is the result of one command on one mutant with one seed. The
 * commands run as child processes, so that other versions of Assay can be measured, each under its
 * own <em>label</em>.
 */
@NullMarked
package dev.assay.lab.mutants;

import org.jspecify.annotations.NullMarked;
