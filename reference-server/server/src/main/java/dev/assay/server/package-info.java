/**
 * The reference coordination server. The core (every package but {@code runtime} and {@code wire})
 * is single-threaded and pure: its input is {@link dev.assay.server.env.Event}, and it acts only
 * through {@link dev.assay.server.env.Env}.
 *
 * <p>Wherever state must be on disk before a message is sent, the code has a "Durable first"
 * comment and a test. The server checks its own invariants ({@code Storage.require}), and stops if
 * one fails: epochs and promises never go back, nothing beyond the log's end is committed, and
 * entries are appended and applied in order. A seeded bug disables these checks. The simulator also
 * checks the invariants that span nodes.
 *
 * <p>These packages explain their design: {@code runtime} (the event loop, the disk threads and the
 * limits on requests), {@code log} (the order of durability, torn writes and backups), {@code zab}
 * and {@code paxos} (the two protocols), {@code broadcast} (reads, changes of members, and forks of
 * the history) and {@code node} (what the state machine may read, and feature levels).
 *
 * <p>A follower that has applied entries which the leader lacks gets a snapshot, because a state
 * machine cannot undo them. Election datagrams travel over TCP, so that they pass through the
 * harness's proxy.
 */
@NullMarked
package dev.assay.server;

import org.jspecify.annotations.NullMarked;
