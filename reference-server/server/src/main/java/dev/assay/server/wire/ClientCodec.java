package dev.assay.server.wire;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.Stat;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The protocol state of one client connection. It remembers the operation of every outstanding
 * request, which determines the form of the answer. Not thread-safe. The caller bounds this memory:
 * it stops reading from the client while the codec is {@link #saturated}.
 */
public final class ClientCodec {
  /** The default of the largest frame; {@code jute.maxbuffer} overrides it. */
  public static final int MAX_FRAME_BYTES = 0xfffff + 1024;

  /** A router appends this and its client's address to a connect request; others ignore both. */
  public static final int FORWARDED_MARK = 0x666f723a;

  private static final int MAX_OUTSTANDING = 256;
  private static final int MAX_OUTSTANDING_BYTES = 4 << 20;

  private static final int NOTIFICATION_XID = -1;
  private static final int PING_XID = -2;
  private static final int AUTH_XID = -4;
  private static final int CONNECTED_STATE = 3;
  private static final int PASSWORD_BYTES = 16;
  private static final int DATA_OFFSET = 20;

  /** Bytes of object overhead per request. */
  private static final int REQUEST_OVERHEAD = 256;

  private final ArrayDeque<Outstanding> outstanding = new ArrayDeque<>();
  private final ArrayDeque<Integer> proofs = new ArrayDeque<>();
  private int outstandingBytes;
  private int outstandingPings;
  private boolean connectSeen;
  private boolean readOnlyKnown;
  private String lastOperation = "SESS";

  /** Decodes the next frame of the client. */
  public Decoded decode(byte[] frame) {
    ByteReader in = new ByteReader(frame);
    try {
      return connectSeen
          ? request(in, frame.length + REQUEST_OVERHEAD)
          : new Decoded.Request(connect(in));
    } catch (IllegalArgumentException e) {
      return new Decoded.Malformed(
          "a frame of %s bytes is not a valid %s: %s"
              .formatted(
                  frame.length, connectSeen ? "request" : "connect request", e.getMessage()));
    }
  }

  /** Encodes a reply as one frame. Answers must come in the order of the requests. */
  public byte[] encode(ClientReply reply) {
    return switch (reply) {
      case ClientReply.Answer answer -> answer(answer);
      case ClientReply.Connected connected -> connectFrame(connected);
      case ClientReply.SessionExpired _ ->
          connectFrame(new ClientReply.Connected(0, 0, new byte[PASSWORD_BYTES]));
      case ClientReply.Authenticated(boolean proven) -> {
        outstandingBytes -= proofs.isEmpty() ? 0 : proofs.remove();
        yield header(AUTH_XID, 0, proven ? 0 : Code.AUTH_FAILED.number()).toBytes();
      }
      case ClientReply.Pong pong -> {
        outstandingPings--;
        lastOperation = OpCode.PING.label;
        yield header(PING_XID, pong.position(), 0).toBytes();
      }
      case ClientReply.WatchFired fired ->
          header(NOTIFICATION_XID, fired.position(), 0)
              .int32(fired.type().number())
              .int32(CONNECTED_STATE)
              .string(fired.path())
              .toBytes();
    };
  }

  /** Encodes an answer with large data as one frame in parts, without a copy of the data. */
  public List<ByteBuffer> encodeInParts(ClientReply.Answer answer, byte[] data, Stat stat) {
    Result empty = new Result.Data(new byte[0], stat);
    byte[] around = answer(new ClientReply.Answer(answer.xid(), answer.position(), empty));
    return List.of(
        ByteBuffer.wrap(around, 0, DATA_OFFSET).putInt(DATA_OFFSET - Integer.BYTES, data.length),
        ByteBuffer.wrap(data),
        ByteBuffer.wrap(around, DATA_OFFSET, around.length - DATA_OFFSET));
  }

  /** Whether the client has reached its limit of outstanding requests or bytes. */
  public boolean saturated() {
    return outstanding.size() + outstandingPings >= MAX_OUTSTANDING
        || outstandingBytes >= MAX_OUTSTANDING_BYTES;
  }

  /** The memory of the unanswered requests. */
  public int outstandingBytes() {
    return outstandingBytes;
  }

  /** The abbreviation of the operation that was answered last. */
  public String lastOperation() {
    return lastOperation;
  }

  private ClientRequest connect(ByteReader in) {
    int _ = in.int32(); // The version of the protocol.
    long lastZxidSeen = in.int64();
    int timeoutMillis = in.int32();
    long session = in.int64();
    byte[] password = RequestDecoder.bytes(in);
    // Clients up to ZooKeeper 3.3 do not know the flag, and do not expect it in the answer.
    readOnlyKnown = in.remaining() > 0;
    connectSeen = true;
    boolean readOnly = readOnlyKnown && in.int8() != 0;
    List<String> forwarded =
        in.remaining() > Integer.BYTES && in.int32() == FORWARDED_MARK
            ? List.of(ClientRequest.Connect.FORWARDED + in.string())
            : List.of();
    return new ClientRequest.Connect(
        lastZxidSeen, timeoutMillis, session, password, readOnly, forwarded);
  }

  private Decoded request(ByteReader in, int bytes) {
    int xid = in.int32();
    OpCode code = OpCode.of(in.int32());
    if (code == OpCode.SASL) {
      // The answer of a ZooKeeper that is not set up for SASL.
      return new Decoded.Sasl(header(xid, 0, 0).nullable(null).toBytes());
    }
    ClientRequest request = RequestDecoder.decode(xid, code, in);
    if (code == OpCode.PING) {
      outstandingPings++;
    } else if (code == OpCode.AUTH) {
      proofs.add(bytes);
      outstandingBytes += bytes;
    } else {
      outstanding.add(new Outstanding(xid, code, bytes));
      outstandingBytes += bytes;
    }
    return new Decoded.Request(request);
  }

  private byte[] answer(ClientReply.Answer answer) {
    Outstanding asked = outstanding.poll();
    if (asked == null || asked.xid() != answer.xid()) {
      throw new IllegalStateException(
          "the response to xid %s is out of order: the oldest pending request has xid %s"
              .formatted(answer.xid(), asked == null ? "none" : asked.xid()));
    }
    outstandingBytes -= asked.bytes();
    lastOperation = asked.code().label;
    int error = answer.result() instanceof Result.Failed failed ? failed.code().number() : 0;
    ByteWriter out = header(answer.xid(), answer.position(), error);
    ReplyEncoder.write(out, asked.code(), answer.result());
    return out.toBytes();
  }

  private static ByteWriter header(int xid, long position, int error) {
    return new ByteWriter().int32(xid).int64(position).int32(error);
  }

  private byte[] connectFrame(ClientReply.Connected to) {
    ByteWriter out = new ByteWriter().int32(0).int32(to.timeoutMillis());
    out.int64(to.session()).bytes(to.password());
    return (readOnlyKnown ? out.int8(to.readOnly() ? 1 : 0) : out).toBytes();
  }

  private record Outstanding(int xid, OpCode code, int bytes) {}
}
