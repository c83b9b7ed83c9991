/**
 * NATS JetStream as a system under test. It guarantees that a replicated stream is one durable
 * order of its acknowledged messages, and that a write conditional on a revision is atomic. It does
 * not guarantee fresh reads or exactly-once delivery. The clients rely only on the guarantees; see
 * {@link dev.assay.systems.nats.BucketCalls} and {@link dev.assay.systems.nats.StreamCalls}.
 */
@NullMarked
package dev.assay.systems.nats;

import org.jspecify.annotations.NullMarked;
