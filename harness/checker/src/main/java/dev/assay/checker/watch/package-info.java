/**
 * Checks ZooKeeper-style one-shot watches: a client that reads an object may ask to be notified of
 * its next change. It is notified once, before it can see the change, and in the order of changes.
 *
 * <p>Operations:
 *
 * <ul>
 *   <li>{@code write} and {@code delete} change a key; {@code add} adds a child, named by its value
 *       as text, to a folder (the key). Written and added values are unique. A write's completion
 *       is {@code [value, version]}; without that, an observation can still reveal its version;
 *   <li>{@code observe} reads and watches a key. Its value is {@code {"value":v, "version":n}},
 *       with version -1 if the key does not exist (the watch then waits for its creation);
 *   <li>{@code list} reads and watches a folder's children. Its value is {@code
 *       {"children":[..],"version":n}}, where the version counts their changes.
 * </ul>
 *
 * <p>The result of either read has {@code "late":true} if the event may arrive after the change is
 * visible, as in etcd. Nothing is then {@code missed}, but the other guarantees hold; a failed
 * registration may still have been made after the change, so nothing remains due from the one
 * before it. {@code "wakes":true} means that the watch may fire without a change when the client
 * restores it on a new connection, as in a ring of ensembles.
 *
 * <p>Clients log {@code watch} events with a key and the value {@code {"change":c}}: {@code
 * created} and {@code data-changed} concern the data, {@code children-changed} the children, and
 * {@code deleted} both. A session's events and completions appear in the order its client saw them.
 * The {@code session} field identifies the session (for an operation, that of its completion, or
 * else its invocation); without it, each process is a session. Watches end with their session.
 *
 * <p>A <em>registration</em> is an {@code observe} or a {@code list}. It is <em>armed</em> from its
 * completion until an event of its session, key and kind <em>consumes</em> it, or the next
 * registration replaces it: two registrations are one watch.
 *
 * <p>Anomalies, worst first:
 *
 * <ul>
 *   <li>{@code before-data}: the session was notified of a change, and its next read missed it.
 *   <li>{@code missed}: the session sees a change to watched key x without being notified. Or,
 *       before the event for x, it makes or observes a write to y that began after x's was
 *       acknowledged.
 *   <li>{@code ordered}: the session watches x and y, a write to x is acknowledged before one to y
 *       begins, and the event for y arrives before, or without, the event for x.
 *   <li>{@code twice}: an event arrives that no registration asked for.
 * </ul>
 *
 * <p>These are not violations:
 *
 * <ul>
 *   <li>One event for several changes or for two registrations: a watch fires once.
 *   <li>No event, if the session did not read again: the event may be in flight.
 *   <li>A lost connection: the client restores its watches and the server reports what changed, so
 *       the same events are due. A new session starts with no watches.
 *   <li>Reading the state before an event, if the connection was lost (a {@code session} event with
 *       the state {@code disconnected}) with no response since the event. ZooKeeper's client
 *       requires a new server to be only as current as the last response; an event does not count,
 *       since others may have been in flight with it (ZOOKEEPER-4655).
 *   <li>An event during a pending registration. It may belong to an earlier one, and this one may
 *       still be armed on completion: the change preceded its execution, so it must show it.
 *   <li>A failed or indeterminate registration (a lost read changes nothing and counts as failed)
 *       may or may not set the watch. It excuses one event, and nothing is due from it.
 *   <li>A version that decreases without a deletion: that concerns session order, not watches.
 * </ul>
 *
 * <p>Changes to different objects are ordered by real time only: one was acknowledged before the
 * other began. An event does not identify its change; it is the first after the state that the
 * registration showed. That change of x is known to be complete once a change that is no earlier is
 * acknowledged: a write with a higher version, or an add invoked after the registration completed.
 * That change of y begins with the write of the next version, if a response identifies it, or with
 * the first add that a later list shows and the registration did not. Nothing is concluded if
 * either is unknown, or about an object that may have been deleted.
 *
 * <p>A server applies changes in order and notifies before it continues, and a connection delivers
 * in order. After a reconnect, missed events arrive in the server's scan order, so events are
 * compared only if both registrations completed on the connection that delivers them. Responses
 * follow those events, so {@code missed} is checked across connections. The {@code session} events,
 * whose value names the session, mark where a connection begins and ends.
 *
 * <p>A key's versions increase unless the history has a deletion of it (a {@code delete} of any
 * outcome, or an event). Versions may then restart: any different version is a change, and only the
 * identical version and value of an existing object is {@code before-data}.
 */
@NullMarked
package dev.assay.checker.watch;

import org.jspecify.annotations.NullMarked;
