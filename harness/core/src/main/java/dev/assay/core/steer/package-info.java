/**
 * Steers the clients and watches the messages while stretches run. These guesses only aim the
 * faults: no checker relies on them. Everything here is confined to the driver.
 */
@NullMarked
package dev.assay.core.steer;

import org.jspecify.annotations.NullMarked;
