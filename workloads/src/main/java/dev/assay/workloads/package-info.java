/**
 * The workloads. Each defines which operations clients invoke, and how they are executed on a
 * session of a coordination service. Its name selects the checkers.
 *
 * <p>Everything is asynchronous: an operation is a short conversation of requests and replies, and
 * nothing is retried after an indefinite reply.
 *
 * <p>All znodes of a run are under one <em>scope</em>, a folder that no other run uses, so that a
 * cluster can be reused.
 */
@NullMarked
package dev.assay.workloads;

import org.jspecify.annotations.NullMarked;
