/**
 * Steers the clients and watches the messages while stretches run. These guesses only aim the
 * faults: no checker relies on them. Everything here is confined to the driver.
 *
 * <p>{@code Steering} tests the current cue against the view and the cluster's {@code Traffic}, and
 * {@code ClientSteering} chooses which client sends what. If a healthy majority stalls, the faults
 * stay in place, so that the guarantee {@code progress} can check it. On virtual time, the kernel
 * shows each message, sync and log line to {@code NodeEvents}; when a cue's event occurs, all
 * threads stall until the fault is in effect.
 */
@NullMarked
package dev.assay.core.steer;

import org.jspecify.annotations.NullMarked;
