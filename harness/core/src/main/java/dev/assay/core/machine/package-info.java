/**
 * The clock, threads, programs and sockets of the harness's blocking code: clients, hooks, status
 * probes and faults. Code that gets all of these from {@code Machine.current()} works on real and
 * on virtual time.
 */
@NullMarked
package dev.assay.core.machine;

import org.jspecify.annotations.NullMarked;
