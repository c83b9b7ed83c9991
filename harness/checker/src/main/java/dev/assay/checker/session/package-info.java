/**
 * Checks session guarantees: a session's requests take effect in submission order even when
 * pipelined, and it never goes back in time even when it switches servers. ZooKeeper calls this
 * "FIFO client order" (Hunt et al., USENIX ATC 2010).
 *
 * <p>A history consists of <em>bursts</em>, lists of requests that one session submits at once:
 *
 * <ul>
 *   <li>{@code ["w", key, value]} writes a value that is unique in the history, and returns {@code
 *       ["w", key, value, outcome, version]};
 *   <li>{@code ["r", key]} reads from the session's current server, and returns {@code ["r", key,
 *       value, outcome, version]}, with nil and version -1 if the key is absent;
 *   <li>{@code ["sync"]} returns {@code ["sync", outcome]};
 *   <li>{@code ["move", node]} moves the session and its later requests to another server, and
 *       returns {@code ["move", node, outcome]}.
 * </ul>
 *
 * <p>An outcome is {@code ok}, {@code fail} (definitely not done) or {@code info} (unknown). A
 * <em>version</em> counts a key's changes from 0 and so orders its writes; -1 means unknown. The
 * operation {@code init}, a list of writes, creates the keys, which are never deleted.
 *
 * <p>A <em>sighting</em> is a version with its value, from an answered read or an acknowledged
 * write. A write's version is <em>known</em> if it was acknowledged with one or its value was seen
 * anywhere; for a write of unknown outcome, that proves it took effect.
 *
 * <p>Anomalies, worst first:
 *
 * <ul>
 *   <li>{@code diverged}: one version of a key has two values. All others may follow from this.
 *   <li>{@code repeated}: one value has two versions, so its write took effect twice.
 *   <li>{@code reordered}: two writes of a session took effect out of order, or a read returned a
 *       value that its session submitted later. A write of unknown outcome, say after a lost
 *       connection, may take effect before the session's next write or never, but not after it.
 *   <li>{@code went-back}: after a session saw a version, it read an older one (say from a lagging
 *       server) or its write took effect as an older one.
 *   <li>{@code lost-own-write}: a read returned an older version than an acknowledged write that
 *       precedes it in the same session.
 *   <li>{@code phantom}: a read returned a value whose write had not begun, or failed.
 * </ul>
 *
 * <p>These are not violations: reading an older version than another session has seen (reads are
 * local); missing the session's own write of unknown outcome; versions that are never seen.
 *
 * <p>A request's order is checked only if its session is certain. An {@code ok} operation belongs
 * to the session that its completion names (there may have been none at the invocation). One of
 * unknown outcome counts only if both entries name the same session, since the client may have
 * replaced it in between. The values that other requests wrote and saw still count.
 */
@NullMarked
package dev.assay.checker.session;

import org.jspecify.annotations.NullMarked;
