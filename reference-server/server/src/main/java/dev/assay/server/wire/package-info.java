/**
 * ZooKeeper's client protocol: converts between bytes and {@link
 * dev.assay.server.client.ClientRequest} or {@link dev.assay.server.client.ClientReply}. A record
 * is a sequence of fields: big-endian numbers, and length-prefixed strings, bytes and lists (length
 * -1 for null). The tests compare each record with ZooKeeper's own classes. There are no threads or
 * sockets here; {@code runtime} passes in whole frames.
 *
 * <p>A <em>frame</em> is the body of a packet, without its length. An <em>xid</em> is the client's
 * request number. An <em>outstanding</em> request is decoded but not yet answered.
 */
@NullMarked
package dev.assay.server.wire;

import org.jspecify.annotations.NullMarked;
