package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.Code;
import java.util.Optional;

/**
 * Fences a write: wraps it in a multi that first checks the view's fence, and unwraps the reply.
 */
public final class Fence {
  private static final int ANY_VERSION = -1;

  private Fence() {}

  /** The frame to send to an ensemble; unchanged if the request needs no fence. */
  public static byte[] around(Asked asked, String fence) {
    if (!asked.operation().fenced()) {
      return asked.frame();
    }
    ByteWriter head = new ByteWriter().int32(asked.xid()).int32(Operation.MULTI.number());
    Frames.multiHeader(head, Operation.CHECK.number(), false).string(fence).int32(ANY_VERSION);
    boolean multi = asked.operation() == Operation.MULTI;
    if (!multi) {
      Frames.multiHeader(head, asked.operation().number(), false);
    }
    byte[] frame = asked.frame();
    byte[] tail = multi ? new byte[0] : Frames.MULTI_END;
    return Frames.joined(head.toBytes(), frame, Frames.REQUEST_HEADER, frame.length, tail);
  }

  /** The reply without the check; empty if the fence is gone, so that nothing was written. */
  public static Optional<byte[]> without(Asked asked, byte[] reply) {
    if (!asked.operation().fenced() || reply.length <= Frames.REPLY_HEADER) {
      return Optional.of(reply);
    }
    ByteReader in = new ByteReader(reply);
    int xid = in.int32();
    long position = in.int64();
    in.int32();
    boolean failed = in.int32() != Operation.CHECK.number();
    in.int8();
    int checked = in.int32();
    if (failed && checked == Code.NO_NODE.number()) {
      return Optional.empty();
    }
    int rest = Frames.REPLY_HEADER + (failed ? Frames.FAILED_PART : Frames.MULTI_HEADER);
    byte[] head = Frames.header(xid, position, 0).toBytes();
    if (asked.operation() == Operation.MULTI) {
      return Optional.of(Frames.joined(head, reply, rest, reply.length));
    }
    if (failed) {
      in.int32();
      in.int32();
      in.int8();
      return Optional.of(Frames.header(xid, position, in.int32()).toBytes());
    }
    int end = reply.length - Frames.MULTI_END.length;
    return Optional.of(Frames.joined(head, reply, rest + Frames.MULTI_HEADER, end));
  }
}
