/**
 * Checks watched configuration: a few keys that are overwritten occasionally, and clients that
 * watch each key and reread it on every notification.
 *
 * <p>A <em>change</em> writes a unique value, and the server assigns it an increasing
 * <em>version</em>. A <em>look</em> is a read that sets a watch. A <em>synced</em> look follows a
 * quorum round and returns the latest change; other looks may be stale, but are monotonic within a
 * session.
 *
 * <p>{@link dev.assay.checker.watch.WatchChecker} checks on the same history that a session is
 * notified of a change once, and before it can read the change.
 */
@NullMarked
package dev.assay.checker.config;

import org.jspecify.annotations.NullMarked;
