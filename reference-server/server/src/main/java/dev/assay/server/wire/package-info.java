/**
 * ZooKeeper's client protocol: bytes on one side, {@link dev.assay.server.client.ClientRequest} and
 * {@link dev.assay.server.client.ClientReply} on the other. A record is its fields in a row:
 * big-endian numbers, and texts, bytes and lists behind their length, which is -1 for null. The
 * tests hold each against ZooKeeper's own classes. No thread and no socket: {@code runtime} hands
 * in whole frames.
 *
 * <p>Glossary: a <em>frame</em> is the body of a packet, without its length; an <em>xid</em> is the
 * client's number of a request; an <em>outstanding</em> request has been decoded and not yet been
 * answered.
 */
@NullMarked
package dev.assay.server.wire;

import org.jspecify.annotations.NullMarked;
