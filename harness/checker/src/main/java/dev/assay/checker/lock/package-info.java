/**
 * Checks locks that end with their holder's session, and resources protected by fencing tokens
 * (Kleppmann, "How to do distributed locking", 2016; called sequencers in Burrows, "The Chubby lock
 * service", OSDI 2006).
 *
 * <p>A client <em>acquires</em> a lock with a <em>token</em>, which increases with every holder,
 * presents the token to do <em>work</em> on a resource, and <em>releases</em> the lock. A
 * <em>hold</em> is the interval in which it has the lock.
 *
 * <p>A holder whose session ends loses the lock and finds out late. Two clients that both believe
 * they hold a lock are therefore not an anomaly; they are the reason for tokens. The anomaly is
 * granting the lock while the previous holder's session is alive and has not released it.
 *
 * <p>An election is checked as a lock; see {@link dev.assay.checker.lock.ElectionCheckers}.
 */
@NullMarked
package dev.assay.checker.lock;

import org.jspecify.annotations.NullMarked;
