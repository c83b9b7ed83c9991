/**
 * {@code assay explore}: a search for bugs in an unmodified server. No class here knows a file
 * name, a log line or a schedule of any server.
 *
 * <p>It is built like a fuzzer. The {@code Generators} propose trials, {@code TrialScheduler}
 * chooses among them by their shares of the time, and {@code TrialRunner} executes one and collects
 * its feedback. {@code SearchRecord} passes each outcome to the generators and appends it to the
 * {@code Journal}. All state follows from these outcomes, so a search resumes by reading its
 * journal. {@code Explorer} is the loop around them.
 */
@NullMarked
package dev.assay.lab.explore;

import org.jspecify.annotations.NullMarked;
