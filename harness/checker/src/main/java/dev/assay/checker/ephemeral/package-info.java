/**
 * Checks that ephemeral nodes live exactly as long as the session that created them: other clients
 * wait for them to disappear, and their owner relies on them.
 *
 * <p>Operations:
 *
 * <ul>
 *   <li>{@code own} (value: a unique id) creates an ephemeral node of that name;
 *   <li>{@code list} syncs through a quorum and returns the ids that existed at some point between
 *       its invocation and completion;
 *   <li>{@code leave} ends the session, and is {@code ok} if the server confirmed that;
 *   <li>{@code die} abandons the session to expire, and is {@code ok} at once;
 *   <li>{@code touch} (any answered request) and {@code move} (the session switches servers) are
 *       ignored.
 * </ul>
 *
 * <p>An operation's session is the {@code session} field of its completion, or else of its
 * invocation. {@code leave} and {@code die} may name the session they end as their value; otherwise
 * it is the invocation's, or unknown if the client had given that one up. The client's next
 * operation belongs to a new session.
 *
 * <p>Clients log {@code session} events with the value {@code {"state":s,"session":id,
 * "timeoutMillis":n}}. The state is {@code connected}, {@code disconnected}, {@code expired}
 * (reported by a server) or {@code given-up} (the client timed out and starts a new session; the
 * old one may live on, so nothing follows).
 *
 * <p>A <em>sign of life</em> is a successful {@code own} or {@code list}: both need a quorum, which
 * knows whether the session has ended. A plain read is not one, because a partitioned server keeps
 * answering for a while after the session has ended elsewhere.
 *
 * <p>Anomalies, worst first:
 *
 * <ul>
 *   <li>{@code vanished}: a list misses a node whose session shows a sign of life afterwards.
 *   <li>{@code survives}: a list shows a node although it began after a confirmed {@code leave} or
 *       an {@code expired} event of its session. Or a list in the final phase shows a node more
 *       than twice the session timeout plus 3 s after both its client's end and the {@code serving}
 *       event. Clients of the main phase are gone by the {@code healed} event at the latest.
 *   <li>{@code expired-early}: a session was reported expired less than 0.7 times its timeout after
 *       it invoked an {@code own} that was acknowledged. If only explicit renewals prolong it, as
 *       in etcd, the event's {@code renewedMillis} counts instead.
 * </ul>
 *
 * <p>Only {@code expired-early} and the final-phase deadline use a clock; their factors allow for
 * clocks that differ by a quarter.
 *
 * <p>These are not violations: a dead client's node that lingers in the main phase, however long
 * (no session expires without a leader, and a new leader restarts every timeout); a missing node
 * whose {@code own} was not acknowledged before the list began, or whose session showed no sign of
 * life after the list completed; a node whose {@code own} failed or has an unknown outcome, shown
 * or not, until all clients are gone.
 *
 * <p>Group membership follows the same rules with {@code join}, {@code members} and the group's
 * key; see {@link dev.assay.checker.ephemeral.EphemeralChecker#ofMembers}. There {@code quit}
 * deletes a node without ending its session: the member may be missing once it is invoked, and
 * showing the member after its acknowledgement is {@code survives}.
 */
@NullMarked
package dev.assay.checker.ephemeral;

import org.jspecify.annotations.NullMarked;
