/**
 * Checks Kafka-style logs by the rules of Jepsen's {@code jepsen.tests.kafka}, which Maelstrom's
 * workload {@code kafka} uses too. {@code docs/reference/models.md#kafka-style-logs} lists the
 * anomalies and the differences.
 *
 * <p>Glossary: a <em>key</em> names one append-only log, a Kafka partition. A <em>message</em> is a
 * value that is sent to a key once and stored at an <em>offset</em>; offsets may have gaps. A
 * <em>transaction</em> is an operation made of sends and polls. It is <em>committed</em> if it
 * ended ok, or if its outcome is unknown and an ok transaction polled one of its messages.
 *
 * <p>Jepsen also takes subscriptions from {@code :sub-via}, keeps positions after a crash, and
 * ignores a send without a completion or a step that does not match its {@code f}. This checker
 * looks for a subscribe, discards the positions, treats that send as unknown, and checks the step.
 * It behaves like Jepsen without {@code :ww-deps}, and counts messages where Jepsen counts
 * transactions.
 */
@NullMarked
package dev.assay.checker.kafka;

import org.jspecify.annotations.NullMarked;
