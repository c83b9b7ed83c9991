/**
 * Checks the run rather than the data: whether it exercised anything (a vacuous pass is worthless),
 * whether the system recovered in time after healing, whether a healthy majority served while the
 * other nodes were down, and whether any node crashed.
 */
@NullMarked
package dev.assay.checker.exercise;

import org.jspecify.annotations.NullMarked;
