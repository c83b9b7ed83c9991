package dev.assay.server.wire;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.client.ReadRequest;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.Result;
import dev.assay.server.wire.RequestDecoder.RejectedException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The wire format of a multi: each part follows a header with its opcode, and a header marked
 * "done" ends the list. A failed multi is answered in the same form, with an error for every part
 * and none in the reply's own header.
 */
final class MultiCodec {
  private static final Set<OpCode> CHANGES =
      EnumSet.of(
          OpCode.CREATE,
          OpCode.CREATE2,
          OpCode.CREATE_CONTAINER,
          OpCode.CREATE_TTL,
          OpCode.DELETE,
          OpCode.SET_DATA,
          OpCode.IMPORT,
          OpCode.CHECK);

  private MultiCodec() {}

  static Request.Multi decode(ByteReader in) throws RejectedException {
    List<Request.Single> requests = new ArrayList<>();
    for (OpCode code = next(in); code != null; code = next(in)) {
      requests.add(part(code, in));
    }
    return new Request.Multi(requests);
  }

  /** The operation of the next part; null after the last one. */
  private static @Nullable OpCode next(ByteReader in) {
    OpCode code = OpCode.of(in.int32());
    boolean done = in.int8() != 0;
    int _ = in.int32();
    return done ? null : code;
  }

  /** A refused part keeps its place in the multi, since an earlier part may fail first. */
  private static Request.Single part(OpCode code, ByteReader in) throws RejectedException {
    if (!CHANGES.contains(code)) {
      throw new RejectedException(Code.MARSHALLING_ERROR);
    }
    try {
      return RequestDecoder.single(code, in);
    } catch (RejectedException e) {
      return new Request.Refused(e.code);
    }
  }

  static ReadRequest decodeReads(ByteReader in) throws RejectedException {
    List<ReadRequest.OfNode> reads = new ArrayList<>();
    for (OpCode code = next(in); code != null; code = next(in)) {
      if (code != OpCode.GET_DATA && code != OpCode.GET_CHILDREN) {
        throw new RejectedException(Code.MARSHALLING_ERROR);
      }
      reads.add(RequestDecoder.read(code, in));
    }
    return new ReadRequest.Several(reads);
  }

  static void done(ByteWriter out, List<Result> results) {
    results.forEach(result -> write(out, result));
    out.int32(OpCode.OTHER.number).int8(1).int32(-1);
  }

  private static void write(ByteWriter out, Result result) {
    if (result instanceof Result.Failed(Code code)) {
      out.int32(OpCode.OTHER.number).int8(0).int32(code.number()).int32(code.number());
      return;
    }
    OpCode code =
        switch (result) {
          case Result.Created created -> created.withStat() ? OpCode.CREATE2 : OpCode.CREATE;
          case Result.Deleted _ -> OpCode.DELETE;
          case Result.DataSet _ -> OpCode.SET_DATA;
          case Result.Checked _ -> OpCode.CHECK;
          case Result.Data _ -> OpCode.GET_DATA;
          case Result.Children _ -> OpCode.GET_CHILDREN;
          default -> throw new IllegalArgumentException("not a multi result: " + result);
        };
    ReplyEncoder.write(out.int32(code.number).int8(0).int32(0), code, result);
  }
}
