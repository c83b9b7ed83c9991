/**
 * Executes and checks one run: {@link Run} turns a {@link TestDefinition} into a {@link RunResult}.
 * Progress goes to a {@link RunListener}; the engine never prints or exits the process.
 */
@NullMarked
package dev.assay.engine;

import org.jspecify.annotations.NullMarked;
