/**
 * {@code assay explore}: a search for bugs in an unmodified server. No class here knows a file
 * name, a log line or a schedule of any server.
 *
 * <p>It is built like a fuzzer. The {@code Generators} propose trials, {@code TrialScheduler}
 * chooses among them by their shares of the time, and {@code TrialRunner} executes one and collects
 * its feedback. {@code SearchRecord} passes each outcome to the generators and appends it to the
 * {@code Journal}. All state follows from these outcomes, so a search resumes by reading its
 * journal. {@code Explorer} is the loop around them.
 *
 * <p>The search never controls a running cluster: it only writes schedules and crash states, and
 * reads the files of finished runs. The subpackage {@code trial} has the shared values. The others
 * depend only on it: {@code protocol} generates stretches and mixed faults, {@code crash} keeps the
 * corpus of crash points and mutates them, {@code finding} turns verdicts into findings and avoids
 * known ones, and {@code budget} decides how many trials run at once. {@code HostingChoice} moves a
 * search to virtual time.
 */
@NullMarked
package dev.assay.search;

import org.jspecify.annotations.NullMarked;
