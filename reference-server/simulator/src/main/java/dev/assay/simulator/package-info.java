/**
 * A deterministic simulation of an ensemble's network, disks, clocks and crashes, on virtual time
 * and from one seed. The nodes run the server's own classes.
 *
 * <p>One event queue is ordered by time, then by insertion. Randomness is forked by purpose. Links
 * are connections, which any loss ends. A paused node's inbox is held and delivered in order. File
 * contents and names are durable only once synced.
 */
@NullMarked
package dev.assay.simulator;

import org.jspecify.annotations.NullMarked;
