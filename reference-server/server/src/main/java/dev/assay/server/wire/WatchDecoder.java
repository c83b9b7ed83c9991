package dev.assay.server.wire;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.WatchKind;
import dev.assay.server.tree.Code;
import dev.assay.server.wire.RequestDecoder.RejectedException;
import java.util.ArrayList;
import java.util.List;

/** Decodes the requests that only manage watches. */
final class WatchDecoder {
  /** Indexed by ZooKeeper's mode number. */
  private static final List<Boolean> RECURSIVE = List.of(false, true);

  private WatchDecoder() {}

  static ClientRequest decode(int xid, OpCode code, ByteReader in) throws RejectedException {
    if (code == OpCode.SET_WATCHES || code == OpCode.SET_WATCHES2) {
      boolean lasting = code == OpCode.SET_WATCHES2;
      return new ClientRequest.SetWatches(
          xid,
          in.int64(),
          paths(in),
          paths(in),
          paths(in),
          lasting ? paths(in) : List.of(),
          lasting ? paths(in) : List.of());
    }
    // Add, remove and check have the same form.
    String given = RequestDecoder.nullableText(in);
    int kind = in.int32();
    String path = RequestDecoder.path(given);
    return code == OpCode.ADD_WATCH
        ? new ClientRequest.AddWatch(xid, path, one(RECURSIVE, kind))
        : new ClientRequest.RemoveWatches(
            xid, path, one(List.of(WatchKind.values()), kind - 1), code == OpCode.REMOVE_WATCHES);
  }

  private static <T> T one(List<T> values, int index) throws RejectedException {
    if (index < 0 || index >= values.size()) {
      throw new RejectedException(Code.MARSHALLING_ERROR);
    }
    return values.get(index);
  }

  /** A list that is null on the wire is an empty one. */
  private static List<String> paths(ByteReader in) throws RejectedException {
    List<String> paths = new ArrayList<>();
    for (int left = in.int32(); left > 0; left--) {
      paths.add(RequestDecoder.path(RequestDecoder.nullableText(in)));
    }
    return paths;
  }
}
