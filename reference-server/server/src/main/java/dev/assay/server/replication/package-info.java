/** The settings and timers that ZAB and Multi-Paxos share. */
@NullMarked
package dev.assay.server.replication;

import org.jspecify.annotations.NullMarked;
