/**
 * The runner: drives the clients, injects and heals the planned faults, and records the history.
 *
 * <p>The {@code Scheduler} holds the generator, the process table and the open operations, and has
 * no thread or clock. The {@link dev.assay.core.runner.Runner} connects it to clients, nemesis and
 * cluster, and moves every callback onto the driver. One thread therefore assigns the history's
 * indexes and writes each entry at once: an invocation before it is sent, a completion when it is
 * seen. Recorded intervals can be wider than the real ones, never narrower.
 *
 * <p>A run is a sequence of {@code Phase}s: set-up, main, healing, recovery and final. A {@code
 * ClientStage} runs the clients of one. Every wait has a <em>deadline</em>, so that no unresponsive
 * component hangs a run.
 *
 * <p>After an operation with the outcome {@code info}, the client gets a new process number and a
 * new session. Each session is pinned to one node, and a client never silently resends a request
 * that may have taken effect. {@code Observers} are further clients that only listen. Their
 * requests are recorded as events, so they never count as service, and they stay connected when a
 * client is replaced.
 *
 * <p>{@code MainPhase} runs the stretches first, then the timed faults, and last those that test
 * failover. {@code Interpreter} executes all three on the driver's clock. It records a fault's
 * invocation once the step's conditions are met, and turns the nemesis' {@code FaultReport} into
 * the completion. It does not wait for a maintenance action. Until the leader (or, if none is
 * known, every node) has been taken out of service while the others served, {@code
 * FailoverProducer} prolongs and adds faults. A run with a schedule ends as soon as a node has
 * exited and cannot be restarted.
 *
 * <p>A run on a crash state executes {@code CrashRecovery} instead of {@code Runner}.
 */
@NullMarked
package dev.assay.core.runner;

import org.jspecify.annotations.NullMarked;
