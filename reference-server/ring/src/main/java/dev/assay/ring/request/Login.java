package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.wire.ClientCodec;
import org.jspecify.annotations.Nullable;

/** A connect request or response; {@code session} is 0 for a new or an expired session. */
public record Login(long session, byte[] password, int timeoutMillis) {
  private static final int PASSWORD_BYTES = 16;

  public static Login fresh(int timeoutMillis) {
    return new Login(0, new byte[PASSWORD_BYTES], timeoutMillis);
  }

  /**
   * The connect request. It has no last position, since the client's may be another ensemble's.
   * {@code client} is the address that a router forwards; null for a command's own session.
   */
  public byte[] frame(@Nullable String client) {
    ByteWriter out = new ByteWriter().int32(0).int64(0).int32(timeoutMillis);
    out.int64(session).bytes(password).int8(0);
    return (client == null ? out : out.int32(ClientCodec.FORWARDED_MARK).string(client)).toBytes();
  }

  public static Login answered(byte[] frame) {
    ByteReader in = new ByteReader(frame);
    in.int32();
    int timeout = in.int32();
    long session = in.int64();
    return new Login(timeout <= 0 ? 0 : session, in.bytes(), timeout);
  }
}
