/**
 * Checks the run rather than the data: whether it exercised anything (a vacuous pass is worthless),
 * whether the system recovered in time after healing, whether a healthy majority served while the
 * other nodes were down, and whether any node crashed.
 *
 * <p>{@code MajorityWindows} finds the periods in which a majority of the nodes was unaffected by
 * faults. It reads from the nemesis' entries which nodes and links a fault affected, and when it
 * began, was proven and ended; {@code FaultKind} defines each fault's effect. {@code
 * FailoverCoverage} marks a node when a fault has taken it out of service and the remaining
 * majority has answered a client. Without such marks, {@code ProgressChecker} withholds {@code
 * valid}.
 */
@NullMarked
package dev.assay.checker.run;

import org.jspecify.annotations.NullMarked;
