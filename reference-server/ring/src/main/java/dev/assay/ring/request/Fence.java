package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.Code;
import java.util.Optional;

/**
 * Makes a write depend on the version of the view: it becomes a multi that begins with a check of
 * the fence, and its answer becomes again what the client expects.
 */
public final class Fence {
  private static final int ANY_VERSION = -1;

  private Fence() {}

  /** The frame for an ensemble; that of a request that needs no fence is as it came. */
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

  /** The answer without the check; empty when the fence is another: then nothing was done. */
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
