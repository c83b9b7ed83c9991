/**
 * Executes and checks one run. This is the only place that wires together generator, client,
 * cluster and nemesis, for both the command line and tests.
 *
 * <p>A partial {@link dev.assay.engine.RunRequest} is resolved into fully specified {@link
 * dev.assay.engine.ChosenRun}s. Each runs in the simulator or on real servers, and yields a {@link
 * dev.assay.engine.JudgedRun} with a verdict and files. Progress goes to a {@link
 * dev.assay.engine.RunListener}; the engine itself never prints or exits the process.
 */
@NullMarked
package dev.assay.engine;

import org.jspecify.annotations.NullMarked;
