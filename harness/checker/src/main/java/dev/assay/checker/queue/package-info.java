/**
 * Checks FIFO queues of unique elements: each is dequeued once, in enqueue order. The anomalies
 * follow Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs" (CONCUR 2013).
 *
 * <p>An element is <em>put</em> by an {@code enqueue} and <em>taken</em> by a {@code dequeue}. A
 * dequeue of unknown outcome <em>may have taken</em> the element that it names, or any one if it
 * names none. An <em>empty</em> dequeue found nothing. An element is <em>definitely present</em>
 * from the acknowledgement of its enqueue to the invocation of the dequeue that took it.
 */
@NullMarked
package dev.assay.checker.queue;

import org.jspecify.annotations.NullMarked;
