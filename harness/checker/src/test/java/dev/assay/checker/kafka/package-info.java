/** Tests of the checker of Kafka-style logs: scenarios, and a slow reference. */
@NullMarked
package dev.assay.checker.kafka;

import org.jspecify.annotations.NullMarked;
