/**
 * Generates histories from a seed, for benchmarks, tests and trying out checkers. A history is
 * valid, with any number of indeterminate operations, unless violations are planted in it.
 *
 * <p>A <em>store</em> is the sequential state of one object of a model. The <em>schedule</em> runs
 * concurrent clients on it: each operation <em>takes effect</em> at a random point while it is
 * open, and these points form a linearization. An indeterminate operation is <em>lost</em>: it may
 * or may not take effect, and its process is replaced. A <em>plant</em> is a class of violations.
 * Its <em>script</em> runs while no other operation is open, and mixes <em>true</em> operations
 * (performed on the store) with <em>untrue</em> ones. It uses fresh values, so no other operation,
 * lost or not, can explain the violation.
 *
 * <p>A workload's history is that of a whole run. A <em>service</em> is a store whose clients have
 * <em>sessions</em>, which expire occasionally and receive notifications. As on a connection, a
 * notification arrives behind any response in flight. A run starts with one operation of each kind
 * and ends by querying every node.
 *
 * <p>{@link dev.assay.generate.GeneratedModel} and {@link dev.assay.generate.GeneratedWorkload}
 * list the subjects. {@link dev.assay.generate.HistoryGenerator} streams the lines, so a history
 * need not fit in memory. The same settings give the same lines.
 */
@NullMarked
package dev.assay.generate;

import org.jspecify.annotations.NullMarked;
