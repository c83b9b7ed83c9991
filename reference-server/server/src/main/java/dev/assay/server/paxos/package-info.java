/**
 * Multi-Paxos (Lamport, "Paxos Made Simple", 2001), the second atomic broadcast.
 *
 * <p>{@link dev.assay.server.paxos.Proposer}, {@link dev.assay.server.paxos.Acceptor} and {@link
 * dev.assay.server.paxos.Learner} make a single decision. The other classes build a sequence of
 * such decisions, the <em>slots</em>, each of which holds one entry or a no-op. One promise covers
 * all slots, so a leader prepares once and then only proposes.
 *
 * <p>A node has one {@link dev.assay.server.paxos.Role} at a time: looking, following or leading.
 * In each it is also an acceptor, whose state is in {@link dev.assay.server.paxos.Slots}.
 *
 * <p>A <em>number</em> orders proposals, and no two nodes use the same one. A slot is <em>open</em>
 * on a node that does not know its decision. A leader is <em>established</em> once it knows every
 * decision made under smaller numbers.
 *
 * <p>Comments marked "durable first" state what must be on disk before a message is sent.
 */
@NullMarked
package dev.assay.server.paxos;

import org.jspecify.annotations.NullMarked;
