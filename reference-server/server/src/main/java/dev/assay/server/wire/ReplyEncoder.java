package dev.assay.server.wire;

import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.Stat;
import java.util.List;

/** Encodes the body of an answer, in the form that the request's operation requires. */
final class ReplyEncoder {
  private ReplyEncoder() {}

  /** Writes the bytes after the reply's header; none for a failure or an empty result. */
  static void write(ByteWriter out, OpCode code, Result result) {
    switch (result) {
      case Result.Data data -> stat(out.nullable(data.data()), data.stat());
      // setACL is answered in the same form.
      case Result.DataSet set -> stat(out, set.stat());
      case Result.Failed _, Result.Deleted _, Result.Checked _, Result.SessionClosed _ -> {}
      case Result.WatchesSet _ when code == OpCode.ADD_WATCH -> out.int32(0);
      case Result.WatchesSet _ -> {}
      case Result.Created created when code == OpCode.CREATE -> out.string(created.path());
      case Result.Created created -> stat(out.string(created.path()), created.stat());
      case Result.MultiDone done -> MultiCodec.done(out, done.results());
      case Result.MultiFailed failed ->
          MultiCodec.done(out, failed.codes().stream().<Result>map(Result.Failed::new).toList());
      case Result.Existing existing -> stat(out, existing.stat());
      case Result.Children children -> {
        texts(out, children.names());
        if (code == OpCode.GET_CHILDREN2) {
          stat(out, children.stat());
        }
      }
      case Result.Count(int nodes) -> out.int32(nodes);
      case Result.Ephemerals(List<String> paths) -> texts(out, paths);
      case Result.Several(List<Result> results) -> MultiCodec.done(out, results);
      case Result.AclRead(Acl acl, Stat stat) -> {
        acl(out, acl);
        stat(out, stat);
      }
      case Result.Identities(List<String> identities) -> identities(out, identities);
      case Result.Synced synced -> out.string(synced.path());
      case Result.SessionCreated _, Result.SessionAttached _ ->
          throw new IllegalArgumentException("not a client response: " + result);
    }
  }

  private static void stat(ByteWriter out, Stat stat) {
    out.int64(stat.czxid()).int64(stat.mzxid()).int64(stat.ctime()).int64(stat.mtime());
    out.int32(stat.version()).int32(stat.cversion()).int32(stat.aversion());
    out.int64(stat.ephemeralOwner()).int32(stat.dataLength()).int32(stat.numChildren());
    out.int64(stat.pzxid());
  }

  private static void texts(ByteWriter out, List<String> texts) {
    out.int32(texts.size());
    texts.forEach(out::string);
  }

  private static void acl(ByteWriter out, Acl acl) {
    out.int32(acl.entries().size());
    for (Acl.Entry entry : acl.entries()) {
      String[] parts = entry.identity().split(":", 2);
      out.int32(entry.permissions()).string(parts[0]).string(parts[1]);
    }
  }

  /** For a digest, only the user name is sent. */
  private static void identities(ByteWriter out, List<String> identities) {
    out.int32(identities.size());
    for (String identity : identities) {
      String[] parts = identity.split(":", 2);
      out.string(parts[0]).string(parts[0].equals("digest") ? parts[1].split(":", 2)[0] : parts[1]);
    }
  }
}
