/**
 * The extension points of the harness. Calls made by the runner are asynchronous: they never block,
 * and answer through a callback, at most once, from any thread in real time and from the driver in
 * virtual time. The runner moves each answer onto its driver.
 */
@NullMarked
package dev.assay.core.spi;

import org.jspecify.annotations.NullMarked;
