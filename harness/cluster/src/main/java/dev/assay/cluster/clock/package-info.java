/**
 * Wall-clock faults. libfaketime is preloaded into each node's process and adds an offset from a
 * file, which it rereads once a second. Monotonic clocks and the host are unaffected. The library's
 * fix for monotonic waits is disabled, because it makes a JVM's waits return at once.
 */
@NullMarked
package dev.assay.cluster.clock;

import org.jspecify.annotations.NullMarked;
