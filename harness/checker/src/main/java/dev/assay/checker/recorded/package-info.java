/**
 * Checks histories from other tools, which may leave open a register's initial value ({@link
 * dev.assay.checker.judge.UnknownInitialValue}) and whether timestamps or line order give the real
 * order ({@link dev.assay.checker.recorded.ClockDoubt}). A verdict that depends on either is
 * "unknown", with the reason. {@link dev.assay.checker.judge.Remarks} adds notes for the reader.
 */
@NullMarked
package dev.assay.checker.recorded;

import org.jspecify.annotations.NullMarked;
