/**
 * NATS JetStream as a system under test. It promises that a replicated stream is one durable order
 * of the messages that it has acknowledged, and that a write under the condition of a revision is
 * atomic. It does not promise that a read is fresh, nor that a consumer delivers only once. Clients
 * rely on what is promised and no more: {@link dev.assay.systems.nats.BucketCalls} and {@link
 * dev.assay.systems.nats.StreamCalls} say how.
 */
@NullMarked
package dev.assay.systems.nats;

import org.jspecify.annotations.NullMarked;
