/**
 * {@code assay explore}: a search for bugs in an unmodified server, guided by its disk calls, its
 * log and its roles. No class here knows a file name, a log line or a schedule of any server.
 *
 * <p>A <em>script</em> is a sequence of fault steps, and a <em>trial</em> is one run of it. A step
 * that starts a server <em>phase</em>, such as catch-up, carries the phase's name. A <em>crash
 * point</em> is a disk call (or a log line, or a role change) of one node in one phase. {@code
 * Scenarios} builds the first scripts, {@code Observer} reads a trial, {@code Crash} turns a point
 * into a script, and {@code Findings} groups, confirms and shrinks violations. Each {@code
 * TrialSource} proposes trials, and {@code TrialScheduler} chooses among them by the table in
 * {@code Sources}. {@code Avoidance} steers trials away from findings, and {@code TimeBudget}
 * admits only those that should end in time. {@code StateCuts} lists the crash states of a recorded
 * trial, and {@code StateTrials} orders them. All state follows from the trials' {@code Outcome}s,
 * so a search resumes by reading its journal.
 */
@NullMarked
package dev.assay.lab.explore;

import org.jspecify.annotations.NullMarked;
