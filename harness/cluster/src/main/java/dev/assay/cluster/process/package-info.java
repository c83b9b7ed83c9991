/**
 * A cluster with one local process per node, each in its own session, behind the link proxy. Link
 * faults are proven by the harness's own connections, and process faults by exit status and {@code
 * /proc}.
 *
 * <p>A signal goes to the whole process group; Ctrl-C reaches a node only through the harness. Each
 * process inherits the run's mark and its node's name in its environment, so a server that
 * daemonizes is still found, stopped and paused. One that overwrites its environment is found by
 * the port on which it listens.
 */
@NullMarked
package dev.assay.cluster.process;

import org.jspecify.annotations.NullMarked;
